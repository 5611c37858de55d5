package import ClusterModel

/// The elements of one kind that the failure matrix counts together.
package struct ReviewGroup: Sendable {
  /// The kind of element.
  package enum Kind: Hashable, Sendable {
    case controlPlaneNode, etcdMachine, etcdMember, learner, balancer
    /// Control-plane nodes, etcd machines and dedicated load balancer machines together.
    case machine
    /// The failure domains of a level.
    case domain(String)
  }

  /// A number of elements of one kind.
  package struct Count: Hashable, Sendable {
    package let kind: Kind
    package let count: Int
  }

  package let kind: Kind
  package let elements: [Element]

  /// Returns the dedicated etcd machines and the control-plane nodes, without empty groups.
  package static func machines(of cluster: Cluster) -> [ReviewGroup] {
    func nodes(_ kind: Kind, isControlPlane: Bool) -> ReviewGroup {
      let nodes = cluster.nodes.indices.filter { cluster.isControlPlaneNode($0) == isControlPlane }
      return ReviewGroup(kind: kind, elements: nodes.map { Element(.node, cluster.nodes[$0].name) })
    }
    return [
      nodes(.etcdMachine, isControlPlane: false), nodes(.controlPlaneNode, isControlPlane: true),
    ].filter { !$0.elements.isEmpty }
  }
}

extension Cluster {
  /// The primary failure domain level: `zone` if it exists, or else the widest.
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
  /// Whether the input covers only some machines, so that failures cannot be counted.
  package var isPartial: Bool {
    guard !cluster.isControlPlaneComplete, case .unknown = status(of: .controlPlane) else {
      return false
    }
    return true
  }
}
