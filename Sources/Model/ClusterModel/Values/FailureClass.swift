/// A category in which failures are counted, such as nodes, etcd members or zones.
public enum FailureClass: Hashable, Sendable {
  case node, etcdMember, apiServer, controllerManager, scheduler, loadBalancer
  /// Nodes and dedicated load balancer hosts together.
  case machine
  /// A level of failure domains.
  case domain(String)
  /// The dependencies of one kind.
  case dependency(Dependency.Kind)

  /// The built-in class names in report order. A failure domain level cannot use any of them.
  public static let names = builtIn.map(\.name)
  private static let builtIn: [FailureClass] = [
    .node, .etcdMember, .apiServer, .controllerManager, .scheduler, .loadBalancer, .machine,
  ]

  public init(_ name: String) {
    self =
      Self.builtIn.first { $0.name == name } ?? Dependency.Kind(rawValue: name).map(Self.dependency)
      ?? .domain(name)
  }

  /// The name used in reports and requirements.
  public var name: String {
    switch self {
    case .node: "node"
    case .etcdMember: "etcd-member"
    case .apiServer: "api-server"
    case .controllerManager: "controller-manager"
    case .scheduler: "scheduler"
    case .loadBalancer: "load-balancer"
    case .machine: "machine"
    case .domain(let level): level
    case .dependency(let kind): kind.rawValue
    }
  }
}

extension Component {
  /// The failure class of the component's instances.
  public var failureClass: FailureClass {
    switch self {
    case .etcd: .etcdMember
    case .apiServer: .apiServer
    case .controllerManager: .controllerManager
    case .scheduler: .scheduler
    }
  }
}
