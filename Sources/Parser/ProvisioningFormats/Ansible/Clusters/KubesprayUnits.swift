internal import ClusterModel
internal import Syntax

extension KubesprayReader {
  /// Adds the flags and the etcd members of the units that the plays install. A template counts only if
  /// it can be checked for every host.
  mutating func addUnits(_ installed: [PlaybookAccess.Installed]) {
    var configured: Set<[String]> = []
    let byTemplate = Dictionary(grouping: installed, by: \.step.span)
    for template in installed.map(\.step.span).uniqued {
      let units = byTemplate[template, default: []].uniqued(by: \.host)
      if let unchecked = units.firstResult(\.config.uncheckedUnit) {
        part.stated.uncheckedTemplates.append(unchecked)
        continue
      }
      let isEtcd = units[0].config.unitFlags.contains { $0.component == .etcd }
      if isEtcd, !configured.contains([Component.etcd.program, units[0].host]) {
        addMembers(running: units)
      }
      for unit in units where isEtcd || controlPlaneNames.contains(unit.host) {
        // A second template for one component is an alternative, whose condition was not evaluated.
        for set in unit.config.unitFlags
        where configured.insert([set.component.program, unit.host]).inserted {
          part.flagSets.append(set.on(machine: unit.host))
          part.stated.marks += unit.config.marks
        }
      }
    }
  }

  /// Takes the members from --initial-cluster, which outranks the inventory's etcd group.
  private mutating func addMembers(running units: [PlaybookAccess.Installed]) {
    // A list that grows with each host is complete on the last one.
    guard groups.tool == .other,
      let listed = units.compactMap(\.config.unit).max(by: { $0.members.count < $1.members.count }),
      case .complete(let place) = listed.memberList
    else { return }
    let candidates = Set(units.map(\.host) + etcd.map(\.value))
    let hosts = inventory.groups.flatMap(\.hosts).uniqued(by: \.value).filter {
      candidates.contains($0.value)
    }
    let table = HostTable(hosts) { ([$0] + addresses(of: $0)).map(\.value) }
    let members = listed.members.map { member in
      let keys =
        member.peerURLs.compactMap { EndpointURL.parse($0.value)?.host } + [
          member.name?.value ?? ""
        ]
      let host = keys.firstResult { table[$0] }.map { hosts[$0] }
      // Only the member's own unit has its client URLs.
      let own = units.first { $0.host == host?.value }?.config.unit?.members.first {
        $0.name?.value == member.name?.value
      }
      var placed = own ?? member
      placed.node = host
      return placed
    }
    let machines = members.compactMap(\.node)
    guard machines.count == members.count || part.members.count != members.count else { return }
    if part.members.count != members.count { part.memberList = .complete(place) }
    part.members = members
    part.etcdHosts = machines.filter { !controlPlaneNames.contains($0.value) }.map(node)
    if machines.count < members.count {
      part.topology = nil
    } else {
      part.topology = Located(part.etcdHosts.isEmpty ? .stacked : .external, place)
    }
  }
}
