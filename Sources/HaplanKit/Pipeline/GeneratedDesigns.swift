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
    return ["the control-plane nodes and the etcd members are each spread evenly over \(names)"]
  }

  private func spec(_ topology: Topology, members: Int) -> (name: String, text: String) {
    let name = "\(topology.rawValue)-\(members)"
    let isStacked = topology == .stacked
    let text = """
      name: \(name)
      controlPlane: {\(placement(of: isStacked ? members : externalControlPlanes))}
      etcd: \(isStacked ? "stacked" : "{topology: external, \(placement(of: members))}")

      """
    return (name, text)
  }

  /// Returns the entry that gives a number of machines. The first zones get the remainder.
  private func placement(of count: Int) -> String {
    if zones.isEmpty { return "count: \(count)" }

    let shares = zones.prefix(count).enumerated().map { index, zone in
      let share = count / zones.count + (index < count % zones.count ? 1 : 0)
      return "\(YAMLText.quoted(zone)): \(share)"
    }
    return "zones: {\(shares.joined(separator: ", "))}"
  }
}
