internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The keepalived.conf format: virtual IPs (`vrrp_instance`) and LVS load balancing of API servers
/// (`virtual_server`).
package enum KeepalivedFormat: Format {
  package static let signature: Signature = .all(
    .any("vrrp_instance", "virtual_server", "virtual_ipaddress"), .mark("{"))

  package static func detect(_ input: FormatInput) -> Detection {
    input.mayBeConfiguration && !input.looksLikeScript ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let config = BlockConfig(input.file, .keepalived)
    var reader = KeepalivedReader(input, directives: config.directives)
    guard let part = reader.part() else { return ReadResult() }
    var result = ReadResult(parts: [part])
    result.problems = config.problems + reader.misspelt
    result.template = input.controlFlow
    return result
  }
}

/// Reads one keepalived configuration file.
struct KeepalivedReader {
  /// The top-level blocks, with misspelled names corrected.
  private let directives: [BlockConfig.Directive]
  private let misspelledBlockProblems: [InputProblem]
  let facts: FactReader
  /// `vrrp_script` and `vrrp_track_process` blocks by name.
  private(set) var scripts: [String: BlockConfig.Directive] = [:]
  private(set) var processes: [String: BlockConfig.Directive] = [:]
  /// Whether scripts may be defined in other files.
  let mayIncludeScripts: Bool
  /// The `vrrp_sync_group` blocks and the directives in `global_defs`.
  private let syncGroups: [BlockConfig.Directive]
  let globalDirectives: [BlockConfig.Directive]
  /// `$NAME=value` lines, by name.
  private var variables: [String: String] = [:]

  init(_ input: FormatInput, directives all: [BlockConfig.Directive]) {
    // A missing closing brace nests top-level blocks inside another block.
    let blocks = ["vrrp_instance", "vrrp_script", "virtual_server"]
    let flat = all.flatMap { block in
      [block] + (block.children ?? []).filter { blocks.contains($0.name) && $0.children != nil }
    }
    let resolved = KeepalivedConditions.resolve(flat, path: input.file.path)
    let meant = resolved.map(KeepalivedKeywords.intendedBlockName)
    let directives = zip(resolved, meant).map { $1.map($0.withName) ?? $0 }
    misspelledBlockProblems = zip(resolved, meant).compactMap { block, name in
      name.map {
        InputProblem(
          "keepalived does not recognize `\(block.name.prefix(60))` and ignores the block; "
            + "did you mean "
            + "`\($0)`?", block.nameSpan)
      }
    }
    self.directives = directives
    syncGroups = directives.filter { $0.name == "vrrp_sync_group" && $0.children != nil }
    globalDirectives = directives.filter { $0.name == "global_defs" }.flatMap { $0.children ?? [] }
    facts = FactReader(input, isRunnable: true)
    // A fragment with neither global_defs nor scripts has its scripts in another file.
    mayIncludeScripts =
      directives.contains { $0.name.hasPrefix("include") }
      || !directives.contains { ["global_defs", "vrrp_script"].contains($0.name) }
    for directive in directives {
      guard let name = directive.argument?.text else { continue }
      if directive.name == "vrrp_script" { scripts[name] = directive }
      if directive.name == "vrrp_track_process" { processes[name] = directive }
    }
    for directive in directives where directive.name.hasPrefix("$") {
      let parts = directive.name.dropFirst().split(separator: "=", maxSplits: 1)
      if parts.count == 2, directive.words.count == 1 {
        variables[String(parts[0])] = String(parts[1])
      }
    }
  }

