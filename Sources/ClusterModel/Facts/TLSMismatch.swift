/// Why no connection of a client gets through a balancer to an API server: mostly both speak TLS, and
/// the balancer does not on one side.
public enum TLSMismatch: Hashable, Sendable {
  /// It reads requests and accepts no TLS: a greeting is no request.
  case readsPlain
  /// It ends TLS, and sends on in the clear.
  case sendsPlain
  /// It puts a header of the PROXY protocol before the TLS of clients.
  case announces
  /// It waits for a header of the PROXY protocol, which clients that come directly do not send.
  case awaitsHeader
  /// It wraps what is TLS already.
  case wrapsTwice
  /// It accepts nothing at the address and port that clients use.
  case listensElsewhere
  /// Its program refuses the configuration, and does not start.
  case refused
  /// Nothing that it listens with leads to the API servers.
  case leadsNowhere
  /// What leads to them listens nowhere.
  case isDeaf
  /// The only route to the API servers has a condition that never matches.
  case neverRouted

  /// Whether it is about the way into the balancer, and no matter of TLS.
  public var isClosed: Bool {
    [.listensElsewhere, .refused, .leadsNowhere, .isDeaf, .neverRouted].contains(self)
  }

  /// - Parameters:
  ///   - reads: Whether it reads requests, instead of passing on what it gets.
  ///   - accepts: Whether it ends the TLS of clients.
  ///   - sends: Whether it speaks TLS to the API servers itself.
  public init?(reads: Bool, accepts: Bool, sends: Bool) {
    switch (reads, accepts, sends) {
    case (true, false, _): self = .readsPlain
    case (_, true, false): self = .sendsPlain
    case (false, false, true): self = .wrapsTwice
    default: return nil
    }
  }
}
