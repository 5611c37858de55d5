internal import Syntax

/// Resolves what a user typed to a machine or an etcd member. Every command that takes a name uses it.
public struct MachineNames {
  private let clusters: [Cluster]

  public init(_ clusters: [Cluster]) { self.clusters = clusters }

  /// Returns the machine with exactly this name, address or etcd member. A node's own name beats an alias.
  public func exactMachine(_ text: String) -> String? { onlyMachine { $0 == text } }

  /// Returns the machine that a name, an address or an etcd member refers to. Failing an exact match,
  /// the letter case, the spelling of an address and a missing domain do not matter, as long as only
  /// one machine fits.
  public func machine(_ text: String) -> String? {
    if let named = exactMachine(text) ?? onlyMachine(matching: HostTable([text]).contains) {
      return named
    }
    return clusters.firstResult { cluster in
      cluster.member(numbered: text).map { cluster.machine(ofMember: $0.name) }
    }
  }

  /// Returns the only etcd member on the machine that `text` refers to, or else the one with this name or ID.
  public func member(_ text: String) -> String? {
    let members = clusters.flatMap(\.etcd.members)
    let isNodeName = clusters.contains { $0.nodes.contains { $0.name == text } }
    let own = members.first { $0.name == text } ?? members.first { $0.id == text }
    // A member with a node's name may be a leftover of that node, but not one that runs elsewhere.
    if let own, !isNodeName || own.node == nil { return own.name }

    guard let machine = machine(text) else { return nil }
    let found = clusters.flatMap { cluster in
      cluster.etcd.members.map(\.name).filter { cluster.machine(ofMember: $0) == machine }
    }.uniqued
    return found.count == 1 ? found[0] : found.first { $0 == text }
  }

  /// Returns the missing fact, if only a guess says which etcd member runs on the machine that `text` means.
  public func guess(about text: String) -> String? {
    guard let name = machine(text) ?? member(text) else { return nil }
    return clusters.firstResult { $0.guess(connecting: text, toMemberOn: name) }
  }

  private func onlyMachine(matching matches: (String) -> Bool) -> String? {
    let named = clusters.flatMap { $0.nodes.map(\.name) + $0.stated.workerNames }.filter(matches)
    let found = (named.isEmpty ? clusters.flatMap { $0.machines(withAlias: matches) } : named)
      .uniqued
    return found.count == 1 ? found[0] : nil
  }
}

extension Cluster {
  /// Returns the machine of an etcd member, or the member's name if that is unknown.
  public func machine(ofMember name: String) -> String {
    etcd.members.first { $0.name == name }?.node.map { nodes[$0].name } ?? name
  }

  /// Returns the machines with an address, another name or an etcd member that matches.
  fileprivate func machines(withAlias matches: (String) -> Bool) -> [String] {
    let own = nodes.filter { $0.addresses.contains { matches($0.value) } }
    if !own.isEmpty { return own.map(\.name) }

    return etcd.members.filter { matches($0.name) || $0.hosts.contains(where: matches) }
      .map { machine(ofMember: $0.name) }
  }

  /// Returns the second member for `etcd-2`, which also works if members are named after their machines.
  /// If the user has hosts of that form, the number is not a position.
  fileprivate func member(numbered text: String) -> Member? {
    guard let number = HostName.number(in: text, after: "etcd"), !HostName.isQualified(text),
      etcd.members.indices.contains(number - 1)
    else { return nil }

    let names = nodes.map(\.name) + etcd.members.flatMap { [$0.name] + $0.hosts }
    return names.contains { HostName.number(in: $0, after: "etcd") != nil }
      ? nil : etcd.members[number - 1]
  }

  fileprivate func guess(connecting text: String, toMemberOn machine: String) -> String? {
    let node = nodes.first { $0.name == machine }
    let members = etcd.members.filter { self.machine(ofMember: $0.name) == machine }
    let askForAddresses =
      "give the addresses of the nodes and the etcd members, as `kubectl get nodes -o wide` and "
      + "`etcdctl member list` show them"

    if !HostTable([machine]).contains(text), HostTable(node?.guessedHosts ?? []).contains(text) {
      return
        "only a guess connects \(text) to \(machine); use the node's own name, or \(askForAddresses)"
    }
    if let member = member(numbered: text), member.isNameStated {
      return
        "only its position connects \(text) to etcd member \(member.name); use the member's own name"
    }
    if let member = members.first(where: { $0.hasGuessedURL && $0.isNameStated }) {
      return
        "only a guess connects etcd member \(member.name) to \(member.hosts[0]); give each member's address"
    }

    // A node without a member may have lost it to another node by the same guess.
    let affected = members.isEmpty && node?.isControlPlane == true ? etcd.members : members
    guard affected.contains(where: \.hasGuessedNode) else { return nil }
    return
      "only a guess says which etcd member runs on \(machine); set each member's `node`, or \(askForAddresses)"
  }
}

extension Member {
  /// The hosts of the member's URLs.
  fileprivate var hosts: [String] {
    (clientURLs + peerURLs).compactMap { EndpointURL.parse($0.value)?.host }
  }
}