  /// The problems for lines that keepalived ignores, including `priority: 150` and `priority=150`.
  var misspelt: [InputProblem] {
    misspelledBlockProblems
      + directives.problems { block in
        let own = [KeepalivedKeywords.problem(ofBlock: block)].compactMap(\.self)
        if block.name == "virtual_server" {
          return own + KeepalivedKeywords.problems(ofServer: block)
        }
        guard ["vrrp_instance", "vrrp_script", "global_defs"].contains(block.name) else {
          return own
        }
        let children = block.children ?? []
        // An unresolved condition such as `@lb1 priority 150` leaves its setting without a value.
        let open = Set(children.filter { $0.name.hasPrefix("@") }.compactMap(\.argument?.text))
        return own
          + children.filter { !$0.name.hasPrefix("@") && !open.contains($0.name) }
          .compactMap { misspelt($0, in: block.name) }
      }
  }

  private func misspelt(_ directive: BlockConfig.Directive, in block: String) -> InputProblem? {
    let name = directive.name
    let isOwn = !name.hasPrefix("$") && !name.hasPrefix("@")
    guard isOwn, name.hasSuffix(":") || name.hasSubstring("=") else {
      return KeepalivedKeywords.problem(directive, in: block) ?? undefinedTrackTarget(of: directive)
    }
    return InputProblem(
      "keepalived does not recognize `\(name.prefix(60))` and ignores the line", directive.nameSpan)
  }

  /// Returns a problem for the first tracked script or process that is not defined.
  private func undefinedTrackTarget(of directive: BlockConfig.Directive) -> InputProblem? {
    let isProcess = directive.name == "track_process"
    guard isProcess || directive.name == "track_script", !mayIncludeScripts else { return nil }
    let known = isProcess ? processes : scripts
    return (directive.children ?? []).firstResult { child in
      guard known[child.name] == nil, !child.name.hasPrefix("include"),
        !ValueConstraint.containsPlaceholder(child.name)
      else { return nil }
      let meant = Spelling.nearest(to: child.name, among: known.keys.sorted())
      return InputProblem(
        "\(isProcess ? "vrrp_track_process" : "vrrp_script") `\(child.name.prefix(60))` is not "
          + "defined, so it is not tracked"
          + Spelling.hint(meant), child.nameSpan)
    }
  }

  /// Returns the cluster fragment, or `nil` if the file has no VIP and fronts no API servers.
  mutating func part() -> ClusterFragment? {
    let instances = directives.filter { block in
      // Skip the sample configuration that ships with the keepalived package.
      block.name == "vrrp_instance" && block.children != nil
        && block.last("virtual_ipaddress")?.children?.first?.name != "192.168.200.16"
    }
    let virtualServers = directives.filter {
      $0.name == "virtual_server" && $0.children != nil && Self.frontsAPIServers($0)
    }
    guard let anchor = (instances + virtualServers).first?.span else { return nil }
    var part = ClusterFragment(format: .keepalived, anchor: anchor, isWhole: false)
    for block in virtualServers { facts.markUnknownSchedulers(in: block) }
    var vrrp = instances.map { instance($0) }
    // An instance that enters FAULT takes its whole sync group with it.
    for group in syncGroups.map(Self.members) where group.count > 1 {
      let own = vrrp.indices.filter { group.contains(vrrp[$0].name.value) }
      guard own.contains(where: { vrrp[$0].mayNoticeProxyFailure }) else { continue }
      for index in own where !vrrp[index].mayNoticeProxyFailure {
        vrrp[index].tracksOutsideState = true
      }
    }
    var balancers = virtualServers.map { balancer(of: $0) }
    if balancers.isEmpty, let first = vrrp.first {
      balancers = [LoadBalancerFact(name: "", span: first.name.span)]
    }
    for index in balancers.indices {
      balancers[index].kind = .keepalived
      balancers[index].vrrp = vrrp
      if index > 0 { balancers[index].section = balancers[index].vip?.value }
    }
    part.balancers = balancers
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }

  // MARK: vrrp_instance

