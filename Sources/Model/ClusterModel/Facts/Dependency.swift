public import Syntax

/// Something that the control plane needs besides its own machines and components, such as an admission
/// webhook, a certificate, free space in etcd or a key service.
///
/// A dependency is down if it fails by itself, or if all of its replicas are lost. Its dependents go down
/// with it.
public struct Dependency: Sendable {
  /// The component type under which reports and `what-if --fail` list a dependency.
  public enum Kind: String, CaseIterable, Hashable, Sendable {
    case webhook, certificate
    case etcdSpace = "etcd-space"
    case external = "dependency"

    /// The noun for one dependency of this kind.
    public var noun: String { self == .etcdSpace ? "etcd space" : rawValue }
  }

  /// One place where a dependency runs.
  public struct Replica: Sendable {
    /// The name of the machine, which may be a worker; `nil` if only the failure domains are known.
    public var machine: String?
    /// The failure domains. A control-plane or etcd machine adds its own.
    public var domains: [FailureDomain]

    public init(machine: String?, domains: [FailureDomain] = []) {
      self.machine = machine
      self.domains = domains
    }
  }

  /// A part of the control plane that is down while the dependency is down.
  public enum Dependent: Hashable, Sendable {
    case service(Service)
    /// A component on one machine, or on all machines for `nil`. In a fragment, an empty name means
    /// the fragment's own machine. An etcd member also matches by its own name.
    case component(Component, machine: String?)

    /// The dependents that a spec can name.
    public static let all: [Dependent] =
      [.apiWrite, .nodeHeartbeats, .scheduling, .reconciliation].map(service)
      + Component.allCases.map { component($0, machine: nil) }

    /// Returns the dependent that a spec calls `name`.
    public init?(name: String) {
      guard let known = Self.all.first(where: { $0.name == name }) else { return nil }
      self = known
    }

    /// The name of the service or component.
    public var name: String {
      switch self {
      case .service(let service): service.rawValue
      case .component(let component, _): component.program
      }
    }
  }

  public let kind: Kind
  /// The name, which is unique within the kind.
  public var name: String
  public var span: Span
  /// The places where it runs. If there are none, no machine or failure domain takes it down.
  public var replicas: [Replica] = []
  public var dependents: [Dependent] = []
  /// The time of expiry, in seconds since 1970.
  public var expires: Int?
  /// Whether it is down already.
  public var hasFailed = false
  /// The clause that reports its failure, such as "webhook warden is down, so no leader can renew its lease".
  public var failure: String
  /// The imperative that ends the outage, if the outage is stuck until an operator acts.
  public var recovery: String?
  /// The clause that explains why it cannot start after all machines restart, if that is so.
  public var restartFailure: String?
  /// The imperative that removes the risk, for the `Fix` line of a summary.
  public var remedy: String?
  /// Whether it runs in the cluster, on machines that the input does not show.
  public var hasUnknownReplicas = false
  /// Whether nodes cannot be cordoned or uncordoned while it is down.
  public var blocksNodeUpdates = false

  public init(_ kind: Kind, name: String, at span: Span) {
    self.kind = kind
    self.name = name
    self.span = span
    failure = "\(kind.noun) \(name) is down"
  }

  /// Returns whether the component that is known by one of `names` needs this dependency.
  public func isNeeded(by component: Component, named names: [String]) -> Bool {
    dependents.contains { dependent in
      guard case .component(component, let machine) = dependent else { return false }
      return machine.map(names.contains) ?? true
    }
  }
}

extension Cluster {
  /// The dependencies that the input shows.
  public var dependencies: [Dependency] { stated.dependencies }
}
