internal import ClusterModel
internal import Syntax

/// The conditions under which a guess about which machine is which cannot change a result.
extension Cluster {
  /// Whether every list of backends has one for each API server, and no known address contradicts that.
  var hasOneBackendForEachUnaddressedNode: Bool {
    let guessedBackends = balancers.flatMap(\.listedBackends).filter(\.isInferred)
    let guessedServers = guessedBackends.compactMap(\.apiServer)
    let guessedNodes = guessedServers.compactMap { apiServers[$0].node }
    return listsEveryBackend && guessedNodes.allSatisfy { nodes[$0].addresses.isEmpty }
  }

  /// Whether all control-plane nodes run the same things, and nothing refers to only some of the
  /// machines. With several types of failure domain, it would still matter which ones overlap.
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
