package import ClusterModel
package import FaultTolerance
package import Syntax

/// Names components, services and counts of them in messages.
extension Words {
  /// Returns the plural noun for a component type, such as `load balancers`.
  package static func plural(of failureClass: FailureClass) -> String {
    plural(noun(of: failureClass))
  }

  /// Returns the singular noun for a kind of machine, member or domain.
  package static func noun(of kind: ReviewGroup.Kind) -> String {
    switch kind {
    case .controlPlaneNode: "control-plane node"
    case .etcdMachine: "etcd host"
    case .balancer: "load balancer"
    case .machine: "machine"
    case .domain(let level): DomainType(level).noun
    }
  }

  /// Returns a name such as `zone a` or `etcd member e1`. Machines and load balancers get no type.
  package static func spoken(_ element: Element) -> String {
    switch element.failureClass {
    case .machine, .loadBalancer: element.name
    default: nameWithType(element)
    }
  }

  /// Like `spoken`, but includes the type of machines and load balancers to distinguish them.
  package static func nameWithType(_ element: Element) -> String {
    switch element.failureClass {
    case .node: element.name
    case .etcdMember where element.name.hasPrefix("etcd"): element.name
    default: named(noun(of: element.failureClass), [element.name])
    }
  }
}
