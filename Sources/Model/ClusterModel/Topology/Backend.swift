public import Syntax

/// One backend of a load balancer. This is a class so that sharing it is cheap.
public final class Backend: Sendable {
  public let fact: BackendFact
  /// The index of the matching API server, if there is one.
  public let apiServer: Int?
  /// Whether the API server was matched by elimination rather than by name or address.
  public let isInferred: Bool
  /// Whether the nodes are known by other host names, so that this one works only if it is a DNS alias.
  public let isStrayName: Bool
  /// Whether the host is the name of a known machine that runs neither an API server nor a proxy.
  public let namesOtherMachine: Bool

  public init(
    _ fact: BackendFact, apiServer: Int?, isInferred: Bool = false, isStrayName: Bool = false,
    namesOtherMachine: Bool = false
  ) {
    self.isStrayName = isStrayName
    self.namesOtherMachine = namesOtherMachine
    self.fact = fact
    self.apiServer = apiServer
    self.isInferred = isInferred
  }

  /// Whether the host is an IP address that identifies one machine. A name may be an alias, and a
  /// loopback address exists on every machine.
  public var isAddress: Bool { IPAddress.parse(fact.host).map { !$0.isLoopback } ?? false }

  /// Whether the host stands for one machine, and no API server is known to have it.
  public var isStray: Bool {
    apiServer == nil && (isAddress || isStrayName || namesOtherMachine) && !fact.isBootstrap
  }

  /// The address as `host:port` or `host`.
  public var text: Located<String> { fact.text }
  /// The backend's own health check; `nil` if it uses that of the load balancer.
  public var check: HealthCheck? { fact.check }
}
