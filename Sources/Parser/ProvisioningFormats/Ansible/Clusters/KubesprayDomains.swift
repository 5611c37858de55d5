internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the failure domains and the status of hosts from their variables and groups.
extension KubesprayReader {
  /// Returns the variables and groups of a host that may give a failure domain or a status.
  func cells(of host: Located<String>) -> [MachineRow.Cell] {
    let own = variables.names(of: host.value).compactMap { name -> MachineRow.Cell? in
      guard MachineRow.mayRead(name) || MachineState(word: name) != nil,
        !facts.input.domainKeys.values.contains(name), let value = known(name, of: host.value)
      else { return nil }
      return (value.map { _ in name }, value)
    }
    return (own + variables.groups(of: host.value).cells).uniqued(
      by: \.key.value)
  }

  func row(of host: Located<String>, cells: [MachineRow.Cell]) -> MachineRow {
    .init(name: host, address: addresses(of: host).first, cells: cells, at: host.span)
  }

  /// Reads the control-plane and etcd hosts. One definition for all of them is more often a setting, such
  /// as a DNS zone or an offline installation, so it counts only if it is a rack or narrower.
  mutating func readRows(of hosts: [Located<String>]) {
    let all = hosts.map(cells)
    let settings = (all.first ?? []).filter { key, value in
      all.allSatisfy { $0.contains { $0.value.span == value.span } }
        && !MachineRow.types(of: key.value).contains {
          $0.has(.crossing) || $0.rank ?? 0 >= DomainType("rack").rank ?? 0
        }
    }
    let machines = zip(hosts, all).map { host, cells in
      row(of: host, cells: cells.filter { cell in !settings.contains { $0.key == cell.key } })
    }
    rows = Dictionary(zip(hosts.map(\.value), machines)) { first, _ in first }
    part.addStatus(of: machines)
    part.stated.marks += settings.map(\.key).filter { !DomainType.stated(by: $0.value).isEmpty }
      .map(TextMark.init(unread:))
    for domain in machines.flatMap(\.domains).uniqued(by: \.level) {
      guard let key = all.joined().first(where: { $0.value.span == domain.span })?.key,
        inventory.groups.contains(where: { $0.span == key.span })
      else { continue }
      part.stated.guesses.append(
        Located(.groupIsDomain(domain.names[0], level: domain.level), key.span))
    }
  }

  /// Records the workers' failure domains, of the types that the control plane has.
  mutating func readWorkerDomains() {
    let levels = (part.nodes + part.etcdHosts).flatMap(\.domains).map(\.level).uniqued
    if levels.isEmpty { return }
    let places = known(groups.workers).map { host in
      let all = node(host).domains + row(of: host, cells: cells(of: host)).domains
      return levels.compactMap { level in all.first { $0.level == level } }
    }
    part.stated.additionalDomains = places.filter { !$0.isEmpty }.uniqued { $0.map(\.names) }
  }
}