  private mutating func instance(_ block: BlockConfig.Directive) -> VRRPInstance {
    var instance = VRRPInstance(
      name: block.argument?.located ?? Located("vrrp_instance", block.span))
    let children = block.children ?? []
    instance.isIncomplete = children.contains {
      $0.name.hasPrefix("include") || $0.name.hasPrefix("@")
    }
    // A check is read after the addresses that it may probe.
    let isTracking: (BlockConfig.Directive) -> Bool = { $0.name.hasPrefix("track_") }
    for directive in children.filter({ !isTracking($0) }) + children.filter(isTracking) {
      read(directive, into: &instance)
    }
    if let line = block.last("nopreempt"), block.last("state")?.argument?.text == "MASTER" {
      let why =
        "keepalived ignores `nopreempt` with `state MASTER`; set `state BACKUP` on every machine"
      facts.mark(
        Located(line.name, line.nameSpan), .ignoredSetting(why, losesFlags: false))
    }
    let own = syncGroups.filter { Self.members(of: $0).contains(instance.name.value) }
    if own.contains(where: Self.ignoresWeights) { removeWeightedScripts(of: &instance) }
    for directive in own.flatMap({ $0.children ?? [] }) where directive.name.hasPrefix("track_") {
      read(directive, into: &instance)
    }
    let isVersion2 = isOfVersion2(block, instance)
    instance.comparesIntervals = isVersion2
    // VRRPv3, which IPv6 requires, has no authentication.
    if !isVersion2 || isStrict(block) { instance.authentication = nil }
    if let hmac = block.last("auth_hmac") {
      instance.authentication = Self.hmacAuthentication(hmac)
    }
    return instance
  }

  /// Returns the names of the instances in a `vrrp_sync_group`.
  private static func members(of group: BlockConfig.Directive) -> Set<String> {
    Set(group.all("group").flatMap { $0.children ?? [] }.flatMap(\.words).map(\.text))
  }

  /// Whether a sync group disables weighted tracking. keepalived drops groups of one (vrrp_sync.c).
  private static func ignoresWeights(_ group: BlockConfig.Directive) -> Bool {
    members(of: group).count > 1 && group.last("sync_group_tracking_weight") == nil
      && group.last("global_tracking") == nil
  }

  /// Removes weighted scripts: "ignoring tracked script with weights due to SYNC group" (vrrp.c).
  private func removeWeightedScripts(of instance: inout VRRPInstance) {
    let ignored = instance.scripts.filter { ($0.weight.value ?? 0) != 0 }
    guard let first = ignored.first else { return }
    instance.ignoredScript = first.name
    instance.scripts.removeAll { ($0.weight.value ?? 0) != 0 }

  }

  /// Whether the instance is in strict mode, which ignores the password (`keepalived -t` prints "Ignoring").
  private func isStrict(_ block: BlockConfig.Directive) -> Bool {
    let strict = block.last("strict_mode") ?? globalDirectives.last { $0.name == "vrrp_strict" }
    return strict.map { !["off", "no", "false"].contains($0.argument?.text) } ?? false
  }

  private func isOfVersion2(_ block: BlockConfig.Directive, _ instance: VRRPInstance) -> Bool {
    let version = block.last("version") ?? globalDirectives.last { $0.name == "vrrp_version" }
    return version?.argument?.text != "3"
      && !instance.addresses.contains { $0.value.hasSubstring(":") }
  }

  /// Reads `auth_hmac` (keepalived 2.4+). Its two migration modes also accept unsigned adverts.
  private static func hmacAuthentication(_ block: BlockConfig.Directive) -> Fact<String> {
    let mode = block.last("mode")?.argument?.text ?? "enforce"
    return mode == "enforce"
      ? .stated("HMAC", block.nameSpan) : .unknown("\(mode) accepts unsigned advertisements")
  }

