internal import ClusterModel
internal import Syntax

/// The conditions under which a guess about which machine is which cannot change a result.
extension Cluster {
  /// Whether every list of backends covers all API servers, and each backend that was matched by a
  /// guess belongs to a node without a known address. For example, with three backend IPs and three
  /// nodes that have only names, it does not matter which IP is which node.
  var hasOneBackendForEachUnaddressedNode: Bool {
    let guessedBackends = balancers.flatMap(\.listedBackends).filter(\.isInferred)
    let guessedServers = guessedBackends.compactMap(\.apiServer)
    let guessedNodes = guessedServers.compactMap { apiServers[$0].node }
    return listsEveryBackend && guessedNodes.allSatisfy { nodes[$0].addresses.isEmpty }
  }

  /// Whether swapping two control-plane nodes changes no result: all run the same components, and
  /// no endpoint, dependency or list singles one out. There must be at most one failure-domain
  /// type, because with zones and racks, it would matter which rack is in which zone.
  var hasInterchangeableMachines: Bool {
    guard levels.count <= 1, endpointNode == nil, dependencies.isEmpty, overrides.isEmpty,
      listsEveryBackend,
      etcd.members.allSatisfy(\.isPresentVoter)
    else { return false }

    let memberAndBalancerCounts = nodes.indices.filter(isControlPlaneNode).map { node in
      [etcd.members.count { $0.node == node }, balancers.count { $0.node == node }]
    }
    let runSameComponents = Set(memberAndBalancerCounts).count == 1

    let listEveryMember = apiServers.allSatisfy { $0.servers.isExact(for: etcd.members) }
    let listLocalMember = apiServers.allSatisfy { $0.listsOnlyLocalMember(of: etcd.members) }
    return runSameComponents && (listEveryMember || listLocalMember)
  }

  private var listsEveryBackend: Bool {
    balancers.allSatisfy { balancer in
      balancer.listedBackends.isEmpty || apiServers(behind: balancer).count == apiServers.count
    }
  }
}
