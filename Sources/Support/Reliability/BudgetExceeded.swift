/// The error thrown when a diagram exceeds its limit on nodes or variables. A partial diagram gives
/// no bound, so the caller must report "unknown" rather than an estimate.
package struct BudgetExceeded: Error, Equatable, Sendable {
  /// The default node limit, enough for hundreds of elements ordered by failure domain. Ten zones
  /// of ten machines with three events each need 13,000 nodes. Reaching the limit takes about a
  /// second and 100 MB.
  package static let standardNodeBudget = 1_000_000

  /// The maximum number of variables. Diagram operations recurse once per variable, so this
  /// prevents a stack overflow.
  package static let maxVariables = 2_000
}
