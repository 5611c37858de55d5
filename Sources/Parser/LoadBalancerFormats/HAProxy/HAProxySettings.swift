internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// A section's effective settings, including those inherited from `defaults`.
struct HAProxySettings {
  /// The type of health check that an `option` line selects.
  enum Check {
    case connection
    case http(HAProxyConfig.Line)
    case tls(Span)
    /// `option tcp-check`, which runs a script of `tcp-check` lines.
    case tcpScript(HAProxyConfig.Line)
    /// An unsupported type, with its name.
    case other(String, Span)
  }

  /// Whether a `defaults` section that is not in the input may add settings.
  private let mayHaveUnseenDefaults: Bool
  /// Whether the file is known to be a fragment, so that missing defaults may also enable TLS
  /// checks.
  private let isKnownFragment: Bool
  private(set) var check = Check.connection
  /// The request that `option httpchk` and the `http-check` lines define.
  private(set) var request = HAProxyRequest()
  /// The `healthcheck` sections by name, which servers can refer to since 3.4.
  var healthchecks: [String: HAProxySettings] = [:]
  /// The `tcp-check` lines. A section's own lines replace the inherited ones.
  private var tcpCheckRules: [HAProxyConfig.Line] = []
  private(set) var serverOptions = HAProxyServerOptions()
  private(set) var timeouts: [String: ConfigWord] = [:]
  private(set) var mode: ConfigWord?
  private(set) var defaultBackend: String?
  /// Whether the proxy is `disabled`, and so handles no traffic.
  private(set) var isDisabled = false

  init(mayHaveUnseenDefaults: Bool = false, isKnownFragment: Bool = false) {
    self.mayHaveUnseenDefaults = mayHaveUnseenDefaults
    self.isKnownFragment = isKnownFragment
  }

  /// Returns these settings overridden by a section's.
  func reading(_ section: HAProxyConfig.Section) -> HAProxySettings {
    var settings = self
    settings.read(section)
    return settings
  }

  private mutating func read(_ section: HAProxyConfig.Section) {
    request.read(section)
    let ownTCPCheckRules = section.lines.filter { $0.keyword == "tcp-check" }
    if !ownTCPCheckRules.isEmpty {
      tcpCheckRules = Array(ownTCPCheckRules.prefix(HAProxyRequest.maxSteps))
    }
    for line in section.lines {
      switch line.keyword {
      case "option", "type": readOption(line)
      case "no" where line.begins("no", "option"): readNegatedOption(line)
      case "default-server": serverOptions.read(line.arguments)
      // HAProxy rejects `5 s`, but read it as the intended `5s`.
      case "timeout" where line.words.count >= 3:
        timeouts[line.words[1].text] = ConfigWord(
          text: line.words[2...].map(\.text).joined(),
          span: line.words[2].span.union(line.words[line.words.count - 1].span))
      case "mode": mode = line.arguments.first
      case "default_backend": defaultBackend = line.arguments.first?.text
      case "disabled", "enabled": isDisabled = line.keyword == "disabled"
      default: break
      }
    }
  }

  /// Returns `timeout NAME` in milliseconds, or `nil` if it is not set.
  func timeout(_ name: String) -> Fact<Int64>? {
    timeouts[name].map { $0.fact(HAProxyTime.milliseconds) }
  }

  /// The steps of the effective health check.
  var rules: [HAProxyConfig.Line] {
    if case .http = check { request.rules } else { tcpCheckRules }
  }

  private mutating func readOption(_ line: HAProxyConfig.Line) {
    switch line.arguments.first?.text {
    case "httpchk": check = .http(line)
    case "ssl-hello-chk": check = .tls(line.span)
    case "tcp-check": check = .tcpScript(line)
    case "external-check", "mysql-check", "pgsql-check", "redis-check", "smtpchk", "ldap-check",
      "spop-check":
      check = .other(line.arguments.first?.text ?? "", line.span)
    default: break
    }
  }

  private mutating func readNegatedOption(_ line: HAProxyConfig.Line) {
    switch (line.words.dropFirst(2).first?.text, check) {
    case ("ssl-hello-chk", .tls), ("tcp-check", .tcpScript): check = .connection
    default: break
    }
  }

  /// Returns a server's health check. The defaults are `inter 2000` (ms), `fall 3` and `rise 2`
  /// (configuration manual 5.2).
  func healthCheck(of server: HAProxyServer) -> HealthCheck {
    let options = server.options
    if let name = options.values["healthcheck"] {
      return healthCheck(of: server, fromSection: name)
    }

    var result = HealthCheck(
      kind: kind(of: server),
      interval: unknownIfDefaultsMissing(options.time("inter", default: 2000)),
      fall: unknownIfDefaultsMissing(options.count("fall", default: 3)),
      span: span(of: server))
    if let fastInterval = options.values["fastinter"] {
      result.retryInterval = fastInterval.fact(HAProxyTime.milliseconds)
    }
    // Findings about slow failure detection suggest these settings.
    result.fastestDetectionSettings = "inter 1s fall 3"
    result.port = port(of: options)
    result.closesConnections = closesConnectionsWhenDown(options)

    addTimeouts(to: &result)
    addHTTPRequest(to: &result, options: options)
    markProtocolMismatch(in: &result, options: options)
    return result
  }

