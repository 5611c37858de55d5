package import ClusterModel
internal import Syntax

/// The updates that keep etcd, `--etcd-servers` and the load balancers' backends in step with the machines.
extension ImprovementWording {
  /// The updates that all of the option's changes imply, as imperatives.
  package var impliedSteps: [String] {
    let balancers = option.cluster.balancers.filter { !$0.listedBackends.isEmpty }.map(\.name)
    let steps = [
      memberClause(impliedBy: option.changes),
      endpointsClause(impliedBy: option.changes).map { _ in
        "update \(setting) on every API server"
      },
      backendsClause(impliedBy: option.changes).map { _ in
        "update the backends of \(Words.few(balancers))"
      },
    ]
    return steps.compactMap(\.self)
  }

  /// Whether the option changes `--etcd-servers`.
  package var changesLists: Bool {
    extendsLists || shortensLists || option.changes.contains(.listMembers)
  }

  /// The imperative for everything that the option changes in `--etcd-servers`.
  package var listingClause: String {
    let removal = "update \(setting)"
    guard extendsLists || option.changes.contains(.listMembers) else { return removal }

    let before = improvement.original.apiServers.flatMap(\.servers.endpoints)
    let dropsEndpoint =
      option.changes.contains(.listMembers)
      && before.contains { $0.member == nil || $0.followsSpace }
    guard shortensLists || dropsEndpoint else { return extensionClause }

    let voters = option.cluster.etcd.voters
    let members = names(of: voters) ?? allMembers
    return "set \(setting) to the \(Words.noun("URL", for: voters.count)) of \(members)"
  }

  /// Returns the imperative for the etcd members of new control-plane nodes. It goes without saying
  /// unless other members have machines of their own.
  package func memberClause(impliedBy changes: [TopologyChange]) -> String? {
    let (before, after) = (improvement.original, option.cluster)
    guard before.etcd.members.contains(where: { $0.node.map(before.isControlPlaneNode) != true })
    else { return nil }

    let hosts = after.etcd.members.compactMap(\.node).map { after.nodes[$0].name }
    let count = changes.count { change in
      guard case .add(let machine, _) = change else { return false }
      return machine.kind == .controlPlaneNode && hosts.contains(machine.name)
    }
    return count == 0 ? nil : "run etcd on the new \(Words.noun("node", for: count))"
  }

  /// Returns the imperative for the load balancers of new nodes, if the input lists one for each node.
  package func balancerClause(impliedBy changes: [TopologyChange]) -> String? {
    guard improvement.original.listsBalancerOfEachNode else { return nil }

    let hosts = option.cluster.hostedBalancers.map(option.cluster.machine(of:))
    let count = changes.count { change in
      guard case .add(let machine, _) = change else { return false }
      return machine.kind == .controlPlaneNode && hosts.contains(machine.name)
    }
    guard count > 0 else { return nil }
    return "add a load balancer on \(count == 1 ? "the" : "each") new node"
  }

  /// Returns `listingClause`, if some changes need it and no change of the option says so itself.
  func endpointsClause(impliedBy changes: [TopologyChange]) -> String? {
    if option.changes.contains(.listMembers) { return nil }

    let isNeeded = changes.contains { change in
      switch change {
      case .add(let machine, _): machine.kind != .balancer && extendsLists
      case .remove(let machine, _): machine.kind != .balancer && shortensLists
      case .forget: shortensLists
      default: false
      }
    }
    return isNeeded ? listingClause : nil
  }

  /// Returns the imperative for the backends, if some changes add or remove an API server that they list.
  package func backendsClause(impliedBy changes: [TopologyChange]) -> String? {
    let changesServers = changes.contains {
      $0.machine?.kind == .controlPlaneNode && ["add", "remove"].contains($0.action)
    }
    guard changesServers, !changes.contains(.completeBackends) else { return nil }

    let listing = improvement.original.balancers.filter { !$0.listedBackends.isEmpty }
    return listing.isEmpty ? nil : "update the load balancer backends"
  }

