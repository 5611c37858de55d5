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

  /// The imperative for everything that the option changes in `--etcd-servers`.
  package var listingClause: String {
    let removal = "update \(setting)"
    guard extendsLists || option.changes.contains(.listMembers) else { return removal }
    return shortensLists
      ? "list exactly the remaining etcd members in \(setting)" : extensionClause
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
    return count == 0 ? nil : "add a load balancer on \(count == 1 ? "the" : "each") new node"
  }

  /// Returns `listingClause`, if some changes need it and do not say so themselves.
  func endpointsClause(impliedBy changes: [TopologyChange]) -> String? {
    if changes.contains(.listMembers) { return nil }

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

    let generic = "list every etcd member in \(setting)"
    guard let added = gains.first, Set(gains.map { $0.map(\.name) }).count == 1 else {
      return generic
    }

    let existing = added.filter { member in before.etcd.members.contains { $0.name == member.name }
    }
    if existing.isEmpty {
      return "list the new \(Words.noun("member", for: added.count)) in \(setting)"
    }

    let areKnown =
      existing.count == added.count && added.allSatisfy(\.isNameStated)
      && !before.etcd.members.contains(where: \.hasGuessedURL)
    return areKnown ? "add \(Words.listed(added.map(\.name))) to \(setting)" : generic
  }
}

extension Cluster {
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
    return formats == [.haplan] && (isOnlyEntry || Set(hostedBalancers.map(\.span)).count > 1)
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
