internal import FormatSupport
internal import Syntax

/// Finds unknown keywords, any one of which prevents HAProxy from starting. `haproxy -dKall` lists
/// the valid ones.
enum HAProxyKeywords {
  private static let globalKeywords = Keywords(
    "HAProxy",
    usual: """
      daemon maxconn user group chroot pidfile log stats nbthread nbproc ulimit-n ca-base crt-base \
      ssl-default-bind-ciphers ssl-default-bind-ciphersuites ssl-default-bind-options \
      ssl-default-server-ciphers ssl-default-server-options master-worker
      """,
    further: """
      lua-load node grace uid gid quiet maxsslconn maxconnrate ssl-default-bind-curves \
      ssl-default-bind-sigalgs ssl-default-bind-client-sigalgs ssl-default-server-ciphersuites \
      ssl-default-server-curves ssl-default-server-sigalgs ssl-default-server-client-sigalgs \
      description external-check log-tag no default
      """)
  /// The keywords that 2.0 accepted and 2.1 rejects.
  private static let removedKeywords = Set(removedKeywordList.split(separator: " "))
  private static let removedKeywordList = """
    redisp redispatch block reqadd reqallow reqdel reqdeny reqiallow reqidel reqideny reqipass reqirep \
    reqitarpit reqpass reqrep reqtarpit rspadd rspdel rspdeny rspidel rspideny rspirep rsprep
    """
  /// The proxy keywords of 1.5 to 3.5 (src/cfgparse-listen.c `common_kw_list`, and those registered
  /// for `CFG_LISTEN`).
  private static let lines = Keywords(
    "HAProxy",
    usual: """
      server bind option timeout default_backend use_backend default-server mode balance http-check \
      tcp-check log maxconn retries stats acl tcp-request http-request
      """,
    further: """
      \(removedKeywordList) srvtimeout clitimeout contimeout server-template tcp-response http-response http-error \
      use-server cookie source stick id http-reuse http-after-response external-check \
      stick-table fullconn email-alert no default description disabled enabled dispatch redirect \
      monitor monitor-net monitor-uri transparent persist appsession capture compression declare crt \
      errorfile errorfiles errorloc errorloc302 errorloc303 error-log-format filter filter-sequence \
      force-persist ignore-persist force-be-switch be-unpublished backlog guid hash-type \
      hash-balance-factor hash-preserve-affinity http-send-name-header load-server-state-from-file \
      server-state-file-name log-format log-format-sd log-steps log-tag max-keep-alive-queue \
      max-session-srv-conns quic-initial rate-limit retry-on clitcpka-cnt clitcpka-idle \
      clitcpka-intvl srvtcpka-cnt srvtcpka-idle srvtcpka-intvl unique-id-format unique-id-header \
      use-fcgi-app usesrc ssl-f-use dynamic-cookie-key bind-process grace
      """,
    instead: [
      "retry": "retries", "algorithm": "balance", "protocol": "mode", "connect": "timeout connect",
    ], isExhaustive: true)
  private static let timeoutKeywords = Keywords(
    "HAProxy",
    usual: """
      connect client server check queue tunnel http-request http-keep-alive client-fin server-fin \
      tarpit
      """, further: "client-hs", instead: ["idle": "client", "health": "check"])
  private static let optionKeywords = Keywords(
    "HAProxy",
    usual: """
      httpchk tcp-check tcplog httplog dontlognull redispatch ssl-hello-chk forwardfor \
      http-server-close log-health-checks tcpka clitcpka srvtcpka
      """,
    further: """
      httpslog httpclose http-keep-alive http_proxy external-check ldap-check smtpchk spop-check \
      pgsql-check mysql-check redis-check abortonclose accept-invalid-http-request \
      accept-invalid-http-response accept-unsafe-violations-in-http-request \
      accept-unsafe-violations-in-http-response allbackups checkcache contstats disable-h2-upgrade \
      dontlog-normal forceclose forwarded h1-case-adjust-bogus-client h1-case-adjust-bogus-server \
      http-buffer-request http-drop-request-trailers http-drop-response-trailers http-ignore-probes \
      http-no-delay http-pretend-keepalive http-restrict-req-hdr-names http-tunnel http-use-htx \
      http-use-proxy-header idle-close-on-response independent-streams log-separate-errors logasap \
      nolinger originalto persist prefer-last-server socket-stats splice-auto splice-request \
      splice-response tcp-smart-accept tcp-smart-connect transparent use-small-buffers \
      assume-rfc6587-ntf dont-parse-log
      """, instead: ["health-check": "httpchk"], isExhaustive: true)
  private static let serverKeywords = Keywords(
    "HAProxy",
    usual: """
      check check-ssl verify inter fall rise backup weight ssl ca-file crt port maxconn disabled \
      fastinter downinter on-marked-down on-marked-up send-proxy init-addr resolvers slowstart sni \
      observe error-limit
      """,
    further: """
      addr agent-addr agent-check agent-inter agent-port alpn check-alpn check-sni check-proto \
      check-send-proxy ciphers enabled minconn no-check no-check-ssl no-ssl no-backup npn proto \
      redir shard ssl-reuse track ws id crl-file no-sslv3 send-proxy-v2 send-proxy-v2-ssl \
      send-proxy-v2-ssl-cn allow-0rtt check-reuse-pool check-sni-auto check-via-socks4 \
      force-sslv3 force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 no-agent-check \
      no-check-reuse-pool no-check-send-proxy no-check-sni-auto no-renegotiate no-send-proxy \
      no-send-proxy-v2 no-send-proxy-v2-ssl no-send-proxy-v2-ssl-cn no-sni-auto no-ssl-reuse no-tfo \
      no-tls-tickets no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13 non-stick renegotiate sni-auto stick \
      strict-maxconn tfo tls-tickets
      """, instead: ["health-check": "check", "chk": "check"], isExhaustive: true)

