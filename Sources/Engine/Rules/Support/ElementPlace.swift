import ClusterModel
import FaultTolerance
import Syntax

extension Cluster {
  /// Returns where a machine, component or failure domain is defined.
  func definitionSpan(of element: Element) -> Span? {
    let name = element.name
    return switch element.failureClass {
    case .etcdMember: etcd.members.first { $0.name == name }?.span
    case .loadBalancer: balancers.first { $0.name == name }?.span
    case .node, .machine, .apiServer, .controllerManager, .scheduler:
      nodes.first { $0.name == name }?.span ?? balancers.first { $0.name == name }?.span
    case .dependency: dependencies.first { $0.element == element }?.span
    case .domain(let level): places.first { $0.level == level && $0.names.contains(name) }?.span
    }
  }
}

extension ClusterView {
  /// Returns the lines that make the loss of these elements an outage: those that put the etcd
  /// members, a dependency, the load balancers or the nodes into the lost failure domains.
  func causes(ofLosing lost: [Element]) -> [Span] {
    func lostSpans(in domains: [FailureDomain]) -> [Span] {
      domains.filter { domain in
        domain.names.contains { lost.contains(Element(.domain(domain.level), $0)) }
      }.map(\.span).uniqued
    }

    let dependencies = assessment.dependencies(stopping: .controlPlane, afterFailing: lost)
    if !dependencies.isEmpty {
      return dependencies.flatMap { [$0.span] + lostSpans(in: $0.replicas.flatMap(\.domains)) }
    }

    var causes: [Span] = []
    let losesQuorum = assessment.afterFailing(lost)[.etcdQuorum] == .down
    if losesQuorum {
      let voterDomains = cluster.etcd.voters.flatMap { cluster.places($0.domains, on: $0.node) }
      causes += lostSpans(in: voterDomains)
    }

    let spansByBalancer = cluster.balancers.map {
      lostSpans(in: cluster.places($0.domains, on: $0.node))
    }
    let losesAllBalancers = spansByBalancer.allSatisfy { !$0.isEmpty }
    if losesAllBalancers { causes += spansByBalancer.joined() }

    return causes.isEmpty ? lostSpans(in: cluster.places) : causes.uniqued
  }
}
