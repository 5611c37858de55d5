internal import Syntax

/// The designs that `table` compares without a file: one for each etcd topology and member count.
/// Each is written as a spec, so that it gets the figures of that spec.
package struct GeneratedDesigns {
  /// The place where etcd runs.
  package enum Topology: String, CaseIterable, Sendable {
    case stacked, external
  }

  package var topologies = Topology.allCases
  package var memberCounts = [3, 5]
  /// The number of control-plane nodes in an external design. A stacked one has a node for each member.
  package var externalControlPlanes = 3
  /// The zones that each role is spread over; empty if the machines have none.
  package var zones: [String] = []

  package init() {}

  /// The name and the spec of each design.
  package var specs: [(name: String, text: String)] {
    topologies.flatMap { topology in memberCounts.map { spec(topology, members: $0) } }
  }

  /// The facts about the designs that the rows of a comparison do not show.
  package var premises: [String] {
    if zones.isEmpty { return [] }
    let names = "\(Words.noun("zone", for: zones.count)) \(Words.listed(zones))"
    return ["the nodes and the etcd members are spread as evenly as possible over \(names)"]
  }

  /// Returns the name and the YAML of the design with this topology and number of etcd members.
  private func spec(_ topology: Topology, members: Int) -> (name: String, text: String) {
    let name = "\(topology.rawValue)-\(members)"
    let isStacked = topology == .stacked
    let nodeCount = isStacked ? members : externalControlPlanes
    let etcd = isStacked ? "stacked" : "{topology: external, \(placement(of: members))}"
    let text = """
      name: \(name)
      controlPlane: {\(placement(of: nodeCount))}
      etcd: \(etcd)

      """
    return (name, text)
  }

  /// Returns the YAML entry that spreads `count` machines evenly over the zones, such as
  /// `zones: {"a": 2, "b": 1}`. Without zones, the entry is `count: 3`.
  private func placement(of count: Int) -> String {
    if zones.isEmpty { return "count: \(count)" }

    let machinesPerZone = count / zones.count
    let remainder = count % zones.count
    // The first zones get the remainder, and a zone without a machine is left out.
    let shares = zones.prefix(count).enumerated().map { index, zone in
      let share = index < remainder ? machinesPerZone + 1 : machinesPerZone
      return "\(YAMLText.quoted(zone)): \(share)"
    }
    return "zones: {\(shares.joined(separator: ", "))}"
  }
}
