internal import FormatSupport
internal import Syntax

/// Finds lines that keepalived ignores or misreads because of an unknown keyword or an invalid
/// value (keepalived/vrrp/vrrp_parser.c).
enum KeepalivedKeywords {
  private static let topLevelKeywords = Keywords(
    "keepalived", " and ignores the block",
    usual:
      "global_defs vrrp_instance vrrp_script vrrp_sync_group virtual_server vrrp_track_process",
    further: "vrrp_track_file virtual_server_group vrrp_track_bfd bfd_instance")
  /// The keywords of `virtual_server` and its nested blocks, keyed by block type.
  private static let virtualServerKeywords = [
    "virtual_server": Keywords(
      "keepalived", " and ignores the line",
      usual: "delay_loop lb_algo lb_kind protocol real_server persistence_timeout sorry_server",
      instead: ["lb_algorithm": "lb_algo"]),
    "real_server": Keywords(
      "keepalived", " and ignores the line",
      usual:
        "weight inhibit_on_failure TCP_CHECK HTTP_GET SSL_GET MISC_CHECK notify_up notify_down",
      further: "SMTP_CHECK DNS_CHECK UDP_CHECK PING_CHECK BFD_CHECK FILE_CHECK"),
    "check": Keywords(
      "keepalived", " and ignores the line",
      usual: "connect_timeout connect_port retry delay_before_retry url misc_path misc_timeout",
      further: "connect_ip"),
    "url": Keywords(
      "keepalived", " and ignores the line", usual: "path status_code digest virtualhost",
      instead: ["status": "status_code"]),
  ]
  private static let instanceKeywords = Keywords(
    "keepalived", " and ignores the line",
    usual: """
      state interface virtual_router_id priority advert_int authentication virtual_ipaddress \
      track_script track_interface nopreempt preempt_delay unicast_src_ip unicast_peer \
      notify_master notify_backup notify_fault notify_stop
      """,
    further: """
      notify_shutdown notify_up mcast_src_ip virtual_routes virtual_rules preempt track_src_ip \
      track_file track_bfd
      """,
    instead: [
      "virtual_ip": "virtual_ipaddress", "vip": "virtual_ipaddress",
      "virtual_address": "virtual_ipaddress", "auth": "authentication",
      "router_id": "virtual_router_id", "prio": "priority",
      "auth_pass": "authentication { auth_pass … }",
      "auth_type": "authentication { auth_type … }",
    ])
  private static let scriptKeywords = Keywords(
    "keepalived", " and ignores the line",
    usual: "script interval timeout weight rise fall user init_fail")
  private static let globalKeywords = Keywords(
    "keepalived", " and ignores the line",
    usual: """
      router_id script_user enable_script_security vrrp_strict vrrp_version notification_email \
      notification_email_from smtp_server smtp_connect_timeout
      """,
    further: "script_master sorry_server vrrp_script", instead: ["lvs_id": "router_id"])
  private static let authenticationKeywords = Keywords(
    "keepalived", " and ignores the line", usual: "auth_type auth_pass")

  private static let positiveInteger = ValueConstraint.number(1...Int.max)
  /// The valid values of each keyword, and what keepalived does with an invalid one.
  private static let values: [String: (form: ValueConstraint, consequence: String)] = [
    "state": (.fixedChoice("MASTER BACKUP"), ", so the instance starts as BACKUP"),
    "virtual_router_id": (.number(1...255), ", so the instance will not start"),
    "priority": (.number(1...255), ", and uses 100 instead"),
    "advert_int": (
      ValueConstraint("a value from 0.01 to 255 seconds") {
        Double($0).map { (0.01...255).contains($0) } ?? false
      },
      ", and uses 1 instead"
    ),
    "auth_type": (.fixedChoice("PASS AH"), ", so authentication is disabled"),
    "interface": (ValueConstraint("an interface name") { _ in true }, ""),
    // A trailing prefix length is harmless.
    "unicast_src_ip": (
      ValueConstraint(ValueConstraint.address.name) {
        IPAddress.parse(String($0.prefix { $0 != "/" })) != nil
      },
      ", and ignores the line"
    ),
    "garp_master_delay": (.number(0...Int.max), ", and ignores the line"),
    "garp_master_refresh": (.number(0...Int.max), ", and ignores the line"),
    "garp_master_repeat": (positiveInteger, ", and ignores the line"),
    "protocol": (
      ValueConstraint("TCP, UDP or SCTP") { ["TCP", "UDP", "SCTP"].contains($0.uppercased()) },
      ", and uses UDP instead"
    ),
  ]
  private static let checkConstraints: [String: (form: ValueConstraint, consequence: String)] = [
    "interval": (positiveInteger, ", and uses 1 instead"),
    "fall": (positiveInteger, ", and uses 1 instead"),
    "rise": (positiveInteger, ", and uses 1 instead"),
    "timeout": (.number(0...4294).withOpenLimit, ", and ignores the line"),
    "weight": (.number(-253...253), ", so the check does not affect the priority"),
  ]

