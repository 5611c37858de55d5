/// The reason why no client connection gets through a load balancer to an API server. Usually the
/// load balancer does not use TLS on one side.
public enum ConnectionFault: Hashable, Sendable {
  /// The load balancer expects plain HTTP, so it rejects a TLS handshake.
  case readsPlain
  /// The load balancer terminates TLS and forwards plain text.
  case sendsPlain
  /// The load balancer sends a PROXY protocol header before the client's TLS handshake.
  case announces
  /// The load balancer expects a PROXY protocol header, which direct clients do not send.
  case awaitsHeader
  /// The load balancer wraps the client's TLS in a second TLS session.
  case wrapsTwice
  /// The load balancer does not listen on the address and port that clients use.
  case listensElsewhere
  /// The load balancer rejects its config and does not start.
  case refused
  /// No listener routes to the API servers.
  case hasNoRoute
  /// The frontend that routes to the API servers has no listener.
  case hasNoListener
  /// The only route to the API servers has a condition that never matches.
  case neverRouted

  /// Whether the fault is in the listener or the routing rather than in TLS.
  public var blocksConnections: Bool {
    [.listensElsewhere, .refused, .hasNoRoute, .hasNoListener, .neverRouted].contains(self)
  }

  /// Returns `nil` if the combination works.
  /// - Parameters:
  ///   - reads: Whether the load balancer parses HTTP instead of passing TCP through.
  ///   - accepts: Whether it terminates the client's TLS.
  ///   - sends: Whether it connects to the API servers over its own TLS session.
  public init?(reads: Bool, accepts: Bool, sends: Bool) {
    switch (reads, accepts, sends) {
    case (true, false, _): self = .readsPlain
    case (_, true, false): self = .sendsPlain
    case (false, false, true): self = .wrapsTwice
    default: return nil
    }
  }
}
