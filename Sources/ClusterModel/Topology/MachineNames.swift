internal import Syntax

/// Resolves what a user typed to a machine or an etcd member. Every command that takes a name uses it.
public struct MachineNames {
  private let clusters: [Cluster]

  public init(_ clusters: [Cluster]) { self.clusters = clusters }

  /// Returns the machine with exactly this name, address or etcd member.
  public func exactMachine(_ text: String) -> String? {
    clusters.firstResult { $0.machines { $0 == text }.first }
  }

  /// Returns the machine that a name, an address or an etcd member refers to. Failing an exact match,
  /// the letter case, the spelling of an address and a missing domain do not matter, as long as only
  /// one machine fits.
  public func machine(_ text: String) -> String? {
    if let exact = exactMachine(text) { return exact }
    let near = clusters.flatMap { $0.machines { HostName.areEquivalent($0, text) } }.uniqued
    if !near.isEmpty { return near.count == 1 ? near[0] : nil }
    return clusters.firstResult { cluster in
      cluster.member(numbered: text).map { cluster.machine(ofMember: $0.name) }
    }
  }

  /// Returns the etcd member with this name or ID, or the only one on the machine that `text` refers to.
  public func member(_ text: String) -> String? {
    if clusters.contains(where: { $0.etcd.members.contains { $0.name == text } }) { return text }
    if let owner = clusters.flatMap(\.etcd.members).first(where: { $0.id == text }) {
      return owner.name
    }
    if let numbered = clusters.compactMap({ $0.member(numbered: text) }).first {
      return numbered.name
    }
    guard let machine = machine(text) else { return nil }
    let found = clusters.flatMap { cluster in
      cluster.etcd.members.map(\.name).filter { cluster.machine(ofMember: $0) == machine }
    }.uniqued
    return found.count == 1 ? found[0] : nil
  }
}

extension Cluster {
  /// Returns the machine of an etcd member, or the member's name if that is unknown.
  public func machine(ofMember name: String) -> String {
    etcd.members.first { $0.name == name }?.node.map { nodes[$0].name } ?? name
  }

  /// Returns the machines with a name, an address or an etcd member that matches.
  fileprivate func machines(matching matches: (String) -> Bool) -> [String] {
    let own = nodes.filter { matches($0.name) || $0.addresses.contains { matches($0.value) } }
    let members = etcd.members.filter { member in
      let hosts = (member.peerURLs + member.clientURLs).compactMap {
        EndpointURL.parse($0.value)?.host
      }
      return matches(member.name) || hosts.contains(where: matches)
    }
    return own.map(\.name) + members.map { machine(ofMember: $0.name) }
      + stated.workerNames.filter(matches)
  }

  /// Returns the second member for `etcd-2`, which also works if members are named after their machines.
  fileprivate func member(numbered text: String) -> Member? {
    guard text.hasPrefix("etcd-"), let number = Int(text.dropFirst(5)), number >= 1,
      number <= etcd.members.count
    else { return nil }
    return etcd.members[number - 1]
  }
}
