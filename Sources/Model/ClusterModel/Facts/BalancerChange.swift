/// A change to a load balancer's config. The format that read the config turns it into an edit.
public enum BalancerChange: Hashable, Sendable {
  /// A backend to add in the style of the existing ones. `name` is the name of its machine.
  public struct NewBackend: Hashable, Sendable {
    public let name: String
    public let host: String

    public init(name: String, host: String) {
      self.name = name
      self.host = host
    }
  }

  case addBackends([NewBackend])
  /// Removes the listed backend at an index.
  case removeBackend(Int)
  /// Enables health checks on every backend that has none.
  case enableChecks
  /// Switches plain HTTP health checks to TLS.
  case encryptChecks
  /// Replaces the health check with `GET /readyz` over TLS.
  case probeReadyz
  /// Replaces the health check with a TCP check.
  case probeTCP
  /// Switches from HTTP mode to TCP passthrough.
  case passThroughTLS
}
