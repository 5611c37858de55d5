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
