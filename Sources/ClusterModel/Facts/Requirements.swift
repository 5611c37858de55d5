public import Syntax

/// What a team promises of its control plane; `requirement-unmet` holds the cluster to it.
public struct Requirements: Sendable {
  /// So many failures of one class.
  public struct Failures: Sendable, Hashable {
    /// `node`, `zone`, `load-balancer`, …
    public let className: String
    public let count: Int
    /// What `className` means.
    public var failureClass: FailureClass { FailureClass(className) }

    public init(className: String, count: Int) {
      self.className = className
      self.count = count
    }
  }

  /// One entry of `survive`: these failures at the same time, the service goes on.
  public struct Survive: Sendable, Hashable {
    public let failures: [Failures]
    /// The whole control plane where nothing else is said.
    public let service: Service
    public let span: Span

    public init(failures: [Failures], service: Service, span: Span) {
      self.failures = failures
      self.service = service
      self.span = span
    }
  }

  /// An average year of 365.25 days, in which promises of downtime count.
  public static let minutesPerYear = 525_960.0

  public let survive: [Survive]
  /// Failures to survive while any one node is drained.
  public let duringMaintenance: Located<[Failures]>?
  /// The greatest unavailability of `api-write` allowed, a fraction of time from 0 to 1.
  public let unavailability: Located<Double>?
  /// The latest takeover allowed, in nanoseconds.
  public let controllerTakeover: Located<Int64>?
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
  /// As messages say it: `1 zone + 2 nodes`.
  public var described: String {
    map { "\($0.count) \($0.className)\($0.count == 1 ? "" : "s")" }.joined(separator: " + ")
  }
}

extension Requirements {
  /// A promise of which a level has no domain, or balancers are not described: it cannot be judged.
  public struct Unjudged: Sendable {
    /// The first such level, or class.
    public let level: String
    /// What is missing.
    public var reason: String {
      FailureClass.names.contains(level)
        ? "the input has no \(level)" : "no machine has the failure domain `\(level)` set"
    }
    public let failures: [Failures]
    public let span: Span
  }

  /// The promises of failures at a level that is none of these, those at which something stands, or
  /// of balancers where none is described.
  public func unjudged(_ levels: [String], hasBalancers: Bool) -> [Unjudged] {
    let entries =
      survive.map { ($0.failures, $0.span) }
      + (duringMaintenance.map { [($0.value, $0.span)] } ?? [])
    return entries.compactMap { failures, span in
      let level = failures.map(\.className).first {
        !FailureClass.names.contains($0) && !levels.contains($0)
          || !hasBalancers && $0 == FailureClass.loadBalancer.name
      }
      return level.map { Unjudged(level: $0, failures: failures, span: span) }
    }
  }
}
