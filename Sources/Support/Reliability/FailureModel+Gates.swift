/// A fault tree gate, which fails if at least `need` of its inputs fail.
package struct Gate: Sendable, Equatable {
  /// A gate's input: a basic event's ID or another gate's index.
  package struct Part: Sendable, Equatable {
    package let isGate: Bool
    package let index: Int
  }

  package let need: Int
  /// The inputs, of which there is at least one. An input that counts twice is listed twice.
  package let parts: [Part]

  /// The IDs of the inputs that are basic events.
  package var events: [Int] { parts.filter { !$0.isGate }.map(\.index) }
}

extension FailureModel {
  /// Returns `root` as a fault tree for export, assuming that only `events` can occur. Each gate
  /// follows its inputs, so the root is last. The result is empty if the formula is constant.
  package func gates(under root: Formula, events: Set<Int>) -> [Gate] {
    var model = FailureModel()
    var known: [Int: Formula] = [:]
    for index in indices(under: root) {
      func part(_ formula: Formula) -> Formula { known[formula.index] ?? .never }
      known[index] =
        switch nodes[index] {
        case .never: Formula.never
        case .always: Formula.always
        case .event(let id): events.contains(id) ? model.event(id) : .never
        case .atLeast(let need, let parts): model.atLeast(need, of: parts.map(part))
        }
    }
    return model.gates(under: known[root.index] ?? .never)
  }

  private func gates(under root: Formula) -> [Gate] {
    var gates: [Gate] = []
    var places: [Int: Gate.Part] = [:]
    for index in indices(under: root) {
      switch nodes[index] {
      case .never, .always: break
      case .event(let id): places[index] = Gate.Part(isGate: false, index: id)
      case .atLeast(let need, let parts):
        gates.append(Gate(need: need, parts: parts.compactMap { places[$0.index] }))
        places[index] = Gate.Part(isGate: true, index: gates.count - 1)
      }
    }
    if let part = places[root.index], !part.isGate { gates.append(Gate(need: 1, parts: [part])) }
    return gates
  }
}
