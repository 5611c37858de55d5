internal import FormatSupport
internal import Syntax

/// Finds invalid uses of known directives, any one of which stops nginx from starting
/// (ngx_stream_core_module, ngx_stream_proxy_module, ngx_stream_upstream_module, ngx_inet.c).
enum NginxValues {
  private static let time = ValueConstraint("a duration such as 5s") { text in
    let units = ["", "ms", "s", "m", "h", "d", "w", "M", "y"]
    let digits = text.prefix { $0.isNumber }
    return !digits.isEmpty && units.contains(String(text.dropFirst(digits.count)))
  }
  private static let count = ValueConstraint.number(0...Int.max)
  private static let onOffConstraint = ValueConstraint.fixedChoice("on off")
  private static let network = ValueConstraint("an address, a network or `all`") { text in
    ["all", "unix:"].contains(text) || IPAddress.parse(text) != nil || IPNetwork(text) != nil
  }
  private static let directiveConstraints = [
    "proxy_connect_timeout": time, "proxy_timeout": time, "proxy_ssl": onOffConstraint,
    "allow": network,
    "deny": network,
  ]
  /// The `stream` directives whose syntax differs in `http`.
  private static let streamDirectiveConstraints = [
    "proxy_next_upstream": onOffConstraint, "proxy_protocol": onOffConstraint,
    "ssl_preread": onOffConstraint,
    "proxy_socket_keepalive": onOffConstraint, "tcp_nodelay": onOffConstraint,
  ]
  private static let serverParameterConstraints = [
    "max_fails": count, "max_conns": count, "weight": ValueConstraint.number(1...Int.max),
    "fail_timeout": time, "slow_start": time,
  ]
  private static let valuelessParameters: Set<String> = ["backup", "down", "resolve", "drain"]
  /// The additional `server` parameters of NGINX Plus and nginx forks.
  private static let vendorParameters: Set<String> = ["route", "service", "sid", "id"]
  /// The `http` directives that are often copied into `stream`.
  private static let httpOnlyDirectives: Set<String> = [
    "server_name", "location", "ip_hash", "proxy_read_timeout", "proxy_send_timeout",
    "proxy_set_header", "proxy_http_version", "proxy_redirect", "keepalive_timeout", "keepalive",
    "proxy_buffering", "proxy_buffers", "proxy_busy_buffers_size", "proxy_cache",
    "proxy_hide_header",
    "proxy_ignore_headers", "proxy_intercept_errors", "proxy_method", "proxy_pass_header",
    "proxy_request_buffering", "client_max_body_size", "client_body_timeout", "send_timeout",
    "keepalive_requests", "sendfile", "tcp_nopush", "add_header", "error_page", "root", "try_files",
    "gzip", "server_tokens", "default_type", "types",
  ]
  /// The log format variables that exist only in `http`.
  private static let httpOnlyVariables: Set<String> = [
    "request", "body_bytes_sent", "remote_user", "request_time", "request_length", "request_method",
    "request_uri", "uri", "host", "scheme", "upstream_response_time", "upstream_status",
  ]

  private static func isName(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || character == "_"
  }

  /// The directive names that are never arguments, and so reveal a missing semicolon.
  private static let directiveOnlyNames: Set<String> = [
    "listen", "proxy_pass", "proxy_timeout", "proxy_connect_timeout", "least_conn", "server_name",
    "ssl_certificate", "allow", "deny", "events", "stream", "http", "worker_processes", "error_log",
    "worker_rlimit_nofile", "worker_connections", "multi_accept", "use", "include",
  ]

  static func missingSemicolonProblem(
    _ directive: BlockConfig.Directive, in parent: String = ""
  ) -> InputProblem? {
    directive.arguments.first {
      directiveOnlyNames.contains($0.text) || parent == "upstream" && $0.text == "server"
    }.map { InputProblem("missing semicolon before `\($0.text)`", $0.span) }
  }

  /// The context in which a directive appears.
  struct Context {
    let isHTTP: Bool
    let upstreams: [String]
    /// The names of the defined log formats.
    let formats: [String]
    /// Whether the whole block is known, so that `upstreams` and `formats` are complete.
    let isWhole: Bool
  }

