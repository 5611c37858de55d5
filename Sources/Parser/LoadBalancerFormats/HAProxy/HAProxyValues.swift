internal import FormatSupport
internal import Syntax

/// Finds invalid values of known keywords, any one of which prevents HAProxy from starting
/// (configuration manual, src/cfgparse-listen.c, src/server.c).
enum HAProxyValues {
  private static let time = ValueConstraint("a duration such as 5s") { number(of: $0) != nil }
  private static let positiveDuration = ValueConstraint("a positive duration such as 2s") {
    number(of: $0).map { $0 > 0 } ?? false
  }

  /// Returns the numeric part of a duration. Junk after the unit's first letter is only a warning.
  private static func number(of time: String) -> Int? {
    let digits = time.prefix { $0.isNumber }
    let unit = time.dropFirst(digits.count).first
    return unit.map { "umshd".contains($0) } ?? true ? Int(digits) : nil
  }

  /// Returns the form of a number in a range. HAProxy stops parsing at the first non-digit
  /// (`atol`).
  private static func number(_ range: ClosedRange<Int>) -> ValueConstraint {
    ValueConstraint(ValueConstraint.number(range).name) { text in
      let digits = text.drop { $0 == "+" }.prefix { $0.isNumber }
      return range.contains(Int(digits) ?? (text.hasPrefix("-") ? -1 : 0))
    }
  }

  private static let balanceAlgorithm = ValueConstraint.choice(
    "roundrobin static-rr leastconn first source uri url_param hdr random rdp-cookie hash log-hash sticky log-sticky",
    described: "roundrobin, leastconn, source or another algorithm",
    mistakes:
      "rr ip_hash ip-hash least least-connections least_connections leastconnections leastconnection",
    names: withoutArguments)
  private static let proxyLineConstraints = [
    "mode": ValueConstraint.choice("tcp http log spop health", mistakes: "udp ssl tls"),
    "balance": balanceAlgorithm,
    "hash-type": ValueConstraint.choice("consistent map-based"),
    "tcp-request": ValueConstraint.choice("connection content session inspect-delay"),
    "stats": ValueConstraint.choice(
      """
      enable uri realm refresh auth admin scope hide-version show-version show-legends show-modules \
      show-node show-desc http-request
      """),
  ]
  private static let serverOptionConstraints = [
    "inter": positiveDuration, "fastinter": positiveDuration, "downinter": positiveDuration,
    "slowstart": time,
    "fall": number(1...Int.max), "rise": number(1...Int.max),
    "weight": number(0...256).withOpenLimit,
    "verify": ValueConstraint.fixedChoice("none required"),
    "on-marked-down": .choice("shutdown-sessions"),
    "on-marked-up": .choice("shutdown-backup-sessions", mistakes: "shutdown-sessions"),
    "observe": ValueConstraint.choice("layer4 layer7"),
    "on-error": ValueConstraint.choice("fastinter fail-check sudden-death mark-down"),
  ]
  private static let checkStepConstraint = ValueConstraint.choice(
    "expect send connect comment disable-on-404 send-state set-var set-var-fmt unset-var",
    described: "expect, send, connect or another step", mistakes: "GET HEAD status uri meth",
    names: withoutArguments)

  @Sendable private static func withoutArguments(_ value: String) -> [String] {
    [String(value.prefix { $0 != "(" })]
  }

  /// The options of each health check step, with the number of values that each takes.
  private static let checkStepOptions: [String: (names: [String: Int], usual: String)] = [
    "send": (
      [
        "comment": 1, "meth": 1, "uri": 1, "uri-lf": 1, "ver": 1, "hdr": 2, "body": 1, "body-lf": 1,
      ], "meth GET uri /readyz"
    ),
    "connect": (
      [
        "comment": 1, "port": 1, "addr": 1, "sni": 1, "alpn": 1, "proto": 1, "send-proxy": 0,
        "ssl": 0, "via-socks4": 0, "linger": 0, "default": 0,
      ], "ssl"
    ),
  ]
  private static let logFacilities = Set(
    "kern user mail daemon auth syslog lpr news uucp cron auth2 ftp ntp audit alert cron2"
      .words(separatedBy: " ") + (0...7).map { "local\($0)" })
  private static let logLevels = ValueConstraint.fixedChoice(
    "emerg alert crit err warning notice info debug")
  private static let expectMatchConstraint = ValueConstraint.choice(
    "status string rstatus rstring string-lf hdr fhdr")
  private static let statusCodeConstraint = ValueConstraint("status codes such as 200") { text in
    !text.isEmpty && text.allSatisfy { $0.isNumber || $0 == "," || $0 == "-" }
  }
  private static let methods = Keywords(
    "HAProxy", usual: "src dst dst_port path path_beg hdr method nbsrv ssl_fc req.ssl_sni",
    further: """
      bc_dst_port fc_dst_port path_len path_reg pathq req.ssl_alpn req.ssl_ver req_ssl_sni \
      req_ssl_ver shdr ssl_bc
      """)

