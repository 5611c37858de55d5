/// A snapshot of a running search.
package struct PlanProgress: Sendable {
  /// The number of complete placements evaluated.
  package let considered: Int
  /// The cost of the best so far.
  package let best: PlanCost?
  /// The fraction of the step budget used, from 0 to 1. The search may finish earlier.
  package let spent: Double

  /// Returns a line such as `searching for 3s: 120000 placements, best cost 39; 12% of the search
  /// limit`.
  package func line(seconds: Int) -> String {
    let best = best.map { "best cost \($0.description)" } ?? "none feasible yet"
    return "searching for \(seconds)s: \(considered) placements, \(best); "
      + "\(Int(spent * 100))% of the search limit"
  }
}
