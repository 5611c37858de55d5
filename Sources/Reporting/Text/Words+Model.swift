package import ClusterModel
internal import FaultTolerance
package import Syntax

/// Names components, services and counts of them in messages.
extension Words {
  /// Returns the plural noun for a component type, such as `load balancers`.
  package static func plural(of failureClass: FailureClass) -> String {
    plural(noun(of: failureClass))
  }

  /// Returns the singular noun for a kind of machine, member or domain.
  static func noun(of kind: ReviewGroup.Kind) -> String {
    switch kind {
    case .controlPlaneNode: "control-plane node"
    case .etcdMachine: "etcd host"
    case .etcdMember: "etcd member"
    case .learner: "learner"
    case .balancer: "load balancer"
    case .machine: "machine"
    case .domain(let level): DomainType(level).noun
    }
  }

  /// Returns a list such as `1 control-plane node, 2 load balancers`.
  static func counted(_ counts: [ReviewGroup.Count]) -> String {
    counts.map { counted($0.count, noun(of: $0.kind)) }.joined(separator: ", ")
  }

  /// Returns a phrase such as `2 of 5 etcd members left, 3 needed`, or the reason if there is no
  /// count.
  static func left(_ aftermath: Aftermath) -> String {
    guard let count = aftermath.count else { return aftermath.why }
    let noun = count.tier.rawValue
    guard count.total > 1 else {
      return count.left == 0 ? "it was the only \(noun)" : "the only \(noun) is unreachable"
    }
    guard count.left > 0 else { return "none of \(count.total) \(plural(noun)) left" }
    return "\(count.left) of \(count.total) \(plural(noun)) left, \(count.needed) needed"
  }

  /// Returns a name such as `zone a` or `etcd member e1`. Machines and load balancers get no type.
  static func spoken(_ element: Element) -> String {
    switch element.failureClass {
    case .machine, .loadBalancer: element.name
    default: nameWithType(element)
    }
  }

  /// Like `spoken`, but includes the type of machines and load balancers to distinguish them.
  static func nameWithType(_ element: Element) -> String {
    switch element.failureClass {
    case .node: element.name
    case .etcdMember where element.name.hasPrefix("etcd"): element.name
    default: named(noun(of: element.failureClass), [element.name])
    }
  }
}
