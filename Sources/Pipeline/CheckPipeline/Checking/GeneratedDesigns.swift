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
  /// The lists of zones to spread each role over; empty if the machines have none.
  package var zoneLayouts: [[String]] = []

  package init() {}

  /// The name and the spec of each design.
  package var specs: [(name: String, text: String)] {
    let layouts = zoneLayouts.isEmpty ? [[]] : zoneLayouts
    return topologies.flatMap { topology in
      memberCounts.flatMap { members in layouts.map { spec(topology, members: members, zones: $0) }
      }
    }
  }

  /// The facts about the designs that the rows of a comparison do not show.
  package var premises: [String] {
    if zoneLayouts.isEmpty { return [] }

    let names = zoneLayouts.map { "\(Words.noun("zone", for: $0.count)) \(Words.listed($0))" }
    var premise =
      "the nodes and the etcd members are spread as evenly as possible over \(names.joined(separator: ", or over "))"
    if let zones = zoneLayouts.first(where: Self.mayBeCounts) {
      premise +=
        " (these are zone names; to compare numbers of zones, pass \(zones.map { "--zones \($0)" }.joined(separator: " ")))"
    }
    return [premise]
  }

  /// Returns whether the user may have meant the names in a list as numbers of zones. Azure's zones are 1, 2 and 3.
  package static func mayBeCounts(_ zones: [String]) -> Bool {
    zones.count > 1 && zones.allSatisfy { Int($0) != nil }
  }

  /// Returns the end of the name of a design that tells its layout from the others.
  private func suffix(for zones: [String]) -> String {
    guard zoneLayouts.count > 1 else { return "" }
    let isCountUnique = zoneLayouts.count { $0.count == zones.count } == 1
    return "-"
      + (isCountUnique
        ? "in-\(zones.count)-\(Words.noun("zone", for: zones.count))"
        : zones.joined(separator: "-"))
  }

  /// Returns the name and the YAML of the design with this topology, number of etcd members and zones.
  private func spec(_ topology: Topology, members: Int, zones: [String]) -> (
    name: String, text: String
  ) {
    let name = "\(topology.rawValue)-\(members)\(suffix(for: zones))"
    let isStacked = topology == .stacked
    let nodeCount = isStacked ? members : externalControlPlanes
    let etcd = isStacked ? "stacked" : "{topology: external, \(placement(of: members, in: zones))}"
    let text = """
      name: \(YAMLText.quoted(name))
      controlPlane: {\(placement(of: nodeCount, in: zones))}
      etcd: \(etcd)

      """
    return (name, text)
  }

  /// Returns the YAML entry that spreads `count` machines evenly over the zones, such as
  /// `zones: {"a": 2, "b": 1}`. Without zones, the entry is `count: 3`.
  private func placement(of count: Int, in zones: [String]) -> String {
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