  /// Returns the intended name of an unrecognized block, inferred from its contents or spelling.
  static func intendedBlockName(_ block: BlockConfig.Directive) -> String? {
    let signs = [("virtual_ipaddress", "vrrp_instance"), ("real_server", "virtual_server")]
    guard !["vrrp_instance", "virtual_server"].contains(block.name), !block.name.hasPrefix("@"),
      !ValueConstraint.containsPlaceholder(block.name)
    else { return nil }
    return signs.first { block.last($0.0) != nil }?.1
      ?? (block.children == nil ? nil : topLevelKeywords.correction(of: block.name))
  }

  /// Returns the problems in a `virtual_server` that fronts API servers.
  static func problems(ofServer block: BlockConfig.Directive) -> [InputProblem] {
    guard block.all("real_server").contains(where: usesAPIPort) || usesAPIPort(block) else {
      return []
    }
    return place(block).map { [$0] }
      ?? (block.children ?? []).compactMap { problem(ofServer: $0, "virtual_server") }
  }

  private static func usesAPIPort(_ server: BlockConfig.Directive) -> Bool {
    server.arguments.contains { $0.text.hasSuffix(String(StandardPort.apiServer)) }
  }

  private static func problem(
    ofServer directive: BlockConfig.Directive, _ parent: String
  ) -> InputProblem? {
    guard let word = directive.words.first else { return nil }
    if let problem = virtualServerKeywords[parent]?.problem(word) { return problem }
    if word.text == "protocol", let known = values[word.text] {
      return known.form.problem(of: "keepalived", word, directive.argument, known.consequence)
    }
    if word.text == "real_server", let problem = place(directive) { return problem }
    let own = ["real_server", "url"].contains(word.text) ? word.text : "check"
    return directive.children?.firstResult { problem(ofServer: $0, own) }
  }

  /// Reports `10.0.0.1:6443`, because keepalived expects the address and port as separate words.
  private static func place(_ server: BlockConfig.Directive) -> InputProblem? {
    guard let word = server.argument, let place = HostPort.parse(word.text), let port = place.port,
      IPAddress.parse(word.text) == nil
    else { return nil }
    return InputProblem(
      "keepalived does not accept `\(word.text.prefix(60))` and ignores the block; write "
        + "`\(server.name) \(place.host) \(port)`", word.span)
  }

  static func problem(ofBlock directive: BlockConfig.Directive) -> InputProblem? {
    if ["vrrp_instance", "vrrp_script"].contains(directive.name), directive.argument == nil {
      return InputProblem(
        "keepalived requires a name after `\(directive.name)`", directive.nameSpan)
    }
    if let missing = missing(in: directive) { return missing }
    return directive.words.first.flatMap { topLevelKeywords.problem($0) }
  }

