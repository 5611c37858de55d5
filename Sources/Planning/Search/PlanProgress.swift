/// How far a search has come.
package struct PlanProgress: Sendable {
  /// Whole placements that were judged.
  package let considered: Int
  /// The cost of the best so far.
  package let best: PlanCost?
  /// How much of what the search may do is done, from 0 to 1: it may end at any time before.
  package let spent: Double

  /// `searching for 3s: 120000 placements, best cost 39; 12% of the search limit`.
  package func line(seconds: Int) -> String {
    let best = best.map { "best cost \($0.description)" } ?? "none feasible yet"
    return "searching for \(seconds)s: \(considered) placements, \(best); "
      + "\(Int(spent * 100))% of the search limit"
  }
}
