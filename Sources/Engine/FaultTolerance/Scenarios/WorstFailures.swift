package import ClusterModel
internal import Syntax

/// The queries with which `what-if` finds the worst instances of some kinds of failure.
extension Assessment {
  /// Returns a smallest set within some limits that takes the control plane down after `failed`, or else one that
  /// takes all known load balancers. It is empty if there is neither.
  package func outage(within limits: [Requirements.Failures], besides failed: [Element])
    -> [Element]
  {
    let rest = failed.isEmpty ? self : Assessment(cluster, without: gone.union(failed))
    if case .fails(let witness) = rest.survives(limits, service: .controlPlane) { return witness }

    // Without its known load balancers, the control plane is up only if there is another one.
    let names = Set(entryPoint.balancers.flatMap { [$0.name, $0.machineName] })
    let lost = limits.firstResult { limit -> [Element]? in
      let hosts = elements(of: limit.failureClass).filter {
        names.contains($0.name) && !failed.contains($0)
      }
      return hosts.count <= limit.count && afterFailing(failed + hosts)[.controlPlane] != .works
        ? hosts : nil
    }
    return lost ?? []
  }

  /// Returns one of the elements for each combination of roles that their machines have.
  package func representatives(of elements: [Element]) -> [Element] {
    var roles: [String: [Int]] = [:]
    for (index, node) in cluster.nodes.enumerated() {
      roles[node.name] = [
        node.isControlPlane ? 1 : 0, cluster.etcd.voters.count { $0.node == index },
        cluster.balancers.count { $0.node == index },
      ]
    }
    return elements.uniqued { roles[$0.name] }
  }

  /// Returns a rank for a type of failure, which is greater if one such failure can include others.
  package func width(of failureClass: FailureClass) -> Int {
    let components: [FailureClass] = [
      .machine, .node, .loadBalancer, .etcdMember, .apiServer, .controllerManager, .scheduler,
    ]
    let widestFirst = cluster.levelsWidestFirst.map(FailureClass.domain) + components
    return -(widestFirst.firstIndex(of: failureClass) ?? widestFirst.count)
  }
}
