/// The reason why the condition that routes to the API servers does not match.
public enum RouteFault: Hashable, Sendable {
  /// The condition reads the HTTP request, which is encrypted when TLS is passed through.
  case needsHTTP
  /// The condition reads a TLS session that the load balancer does not terminate.
  case needsTermination
  /// The condition reads the ClientHello, but the load balancer does not wait for it.
  case needsDelay
  /// The condition works, but only for clients that send a server name (SNI).
  case needsName

  /// Whether no connection ever matches. Without a delay, a ClientHello that arrives early still does.
  public var isCertain: Bool { self != .needsDelay && self != .needsName }
}
