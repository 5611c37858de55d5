internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension BlockConfig.Directive {
  /// The port argument, such as `6443` in `real_server 10.0.0.1 6443`.
  var port: ConfigWord? { words.dropFirst(2).first }
}

/// LVS: `virtual_server ADDRESS PORT` with its `real_server` blocks.
extension KeepalivedReader {
  static func frontsAPIServers(_ server: BlockConfig.Directive) -> Bool {
    let ports = server.all("real_server").map { $0.port.flatMap { Int($0.text) } }
    guard !ports.isEmpty else { return false }
    let bind = server.port.flatMap { Int($0.text) }
    return APIPorts.isAPIServerPool(targets: ports, binds: [bind].compactMap(\.self), names: [])
  }

  mutating func balancer(of server: BlockConfig.Directive) -> LoadBalancerFact {
    let address = server.argument?.located ?? Located("", server.span)
    var fact = LoadBalancerFact(name: "", span: address.span)
    if let vip = server.argument.flatMap({ known($0) }), IPAddress.parse(vip.value) != nil {
      fact.vip = vip
      fact.listenAddresses = [server.port.map { vip.withPort($0.text) } ?? vip]
    }
    let method = (server.last("lb_kind") ?? server.last("lvs_method"))?.argument
    fact.natSetting = method?.text == "NAT" ? method?.span : nil
    var backends: [BackendFact] = []
    for real in server.all("real_server") {
      guard let host = real.argument.flatMap({ known($0) }), IPAddress.parse(host.value) != nil
      else {
        fact.mayHaveMoreBackends = true
        continue
      }
      let text = real.port.map { host.withPort($0.text) } ?? host
      var backend = BackendFact(text: text, entry: real.span)
      backend.isDisabled = real.last("weight")?.argument?.text == "0"
      backend.check = check(of: real, in: server)
      backends.append(backend)
    }
    let all = server.all("real_server").map(\.span)
    if let first = all.first, let last = all.last {
      fact.backends = Located(backends, first.union(last))
    }
    return fact
  }

  private static func place(of real: BlockConfig.Directive) -> Span {
    real.argument?.span ?? real.nameSpan
  }

  private static let checkerKinds: [(name: String, kind: HealthCheck.Kind?)] = [
    ("TCP_CHECK", .tcp), ("HTTP_GET", .http), ("SSL_GET", .https), ("MISC_CHECK", nil),
    ("SMTP_CHECK", nil), ("DNS_CHECK", nil), ("BFD_CHECK", nil), ("PING_CHECK", nil),
    ("UDP_CHECK", nil), ("FILE_CHECK", nil),
  ]

  /// Returns a real server's health check. Without a checker, the server is always up. The defaults
  /// (keepalived.conf(5)) are `delay_loop` 60 s, `retry` 1, and `delay_before_retry` 3 s for
  /// HTTP_GET and SSL_GET or 1 s otherwise.
  private mutating func check(
    of real: BlockConfig.Directive, in server: BlockConfig.Directive
  ) -> HealthCheck {
    let checkers = (real.children ?? []).filter { child in
      Self.checkerKinds.contains { $0.name == child.name }
    }
    guard let checker = checkers.first, checkers.count == 1 else {
      let kind: Fact<HealthCheck.Kind> =
        checkers.isEmpty
        ? .stated(.none, Self.place(of: real)) : .unknown("the server has several health checks")
      return HealthCheck(
        kind: kind, interval: .defaulted(60_000), fall: .defaulted(2), span: Self.place(of: real))
    }
    let kind = Self.checkerKinds.first { $0.name == checker.name }?.kind
    var check = HealthCheck(
      kind: kind.map { .stated($0, checker.nameSpan) } ?? .unknown("\(checker.name)"),
      interval: seconds("delay_loop", in: [checker, real, server], default: 60_000),
      fall: retries(in: [checker, real, server]).map { $0 + 1 }, span: checker.nameSpan)
    check.retryInterval = seconds(
      "delay_before_retry", in: [checker, real, server],
      default: kind == .http || kind == .https ? 3000 : 1000)
    check.timeout = seconds("connect_timeout", in: [checker, real, server], default: 5000)
    check.fastestDetectionSettings = "delay_loop 1, retry 2, connect_timeout 2"
    if let port = checker.last("connect_port")?.argument { check.port = value(port) { Int($0) } }
    if kind == .http || kind == .https {
      let path = checker.last("url")?.last("path")?.argument
      check.path = path.map { value($0) { $0 } } ?? .defaulted("/")
      if let url = checker.last("url") { check.expectation = Self.expectation(of: url) }
    }
    return check
  }

  /// Parses `status_code 200-299 403` (default: 2xx). A digest or regex cannot be evaluated.
  private static func expectation(of url: BlockConfig.Directive) -> Expectation {
    if url.last("digest") != nil || url.last("regex") != nil { return .unknown }
    guard let codes = url.last("status_code")?.arguments.map(\.text) else {
      return Expectation(statuses: [200...299])
    }
    return Expectation.statuses(codes.joined(separator: ",")).map { Expectation(statuses: $0) }
      ?? .unknown
  }

  private mutating func seconds(
    _ name: String, in places: [BlockConfig.Directive], default standard: Int64
  ) -> Fact<Int64> {
    let word = places.firstResult { $0.last(name)?.argument }
    return word.map { value($0, Self.milliseconds) } ?? .defaulted(standard)
  }

  private mutating func retries(in places: [BlockConfig.Directive]) -> Fact<Int> {
    let word = places.firstResult { $0.last("retry")?.argument }
    return word.map { value($0) { Self.number($0, in: 0...1_000_000) } } ?? .defaulted(1)
  }

  /// Returns the health check performed by a script like `curl -f https://127.0.0.1:6443/readyz`,
  /// which fails on status 400 or higher. Returns `nil` for other scripts, and for requests with
  /// credentials or a custom method.
  static func request(of script: BlockConfig.Directive) -> HealthCheck? {
    let words = script.arguments.flatMap { $0.text.split(separator: " ") }
    let letters = words.filter { $0.hasPrefix("-") && !$0.hasPrefix("--") }.joined()
    let named: Set<Substring> = [
      "--cert", "--header", "--user", "--head", "--request", "--oauth2-bearer",
    ]
    guard let place = script.argument?.span,
      words.first?.split(separator: "/").last == "curl",
      letters.hasSubstring("f") || words.contains("--fail"),
      !letters.contains(where: { "EHuIXd".contains($0) }), named.isDisjoint(with: words),
      let text = words.first(where: { $0.hasSubstring("://") }),
      let url = EndpointURL.parse(String(text)), url.port == StandardPort.apiServer,
      let scheme = url.scheme, ["http", "https"].contains(scheme)
    else { return nil }
    let path = text.drop { $0 != ":" }.dropFirst(3).drop { $0 != "/" }
    var check = HealthCheck(
      kind: .stated(scheme == "http" ? .http : .https, place),
      interval: .unknown("a script runs the check"),
      fall: .unknown("a script runs the check"), span: place)
    check.path = .stated(path.isEmpty ? "/" : String(path), place)
    check.expectation = Expectation(statuses: [100...399])
    return check
  }
}
