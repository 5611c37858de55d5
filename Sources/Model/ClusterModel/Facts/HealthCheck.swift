public import Syntax

/// A load balancer's health check, with the load balancer's defaults for unset values.
public struct HealthCheck: Sendable {
  /// The kind of probe.
  public enum Kind: String, Sendable, CaseIterable {
    /// No check: backends are always considered up.
    case none
    /// No probe: failed client connections mark a backend down (nginx `max_fails`).
    case passive
    /// A TCP connection only.
    case tcp
    /// A TLS handshake, and no request.
    case tls
    /// A request in plain HTTP.
    case http
    /// A request over TLS.
    case https
  }

  public var kind: Fact<Kind>
  /// The request path; `nil` if the check sends no request.
  public var path: Fact<String>?
  /// The HTTP method, such as `GET`, `HEAD` or `OPTIONS`.
  public var method: Fact<String> = .defaulted("GET")
  /// Whether the request has no credentials: no client certificate and no custom header.
  public var isAnonymous = true
  /// Whether the check can never pass, because it expects a response without sending a request, or
  /// starts a TLS handshake inside TLS.
  public var canNeverPass = false
  /// Whether the check verifies the API server's certificate without the cluster's CA.
  public var lacksClusterCA = false
  /// Whether all backends get traffic when all fail their checks, as with AWS target groups and
  /// Envoy.
  public var failsOpen = false
  /// Whether connections to a backend are closed when it is marked down; `nil` if that is unknown.
  public var closesConnections: Bool?
  /// The response that counts as success.
  public var expectation = Expectation.success
  /// The port to probe; `nil` for the backend's own port.
  public var port: Fact<Int>?
  /// The interval between checks in milliseconds. For `passive`, this is the connection timeout.
  public var interval: Fact<Int64>
  /// The interval after a failed check in milliseconds; `nil` if it equals `interval`.
  public var retryInterval: Fact<Int64>?
  /// The number of consecutive failures that mark a backend down.
  public var fall: Fact<Int>
  /// The timeout of one check in milliseconds; `nil` if the load balancer defines none.
  public var timeout: Fact<Int64>?
  /// The time in milliseconds that a check waits for a connection, if that differs from `timeout`.
  public var connectTimeout: Int64?
  /// The settings for the fastest failure detection, in the load balancer's own syntax; empty if
  /// there are none.
  public var fastestDetectionSettings = ""
  /// The location of the check, or the nearest location if it is implicit.
  public var span: Span

  public init(
    kind: Fact<Kind>, interval: Fact<Int64>, fall: Fact<Int>, span: Span
  ) {
    self.kind = kind
    self.interval = interval
    self.fall = fall
    self.span = span
  }

  /// The worst-case time in milliseconds until a hung backend is marked down; `nil` if a setting is
  /// unknown or there is no check.
  ///
  /// The first failing check starts up to one interval late, each later one starts `retryInterval`
  /// after the previous one ends, and each runs into its timeout. With a passive check, the failures
  /// overlap, and each client moves on after one timeout.
  public var detection: Int64? {
    guard let kind = kind.value, kind != .none, let interval = interval.value,
      let fall = kind == .passive ? 1 : fall.value,
      let retry = retryInterval.map(\.value) ?? interval, let wait = timeout.map(\.value) ?? 0,
      fall > 0, [interval, retry, wait].allSatisfy({ 0...Self.maximumDuration ~= $0 }),
      fall <= Self.maximumCount
    else { return nil }
    return interval + wait + (retry + wait) * Int64(fall - 1)
  }

  /// The range of times in milliseconds until a failed backend is marked down. A refused connection fails a
  /// check at once, and a machine without power only after the connect timeout. A passive check has no such time.
  public var ejection: ClosedRange<Int64>? {
    guard kind.value != .passive, let detection, let interval = interval.value,
      let fall = fall.value.map(Int64.init)
    else {
      return nil
    }
    let pauses = (retryInterval?.value ?? interval) * (fall - 1)
    let connecting = min(connectTimeout ?? 0, Self.maximumDuration) * fall
    return pauses...max(detection, interval + pauses + connecting)
  }

  /// The largest plausible time and count. Values within these limits cannot overflow.
  private static let maximumDuration: Int64 = 1_000_000_000_000
  private static let maximumCount = 1_000_000

  /// Whether the config sets any of the values that determine `detection`.
  public var isTimingStated: Bool {
    if kind.value == .passive { return interval.isStated }
    return interval.isStated || fall.isStated || retryInterval?.isStated == true
      || timeout?.isStated == true
  }
}

/// The response that a health check requires.
public struct Expectation: Hashable, Sendable {
  /// Any 2xx or 3xx status, which is the default of load balancers.
  public static let success = Expectation(statuses: [200...399])
  /// An expectation that haplan cannot interpret.
  public static let unknown = Expectation(statuses: [100...999], matchesContent: true)

  /// The accepted statuses.
  public var statuses: [ClosedRange<Int>]
  /// Whether the check also matches the body or a header.
  public var matchesContent = false

  public init(statuses: [ClosedRange<Int>], matchesContent: Bool = false) {
    self.statuses = statuses
    self.matchesContent = matchesContent
  }

  /// Returns whether a response with this status may pass.
  public func mayAccept(_ status: Int) -> Bool { statuses.contains { $0.contains(status) } }

  /// Whether the response of a ready API server, 200 with `ok`, is certain to pass.
  public var acceptsReadyResponse: Bool { mayAccept(200) && !matchesContent }
}
