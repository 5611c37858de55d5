package import ClusterModel

/// The elements of one kind that the failure matrix counts together.
package struct ReviewGroup: Sendable {
  /// The kind of element.
  package enum Kind: Hashable, Sendable {
    case controlPlaneNode, etcdMachine, balancer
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
  package static func machines(of cluster: Cluster, without gone: Set<Element> = [])
    -> [ReviewGroup]
  {
    func nodes(_ kind: Kind, isControlPlane: Bool) -> ReviewGroup {
      let nodes = cluster.nodes.indices.filter { cluster.isControlPlaneNode($0) == isControlPlane }
      let elements = nodes.map { Element(.node, cluster.nodes[$0].name) }
      return ReviewGroup(kind: kind, elements: elements.filter { !gone.contains($0) })
    }
    return [
      nodes(.etcdMachine, isControlPlane: false), nodes(.controlPlaneNode, isControlPlane: true),
    ].filter { !$0.elements.isEmpty }
  }
}

extension Cluster {
  /// Whether etcd's members are in several failure domains that are far apart.
  package var spansSites: Bool {
    let domains = etcd.members.flatMap { places($0.domains, on: $0.node) }
    return levels.contains { level in
      DomainType(level).has(.distant)
        && Set(domains.filter { $0.level == level }.flatMap(\.names)).count > 1
    }
  }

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
    !cluster.isControlPlaneComplete && status(of: .controlPlane).reason != nil
  }
}

/// The effect of cutting one site or zone off from the others.
package struct Isolation: Sendable {
  package let domain: Element
  /// The status of each service within the domain, and in the rest of the cluster.
  package let inside: [Service: ServiceStatus]
  package let outside: [Service: ServiceStatus]
}

extension Assessment {
  /// The isolation of each domain of the widest linked type that has several, as `what-if --partition` evaluates it.
  package var isolations: [Isolation] {
    let domains =
      cluster.levelsWidestFirst.filter { DomainType($0).has(.linked) }.map {
        elements(of: .domain($0))
      }
      .first { $0.count > 1 } ?? []
    guard domains.count <= FailureMatrix.maxDomainRows, status(of: .controlPlane) == .works else {
      return []
    }
    return domains.map { domain in
      Isolation(
        domain: domain, inside: afterFailing(domains.filter { $0 != domain }),
        outside: afterFailing([domain]))
    }
  }
}