  private func addTimeouts(to result: inout HealthCheck) {
    let checkTimeout = timeout("check")
    let connectTimeout = timeout("connect")

    // The response and connect timeouts default to the interval (configuration manual 4.2, `timeout check`).
    result.timeout = checkTimeout ?? result.interval
    result.connectTimeout = result.interval.value
    guard let connectMilliseconds = connectTimeout?.value else { return }

    // With `timeout check` set, `timeout connect` also limits a check's connect (tcpcheck.c,
    // `tcpcheck_eval_connect`).
    if checkTimeout != nil {
      result.connectTimeout = result.interval.value.map { min($0, connectMilliseconds) }
    }
    // A tiny value, such as `timeout connect 5` (milliseconds), expires before any other timeout.
    // Zero means no timeout.
    let isTiny = (1..<50).contains(connectMilliseconds)
    if isTiny { result.timeout = connectTimeout }
  }

  /// Adds the request and the expected response, if the section defines an HTTP check.
  private func addHTTPRequest(to result: inout HealthCheck, options: HAProxyServerOptions) {
    guard case .stated(let kind, _) = result.kind else { return }
    guard kind == .http || kind == .https || hasUnusedHTTPCheck(kind) else { return }

    result.isAnonymous = !request.hasAuthorizationHeader && options.values["crt"] == nil

    let mayInheritRequest = mayHaveUnseenDefaults && !request.isDefined
    if mayInheritRequest {
      result.path = unknownIfDefaultsMissing(request.path)
      result.method = unknownIfDefaultsMissing(request.method)
      result.expectation = .unknown
      return
    }

    result.path = request.path
    result.method = request.method
    result.expectation = HAProxyExpect.expectation(of: rules, path: request.path.value)

    // A section's own `http-check expect` discards the request of an inherited `option httpchk`.
    // The check then sends nothing, and times out waiting for a response.
    let isCheckEnabled = kind != .none
    result.canNeverPass = isCheckEnabled && !request.isDefined
  }

  /// Marks a check that can never pass because an API server only serves HTTP over TLS.
  private func markProtocolMismatch(in result: inout HealthCheck, options: HAProxyServerOptions) {
    switch check {
    case .tcpScript where options.isChecked && !isTLS(options) && expectsImpossibleText:
      // A scripted `tcp-check` normally has an unknown kind, but this one is known to fail.
      result.kind = .stated(.tcp, result.span)
      result.canNeverPass = true
    case .tls where isServerTLS(options):
      // `ssl-hello-chk` inside a TLS connection sends a ClientHello, which is not valid HTTP.
      result.canNeverPass = true
    default: break
    }
  }

  /// Returns whether HAProxy closes the connections to a failed server, or `nil` if that is unknown.
  private func closesConnectionsWhenDown(_ options: HAProxyServerOptions) -> Bool? {
    if options.values["on-marked-down"] != nil { return true }
    // A TCP user timeout also ends connections, at a time that is not modeled.
    if mayHaveUnseenDefaults || options.values["tcp-ut"] != nil { return nil }
    return false
  }

  /// Returns the check of the named `healthcheck` section, with the server's timings.
  private func healthCheck(of server: HAProxyServer, fromSection name: ConfigWord) -> HealthCheck {
    var settings = self
    let section = healthchecks[name.text]
    settings.check = section?.check ?? .other("healthcheck \(name.text)", name.span)
    settings.request = section?.request ?? HAProxyRequest()
    settings.tcpCheckRules = section?.tcpCheckRules ?? []

    // Remove the reference, now that it is resolved, so that the recursion ends.
    var server = server
    server.options.values["healthcheck"] = nil
    return settings.healthCheck(of: server)
  }

  /// Returns whether the section defines an HTTP check that the server has not enabled.
  private func hasUnusedHTTPCheck(_ kind: HealthCheck.Kind) -> Bool {
    if case .http = check { kind == .none } else { false }
  }

  /// The only plaintext that a Go TLS server ever sends (net/http).
  private static let plaintextTLSErrorResponse =
    "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n"

  /// Whether `tcp-check expect string` waits for text that an API server never sends.
  private var expectsImpossibleText: Bool {
    rules.contains { line in
      let words = line.words.map(\.text)
      return words.count == 4 && line.begins("tcp-check", "expect") && words[2] == "string"
        && !Self.plaintextTLSErrorResponse.hasSubstring(words[3])
    }
  }

  private static let defaultsElsewhereReason = "the `defaults` section is in another file"