  /// The maximum number of arguments per keyword (`alertif_too_many_args`).
  private static let maxArgumentCounts = [
    "daemon": 0, "maxconn": 1, "user": 1, "group": 1, "chroot": 1, "pidfile": 1, "nbthread": 1,
    "mode": 1, "retries": 1, "default_backend": 1, "timeout": 2, "httpchk": 5,
  ]

  /// Reports an extra argument, as in `retries 3 times`.
  static func extraArgumentProblem(_ line: HAProxyConfig.Line) -> InputProblem? {
    let name = line.keyword == "option" ? line.arguments.first?.text : line.keyword
    guard let maxCount = maxArgumentCounts[name ?? ""],
      let word = line.arguments.dropFirst(maxCount).first,
      !line.arguments.contains(where: { ValueConstraint.containsPlaceholder($0.text) })
    else { return nil }
    return InputProblem("HAProxy rejects an extra argument of `\(line.keyword)`", word.span)
  }

  /// Returns the first problem with the values on a proxy's line.
  static func problem(_ line: HAProxyConfig.Line) -> InputProblem? {
    guard let word = line.words.first else { return nil }
    if let problem = extraArgumentProblem(line) { return problem }
    let arguments = Array(line.arguments)
    switch line.keyword {
    case "balance" where arguments.isEmpty: return nil
    case "mode", "balance", "hash-type", "tcp-request", "stats":
      return proxyLineConstraints[line.keyword]?.problem(of: "HAProxy", word, arguments.first)
    case "use_backend" where arguments.count > 1:
      return ValueConstraint.fixedChoice("if unless").problem(
        of: "HAProxy", arguments[0], arguments[1])
    case "acl" where arguments.count > 1:
      let method = arguments[1]
      return methods.problem(method, String(method.text.prefix { $0 != "(" && $0 != "," }))
    case "timeout":
      guard let name = arguments.first else { return nil }
      return time.problem(of: "HAProxy", name, arguments.dropFirst().first)
    case "bind" where arguments.isEmpty:
      return InputProblem("HAProxy requires a port after `bind`, such as `bind *:6443`", word.span)
    case "bind":
      return arguments.first.flatMap { HAProxyAddressCheck.problem(listening: $0) }
        ?? certificateProblem(arguments)
    case "log" where arguments.count < 2:
      return ValueConstraint("global, or an address and a facility") { $0 == "global" }
        .problem(of: "HAProxy", word, arguments.first)
    case "log" where arguments.count == 2:
      return ValueConstraint("a facility such as local0") { logFacilities.contains($0) }
        .problem(of: "HAProxy", word, arguments[1])
    case "log":
      // Check the levels after the facility, whatever precedes it.
      return arguments.firstIndex { logFacilities.contains($0.text) }.flatMap { place in
        arguments[(place + 1)...].firstResult {
          logLevels.problem(of: "HAProxy", arguments[place], $0)
        }
      }
    case "http-check":
      return checkStepConstraint.problem(of: "HAProxy", word, arguments.first) ?? step(arguments)
        ?? expectProblem(arguments)
    case "server" where arguments.count < 2:
      return InputProblem("HAProxy requires a name and an address after `server`", line.span)
    case "server":
      return HAProxyAddressCheck.problem(server: arguments[1], named: arguments[0])
    default: return nil
    }
  }

  /// Returns the problem with a server option's value, if any.
  static func problem(option word: ConfigWord, _ value: ConfigWord?) -> InputProblem? {
    serverOptionConstraints[word.text]?.problem(of: "HAProxy", word, value)
  }

  private static func certificateProblem(_ words: [ConfigWord]) -> InputProblem? {
    let sources: Set<String> = [
      "crt", "crt-list", "default-crt", "strict-sni", "generate-certificates", "ca-sign-file",
    ]
    guard let tls = words.first(where: { $0.text == "ssl" }),
      !words.contains(where: {
        sources.contains($0.text) || ValueConstraint.containsPlaceholder($0.text)
      })
    else { return nil }
    return InputProblem("HAProxy requires a certificate for `ssl`; add `crt FILE`", tls.span)
  }

