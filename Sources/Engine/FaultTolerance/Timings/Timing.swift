/// The recovery times that haplan reports, in report order.
package enum Timing: String, CaseIterable, Sendable {
  /// From the crash of the active controller manager to the next one's first action.
  case controllerManagerTakeover
  case schedulerTakeover
  /// From the crash of etcd's leader to the next one's election.
  case etcdElection
  /// From the loss of an etcd member's machine to its API servers' use of another member.
  case etcdEndpointFailover
  /// From an API server's crash to its removal from the `kubernetes` Service.
  case kubernetesEndpointRemoval
  /// From an API server's crash until the load balancer marks it down.
  case balancerEjection
  /// From a worker's crash to the eviction of its pods.
  case nodeToEviction
  /// From the power loss of an API server's node until its clients have left their connections.
  case clientReconnect
  /// From the power loss of the leader's node to a takeover by a standby whose connection hangs.
  case takeoverAfterHang
  /// From the power loss of the VIP's holder until another machine has the VIP.
  case vipFailover
}
