internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension NginxPool {
  /// Returns a server's health check. By default, nginx only counts failed client connections:
  /// `max_fails` (1) within `fail_timeout` (10 s), each taking up to `proxy_connect_timeout` (60 s).
  /// See ngx_stream_upstream_module and ngx_stream_proxy_module.
  func healthCheck(of server: NginxServer) -> HealthCheck {
    if let activeHealthCheck = settings.activeHealthCheck {
      return activeCheck(from: activeHealthCheck)
    }
    let fall: Fact<Int> =
      server.parameters["max_fails"].map { parameter in
        Int(parameter.value).map { .stated($0, parameter.span) } ?? .unknown("`\(parameter.value)`")
      } ?? .defaulted(1)
    let kind: Fact<HealthCheck.Kind> =
      switch fall {
      case .stated(0, let span): .stated(.none, span)
      case .stated(_, let span): .stated(.passive, span)
      case .defaulted: .defaulted(.passive)
      case .unknown(let reason): .unknown(reason)
      }
    var check = HealthCheck(
      kind: kind, interval: time("proxy_connect_timeout", default: 60_000), fall: fall,
      span: server.directive.span)
    check.fastestDetectionSettings = "proxy_connect_timeout 2s"
    return check
  }

  func time(_ name: String, default defaultValue: Int64) -> Fact<Int64> {
    settings.values[name].map { $0.fact(NginxTime.milliseconds) } ?? .defaulted(defaultValue)
  }

  /// Reads an active check. The directive is `health_check` in NGINX Plus, and `check` in the
  /// third-party nginx_upstream_check_module.
  private func activeCheck(from directive: BlockConfig.Directive) -> HealthCheck {
    let parameters = CheckParameters(directive)
    let isThirdParty = directive.name == "check"
    var check = isThirdParty ? thirdPartyCheck(parameters) : nginxPlusCheck(parameters)

    if check.kind.value == .http || check.kind.value == .https {
      check.path = parameters.fact("uri", parse: { $0 }) ?? .defaulted("/")
    }
    if isThirdParty { overrideWithThirdPartyRequest(in: &check) }
    check.port = parameters.fact("port", parse: { Int($0) })
    // A client certificate authenticates the check.
    check.isAnonymous = settings.values["proxy_ssl_certificate"] == nil

    let hasCustomExpectation =
      parameters["match"] != nil || settings.values["check_http_expect_alive"] != nil
    if hasCustomExpectation { check.expectation = .unknown }
    return check
  }

  /// Reads `health_check interval=5 fails=1 passes=1` (ngx_stream_upstream_hc_module).
  private func nginxPlusCheck(_ parameters: CheckParameters) -> HealthCheck {
    var check = HealthCheck(
      kind: .stated(kind(of: parameters), parameters.span),
      interval: parameters.fact("interval", parse: NginxTime.milliseconds) ?? .defaulted(5000),
      fall: parameters.integer("fails", default: 1),
      span: parameters.span)
    check.timeout = time("health_check_timeout", default: 5000)
    // Findings about slow failure detection suggest these settings.
    check.fastestDetectionSettings = "interval=1s fails=3"
    return check
  }

  /// Reads `check interval=3000 fall=5 rise=2 timeout=1000 type=tcp`, with times in milliseconds.
  private func thirdPartyCheck(_ parameters: CheckParameters) -> HealthCheck {
    var check = HealthCheck(
      kind: .stated(kind(of: parameters), parameters.span),
      interval: parameters.integer("interval", default: 30_000),
      fall: parameters.integer("fall", default: 5),
      span: parameters.span)
    check.timeout = parameters.integer("timeout", default: 1000)
    // Findings about slow failure detection suggest these settings.
    check.fastestDetectionSettings = "interval=1000 fall=3 timeout=2000"
    return check
  }

  /// The third-party module states a `type`. For NGINX Plus, a `uri` implies an HTTP check.
  private func kind(of parameters: CheckParameters) -> HealthCheck.Kind {
    if parameters["type"] == "http" { return .http }
    if parameters["type"] == "ssl_hello" { return .tls }
    guard parameters["uri"] != nil else { return .tcp }
    return isTLS ? .https : .http
  }

  /// Sets the method and path of `check_http_send "GET /readyz HTTP/1.0\r\n\r\n"`.
  private func overrideWithThirdPartyRequest(in check: inout HealthCheck) {
    guard let request = settings.values["check_http_send"] else { return }

    let words = request.text.split(separator: " ").map(String.init)
    let span = request.located.span
    check.method =
      words.first.map { .stated($0, span) } ?? .unknown("the health check has no request")
    check.path =
      words.count > 1 ? .stated(words[1], span) : .unknown("the health check has no path")
  }
}

/// The `name=value` parameters of an active health check. The last duplicate wins.
private struct CheckParameters {
  let span: Span
  private var values: [String: Located<String>] = [:]

  init(_ directive: BlockConfig.Directive) {
    span = directive.span
    for (name, value) in directive.arguments.compactMap(\.assignment) { values[name] = value }
  }

  subscript(name: String) -> String? { values[name]?.value }

  /// Returns a parameter's parsed value, or `nil` if the parameter is absent.
  func fact<Value>(_ name: String, parse: (String) -> Value?) -> Fact<Value>? {
    guard let text = values[name] else { return nil }
    return parse(text.value).map { .stated($0, text.span) } ?? .unknown("`\(text.value)`")
  }

  func integer<Value: FixedWidthInteger>(_ name: String, default defaultValue: Value) -> Fact<Value>
  {
    fact(name, parse: { Value($0) }) ?? .defaulted(defaultValue)
  }
}
