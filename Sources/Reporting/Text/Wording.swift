package import ClusterModel
internal import FaultTolerance

/// Words with their numbers, and names as people say them.
package enum Wording {
  /// `1 node`, `2 nodes`.
  package static func counted(_ count: Int, _ noun: String) -> String {
    Words.counted(count, noun)
  }

  /// `nodes`, `facilities`.
  static func plural(_ noun: String) -> String {
    Words.plural(noun)
  }

  /// `a`, `a and b`, `a, b and c`.
  package static func listed(_ words: [String], _ last: String = "and") -> String {
    Words.listed(words, last)
  }

  /// `a, b, c and 4 more` where there are more than four.
  static func few(_ words: [String]) -> String {
    listed(words.count > 4 ? words.prefix(3) + ["\(words.count - 3) more"] : words)
  }

  /// What it means that a service is down.
  static func stopped(_ service: Service) -> String {
    switch service {
    case .etcdQuorum: "etcd has no quorum"
    case .apiWrite: "clients cannot reach a working API server"
    case .nodeHeartbeats: "kubelets cannot reach a working API server"
    case .scheduling: "no scheduler can reach a working API server"
    case .reconciliation: "no controller manager can reach a working API server"
    case .controlPlane: "the control plane does not work"
    }
  }

  /// What one element of a class is called: `balancer`, `etcd member`, `zone`.
  static func noun(of failureClass: FailureClass) -> String {
    switch failureClass {
    case .etcdMember: "etcd member"
    case .apiServer: "API server"
    case .controllerManager: "controller manager"
    case .loadBalancer: "load balancer"
    case .dependency(let kind): kind.noun
    case .node, .scheduler, .machine, .domain: failureClass.name
    }
  }

  /// What elements of a class are called: `balancers`.
  package static func plural(of failureClass: FailureClass) -> String {
    plural(noun(of: failureClass))
  }

  /// What one thing of a kind is called.
  static func noun(of kind: ReviewGroup.Kind) -> String {
    switch kind {
    case .master: "control-plane node"
    case .etcdMachine: "etcd host"
    case .etcdMember: "etcd member"
    case .learner: "learner"
    case .balancer: "load balancer"
    case .machine: "machine"
    case .domain(let level): level
    }
  }

  /// `1 master, 2 balancers`.
  static func counted(_ counts: [ReviewGroup.Count]) -> String {
    counts.map { counted($0.count, noun(of: $0.kind)) }.joined(separator: ", ")
  }

  /// `2 of 5 voters left, 3 needed`, else why it stops.
  static func left(_ aftermath: Aftermath) -> String {
    guard let count = aftermath.count else { return aftermath.why }
    let noun = count.tier.rawValue
    guard count.total > 1 else {
      return count.left == 0 ? "it was the only \(noun)" : "the only \(noun) is unreachable"
    }
    guard count.left > 0 else { return "none of \(count.total) \(plural(noun)) left" }
    return "\(count.left) of \(count.total) \(plural(noun)) left, \(count.needed) needed"
  }

  /// `zone a`, `etcd member e1`; machines and balancers by their names alone.
  static func spoken(_ element: Element) -> String {
    switch element.failureClass {
    case .machine, .loadBalancer: element.name
    default: spokenWithClass(element)
    }
  }

  /// As `spoken`, where balancers, their machines and nodes stand beside one another.
  static func spokenWithClass(_ element: Element) -> String {
    switch element.failureClass {
    case .node: element.name
    case .etcdMember where element.name.hasPrefix("etcd"): element.name
    default: "\(noun(of: element.failureClass)) \(element.name)"
    }
  }
}
