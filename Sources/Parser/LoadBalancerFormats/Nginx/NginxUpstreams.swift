internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// An nginx `upstream` or a direct `proxy_pass` target, with the `server` blocks that route to it.
struct NginxPool {
  /// The upstream's name, or the target address if there is no upstream.
  let name: Located<String>
  let servers: [NginxServer]
  /// The `host:port` of each `listen` directive that routes to the pool.
  let listenAddresses: [Located<String>]
  /// The first `listen` directive beyond the limit.
  let firstListenOverLimit: Span?
  /// The directives that affect health checks and timeouts.
  let settings: NginxSettings
  /// Whether more backends may come from DNS, a variable or another file.
  let mayHaveMore: Bool
  /// Whether nginx connects to the backends over TLS.
  let isTLS: Bool
  /// The setting that makes nginx terminate TLS: an HTTP `proxy_pass`, or `ssl` on `listen`.
  let endsTLS: Located<String>?
  let mismatch: Located<ConnectionFault>?
  /// Whether no `server` block routes to the pool.
  let isUnused: Bool
  /// The spans of outer settings that other `server` blocks share.
  let sharedSettingRanges: [Span]
}

/// One `server` of an upstream.
struct NginxServer {
  let directive: BlockConfig.Directive
  let address: Located<String>
  /// The `name=value` parameters, such as `max_fails=3`.
  private(set) var parameters: [String: Located<String>] = [:]
  private(set) var words: Set<String> = []

  init?(_ directive: BlockConfig.Directive) {
    guard let argument = directive.argument else { return nil }
    self.directive = directive
    address = argument.located
    for word in directive.arguments.dropFirst() {
      if let (name, value) = word.assignment {
        parameters[name] = value
      } else {
        words.insert(word.text)
      }
    }
  }

  /// The host and port, or `nil` for a Unix socket.
  var endpoint: HostPort? {
    address.value.hasPrefix("unix:") ? nil : HostPort.parse(address.value)
  }
}

/// The inherited settings that determine how quickly nginx detects a failed backend.
struct NginxSettings {
  /// The value of each directive, from the innermost block that sets it.
  private(set) var values: [String: ConfigWord] = [:]
  /// The active health check: `health_check` (NGINX Plus) or `check` (the upstream check module).
  var activeHealthCheck: BlockConfig.Directive?

  /// Adds the settings of an outer block, without overriding those of inner blocks.
  mutating func add(_ directives: [BlockConfig.Directive]) {
    for directive in directives where directive.children == nil {
      if values[directive.name] == nil { values[directive.name] = directive.argument }
      if directive.name == "health_check", activeHealthCheck == nil {
        activeHealthCheck = directive
      }
    }
  }
}

extension BlockConfig.Directive {
  /// The `server` entries in an upstream directive, tolerating a typo or a missing semicolon. Those
  /// mistakes are reported separately.
  fileprivate var servers: [BlockConfig.Directive] {
    let starts = words.indices.filter { Spelling.isWithin(1, words[$0].text, "server") }
    return zip(starts, starts.dropFirst() + [words.count]).map { start, end in
      BlockConfig.Directive(
        words: Array(words[start..<end]), children: nil,
        span: words[start].span.union(end == words.count ? span : words[end - 1].span))
    }
  }

  /// Whether this is an `upstream`, possibly misspelled. No other block contains `server ADDRESS;`.
  var isUpstream: Bool {
    guard let children, name != "server" else { return false }
    return name == "upstream"
      || words.count < 3
        && children.contains { $0.name == "server" && $0.children == nil && $0.argument != nil }
  }
}

/// Finds the pools of one `stream` or `http` block.
struct NginxPools {
  private let scope: [BlockConfig.Directive]
  private let isHTTP: Bool
  /// The simple directives of the enclosing block, which every `server` block inherits.
  private let inheritedDirectives: [BlockConfig.Directive]

  init(_ scope: [BlockConfig.Directive], isHTTP: Bool) {
    self.scope = scope
    self.isHTTP = isHTTP
    inheritedDirectives = scope.filter { $0.children == nil }
  }