  /// Returns the fact, but treats HAProxy's default as unknown if `defaults` may be in another
  /// file.
  private func unknownIfDefaultsMissing<Value>(_ fact: Fact<Value>) -> Fact<Value> {
    if mayHaveUnseenDefaults, case .defaulted = fact {
      return .unknown(Self.defaultsElsewhereReason)
    }
    return fact
  }

  private func kind(of server: HAProxyServer) -> Fact<HealthCheck.Kind> {
    let options = server.options
    if options.isTracking { return .unknown("the server tracks another server's health check") }
    guard options.isChecked else {
      // Unless `no-check` is explicit, an unseen `default-server check` may enable the check.
      let mayInheritCheck = mayHaveUnseenDefaults && options.checkSpan == nil
      if mayInheritCheck { return .unknown(Self.defaultsElsewhereReason) }
      return .stated(.none, server.addressWord.span)
    }

    let checkSpan = options.checkSpan ?? server.line.span
    switch check {
    case .connection where mayHaveUnseenDefaults: return .unknown(Self.defaultsElsewhereReason)
    case .connection: return .stated(isTLS(options) ? .tls : .tcp, checkSpan)
    case .http where isKnownFragment && !isTLS(options):
      // The main file may have `default-server check-ssl`.
      return .unknown(Self.defaultsElsewhereReason)
    case .http(let line): return .stated(isTLS(options) ? .https : .http, line.span)
    case .tls(let span): return .stated(.tls, span)
    case .tcpScript(let line): return kindOfTCPScript(options, line)
    case .other(let name, _): return .unknown("\(name) is a custom health check")
    }
  }

  /// Returns the kind of a `tcp-check` sequence, which is unknown if it does more than connect.
  private func kindOfTCPScript(
    _ options: HAProxyServerOptions, _ line: HAProxyConfig.Line
  ) -> Fact<HealthCheck.Kind> {
    let actions = rules.compactMap { $0.arguments.first?.text }
    guard actions.allSatisfy({ $0 == "connect" }) else {
      return .unknown("tcp-check sends a custom payload")
    }
    return .stated(isTLS(options) ? .tls : .tcp, line.span)
  }

  /// The `http-check connect` or `tcp-check connect` step.
  private var connectStep: HAProxyConfig.Line? {
    rules.first { $0.arguments.first?.text == "connect" }
  }

  /// Whether health checks use TLS regardless of the server options.
  var checksByTLS: Bool { connectStep?.arguments.contains { $0.text == "ssl" } ?? false }

  /// The problem if the steps are out of order: `connect` must come first, and `send` cannot
  /// directly follow `expect` (src/tcpcheck.c, `tcpcheck_add_http_rule`).
  var stepOrderProblem: InputProblem? {
    let steps = request.rules.map { ($0.arguments.first?.text ?? "", $0.span) }
      .filter { ["connect", "send", "expect"].contains($0.0) }
    return zip(steps, steps.dropFirst()).first { before, step in
      step.0 == "connect" && steps[0].0 != "connect" || (before.0, step.0) == ("expect", "send")
    }.map {
      InputProblem("HAProxy rejects this step order; the order must be connect, send, expect", $1.1)
    }
  }

  /// The first `http-check` step, if HAProxy ignores it for lack of `option httpchk`.
  var ignoredStep: Span? {
    guard case .connection = check, !mayHaveUnseenDefaults else { return nil }
    return request.rules.first?.span
  }

  /// Returns whether the health check uses TLS. A `connect` step overrides the server options.
  private func isTLS(_ options: HAProxyServerOptions) -> Bool {
    guard let words = connectStep?.words.dropFirst(2).map(\.text) else {
      return isServerTLS(options)
    }
    // `connect default` opts back in to the server options.
    return words.contains("ssl") || (words.contains("default") && isServerTLS(options))
  }

  /// Returns `check-ssl` if set, or else the server's `ssl` unless the check has its own port or
  /// address.
  private func isServerTLS(_ options: HAProxyServerOptions) -> Bool {
    options.checkTLS
      ?? (options.isTLS && options.values["port"] == nil && options.values["addr"] == nil)
  }

  private func port(of options: HAProxyServerOptions) -> Fact<Int>? {
    guard let word = connectStep?.words.word(behind: "port") ?? options.values["port"] else {
      return nil
    }
    return Int(word.text).map { .stated($0, word.located.span) } ?? .unknown("`\(word.text)`")
  }

  /// The span of the option that selects the health check type.
  var checkLine: Span? {
    switch check {
    case .http(let line), .tcpScript(let line): line.span
    case .tls(let span), .other(_, let span): span
    case .connection: nil
    }
  }

  /// Returns the span of the health check's option, or else of `check`, or else of the server.
  private func span(of server: HAProxyServer) -> Span {
    guard server.options.isChecked else { return server.addressWord.span }
    return checkLine ?? server.options.checkSpan ?? server.line.span
  }
}
