package import ClusterModel
internal import Reliability

/// The fault tree of a service, for export to fault tree analysis tools.
package struct ServiceFaultTree: Sendable {
  /// An input of a gate.
  package enum Part: Sendable, Hashable {
    /// A basic event, by its index in `events`.
    case event(Int)
    /// An earlier gate, by its index in `gates`.
    case gate(Int)
  }

  /// A basic event.
  package struct Event: Sendable {
    /// The name of the event, as `class:name`.
    package let label: String
    package let unavailability: Double
  }

  /// The gates, each of which fails when `need` of its inputs do. The last is the root. There are
  /// none if the service is never down or always down.
  package let gates: [(need: Int, parts: [Part])]
  /// Whether the service is always down, which disambiguates an empty tree.
  package let isAlwaysDown: Bool
  package let events: [Event]
}

extension Assessment {
  /// Returns the fault tree of a service over the events that have a failure rate, or `nil` if its
  /// unavailability is unknown.
  package func faultTree(of service: Service) -> ServiceFaultTree? {
    guard case .when(let formula)? = model.failing[service], let chances = chances(for: service)
    else { return nil }

    let possible = Set(chances.indices.filter { chances[$0] > 0 })
    let gates = model.formulas.gates(under: formula, events: possible)

    // The tree lists only the events that its gates use, so they get new indices.
    let used = Set(gates.flatMap(\.events)).sorted()
    let indexInTree = Dictionary(uniqueKeysWithValues: zip(used, used.indices))
    let renumberedGates = gates.map { gate in
      let parts: [ServiceFaultTree.Part] = gate.parts.map { part in
        part.isGate ? .gate(part.index) : .event(indexInTree[part.index] ?? 0)
      }
      return (need: gate.need, parts: parts)
    }

    return ServiceFaultTree(
      gates: renumberedGates,
      isAlwaysDown: gates.isEmpty && model.formulas.isDown(formula, failed: []),
      events: used.map { .init(label: model.events[$0].label, unavailability: chances[$0]) })
  }
}
