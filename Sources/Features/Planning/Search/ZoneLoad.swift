/// The number of machines of each kind in one zone.
package struct ZoneLoad: Sendable, Hashable {
  /// The number of control-plane nodes with an etcd member.
  package var stacked = 0
  /// The number of control-plane nodes without an etcd member.
  package var nodesWithoutEtcd = 0
  /// The number of dedicated etcd machines.
  package var dedicatedMembers = 0
  /// The number of dedicated load balancer machines.
  package var balancers = 0

  /// The number of control-plane nodes, each with an API server, controller manager and scheduler.
  package var controlPlane: Int { stacked + nodesWithoutEtcd }
  /// The number of etcd members, stacked or dedicated.
  package var members: Int { stacked + dedicatedMembers }
  /// The number of machines, excluding load balancers.
  package var nodes: Int { stacked + nodesWithoutEtcd + dedicatedMembers }
}
