/// A control-plane component whose command line haplan reads.
public enum Component: String, CaseIterable, Hashable, Sendable, Comparable {
  case apiServer = "kube-apiserver"
  case controllerManager = "kube-controller-manager"
  case scheduler = "kube-scheduler"
  case etcd

  /// The set of all components, shared between nodes to avoid allocations.
  public static let all = Set(allCases)

  /// The name of the executable, which findings also use.
  public var program: String { rawValue }

  /// The component's key in a spec and in `.haplan.yaml`.
  public var specKey: String {
    switch self {
    case .apiServer: "apiServer"
    case .controllerManager: "controllerManager"
    case .scheduler: "scheduler"
    case .etcd: "etcd"
    }
  }

  /// Whether the component elects a leader by a lease (client-go tools/leaderelection).
  public var electsLeader: Bool { self == .controllerManager || self == .scheduler }

  public static func < (left: Component, right: Component) -> Bool {
    left.program < right.program
  }
}

extension Component {
  /// The components that fail over by lease.
  public static let electing: [Component] = [.controllerManager, .scheduler]
}