  static func problem(
    _ directive: BlockConfig.Directive, in parent: String, _ place: Context
  ) -> InputProblem? {
    let isHTTP = place.isHTTP
    guard let word = directive.words.first else { return nil }
    let arguments = Array(directive.arguments)
    if word.text != "random", let problem = missingSemicolonProblem(directive, in: parent) {
      return problem
    }
    if !isHTTP, httpOnlyDirectives.contains(word.text) {
      return InputProblem("nginx allows `\(word.text)` only in `http`, not in `stream`", word.span)
    }
    if let form = directiveConstraints[word.text]
      ?? (isHTTP ? nil : streamDirectiveConstraints[word.text])
    {
      return form.problem(of: "nginx", word, arguments.first)
        ?? arguments.dropFirst().first.map {
          InputProblem(
            "nginx expects one value for `\(word.text)`; `\($0.text)` is an extra argument", $0.span
          )
        }
    }
    switch (word.text, parent) {
    case ("upstream", _) where arguments.isEmpty:
      return InputProblem("nginx requires a name after `upstream`", word.span)
    case ("upstream", _) where directive.children?.isEmpty == true:
      return InputProblem("nginx requires at least one `server` in an upstream", word.span)
    case ("server", "upstream"): return server(arguments, isHTTP: isHTTP)
    case ("server", _) where directive.children != nil && !arguments.isEmpty:
      return InputProblem("nginx does not allow a name here; write `server {`", arguments[0].span)
    case ("hash", "upstream") where arguments.count > 1:
      return ValueConstraint("consistent") { $0 == "consistent" }.problem(
        of: "nginx", word, arguments[1])
    case ("error_log", _): return level(of: directive)
    case ("server", _), ("location", _), ("stream", _), ("http", _):
      return duplicateDirectiveProblem(directive)
        ?? (isHTTP || word.text != "server"
          ? nil : incompleteServerProblem(directive, isWhole: place.isWhole))
    case ("least_conn", _) where !arguments.isEmpty:
      return InputProblem("nginx does not allow arguments after `least_conn`", arguments[0].span)
    case ("access_log", _) where !isHTTP && place.isWhole && arguments.first?.text != "off":
      return accessLogProblem(word, arguments, formats: place.formats)
    case ("log_format", _) where !isHTTP: return httpVariableProblem(in: arguments)
    case ("listen", "server"): return listenProblem(arguments, isHTTP: isHTTP)
    case ("proxy_pass", "server") where isHTTP:
      return InputProblem(
        "in `http`, nginx allows `proxy_pass` only in a `location`; use `stream` to proxy "
          + "TCP connections",
        word.span)
    case ("proxy_pass", _):
      return isHTTP ? nil : arguments.first.flatMap { proxyTargetProblem($0, place) }
    default: return nil
    }
  }

  /// Reports an `access_log` in `stream` whose log format is missing or undefined.
  private static func accessLogProblem(
    _ word: ConfigWord, _ arguments: [ConfigWord], formats: [String]
  ) -> InputProblem? {
    guard arguments.count > 1 else {
      return InputProblem("nginx requires a `log_format` name here", word.span)
    }
    let format = arguments[1]
    if formats.contains(format.text) || ValueConstraint.containsPlaceholder(format.text) {
      return nil
    }
    return InputProblem(
      "the log format `\(format.text.prefix(60))` is not defined in this `stream` block",
      format.span)
  }

  /// Reports the first variable in a `stream` log format that exists only in `http`.
  private static func httpVariableProblem(in arguments: [ConfigWord]) -> InputProblem? {
    arguments.firstResult { word in
      word.text.split(separator: "$").lazy.map { $0.drop { $0 == "{" }.prefix(while: isName) }
        .first { httpOnlyVariables.contains(String($0)) || $0.hasPrefix("http_") }.map {
          InputProblem("nginx defines `$\($0)` only in `http`, not in `stream`", word.span)
        }
    }
  }

