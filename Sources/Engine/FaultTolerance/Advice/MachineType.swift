/// A class of interchangeable machines.
struct MachineType: Hashable {
  let kind: TopologyChange.Kind
  /// Whether the machine runs a voting member of the main etcd cluster.
  var runsVotingMember = false
  /// Whether the machine runs an API server and its controllers.
  var runsAPIServer = false
  /// Whether the machine runs a client-facing load balancer.
  var runsLoadBalancer = false
  /// A value that distinguishes machines with nonstandard connections; 0 for standard ones.
  var wiring = 0

  /// The search order: voting members, then API servers, because their counts prune the most.
  var rank: [Int] {
    [runsVotingMember ? 0 : 1, runsAPIServer ? 0 : 1, runsLoadBalancer ? 0 : 1, wiring]
  }

  /// The relative effort of changing one machine of this type.
  var weight: Int {
    switch kind {
    case .balancer: 1
    case .etcdMember: 2
    case .controlPlaneNode: 3
    }
  }
}