  /// A `proxy_pass` target and the blocks that contain it.
  private struct ProxyPass {
    let target: Located<String>
    let isTLS: Bool
    let server: BlockConfig.Directive
    let location: BlockConfig.Directive?
  }

  var all: [NginxPool] {
    // nginx rejects a second upstream with the same name.
    var names: Set<String> = []
    let upstreams = scope.filter {
      $0.isUpstream && names.insert($0.argument?.text ?? "").inserted
    }
    let passes = scope.filter { $0.name == "server" && $0.children != nil }.flatMap(passes)
    let byTarget = Dictionary(grouping: passes) { $0.target.value }
    // An upstream is unused only if no target is a possible typo or a variable.
    let areKnown =
      !passes.isEmpty
      && passes.allSatisfy { pass in
        let target = pass.target.value
        return names.contains(target) || target.hasSubstring(":") && !target.hasSubstring("$")
      }
    let pools = upstreams.map { upstream in
      let name = (upstream.argument ?? upstream.words[0]).located
      let own = byTarget[name.value] ?? []
      return pool(name, upstream, own, isUnused: areKnown && own.isEmpty)
    }
    let others = passes.map(\.target).filter { !names.contains($0.value) }.uniqued(by: \.value)
    return pools + others.map { pool($0, nil, byTarget[$0.value] ?? []) }
  }

  /// Builds a pool. Without an upstream, `name` is an address, as in `proxy_pass 10.0.0.1:6443`.
  private func pool(
    _ name: Located<String>, _ upstream: BlockConfig.Directive?, _ passes: [ProxyPass],
    isUnused: Bool = false
  ) -> NginxPool {
    let children = upstream?.children ?? []
    var settings = settings(of: passes)
    settings.add(children)
    if let check = children.last(where: { $0.name == "check" }) {
      settings.activeHealthCheck = check
    }
    let own = children.filter { $0.children == nil }.flatMap(\.servers)
    let listeners = listenAddresses(of: passes)
    let isHidden =
      own.contains { $0.words.contains { $0.text == "resolve" } }
      || children.contains { $0.name == "include" } || name.value.hasSubstring("$")
    let others = scope.filter { server in
      server.name == "server" && !passes.contains { $0.server.span == server.span }
    }
    return NginxPool(
      name: name, servers: own.compactMap(NginxServer.init), listenAddresses: listeners.read,
      firstListenOverLimit: listeners.firstListenOverLimit, settings: settings,
      mayHaveMore: isHidden,
      isTLS: passes.contains(where: \.isTLS),
      endsTLS: isHTTP ? passes.first?.target : tls(of: passes).first?.located,
      mismatch: mismatch(passes), isUnused: isUnused,
      sharedSettingRanges: others.isEmpty ? [] : inheritedDirectives.map(\.span))
  }

  private func passes(of server: BlockConfig.Directive) -> [ProxyPass] {
    // A location that only exposes a health endpoint does not balance API traffic.
    let checks = ["/healthz", "/livez", "/readyz"]
    let locations = server.all("location").filter { location in
      !checks.contains { location.words.last?.text.hasPrefix($0) == true }
    }
    let places = [nil] + locations.map { $0 as BlockConfig.Directive? }
    return places.flatMap { location -> [ProxyPass] in
      guard let pass = (location ?? server).last("proxy_pass"), let word = pass.argument else {
        return []
      }
      let set = ((location?.children ?? []) + (server.children ?? [])).last {
        $0.name == "set" && $0.words.count == 3 && $0.words[1].text == word.text
      }?.words[2]
      return possibleValues(set ?? word).map { self.pass($0, server, location) }
    }
  }

  /// Returns the possible values of a `map` variable, or else the word itself.
  private func possibleValues(_ word: ConfigWord) -> [ConfigWord] {
    guard word.text.hasPrefix("$"),
      let map = scope.last(where: {
        $0.name == "map" && $0.children != nil && $0.words.last?.text == word.text
      })
    else { return [word] }
    return (map.children ?? []).filter { $0.words.count == 2 && $0.name != "include" }
      .map { $0.words[1] }.filter { !$0.text.hasPrefix("$") }.uniqued(by: \.text)
  }