  private mutating func read(
    _ directive: BlockConfig.Directive, into instance: inout VRRPInstance
  ) {
    let argument = directive.argument
    switch directive.name {
    case "state":
      instance.state = value(argument) { VRRPInstance.State(rawValue: $0) ?? .backup }
    case "nopreempt": instance.hasNopreempt = true
    case "priority": instance.priority = value(argument) { Self.number($0, in: 1...255) }
    case "virtual_router_id": instance.routerID = value(argument) { Self.number($0, in: 1...255) }
    case "interface": instance.interface = argument.flatMap { known($0) }
    case "advert_int": instance.advertInterval = value(argument, Self.milliseconds)
    case "mcast_src_ip", "unicast_src_ip":
      instance.unicastSource = argument.flatMap { known($0) }?
        .map { String($0.prefix { $0 != "/" }) }
    case "virtual_ipaddress", "virtual_ipaddress_excluded":
      instance.addresses += addresses(directive, &instance.hasUnknownAddresses)
      instance.networks += (directive.children ?? []).compactMap { IPNetwork($0.name) }
    case "unicast_peer":
      instance.unicastPeers = Located(
        addresses(directive, &instance.hasUnknownAddresses), directive.nameSpan)
    case "authentication": instance.authentication = authentication(directive)
    case "track_script", "track_process": readTracking(directive, into: &instance)
    case "track_file", "track_bfd": instance.tracksOutsideState = true
    default: break
    }
  }

  private mutating func addresses(
    _ block: BlockConfig.Directive, _ isIncomplete: inout Bool
  ) -> [Located<String>] {
    var found: [Located<String>] = []
    for directive in block.children ?? [] {
      guard let word = directive.words.first, !word.text.hasPrefix("@"), let text = known(word)
      else {
        isIncomplete = true
        continue
      }
      let bare = text.value.prefix { $0 != "/" }
      guard IPAddress.parse(String(bare)) != nil else { continue }
      let start = Int(text.span.start)
      found.append(
        Located(String(bare), Span(text.span.file, start, start + bare.utf8.count)))
    }
    return found
  }

  /// Returns the type and the first eight bytes of the password, which is all keepalived compares.
  /// The span points at the block name so that no report shows the password.
  private mutating func authentication(_ block: BlockConfig.Directive) -> Fact<String> {
    let type = block.last("auth_type")?.argument?.text.uppercased() ?? "PASS"
    let place = block.nameSpan
    guard let password = block.last("auth_pass")?.argument else { return .stated(type, place) }
    guard let text = known(password) else {
      return .unknown("the password is an unresolved placeholder")
    }
    return .stated("\(type) \(String(decoding: text.value.utf8.prefix(8), as: UTF8.self))", place)
  }

  // MARK: Values

  mutating func value<Value>(
    _ word: ConfigWord?, _ parse: (String) -> Value?
  ) -> Fact<Value> {
    guard let word else { return .unknown("the value is missing") }
    guard let text = known(word) else { return .unknown("the value is an unresolved placeholder") }
    return parse(text.value).map { .stated($0, text.span) }
      ?? .unknown("`\(text.value.prefix(60))` is not a valid value")
  }

  static func number(_ text: String, in range: ClosedRange<Int>) -> Int? {
    Int(text).flatMap { range.contains($0) ? $0 : nil }
  }

  /// Converts seconds, which may be fractional, to milliseconds.
  static func milliseconds(_ text: String) -> Int64? {
    guard let seconds = Double(text), seconds >= 0, seconds < 1_000_000 else { return nil }
    return Int64((seconds * 1000).rounded())
  }

  /// Expands a word that consists of a single `$NAME` variable, as keepalived does.
  private func value(of word: ConfigWord) -> Located<String>? {
    guard word.text.hasPrefix("$") else { return nil }
    let name = word.text.dropFirst().filter { $0 != "{" && $0 != "}" }
    return variables[name].map { Located($0, word.located.span) }
  }

  mutating func known(_ word: ConfigWord) -> Located<String>? {
    if let value = value(of: word) { return facts.isUnknown(value) ? nil : value }
    // Catch placeholders that start with dashes, such as `<--STATE-->`.
    let isMarked = word.text.hasPrefix("<") && word.text.hasSubstring(">")
    if isMarked { facts.mark(word.located) }
    return isMarked || facts.isUnknown(word.located) ? nil : word.located
  }
}
