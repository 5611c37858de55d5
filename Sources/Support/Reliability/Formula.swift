/// A handle to a formula in a `FailureModel`. Equivalent formulas do not always have equal handles,
/// and handles from different models cannot be compared.
package struct Formula: Hashable, Comparable, Sendable {
  let index: Int

  /// The formula that never holds.
  package static var never: Formula { Formula(index: 0) }

  /// The formula that holds even if nothing has failed.
  package static var always: Formula { Formula(index: 1) }

  /// Orders subformulas before the formulas that contain them.
  package static func < (left: Formula, right: Formula) -> Bool { left.index < right.index }
}
