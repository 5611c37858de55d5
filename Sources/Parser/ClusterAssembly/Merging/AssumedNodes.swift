internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Adds nodes up to the given count, and assigns zones to those that have none.
  mutating func assume(_ assumed: AssumedMachines) {
    func hasZone(_ index: Int) -> Bool { nodes[index].domains.contains { $0.level == "zone" } }
    var zones = assumed.zones
    let known = nodes.indices.filter { nodes[$0].isControlPlane }
    // Match the nodes that already have a zone first.
    for index in known.filter(hasZone) + known.filter({ !hasZone($0) }) {
      let own = nodes[index].domains.first { $0.level == "zone" }?.names.first
      if let place = zones.firstIndex(where: { $0 == own }) ?? zones.indices.first {
        let zone = zones.remove(at: place)
        if own == nil, let zone {
          machines.addDomains(
            [FailureDomain(level: "zone", names: [zone], span: nodes[index].span)], to: index)
        }
      }
    }
    for zone in zones { addUnnamedNode(zone: zone, at: anchor) }
    guard known.count == 1, !zones.isEmpty, !machines.lacksFiles(known[0]), !hasLiveOutput
    else { return }
    let added = Array(nodes.indices.suffix(zones.count))
    assumedCopies = (known[0], added)
    // A config that names no machine is applied to all of them, with its failure domains.
    let isCommon = documents.allSatisfy {
      $0.part.machineHint == nil && $0.part.explicitMachine == nil
    }
    guard isCommon, assumed.zones.allSatisfy({ $0 == nil }) else { return }
    for index in added { machines.setDomains(nodes[known[0]].domains, of: index) }
    guesses += nodes[known[0]].domains.map { domain in
      Located(
        .sharedDomain(level: domain.level, names: domain.names),
        domain.span)
    }
  }
}
