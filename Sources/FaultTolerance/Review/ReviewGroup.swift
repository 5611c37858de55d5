package import ClusterModel

/// Things of one kind, as a review speaks of them.
package struct ReviewGroup: Sendable {
  /// What they are.
  package enum Kind: Hashable, Sendable {
    case master, etcdMachine, etcdMember, learner, balancer
    /// Masters, etcd's machines and the balancers' own together.
    case machine
    /// Domains of a level.
    case domain(String)
  }

  /// So many of a kind.
  package struct Count: Hashable, Sendable {
    package let kind: Kind
    package let count: Int
  }

  package let kind: Kind
  package let elements: [Element]

  /// Control-plane nodes; where etcd has machines of its own, those first.
  package static func machines(of cluster: Cluster) -> [ReviewGroup] {
    func nodes(_ kind: Kind, isControlPlane: Bool) -> ReviewGroup {
      let nodes = cluster.nodes.indices.filter { cluster.isControlPlaneNode($0) == isControlPlane }
      return ReviewGroup(kind: kind, elements: nodes.map { Element(.node, cluster.nodes[$0].name) })
    }
    return [
      nodes(.etcdMachine, isControlPlane: false), nodes(.master, isControlPlane: true),
    ].filter { !$0.elements.isEmpty }
  }
}

extension Cluster {
  /// The level of failure domains that a review speaks of first: zones, else the widest.
  package var mainLevel: String? { levels.contains("zone") ? "zone" : levels.first }

  /// Returns whether a node runs a Kubernetes component. An etcd-only witness does not, even if it is
  /// listed with the control-plane nodes.
  package func isControlPlaneNode(_ node: Int) -> Bool {
    guard nodes[node].isControlPlane else { return false }
    guard isControlPlaneComplete, !apiServers.isEmpty,
      !apiServers.contains(where: { $0.node == node })
    else { return true }
    return (schedulers + controllerManagers).contains { $0.node == node }
      || !etcd.members.contains { $0.node == node }
  }
}

extension Assessment {
  /// Whether the description is of single machines, so that nothing can be counted.
  package var isPartial: Bool {
    guard !cluster.isControlPlaneComplete, case .unknown = status(of: .controlPlane) else {
      return false
    }
    return true
  }
}