  /// Reports a missing required keyword, unless an include, variable or typo could explain it.
  private static func missing(in block: BlockConfig.Directive) -> InputProblem? {
    let needs = [
      "vrrp_instance": ["virtual_router_id", "interface"], "vrrp_script": ["script"],
    ]
    guard let names = needs[block.name], let children = block.children,
      !children.contains(where: {
        $0.name.hasPrefix("include") || $0.name.hasPrefix("$") || $0.name.hasPrefix("@")
          || $0.name.contains { ":=".contains($0) } || instanceKeywords.problem($0.words[0]) != nil
          || scriptKeywords.problem($0.words[0]) != nil && block.name == "vrrp_script"
      }), let name = names.first(where: { block.last($0) == nil })
    else { return nil }
    return InputProblem(
      "keepalived ignores this block because `\(name)` is missing", block.nameSpan)
  }

  static func problem(_ directive: BlockConfig.Directive, in block: String) -> InputProblem? {
    let isScript = block == "vrrp_script"
    guard let word = directive.words.first else { return nil }
    if block == "global_defs" { return globalKeywords.problem(word) }
    if let problem = (isScript ? scriptKeywords : instanceKeywords).problem(word) { return problem }
    let known = (isScript ? checkConstraints : values)[directive.name]
    if let known,
      let problem = known.form.problem(
        of: "keepalived", word, directive.argument, known.consequence)
    {
      return problem
    }
    switch directive.name {
    case "authentication":
      return (directive.children ?? []).firstResult { child in
        guard let word = child.words.first else { return nil }
        return authenticationKeywords.problem(word)
          ?? values[child.name]?.form.problem(of: "keepalived", word, child.argument)
      }
    case "virtual_ipaddress":
      return addresses(of: directive) ?? ignoredAddressProblem(in: directive)
    case "unicast_peer": return addresses(of: directive)
    default: return nil
    }
  }

  /// Reports entries that keepalived ignores: a different IP version than the first address, an
  /// overlong label, or an interface without `dev` (keepalived/vrrp/vrrp_ipaddress.c).
  private static func ignoredAddressProblem(in block: BlockConfig.Directive) -> InputProblem? {
    let addresses = (block.children ?? []).filter {
      $0.name.first?.isHexDigit == true || $0.name.hasPrefix(":")
    }
    let isVersion6 = addresses.first?.name.hasSubstring(":")
    if let other = addresses.first(where: { $0.name.hasSubstring(":") != isVersion6 }) {
      return InputProblem(
        "keepalived ignores this address because its IP version differs from the first one; "
          + "move it to `virtual_ipaddress_excluded`", other.nameSpan)
    }
    if let label = addresses.compactMap({ $0.words.word(behind: "label") })
      .first(where: { $0.text.count > 15 })
    {
      return InputProblem(
        "keepalived ignores this address because its label exceeds 15 characters", label.span)
    }
    return addresses.compactMap(\.argument).first { word in
      word.text.last?.isNumber == true
        && (word.text.first?.isLetter == true || word.text.hasSubstring("."))
    }.map { word in
      let isAddress = word.text.first?.isNumber == true
      return InputProblem(
        "keepalived ignores `\(word.text.prefix(60))` here; "
          + (isAddress ? "put each address on its own line" : "add `dev` before it"), word.span)
    }
  }

  /// Reports the first invalid entry in an address block, or its missing braces.
  private static func addresses(of block: BlockConfig.Directive) -> InputProblem? {
    guard let children = block.children else {
      return InputProblem("keepalived requires `{` and `}` around the addresses", block.nameSpan)
    }
    return children.firstResult { child -> InputProblem? in
      guard let word = child.words.first, !word.text.hasPrefix("@"),
        !word.text.hasPrefix("include"),
        !ValueConstraint.containsPlaceholder(word.text), !word.text.allSatisfy(\.isLetter)
      else { return nil }
      let parts = word.text.split(separator: "/", omittingEmptySubsequences: false)
      let address = IPAddress.parse(String(parts[0]))
      let most = parts[0].hasSubstring(":") ? 128 : 32
      let isRight = parts.count == 1 || parts.count == 2 && (0...most).contains(Int(parts[1]) ?? -1)
      guard address == nil || !isRight else { return nil }
      return InputProblem(
        "keepalived ignores `\(word.text.prefix(60))`, which is not a valid address", word.span)
    }
  }
}