  /// Returns the problem with the level argument of `error_log`, if any.
  static func level(of log: BlockConfig.Directive) -> InputProblem? {
    guard log.words.count > 2 else { return nil }
    return ValueConstraint.fixedChoice("debug info notice warn error crit alert emerg")
      .problem(of: "nginx", log.words[0], log.words[2])
  }

  private static func server(_ arguments: [ConfigWord], isHTTP: Bool) -> InputProblem? {
    guard let place = arguments.first else { return nil }
    if let problem = address(place, needsPort: !isHTTP) { return problem }
    return arguments.dropFirst().firstResult { word -> InputProblem? in
      let parts = word.text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let name = String(parts[0])
      if ValueConstraint.containsPlaceholder(word.text) || valuelessParameters.contains(word.text) {
        return nil
      }
      if parts.count == 2, vendorParameters.contains(name) { return nil }
      if isUnfamiliar(name, among: valuelessParameters.union(serverParameterConstraints.keys)) {
        return .unfamiliar("nginx setting `\(name.prefix(60))`", at: word.span)
      }
      guard parts.count == 2, let form = serverParameterConstraints[name] else {
        return InputProblem(
          "nginx does not recognize the parameter `\(name.prefix(60))` here", word.span)
      }
      let value = String(parts[1])
      if form.acceptsValue(value) { return nil }
      return InputProblem(
        "nginx expects \(form.name) for `\(name)`, not `\(value.prefix(60))`", word.span)
    }
  }

  /// Reports a stream server without `listen` or `proxy_pass`, unless a typo or include may hide it.
  private static func incompleteServerProblem(
    _ server: BlockConfig.Directive, isWhole: Bool
  ) -> InputProblem? {
    let others = ["proxy_pass", "return", "pass", "include", "js_preread"]
    guard let children = server.children,
      !children.contains(where: { $0.name == "include" || NginxKeywords.misspelt($0) != nil })
    else { return nil }
    let words = Set(children.flatMap(\.words).map(\.text))
    let isSending = !words.isDisjoint(with: others)
    guard words.contains("listen") else {
      return isWhole && isSending
        ? InputProblem("this server block has no `listen` directive", server.nameSpan) : nil
    }
    return isSending
      ? nil : InputProblem("this server block has no `proxy_pass` directive", server.nameSpan)
  }

  /// The directives that may appear at most once in a block.
  private static let singleUseDirectives: Set<String> = [
    "proxy_pass", "proxy_timeout", "proxy_connect_timeout", "proxy_next_upstream", "proxy_ssl",
    "proxy_protocol", "proxy_buffer_size", "proxy_bind", "tcp_nodelay", "preread_timeout",
    "ssl_preread", "proxy_read_timeout", "proxy_send_timeout", "upstream",
  ]

  private static func duplicateDirectiveProblem(_ block: BlockConfig.Directive) -> InputProblem? {
    var seen: Set<[String]> = []
    let children = block.children ?? []
    // A duplicate from another file may belong to another machine.
    let twice = children.first { child in
      let words = child.name == "upstream" ? child.words.map(\.text) : [child.name]
      return singleUseDirectives.contains(child.name) && !seen.insert(words).inserted
        && child.span.file == block.span.file
    }
    if let twice {
      return InputProblem(
        "`\(twice.words.prefix(twice.children == nil ? 1 : 2).map(\.text).joined(separator: " "))` "
          + "appears twice in this block, which nginx rejects", twice.nameSpan)
    }
    guard block.name == "stream" else { return nil }
    // Since nginx 1.25.5, servers with a `server_name` may share an address.
    let listeners = children.filter { $0.name == "server" && $0.last("server_name") == nil }
      .flatMap { $0.all("listen") }.filter { $0.span.file == block.span.file }
    return listeners.first { !seen.insert($0.words.map(\.text)).inserted }.map {
      InputProblem(
        "nginx rejects this address because another server already listens on it", $0.span)
    }
  }