  /// Returns the first problem on each line of the sections.
  static func problems(of sections: [HAProxyConfig.Section]) -> [InputProblem] {
    legacyTimeoutProblems(in: sections)
      + sections.problems { section in
        [header(of: section)].compactMap(\.self)
          + linesToCheck(of: section).compactMap { problem($0, in: section.keyword) }
      }
  }

  /// Returns the lines to check. Several `server` lines in a frontend count as one mistake.
  private static func linesToCheck(of section: HAProxyConfig.Section) -> [HAProxyConfig.Line] {
    guard section.keyword == "frontend",
      let first = section.lines.firstIndex(where: { $0.keyword == "server" })
    else { return section.lines }
    return section.lines[...first] + section.lines[first...].filter { $0.keyword != "server" }
  }

  /// Returns one problem for all 1.3-style timeout keywords, which usually appear together.
  private static func legacyTimeoutProblems(in sections: [HAProxyConfig.Section]) -> [InputProblem]
  {
    let words = sections.flatMap(\.lines).map { $0.words[0] }.filter {
      ["contimeout", "clitimeout", "srvtimeout"].contains($0.text)
    }
    return words.prefix(1).map { word in
      InputProblem(
        "HAProxy 2.1 and later reject `\(word.text)`; use `timeout connect`, `timeout client` and "
          + "`timeout server`", word.span,
        related: words.dropFirst().map { .init("also rejected", $0.span) })
    }
  }

  /// Returns the first instance of each thing that only some releases reject. The input does not give the
  /// release, and old ones are still in use.
  static func releaseRejections(in sections: [HAProxyConfig.Section]) -> [(
    what: String, place: Located<String>
  )] {
    let checks = sections.flatMap(\.lines).filter { $0.begins("option", "httpchk") }.map(\.words)
    // These point at the keyword, because a header may be secret.
    let others: [(String, [ConfigWord]?)] = [
      (
        "2.7 and later reject a header in the version string; move it to `http-check send hdr`",
        checks.first { $0.count > 4 && $0[4].text.utf8.contains(UInt8(ascii: "\n")) }
      ),
      (
        "3.0 and earlier reject a host in `option httpchk`; `http-check send hdr Host` works in all releases since 2.2",
        checks.first { $0.count > 5 }
      ),
    ]
    return removedKeywordRejections(in: sections)
      + others.compactMap { what, words in words.map { (what, $0[1].located) } }
  }

