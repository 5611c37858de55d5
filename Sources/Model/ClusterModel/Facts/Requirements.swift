public import Syntax

/// The availability requirements of a control plane, which `requirement-unmet` checks.
public struct Requirements: Sendable {
  /// A number of failures in one class.
  public struct Failures: Sendable, Hashable {
    /// The name of the class, such as `node`, `zone` or `load-balancer`.
    public let className: String
    public let count: Int
    /// Whether only control-plane nodes fail, although the class `node` includes etcd's own hosts too.
    public let sparesEtcdHosts: Bool
    /// The class that `className` names.
    public var failureClass: FailureClass { FailureClass(className) }
    /// The name that reads back as the same failures.
    public var writtenName: String { sparesEtcdHosts ? Self.controlPlaneNode : className }

    /// The name for the nodes without etcd's own hosts.
    public static let controlPlaneNode = "control-plane-node"

    public init(className: String, count: Int) {
      sparesEtcdHosts = className == Self.controlPlaneNode
      self.className = sparesEtcdHosts ? FailureClass.node.name : className
      self.count = count
    }
  }

  /// One entry of `survive`: simultaneous failures that a service must survive.
  public struct Survive: Sendable, Hashable {
    public let failures: [Failures]
    /// The service, which defaults to the whole control plane.
    public let service: Service
    public let span: Span

    public init(failures: [Failures], service: Service, span: Span) {
      self.failures = failures
      self.service = service
      self.span = span
    }
  }

  /// The minutes in an average year of 365.25 days, used for downtime requirements.
  public static let minutesPerYear = 525_960.0

  public var survive: [Survive]
  /// The failures to survive while any one node is drained.
  public let duringMaintenance: Located<[Failures]>?
  /// The maximum unavailability of `api-write`, as a fraction of time from 0 to 1.
  public var unavailability: Located<Double>?
  /// The maximum leader takeover time, in nanoseconds.
  public var controllerTakeover: Located<Int64>?
  /// The minimum remaining validity of certificates, in seconds.
  public let certificatesValidFor: Located<Int>?
  /// The maximum time between etcd backups, in seconds.
  public let dataLoss: Located<Int>?

  public init(
    survive: [Survive], duringMaintenance: Located<[Failures]>?, unavailability: Located<Double>?,
    controllerTakeover: Located<Int64>?, certificatesValidFor: Located<Int>? = nil,
    dataLoss: Located<Int>? = nil
  ) {
    self.survive = survive
    self.duringMaintenance = duringMaintenance
    self.unavailability = unavailability
    self.controllerTakeover = controllerTakeover
    self.certificatesValidFor = certificatesValidFor
    self.dataLoss = dataLoss
  }
}

extension [Requirements.Failures] {
  /// The failures as messages show them: `1 zone + 2 nodes`.
  public var described: String {
    map { Words.counted($0.count, $0.writtenName) }.joined(separator: " + ")
  }

  /// Returns the failures under the names that a cluster with these failure-domain types has for them.
  /// `2 failures` are those of machines, unless the cluster has a type of that name.
  public func named(like levels: [String]) -> Self {
    map { failure in
      if failure.sparesEtcdHosts { return failure }

      let namesNoType = DomainType.canonicalName(of: failure.className) == "failure"
      let fallback = namesNoType ? FailureClass.machine.name : failure.className
      let name = DomainType.meant(by: failure.className, among: levels + FailureClass.names)
      return .init(className: name ?? fallback, count: failure.count)
    }
  }
}

extension [Requirements.Survive] {
  /// Returns the goals under the names that a cluster with these failure-domain types has for them.
  public func named(like levels: [String]) -> Self {
    map { .init(failures: $0.failures.named(like: levels), service: $0.service, span: $0.span) }
  }
}

extension Requirements {
  /// A requirement that cannot be checked, because the input lacks its failure domains or load
  /// balancers.
  public struct UncheckableRequirement: Sendable {
    /// The first level or class that is missing.
    public let level: String
    /// A clause that names the missing fact.
    public var reason: String {
      FailureClass.names.contains(level)
        ? "the input has no \(level)" : "no machine has the failure domain `\(level)` set"
    }
    public let failures: [Failures]
    public let span: Span
  }

  /// Returns the requirements that refer to a level outside `levels`, or to load balancers if there
  /// are none.
  public func uncheckable(_ levels: [String], hasBalancers: Bool) -> [UncheckableRequirement] {
    let entries =
      survive.map { ($0.failures, $0.span) }
      + (duringMaintenance.map { [($0.value, $0.span)] } ?? [])
    return entries.compactMap { failures, span in
      let level = failures.map(\.className).first {
        !FailureClass.names.contains($0) && !levels.contains($0)
          || !hasBalancers && $0 == FailureClass.loadBalancer.name
      }
      return level.map { UncheckableRequirement(level: $0, failures: failures, span: span) }
    }
  }
}
