internal import ClusterModel
internal import Syntax

/// What the lines of a section, and of the `defaults` before it, say of checks and times.
struct HAProxySettings {
  /// What `option …chk` asks for.
  enum Check {
    case connection
    case http(HAProxyConfig.Line)
    case tls(Span)
    case rules(HAProxyConfig.Line)
    /// One that haplan does not know: its name.
    case other(String, Span)
  }

  /// Whether `defaults` of another file, which is not here, may say more.
  private let isIncomplete: Bool
  /// Whether they do, and may say how checks connect.
  private let isPiece: Bool
  private(set) var check = Check.connection
  /// What is asked by `option httpchk` and `http-check …` lines.
  private(set) var request = HAProxyRequest()
  /// `healthcheck` sections by name, which servers may ask by instead (from 3.4 on).
  var healthchecks: [String: HAProxySettings] = [:]
  /// `tcp-check …` lines; those of a section count instead of its defaults'.
  private var talk: [HAProxyConfig.Line] = []
  private(set) var serverOptions = HAProxyServerOptions()
  private(set) var timeouts: [String: ConfigWord] = [:]
  private(set) var mode: ConfigWord?
  private(set) var defaultBackend: String?
  /// `disabled`: the proxy neither listens nor sends.
  private(set) var isDisabled = false

  init(isIncomplete: Bool = false, isPiece: Bool = false) {
    self.isIncomplete = isIncomplete
    self.isPiece = isPiece
  }

  /// With what a section says over it.
  func reading(_ section: HAProxyConfig.Section) -> HAProxySettings {
    var settings = self
    settings.read(section)
    return settings
  }