  /// Returns the name of the first backend that a frontend has too, which HAProxy 3.3 rejects (src/cfgparse-listen.c).
  static func sharedName(in sections: [HAProxyConfig.Section]) -> Located<String>? {
    let frontends = Set(sections.filter { $0.keyword == "frontend" }.map(\.name))
    let backend = sections.first { $0.keyword == "backend" && frontends.contains($0.name) }
    return backend?.header.arguments.first?.located
  }

  private static func removedKeywordRejections(in sections: [HAProxyConfig.Section]) -> [(
    what: String, place: Located<String>
  )] {
    let words = sections.flatMap(\.lines).compactMap { line -> (since: String, word: ConfigWord)? in
      if line.keyword == "nbproc" { return ("2.5", line.words[0]) }
      let word = line.keyword == "option" ? line.arguments.first : line.words[0]
      let isOld =
        line.keyword == "option"
        ? ["forceclose", "http-tunnel"].contains(word?.text)
        : removedKeywords.contains(line.keyword[...])
      return isOld ? word.map { ("2.1", $0) } : nil
    }
    return ["2.1", "2.5"].compactMap { since in
      words.first { $0.since == since }.map {
        ("\(since) and later reject `\($0.word.text)`", $0.word.located)
      }
    }
  }

  private static func header(of section: HAProxyConfig.Section) -> InputProblem? {
    guard ["frontend", "backend", "listen"].contains(section.keyword) else { return nil }
    if section.name.isEmpty {
      return InputProblem("HAProxy requires a name after `\(section.keyword)`", section.header.span)
    }
    if let problem = name(section.header.words[1]) { return problem }
    guard let further = section.header.arguments.dropFirst().first, further.text != "from" else {
      return nil
    }
    return InputProblem(
      further.text == "{"
        ? "HAProxy does not use braces; a section ends where the next one starts"
        : "HAProxy accepts only a name here; put the address on its own line as "
          + "`bind \(further.text.prefix(60))`", further.span)
  }

  private static func name(_ word: ConfigWord) -> InputProblem? {
    HAProxyEdits.isName(word.text) || ValueConstraint.containsPlaceholder(word.text)
      ? nil : InputProblem("`\(word.text.prefix(60))` is not a valid name in HAProxy", word.span)
  }

  private static func problem(_ line: HAProxyConfig.Line, in section: String) -> InputProblem? {
    guard let word = line.words.first else { return nil }
    if section == "global" {
      return wrongSectionProblem(
        word, from: lines, beside: globalKeywords, "a proxy or `defaults` section")
        ?? globalKeywords.problem(word) ?? underscoreProblem(word)
        ?? (line.keyword == "log"
          ? HAProxyValues.problem(line) : HAProxyValues.extraArgumentProblem(line))
    }
    if let problem = wrongSectionProblem(
      word, from: globalKeywords, beside: lines, "the `global` section")
    {
      return problem
    }
    if section == "defaults", word.text == "bind" {
      return InputProblem(
        "HAProxy does not allow `bind` in `defaults`; add a `frontend NAME` line above it",
        word.span)
    }
    let isPlaced = ["backend", "listen"].contains(section)
    if !isPlaced, ["server", "server-template"].contains(word.text) {
      return InputProblem(
        "HAProxy does not allow `\(word.text)` in `\(section)`; move it to a backend", word.span)
    }
    // For example, `httpchk` instead of `option httpchk`.
    if !lines.has(word.text), optionKeywords.has(word.text) {
      return InputProblem(
        "HAProxy does not recognize `\(word.text)`; did you mean `option \(word.text)`?", word.span)
    }
    if let problem = lines.problem(word) { return problem }
    let arguments = line.arguments
    let misspelt: InputProblem? =
      switch line.keyword {
      case "timeout": arguments.first.flatMap { timeoutKeywords.problem($0) }
      case "option":
        arguments.first.flatMap { optionKeywords.problem($0) }
          ?? onOffValueProblem(arguments)
      case "server": arguments.first.flatMap(name) ?? serverProblem(arguments.dropFirst(2))
      case "default-server": serverProblem(arguments)
      case "bind": bindProblem(arguments.dropFirst())
      default: nil
      }
    return misspelt ?? HAProxyValues.problem(line)
  }

