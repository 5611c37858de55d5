import ClusterModel
import FaultTolerance
import Syntax

extension Cluster {
  /// Returns where a machine, component or failure domain is defined.
  func place(of element: Element) -> Span? {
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
    func spans(_ places: [FailureDomain]) -> [Span] {
      places.filter { place in
        place.names.contains { lost.contains(Element(.domain(place.level), $0)) }
      }.map(\.span).uniqued
    }
    let dependencies = assessment.dependencies(stopping: .controlPlane, afterFailing: lost)
    if !dependencies.isEmpty {
      return dependencies.flatMap { [$0.span] + spans($0.replicas.flatMap(\.domains)) }
    }
    let balancers = cluster.balancers.map { spans(cluster.places($0.domains, on: $0.node)) }
    let hasAllBalancers = !balancers.isEmpty && !balancers.contains(where: \.isEmpty)
    let members = cluster.etcd.voters.flatMap { cluster.places($0.domains, on: $0.node) }
    let hasQuorum = assessment.afterFailing(lost)[.etcdQuorum] != .down
    let found =
      (hasQuorum ? [] : spans(members)) + (hasAllBalancers ? balancers.flatMap(\.self) : [])
    return found.isEmpty ? spans(cluster.places) : found.uniqued
  }
}