  private func pass(
    _ word: ConfigWord, _ server: BlockConfig.Directive, _ location: BlockConfig.Directive?
  ) -> ProxyPass {
    var target = word.located
    var isTLS = server.last("proxy_ssl")?.argument?.text == "on"
    if isHTTP, let scheme = ["https://", "http://"].first(where: target.value.hasPrefix) {
      isTLS = scheme == "https://"
      let host = target.value.dropFirst(scheme.count).prefix { $0 != "/" }
      let start = Int(target.span.start) + scheme.utf8.count
      target = Located(String(host), Span(target.span.file, start, start + host.utf8.count))
    }
    return ProxyPass(target: target, isTLS: isTLS, server: server, location: location)
  }

  /// Returns the `ssl` parameters of the `listen` directives.
  private func tls(of passes: [ProxyPass]) -> [ConfigWord] {
    passes.flatMap { $0.server.all("listen") }
      .compactMap { $0.arguments.first { $0.text == "ssl" } }
  }

  /// Returns a TLS or PROXY protocol mismatch if it affects every listener. Before nginx 1.25,
  /// `ssl on` enabled TLS on all of a server's listeners.
  private func mismatch(_ passes: [ProxyPass]) -> Located<ConnectionFault>? {
    let headers = passes.compactMap { $0.server.last("proxy_protocol") }
      .filter { $0.argument?.text == "on" }
    if !isHTTP, let header = headers.first, headers.count == passes.count {
      return Located(.announces, header.nameSpan)
    }
    let listeners = passes.flatMap { $0.server.all("listen") }
    let tls = tls(of: passes)
    guard let first = passes.first, !listeners.isEmpty, tls.isEmpty || tls.count == listeners.count,
      passes.allSatisfy({ $0.isTLS == first.isTLS && $0.server.last("ssl") == nil }),
      let mismatch = ConnectionFault(reads: isHTTP, accepts: !tls.isEmpty, sends: first.isTLS)
    else {
      let waiting = listeners.compactMap { listener in
        listener.arguments.first { $0.text == "proxy_protocol" }
      }
      return waiting.count == listeners.count
        ? waiting.first.map { Located(.awaitsHeader, $0.span) } : nil
    }
    let wrapping = mismatch == .wrapsTwice ? first.server.last("proxy_ssl")?.span : nil
    return Located(
      mismatch, wrapping ?? (isHTTP ? first.target.span : tls.first?.span ?? first.target.span))
  }

  private func settings(of passes: [ProxyPass]) -> NginxSettings {
    var settings = NginxSettings()
    if let pass = passes.first {
      settings.add(pass.location?.children ?? [])
      settings.add(pass.server.children ?? [])
    }
    settings.add(inheritedDirectives)
    return settings
  }

  /// Normalizes `listen 6443`, `listen 127.0.0.1:6443` and `listen [::]:6443` to `host:port`.
  private func listenAddresses(
    of passes: [ProxyPass]
  ) -> (read: [Located<String>], firstListenOverLimit: Span?) {
    var found: [Located<String>] = []
    for listen in passes.map(\.server).uniqued(by: \.span).flatMap({ $0.all("listen") }) {
      guard let word = listen.argument, !word.text.hasPrefix("unix:") else { continue }
      guard found.count < MachineLimit.most else { return (found, word.span) }
      let isPort = word.text.allSatisfy(\.isNumber)
      // `[::]` accepts only IPv6 connections unless `ipv6only=off` is set.
      let isBoth = listen.arguments.contains { $0.text == "ipv6only=off" }
      let text = isBoth ? word.text.replacing("[::]:", with: ":") : word.text
      found.append(
        Located(isPort ? ":\(text)" : text.replacing("*:", with: ":"), word.located.span))
    }
    return (found, nil)
  }
}