  /// Reports an on/off value, as in `option tcplog on`, except for options that accept any word.
  private static func onOffValueProblem(_ words: ArraySlice<ConfigWord>) -> InputProblem? {
    guard let word = words.dropFirst().first,
      ["on", "off", "yes", "no", "true", "false"].contains(word.text),
      !["httpchk", "smtpchk", "redispatch", "httpslog"].contains(words.first?.text)
    else { return nil }
    return InputProblem(
      "HAProxy does not accept `\(word.text)` here; use `option NAME` or `no option NAME`",
      word.span)
  }

  /// Reports a keyword that is valid only in another section. Proxies accepted `grace` until 2.5.
  private static func wrongSectionProblem(
    _ word: ConfigWord, from other: Keywords, beside own: Keywords, _ place: String
  ) -> InputProblem? {
    guard other.has(word.text), !own.has(word.text), word.text != "grace" else { return nil }
    return InputProblem("HAProxy allows `\(word.text)` only in \(place)", word.span)
  }

  /// Reports a global keyword with an underscore, which only a few proxy keywords have.
  private static func underscoreProblem(_ word: ConfigWord) -> InputProblem? {
    guard word.text.hasSubstring("_"), !lines.has(word.text),
      !ValueConstraint.containsPlaceholder(word.text)
    else {
      return nil
    }
    return .unfamiliar("HAProxy setting `\(word.text.prefix(60))`", at: word.span)
  }

  /// The valueless `bind` options of 1.5 to 3.5 (see `bind_register_keywords`). Those that take a
  /// value are in `valuedOfBinds`.
  private static let bindKeywords = Keywords(
    "HAProxy",
    usual: "accept-proxy ssl v4v6 v6only transparent",
    further: """
      allow-0rtt defer-accept force-sslv3 force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 \
      generate-certificates no-alpn no-ca-names no-sslv3 no-strict-sni no-tls-tickets no-tlsv10 \
      no-tlsv11 no-tlsv12 no-tlsv13 prefer-client-ciphers quic-force-retry strict-sni tfo tls-tickets
      """, isExhaustive: true)
  private static let valuedOfBinds: Set<String> = Set(
    """
    accept-netscaler-cip alpn backlog ca-file ca-ignore-err ca-sign-file ca-sign-pass ca-verify-file \
    cc ciphers ciphersuites client-sigalgs crl-file crt crt-ignore-err crt-list curves default-crt \
    ecdhe ech expose-fd gid group guid-prefix id idle-ping interface ktls label level maxconn mode mss \
    name namespace nbconn nice npn process proto quic-cc-algo quic-socket severity-output shards \
    sigalgs ssl-max-ver ssl-min-ver tcp-md5sig tcp-ss tcp-ut thread tls-ticket-keys uid user verify
    """.split(separator: " ").map(String.init))

  private static func bindProblem(_ words: ArraySlice<ConfigWord>) -> InputProblem? {
    var rest = words
    while let word = rest.popFirst() {
      if valuedOfBinds.contains(word.text) {
        rest = rest.dropFirst()
      } else if let problem = bindKeywords.problem(word) {
        return problem
      }
    }
    return nil
  }

  private static func serverProblem(_ words: ArraySlice<ConfigWord>) -> InputProblem? {
    var rest = words
    while let word = rest.popFirst() {
      if HAProxyServerOptions.optionsWithValue.contains(word.text)
        || word.text.hasPrefix("set-proxy-v2-")
      {
        if let problem = HAProxyValues.problem(option: word, rest.popFirst()) { return problem }
      } else if let problem = serverKeywords.problem(word) {
        return problem
      }
    }
    return nil
  }
}