  private mutating func read(_ section: HAProxyConfig.Section) {
    request.read(section)
    let ownTalk = section.lines.filter { $0.keyword == "tcp-check" }
    if !ownTalk.isEmpty { talk = Array(ownTalk.prefix(HAProxyRequest.mostSteps)) }
    for line in section.lines {
      switch line.keyword {
      case "option", "type": readOption(line)
      case "no" where line.begins("no", "option"): dropOption(line)
      case "default-server": serverOptions.read(line.arguments)
      // `5 s` is refused, and means `5s`.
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

  /// `timeout NAME`, in milliseconds; `nil` where nobody sets it.
  func timeout(_ name: String) -> Fact<Int64>? {
    timeouts[name].map { $0.fact(HAProxyTime.milliseconds) }
  }

  /// The lines of the sequence that counts.
  var rules: [HAProxyConfig.Line] {
    if case .http = check { request.rules } else { talk }
  }

  private mutating func readOption(_ line: HAProxyConfig.Line) {
    switch line.arguments.first?.text {
    case "httpchk": check = .http(line)
    case "ssl-hello-chk": check = .tls(line.span)
    case "tcp-check": check = .rules(line)
    case "external-check", "mysql-check", "pgsql-check", "redis-check", "smtpchk", "ldap-check",
      "spop-check":
      check = .other(line.arguments.first?.text ?? "", line.span)
    default: break
    }
  }

  private mutating func dropOption(_ line: HAProxyConfig.Line) {
    switch (line.words.dropFirst(2).first?.text, check) {
    case ("ssl-hello-chk", .tls), ("tcp-check", .rules): check = .connection
    default: break
    }
  }

  /// How one server is checked. Defaults: haproxy configuration manual 5.2, `inter` 2 s, `fall` 3,
  /// `rise` 2.
  func healthCheck(of server: HAProxyServer) -> HealthCheck {
    if let name = server.options.values["healthcheck"] { return check(of: server, by: name) }
    let options = server.options
    var check = HealthCheck(
      kind: kind(of: server), interval: known(options.time("inter", default: 2000)),
      fall: known(options.count("fall", default: 3)),
      rise: known(options.count("rise", default: 2)),
      span: span(of: server))
    if options.values["fastinter"] != nil {
      check.retryInterval = options.time("fastinter", default: 2000)
    }
    // Where nobody sets it, a check has one interval (manual 4.2, `timeout check`).
    check.timeout = timeout("check") ?? check.interval
    // Nothing is connected in a few milliseconds.
    if let connect = timeout("connect"), connect.value.map({ 1..<50 ~= $0 }) == true {
      check.timeout = connect
    }
    check.quickest = "inter 1s fall 3"
    if case .stated(let kind, _) = check.kind,
      kind == .http || kind == .https || asksUnchecked(kind)
    {
      // A section with a request of its own takes none of its defaults.
      check.path = request.isSent ? request.path : known(request.path)
      check.method = request.isSent ? request.method : known(request.method)
      check.isAnonymous = !request.namesCaller && options.values["crt"] == nil
      check.isFutile = !request.isSent && !isIncomplete && kind != .none
      check.expectation =
        isIncomplete && !request.isSent
        ? .unknown : HAProxyExpect.expectation(of: rules, path: request.path.value)
    }
    if case .rules = self.check, options.isChecked, !isTLS(options), waitsInVain {
      check.kind = .stated(.tcp, check.span)
      check.isFutile = true
    }
    // A greeting of TLS inside of TLS is no HTTP either.
    if case .tls = self.check, isServerTLS(options) { check.isFutile = true }
    check.port = port(of: options)
    // A TCP user timeout also ends connections, at a time that is not modeled.
    check.closesConnections =
      options.values["on-marked-down"] != nil
      ? true : isIncomplete || options.values["tcp-ut"] != nil ? nil : false
    return check
  }

  /// What a section of that name asks, with the times of the server.
  private func check(of server: HAProxyServer, by name: ConfigWord) -> HealthCheck {
    var settings = self
    let section = healthchecks[name.text]
    settings.check = section?.check ?? .other("healthcheck \(name.text)", name.span)
    settings.request = section?.request ?? HAProxyRequest()
    settings.talk = section?.talk ?? []
    var server = server
    server.options.values["healthcheck"] = nil
    return settings.healthCheck(of: server)
  }

  /// Whether a server that is not checked would be asked for a path.
  private func asksUnchecked(_ kind: HealthCheck.Kind) -> Bool {
    if case .http = check { kind == .none } else { false }
  }

  /// All that a server that speaks TLS ever says in the clear (Go's net/http).
  private static let refusal =
    "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n"

  /// Whether `tcp-check expect string` wants a text that no API server sends.
  private var waitsInVain: Bool {
    rules.contains { line in
      let words = line.words.map(\.text)
      return words.count == 4 && line.begins("tcp-check", "expect") && words[2] == "string"
        && !Self.refusal.contains(words[3])
    }
  }

  private static let elsewhere = "the `defaults` section is in another file"

  /// haproxy's own value is not known to count where defaults may stand elsewhere.
  private func known<Value>(_ fact: Fact<Value>) -> Fact<Value> {
    if isIncomplete, case .defaulted = fact { return .unknown(Self.elsewhere) }
    return fact
  }

  private func kind(of server: HAProxyServer) -> Fact<HealthCheck.Kind> {
    let options = server.options
    if options.isTracking { return .unknown("the server tracks another server's health check") }
    guard options.isChecked else {
      return isIncomplete && options.checkSpan == nil
        ? .unknown(Self.elsewhere) : .stated(.none, server.line.words[2].span)
    }
    let place = options.checkSpan ?? server.line.span
    switch check {
    case .connection where isIncomplete: return .unknown(Self.elsewhere)
    case .connection: return .stated(isTLS(options) ? .tls : .tcp, place)
    case .http where isPiece && !isTLS(options): return .unknown(Self.elsewhere)
    case .http(let line): return .stated(isTLS(options) ? .https : .http, line.span)
    case .tls(let span): return .stated(.tls, span)
    case .rules(let line): return kindOfRules(options, line)
    case .other(let name, _): return .unknown("\(name) is a custom health check")
    }
  }

  /// `tcp-check` sequences may ask anything: one that sends is not known.
  private func kindOfRules(
    _ options: HAProxyServerOptions, _ line: HAProxyConfig.Line
  ) -> Fact<HealthCheck.Kind> {
    guard rules.allSatisfy({ !$0.words.dropFirst().prefix(1).contains { $0.text != "connect" } })
    else { return .unknown("tcp-check sends a custom payload") }
    return .stated(isTLS(options) ? .tls : .tcp, line.span)
  }

  /// `http-check connect` or `tcp-check connect`.
  private var connect: HAProxyConfig.Line? { rules.first { $0.arguments.first?.text == "connect" } }

  /// Whether checks speak TLS whatever the servers' options say.
  var checksByTLS: Bool { connect?.arguments.contains { $0.text == "ssl" } ?? false }

  /// A step that needs another before it: `connect` begins a sequence, and an answer ends a connection
  /// (src/tcpcheck.c, `tcpcheck_add_http_rule`).
  var refusedStep: InputProblem? {
    let steps = request.rules.map { ($0.arguments.first?.text ?? "", $0.span) }
      .filter { ["connect", "send", "expect"].contains($0.0) }
    return zip(steps, steps.dropFirst()).first { before, step in
      step.0 == "connect" && steps[0].0 != "connect" || (before.0, step.0) == ("expect", "send")
    }.map {
      InputProblem("HAProxy rejects this step order; the order must be connect, send, expect", $1.1)
    }
  }

  /// The first step of a check that no option asks for.
  var idleStep: Span? {
    guard case .connection = check, !isIncomplete else { return nil }
    return request.rules.first?.span
  }

  /// TLS by the server's options, unless a line decides how checks connect.
  private func isTLS(_ options: HAProxyServerOptions) -> Bool {
    guard let words = connect?.words.dropFirst(2).map(\.text) else { return isServerTLS(options) }
    return words.contains("ssl") || (words.contains("default") && isServerTLS(options))
  }

  /// `check-ssl`; else the server's own `ssl`, unless the check goes to another port.
  private func isServerTLS(_ options: HAProxyServerOptions) -> Bool {
    options.checkTLS
      ?? (options.isTLS && options.values["port"] == nil && options.values["addr"] == nil)
  }

  private func port(of options: HAProxyServerOptions) -> Fact<Int>? {
    guard let word = connect?.words.word(behind: "port") ?? options.values["port"] else {
      return nil
    }
    return Int(word.text).map { .stated($0, word.located.span) } ?? .unknown("`\(word.text)`")
  }

  /// The line of the option that says what is asked.
  var checkLine: Span? {
    switch check {
    case .http(let line), .rules(let line): line.span
    case .tls(let span), .other(_, let span): span
    case .connection: nil
    }
  }

  /// Where the check is stated: its option, else the server's word, else the server.
  private func span(of server: HAProxyServer) -> Span {
    guard server.options.isChecked else { return server.line.words[2].span }
    return checkLine ?? server.options.checkSpan ?? server.line.span
  }
}