  private var setting: String { improvement.original.etcdEndpointsSetting }

  private var allMembers: String {
    switch option.cluster.etcd.voters.count {
    case 1: "the member"
    case 2: "both members"
    case let count: "all \(count) members"
    }
  }

  private var extendsLists: Bool {
    option.cluster.apiServers.contains { $0.listsNewMember && $0.servers.endpoints.count > 1 }
  }

  /// Whether a remaining API server has a written list with a member that is removed.
  private var shortensLists: Bool {
    let before = improvement.original
    let members = Set(option.cluster.etcd.members.map(\.name))
    let servers = Set(option.cluster.apiServers.map(\.name))
    return before.apiServers.contains { server in
      servers.contains(server.name) && server.servers.isStated
        && server.servers.members.contains { !members.contains(before.etcd.members[$0].name) }
    }
  }

  /// Names the members if every list gains the same known ones.
  private var extensionClause: String {
    let (before, after) = (improvement.original, option.cluster)
    let gains = after.apiServers.compactMap { server -> [Member]? in
      guard let old = before.apiServers.first(where: { $0.name == server.name }) else { return nil }
      let listed = old.servers.members.map { before.etcd.members[$0].name }
      let added = server.servers.members.map { after.etcd.members[$0] }
      return added.filter { !listed.contains($0.name) }
    }.filter { !$0.isEmpty }

    let generic = "list \(allMembers) in \(setting)"
    guard let added = gains.first, Set(gains.map { $0.map(\.name) }).count == 1 else {
      return generic
    }

    let existing = added.filter { member in before.etcd.members.contains { $0.name == member.name }
    }
    if existing.isEmpty {
      return "list the new \(Words.noun("member", for: added.count)) in \(setting)"
    }

    guard existing.count == added.count, let names = names(of: added) else { return generic }
    return "add \(names) to \(setting)"
  }

  /// Returns the names of members as a phrase, unless one has none or its endpoint is a guess.
  private func names(of members: [Member]) -> String? {
    let names = members.compactMap(option.cluster.statedName)
    let isGuessed = improvement.original.etcd.members.contains(where: \.hasGuessedURL)
    return names.count == members.count && !isGuessed ? Words.listed(names) : nil
  }
}

extension Cluster {
  /// Returns the name of a member or of its node, or else its host; `nil` if the input has none.
  package func statedName(of member: Member) -> String? {
    if member.isNameStated { return member.name }
    let node = member.node.map { nodes[$0] }
    if let node, node.isControlPlane ? !node.isUnnamed : node.name != member.name {
      return node.name
    }
    return (member.clientURLs + member.peerURLs).first.flatMap { EndpointURL.parse($0.value)?.host }
  }

  fileprivate var hostedBalancers: [LoadBalancer] {
    balancers.filter { $0.node != nil && $0.kind != .nodeLocal }
  }

  /// Returns the load balancers that run on a node and serve other machines.
  package func balancers(hostedOn node: String) -> [LoadBalancer] {
    hostedBalancers.filter { $0.node.map { nodes[$0].name } == node }
  }

  /// Whether a spec or description has a separate entry for the load balancer of each node.
  package var listsBalancerOfEachNode: Bool {
    // One kube-vip entry stands for all nodes, however many there are.
    let isOnlyEntry =
      controlPlaneNodes.count == 1
      && hostedBalancers.contains { $0.kind != .kubeVIP && !$0.isUnnamed }
    let areInSpec = hostedBalancers.allSatisfy { spec(stating: $0.span) != nil }
    return areInSpec && (isOnlyEntry || Set(hostedBalancers.map(\.span)).count > 1)
  }

  /// The setting in which the user lists the etcd endpoints. k3s and RKE2 derive the flag from their own.
  package var etcdEndpointsSetting: String {
    let isDerived = apiServers.contains { server in
      guard case .flag(let set) = server.servers.source else { return false }
      return flagSets[set].format == .k3s && flagSets[set].style == .derived
    }
    return isDerived ? "`datastore-endpoint`" : "--etcd-servers"
  }
}
