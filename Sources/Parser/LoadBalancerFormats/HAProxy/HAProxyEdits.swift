package import ClusterModel
internal import FormatSupport
package import Syntax

/// Edits one pool of an HAProxy config, in the style of the existing lines.
package struct HAProxyEdits {
  private let pool: HAProxyPool
  private let balancer: LoadBalancer
  private let text: EditedText
  /// Whether `defaults` in another file may affect the pool's health checks and mode.
  private let isFragment: Bool

  /// Returns `nil` if the file has no such pool.
  package init?(balancer: LoadBalancer, file: SourceFile, configs: LoadBalancerConfigCache) {
    guard let (pool, isFragment) = configs.pool(at: balancer.span, in: file) else { return nil }
    self.pool = pool
    self.balancer = balancer
    self.isFragment = isFragment
    text = EditedText(file)
  }

  /// Returns the edits for a change, or `nil` if this config cannot express it.
  package func edits(_ change: BalancerChange) -> [TextEdit]? {
    switch change {
    case .addBackends(let new): add(new)
    case .removeBackend(let index):
      isReferencedByUseServer(index)
        ? nil : balancer.entry(ofBackend: index).map { [text.removalOfLine(of: $0)] }
    // The remaining changes depend on all of the section's effective settings.
    case _ where isFragment: nil
    case .enableChecks: enableChecks()
    case .encryptChecks: encryptChecks()
    case .probeReadyz: probeReadyz()
    // This checks the TCP connection, plus the TLS handshake for servers with `check-ssl`.
    case .probeTCP: replaceRequest(with: ["option tcp-check"])
    case .passThroughTLS: passThroughTLS()
    }
  }

  // MARK: Backends

  /// Returns whether a `use-server` line refers to the server, which then cannot be removed.
  private func isReferencedByUseServer(_ index: Int) -> Bool {
    guard let label = balancer.listedBackends[index].fact.label?.value else { return false }
    return pool.section.lines.contains { line in
      line.keyword == "use-server" && line.arguments.first?.text == label
    }
  }

  /// Adds `server` lines after the last one, modeled on the last active server.
  private func add(_ new: [BalancerChange.NewBackend]) -> [TextEdit]? {
    let used = pool.servers.filter { $0.options.receivesConnections && !$0.options.isBackup }
    let port = NewBackend.mostCommonPort(used.map { $0.address?.port })
    guard let last = pool.servers.last else { return nil }
    let sibling = used.last { $0.address?.port == port } ?? last
    var labels = pool.servers.map(\.label.value)
    let indent = text.prefix(of: Int(sibling.line.span.start))
    guard indent.allSatisfy(\.isWhitespace) else { return nil }
    var added: [String] = []
    for backend in new {
      let label = NewBackend.label(for: backend.name, besides: labels)
      labels.append(label)
      guard Self.isName(label), let line = line(like: sibling, label, backend.host) else {
        return nil
      }
      added.append(indent + line)
    }
    return [text.insertionOfLines(added, below: Int(last.line.span.end))]
  }

  /// The options that must be unique to each server.
  private static let perServerOptions: Set<String> = ["id", "cookie", "guid"]
  /// The options that name a host, which all servers may or may not share.
  private static let hostOptions: Set<String> = [
    "addr", "agent-addr", "verifyhost", "check-sni", "sni", "redir", "track",
  ]

  private func isPerServerOption(_ option: String) -> Bool {
    guard Self.hostOptions.contains(option) else { return Self.perServerOptions.contains(option) }
    let values = Set(pool.servers.map { $0.options.values[option]?.text })
    return values.count > 1 || pool.servers.count == 1
  }

  private func line(like sibling: HAProxyServer, _ label: String, _ host: String) -> String? {
    guard let address = sibling.address else { return nil }
    let words = sibling.line.words
    let raw = text.file.text(words[2].span)
    let family = raw.firstIndex(of: "@").map { raw[...$0] } ?? ""
    let isVersion6 = host.hasSubstring(":")
    guard family.isEmpty || family.hasSuffix("6@") == isVersion6 else { return nil }
    let bare = isVersion6 ? "[\(host)]" : host
    var line = ""
    var place = sibling.line.span.range.lowerBound
    var rest = words[...]
    while let word = rest.popFirst() {
      let isPerServerOption = word.span.start > words[2].span.start && isPerServerOption(word.text)
      if isPerServerOption || word.text == "backup" || word.text == "disabled" {
        if isPerServerOption, let value = rest.popFirst() {
          place = value.span.range.upperBound
        } else {
          place = word.span.range.upperBound
        }
        // Replace `track` with a health check of the new server's own.
        if isPerServerOption, word.text == "track" { line += " check" }
        continue
      }
      line += text.file.text(place..<word.span.range.lowerBound)
      switch word.span {
      case words[1].span: line += label
      case words[2].span: line += family + (address.port.map { "\(bare):\($0)" } ?? bare)
      default: line += text.file.text(word.span)
      }
      place = word.span.range.upperBound
    }
    return line
  }

  /// Returns whether the text is a valid server or section name (`invalid_char` in src/tools.c).
  static func isName(_ text: String) -> Bool {
    !text.isEmpty && text.utf8.allSatisfy { $0.isNamePart || "-.:".utf8.contains($0) }
  }

  // MARK: Checks

  private func enableChecks() -> [TextEdit]? {
    var edits: [TextEdit] = []
    for server in pool.servers {
      guard pool.settings.healthCheck(of: server).kind.value == HealthCheck.Kind.none else {
        continue
      }
      var words = " check"
      if case .http = pool.settings.check { words += checkTLSOptions(of: server) }
      if let refusal = server.line.words.first(where: { $0.text == "no-check" }) {
        edits.append(TextEdit(refusal.span, String(words.dropFirst())))
      } else {
        edits.append(text.insertion(at: server.line.words[2].span.range.upperBound, words))
      }
    }
    return edits.isEmpty ? nil : edits
  }

  /// Returns the options that enable TLS for a health check. Adds `verify none` if needed, because
  /// HAProxy rejects a TLS check that has neither a CA nor a `verify` setting.
  private func checkTLSOptions(of server: HAProxyServer) -> String {
    let options = server.options
    let isVerified = options.values["verify"] != nil || options.values["ca-file"] != nil
    return (options.checkTLS == true ? "" : " check-ssl") + (isVerified ? "" : " verify none")
  }

  /// Makes a server's check use TLS.
  private func enableCheckTLS(of server: HAProxyServer) -> TextEdit {
    let words = server.line.words
    if let refusal = words.first(where: { $0.text == "no-check-ssl" }) {
      return TextEdit(refusal.span, String(checkTLSOptions(of: server).dropFirst()))
    }
    let place = words.last { $0.text == "check" } ?? words[2]
    return text.insertion(at: place.span.range.upperBound, checkTLSOptions(of: server))
  }

  private func encryptChecks() -> [TextEdit]? {
    let plain = pool.servers.filter(usesPlainHTTPCheck)
    // A `connect` rule overrides the server options, and may be shared through `defaults`.
    let isDecided = pool.settings.rules.contains { $0.begins("http-check", "connect") }
    return plain.isEmpty || isDecided ? nil : plain.map(enableCheckTLS)
  }

  private func usesPlainHTTPCheck(_ server: HAProxyServer) -> Bool {
    pool.settings.healthCheck(of: server).kind.value == .http
  }

  /// Switches the health check to `GET /readyz` over TLS, editing the existing request if any.
  private func probeReadyz() -> [TextEdit]? {
    guard pool.servers.allSatisfy({ $0.options.checkTLS != false }) else { return nil }
    guard case .http = pool.settings.check, let edit = requestEdits() else { return newRequest() }
    guard HAProxyExpect.expectation(of: pool.settings.rules).acceptsReadyResponse else {
      return nil
    }
    guard pool.servers.contains(where: usesPlainHTTPCheck) else { return edit }
    guard let connect = lineInSection("http-check", "connect") else {
      return encryptChecks().flatMap { (edit + $0).withoutOverlap }
    }
    return edit + [text.insertion(at: connect.words[1].span.range.upperBound, " ssl")]
  }

  private func lineInSection(_ first: String, _ second: String) -> HAProxyConfig.Line? {
    pool.section.lines.last { $0.begins(first, second) }
  }

  /// Returns edits that change the section's request to `GET /readyz`, or `nil` if it has none of
  /// its own.
  private func requestEdits() -> [TextEdit]? {
    if let send = lineInSection("http-check", "send") {
      let wanted = [("meth", "GET"), ("uri", "/readyz")]
      return wanted.map { name, value in
        if let old = send.words.word(behind: name) { return TextEdit(old.span, value) }
        return text.insertion(at: send.words[1].span.range.upperBound, " \(name) \(value)")
      }
    }
    guard let option = lineInSection("option", "httpchk") else { return nil }
    let words = option.words.dropFirst(2)
    switch words.count {
    case 0: return [text.insertion(at: option.words[1].span.range.upperBound, " GET /readyz")]
    case 1: return words.map { TextEdit($0.span, "GET /readyz") }
    default: return zip(words, ["GET", "/readyz"]).map { TextEdit($0.span, $1) }
    }
  }

  /// Replaces the section's health check with a new `/readyz` request.
  private func newRequest() -> [TextEdit]? {
    let plain = pool.servers.filter {
      $0.options.isChecked && $0.options.checkTLS == nil && !$0.options.isTLS
    }
    return replaceRequest(with: ["option httpchk GET /readyz", "http-check expect status 200"])
      .flatMap { (plain.map(enableCheckTLS) + $0).withoutOverlap }
  }

  /// Replaces the section's health check lines or, if it has none, inserts the lines above the
  /// first server.
  private func replaceRequest(with lines: [String]) -> [TextEdit]? {
    guard let server = pool.servers.first,
      pool.servers.allSatisfy({ $0.options.values["healthcheck"] == nil })
    else { return nil }
    let old = pool.section.lines.filter(Self.isCheckLine)
    let joint = text.lineBreak(at: server.line.span.range.upperBound)
    let place = old.first ?? server.line
    let indent = text.prefix(of: place.span.range.lowerBound)
    guard indent.allSatisfy(\.isWhitespace) else { return nil }
    guard let first = old.first else {
      let start = text.line(at: place.span.range.lowerBound).lowerBound
      return [text.insertion(at: start, lines.map { indent + $0 + joint }.joined())]
    }
    return [TextEdit(first.span, lines.joined(separator: joint + indent))]
      + old.dropFirst().map { text.removalOfLine(of: $0.span.range) }
  }

  private static func isCheckLine(_ line: HAProxyConfig.Line) -> Bool {
    let options = ["tcp-check", "ssl-hello-chk", "httpchk"]
    return ["tcp-check", "http-check"].contains(line.keyword)
      || options.contains { line.begins("option", $0) }
  }

  /// Switches to TLS passthrough. A backend and its frontends must use the same mode, and a
  /// server's `ssl` is kept only for health checks, as `check-ssl`.
  private func passThroughTLS() -> [TextEdit]? {
    let modes = Set(pool.modes.filter { $0.text == "http" }.map(\.span))
    let wrapping = pool.servers.filter(\.options.isTLS).map { server in
      server.line.words.lastIndex { $0.text == "ssl" }.map { (server: server, index: $0) }
    }
    let own = wrapping.compactMap(\.self)
    let headers = Set(pool.servers.compactMap(\.options.proxyProtocolOption?.span))
    guard !pool.acceptsTLS, !modes.isEmpty || !own.isEmpty || !headers.isEmpty,
      own.count == wrapping.count, !headers.contains(where: balancer.isShared),
      !modes.contains(where: balancer.isShared)
    else { return nil }
    return modes.sorted().map { TextEdit($0, "tcp") }
      + headers.sorted().map { TextEdit(Span($0.file, Int($0.start) - 1, Int($0.end)), "") }
      + own.map { server, index in
        let (word, before) = (server.line.words[index], server.line.words[index - 1])
        let isNeeded = server.options.isChecked && server.options.checkTLS == nil
        return isNeeded
          ? TextEdit(word.span, "check-ssl")
          : TextEdit(Span(word.span.file, Int(before.span.end), Int(word.span.end)), "")
      }
  }
}