  /// Validates a stream's `proxy_pass` target: an upstream name, or an address with a port.
  private static func proxyTargetProblem(_ word: ConfigWord, _ place: Context) -> InputProblem? {
    let text = word.text
    let host = text.split(separator: ":").first.map(String.init) ?? text
    if ValueConstraint.containsPlaceholder(text) || place.upstreams.contains(text) { return nil }
    if place.upstreams.contains(host), !text.hasSubstring("://") {
      return InputProblem(
        "upstream `\(host)` defines its own ports; write `\(host)` without a port", word.span)
    }
    guard place.isWhole, !text.hasSubstring(":") else { return address(word, needsPort: false) }
    let meant = Spelling.nearest(to: text, among: place.upstreams)
    return InputProblem(
      "upstream `\(text.prefix(60))` is not defined"
        + Spelling.hint(meant), word.span)
  }

  private static let listenParameters: Set<String> = [
    "ssl", "udp", "proxy_protocol", "deferred", "bind", "reuseport", "default_server", "default",
    "http2", "quic", "spdy", "multipath", "backlog", "rcvbuf", "sndbuf", "ipv6only",
    "so_keepalive", "setfib", "fastopen", "accept_filter",
  ]

  private static func listenProblem(_ arguments: [ConfigWord], isHTTP: Bool) -> InputProblem? {
    guard let place = arguments.first else { return nil }
    let isPort = place.text.allSatisfy(\.isNumber)
    if isPort, !(1...65535).contains(Int(place.text) ?? 0) {
      return InputProblem(
        "`\(place.text.prefix(20))` is not a port number between 1 and 65535", place.span)
    }
    if !isPort, let problem = address(place, needsPort: false) { return problem }
    return arguments.dropFirst().first {
      !listenParameters.contains(String($0.text.prefix { $0 != "=" }))
        && !ValueConstraint.containsPlaceholder($0.text)
        || !isHTTP && ["http2", "quic", "spdy"].contains($0.text)
    }.map { word in
      let name = String(word.text.prefix { $0 != "=" })
      return isUnfamiliar(name, among: listenParameters)
        ? .unfamiliar("nginx setting `\(name.prefix(60))`", at: word.span)
        : InputProblem(
          "nginx does not recognize the `listen` parameter `\(word.text.prefix(60))`", word.span)
    }
  }

  /// The parameters that are often copied from HAProxy, or that nginx implies.
  private static let mistakenParameters: Set<String> = [
    "check", "inter", "fall", "rise", "maxconn", "tcp",
  ]

  /// Returns whether a parameter is neither known, nor a typo, nor a known mistake.
  private static func isUnfamiliar(_ name: String, among known: Set<String>) -> Bool {
    name.first?.isLetter == true && !mistakenParameters.contains(name)
      && !known.contains { Spelling.isTypo(name, of: $0) }
  }

  /// Validates an address such as `10.0.0.1:6443`, `api`, `[::1]:6443` or `unix:/run/x`.
  private static func address(_ word: ConfigWord, needsPort: Bool) -> InputProblem? {
    let text = word.text
    guard !ValueConstraint.containsPlaceholder(text), !text.hasPrefix("unix:") else { return nil }
    if let scheme = text.rangeOfSubstring("://") {
      return InputProblem(
        "nginx expects an address, not a URL; remove `\(text[..<scheme.upperBound])`", word.span)
    }
    if text.hasPrefix(":") {
      return InputProblem(
        "nginx requires a host before `\(text)`, or the port without a colon", word.span)
    }
    if let problem = InputProblem(noAddress: text.prefix { $0 != ":" }, word.span) {
      return problem
    }
    let rest = text.hasPrefix("[") ? text.drop { $0 != "]" } : text[...]
    if !text.hasPrefix("["), text.count(where: { $0 == ":" }) > 1 {
      return InputProblem(
        "nginx requires brackets around an IPv6 address, such as `[fd00::1]:6443`", word.span)
    }
    guard let colon = rest.lastIndex(of: ":") else {
      return needsPort
        ? InputProblem("nginx requires a port here, such as `\(text.prefix(80)):6443`", word.span)
        : nil
    }
    let port = rest[rest.index(after: colon)...]
    guard port.allSatisfy(\.isNumber), (1...65535).contains(Int(port) ?? 0) else {
      return InputProblem("`\(port.prefix(20))` is not a valid port", word.span)
    }
    return nil
  }
}