  private static func step(_ arguments: [ConfigWord]) -> InputProblem? {
    guard let name = arguments.first?.text, let step = checkStepOptions[name] else { return nil }
    var rest = arguments.dropFirst()
    while let word = rest.popFirst() {
      guard let count = step.names[word.text] else {
        if ValueConstraint.containsPlaceholder(word.text) { return nil }

        // A method or a path lacks its keyword, as it does in `option httpchk`.
        let isName = word.text.allSatisfy { $0.isLowercase || $0.isNumber || "-_".contains($0) }
        let isMistake = ["method", "path", "url", "header", "version", "host", "verify", "status"]
          .contains(word.text)
        if isName, !isMistake,
          !step.names.keys.contains(where: { Spelling.isTypo(word.text, of: $0) })
        {
          return .unfamiliar("HAProxy setting `\(word.text.prefix(60))`", at: word.span)
        }
        return InputProblem(
          "HAProxy does not recognize `\(word.text.prefix(60))` here; the syntax is "
            + "`http-check \(name) \(step.usual)`",
          word.span)
      }
      rest = rest.dropFirst(count)
    }
    return nil
  }

  private static func expectProblem(_ arguments: [ConfigWord]) -> InputProblem? {
    guard let word = arguments.first, word.text == "expect" else { return nil }
    var rest = arguments.dropFirst()
    while let option = rest.first, HAProxyExpect.optionsWithValue.contains(option.text) {
      rest = rest.dropFirst(2)
    }
    if rest.first?.text == "!" { rest.removeFirst() }
    if rest.first?.text.hasPrefix("!") == true { return nil }
    return expectMatchConstraint.problem(of: "HAProxy", word, rest.first)
      ?? (rest.first?.text == "status"
        ? statusCodeConstraint.problem(
          of: "HAProxy", rest[rest.startIndex], rest.dropFirst().first) : nil)
      ?? (rest.first?.text.hasSuffix("hdr") == true
        ? nil
        : rest.dropFirst(2).first.map {
          InputProblem(
            "HAProxy expects one value here; `\($0.text.prefix(60))` is an extra argument",
            $0.span)
        })
  }
}

/// Finds addresses that HAProxy rejects (`str2sa_range` in src/tools.c).
enum HAProxyAddressCheck {
  /// Checks the comma-separated addresses of a `bind` line, each of which needs a port.
  static func problem(listening word: ConfigWord) -> InputProblem? {
    word.text.split(separator: ",").firstResult { piece -> InputProblem? in
      guard let address = removingFamilyPrefix(piece) else { return nil }
      if let problem = problem(address, word) { return problem }
      guard port(of: address) == nil else { return nil }
      let isPort = address.allSatisfy(\.isNumber)
      return InputProblem(
        "HAProxy requires a port here"
          + (isPort ? "; did you mean `*:\(address)`?" : ", such as `\(address):6443`"),
        word.span)
    }
  }

  static func problem(server word: ConfigWord, named name: ConfigWord) -> InputProblem? {
    if ["check", "check-ssl", "ssl", "backup"].contains(word.text) {
      return InputProblem(
        "missing server name before `\(name.text)`; write `server NAME \(name.text)`", name.span)
    }
    return removingFamilyPrefix(word.text[...]).flatMap { problem($0, word) }
  }

  /// Returns the address without its family prefix, or `nil` for a socket or a placeholder.
  private static func removingFamilyPrefix(_ text: Substring) -> Substring? {
    guard !ValueConstraint.containsPlaceholder(String(text)), !text.hasPrefix("/") else {
      return nil
    }
    guard let at = text.firstIndex(of: "@") else { return text }
    let families = ["ipv4", "ipv6", "ip", "tcp", "tcp4", "tcp6"]
    return families.contains(String(text[..<at])) ? text[text.index(after: at)...] : nil
  }

  private static func port(of address: Substring) -> Substring? {
    guard let colon = address.lastIndex(of: ":"), address.last != "]" else { return nil }
    let port = address[address.index(after: colon)...]
    return port.isEmpty ? nil : port
  }

  private static func problem(_ address: Substring, _ word: ConfigWord) -> InputProblem? {
    if let scheme = address.rangeOfSubstring("://") {
      return InputProblem(
        "HAProxy expects an address, not a URL; remove `\(address[..<scheme.upperBound])`",
        word.span)
    }
    if address.last == ":" {
      return InputProblem("missing port after `\(address)`", word.span)
    }
    if let port = port(of: address), !address.hasPrefix("::"),
      port.allSatisfy(\.isNumber) && !(1...65535).contains(Int(port) ?? 0)
        || port.allSatisfy(\.isLetter) && address.count(where: { $0 == ":" }) == 1
    {
      return InputProblem(
        "`\(port.prefix(20))` is not a port number between 1 and 65535", word.span)
    }
    return InputProblem(noAddress: address.prefix { $0 != ":" }, word.span)
  }
}
