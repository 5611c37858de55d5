/// The value of every formula in a model after a set of failures, computed in one pass.
package struct FormulaStates: Sendable {
  fileprivate let values: [Bool]

  /// Whether a formula of the same model holds.
  package func holds(_ formula: Formula) -> Bool { values[formula.index] }
}

extension FailureModel {
  /// Evaluates every formula for exactly the given failures. The `excluded` gates count as false.
  package func states(failed: Set<Int>, excluding excluded: Set<Formula> = []) -> FormulaStates {
    FormulaStates(values: values(upTo: nodes.count, failed: failed, excluding: excluded))
  }

  /// Whether `root` holds when exactly these events have happened.
  package func isDown(_ root: Formula, failed: Set<Int>) -> Bool {
    values(upTo: root.index + 1, failed: failed)[root.index]
  }

  private func values(upTo count: Int, failed: Set<Int>, excluding excluded: Set<Formula> = [])
    -> [Bool]
  {
    var holds: [Bool] = []
    holds.reserveCapacity(count)
    for node in nodes.prefix(count) {
      switch node {
      case .never: holds.append(false)
      case .always: holds.append(true)
      case .event(let id): holds.append(failed.contains(id))
      case .atLeast where !excluded.isEmpty && excluded.contains(Formula(index: holds.count)):
        holds.append(false)
      case .atLeast(let k, let parts): holds.append(parts.count { holds[$0.index] } >= k)
      }
    }
    return holds
  }
}
