internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Reads flags: in a mapping, a list or one string, or as keys of their own.
extension DescriptionReader {
  /// The flags that are read without a component, by their letters. The rules need these.
  static let knownFlags: [String: (name: String, component: Component)] = Dictionary(
    uniqueKeysWithValues: [
      (
        Component.apiServer,
        "etcd-servers etcd-servers-overrides etcd-cafile etcd-certfile etcd-keyfile "
          + "endpoint-reconciler-type shutdown-delay-duration anonymous-auth"
      ),
      (.controllerManager, "node-monitor-grace-period node-monitor-period"),
      (.etcd, "heartbeat-interval election-timeout quota-backend-bytes"),
    ].flatMap { component, names in
      names.split(separator: " ").map { (String($0.filter(\.isLetter)), (String($0), component)) }
    })

  /// The names of all flags that are read without a component.
  static let knownFlagNames =
    (knownFlags.values.map(\.name) + LeaderElection.Timing.allCases.map(\.flag) + [
      LeaderElection.electFlag
    ]).sorted()

  /// Returns whether a machine's key is its `--etcd-servers`, however much its value resembles an address.
  static func isEndpointsFlag(_ key: String) -> Bool {
    ["etcdservers", "etcdendpoints"].contains(where: Words.normalized(key).hasSuffix)
  }

  /// Returns the unit that ends a key, as in `heartbeat_interval_ms`.
  private static func unit(ending key: String) -> Int64? {
    KeyTerms.words(of: key).last.flatMap { KeyTerms($0)?.unit }
  }

  /// Returns the flag that a name stands for, and the component that it belongs to. The component
  /// is `nil` for leader election outside the section of one component. `isInFlagList` is set in a command
  /// line and under a key such as `extraArgs`.
  func resolveFlag(
    named key: String, _ keyTerms: KeyTerms?, _ scope: Scope, isInFlagList: Bool
  )
    -> (name: String, component: Component?)?
  {
    let pathAndKeyTerms = scope.pathTerms + (keyTerms ?? KeyTerms())
    let namedComponent = pathAndKeyTerms.component
    // An environment variable such as `ETCD_SERVERS` names a flag too.
    let isAllCaps = !key.contains(where: \.isLowercase)
    let name = FlagName.normalize(isAllCaps ? key.inLowercase : key)

    // Leader election under `etcd` or `kube_vip` is not that of the controllers.
    let mayElectLeader =
      [nil, .controlPlane].contains(pathAndKeyTerms.subject) || namedComponent?.electsLeader == true
    if mayElectLeader {
      if let keyTerms, let name = Self.electionFlag(key, keyTerms, scope) {
        return (name, namedComponent)
      }
      if name.hasPrefix("leader-elect-") { return (name, namedComponent) }
    }
    // On a node, `etcd_endpoints` configures its API server.
    if scope.isInsideMachine, scope.role != .members, Self.isEndpointsFlag(key) {
      return ("etcd-servers", .apiServer)
    }

    // A flag belongs to the component that lists it, except that only the API server has --etcd-servers.
    let listingComponent = isInFlagList ? scope.pathTerms.component : nil
    let words = KeyTerms.words(of: key).map(\.inLowercase)
    if let known = Self.knownFlag(forKey: key, words: words) {
      if known.name == "etcd-servers" { return known }
      return (known.name, listingComponent ?? known.component)
    }
    if isInFlagList, namedComponent == nil, name == "advertise-address" {
      return (name, .apiServer)
    }
    // Outside a list of flags, `apiserver_count` is the number of nodes.
    if isInFlagList, listingComponent == nil, name == "apiserver-count" {
      return (name, .apiServer)
    }

    // Any other key is a flag only in a component's list of flags: `bindAddress` becomes
    // `bind-address`.
    guard let listingComponent else { return nil }
    let isCamelCase = name.contains(where: \.isUppercase)
    return (isCamelCase ? words.joined(separator: "-") : name, listingComponent)
  }

  /// Returns the known flag in a key, which may add a component before it (`apiserver_etcd_servers`) or a
  /// unit after it (`heartbeat_interval_ms`).
  private static func knownFlag(forKey key: String, words: [String]) -> (
    name: String, component: Component
  )? {
    // A key that is written as a real flag, with dashes, cannot add a unit.
    let hasUnit = !key.hasPrefix("-") && unit(ending: key) != nil
    for start in words.indices {
      let canSkipPrefix =
        start == 0 || KeyTerms(words[..<start].joined())?.hasOnlySubjectsAndFillers == true
      guard canSkipPrefix else { continue }
      if let known = knownFlags[words[start...].dropLast(hasUnit ? 1 : 0).joined()] { return known }
    }
    return nil
  }

  /// Returns the leader-election flag for a key such as `leaseDuration` or `leader_election`.
  private static func electionFlag(_ key: String, _ keyTerms: KeyTerms, _ scope: Scope) -> String? {
    let pathAndKeyTerms = scope.pathTerms + keyTerms
    let hasOnlyElectionTerms = keyTerms.hasOnly { term in
      switch term {
      case .election, .timing, .duration, .interval, .unit, .enabled: true
      default: false
      }
    }
    guard hasOnlyElectionTerms else { return nil }

    let isTiming = keyTerms.timing != nil || keyTerms.has(.duration)
    guard isTiming else {
      // `leaderElection.enabled` is the switch, unlike `election_timeout` or `leaderElection.config`.
      let isSwitch =
        pathAndKeyTerms.has(.election) && !keyTerms.has(.interval)
        && !keyTerms.hasOnlySubjectsAndFillers
      return isSwitch ? LeaderElection.electFlag : nil
    }

    let timingFlag = (pathAndKeyTerms.timing ?? .lease).flag
    if pathAndKeyTerms.has(.election) || pathAndKeyTerms.has(.timing(.lease)) { return timingFlag }
    if keyTerms.timing != nil, [.controllerManager, .scheduler].contains(pathAndKeyTerms.component)
    {
      return timingFlag
    }
    if keyTerms.timing != nil, let mapping = scope.mapping, isAmongLeaseTimings(key, in: mapping) {
      return timingFlag
    }

    // Many programs have a retry timeout, so elsewhere only an exact name such as `retryPeriod` counts.
    let bareName = KeyTerms.words(of: key).filter { KeyTerms($0)?.addsAtMostUnit != true }.joined()
    return LeaderElection.Timing(spelled: bareName) == nil ? nil : timingFlag
  }

  /// Returns whether a key is one of a set such as `{lease: 8s, renew: 5s, retry: 1s}`. The values must
  /// be written alike, because `retry: 3` beside durations with units may be a number of attempts.
  private static func isAmongLeaseTimings(_ key: String, in mapping: DataNode) -> Bool {
    guard let value = mapping[key], value.text.first?.isNumber == true else { return false }

    let timings = mapping.entries.filter { ($0.value.number == nil) == (value.number == nil) }
      .compactMap { KeyTerms($0.key.text)?.timing }
    return timings.contains(.lease) && timings.contains(.renewDeadline)
  }

  // MARK: Keys

  /// Reads an entry whose key is a flag. In a collection of flags, any key of a component is one.
  mutating func readSetting(
    _ entry: Entry, _ keyTerms: KeyTerms?, _ scope: Scope, isInFlagList: Bool = false
  ) -> Bool {
    let key = entry.key.text
    let isInFlagList = isInFlagList || key.hasPrefix("--")
    guard entry.value.kind != .mapping,
      let (name, component) = resolveFlag(named: key, keyTerms, scope, isInFlagList: isInFlagList)
    else { return false }

    // A key such as `extraArgs`, or a value that starts with a flag, is for `readFlags`.
    let namesFlagList = !isInFlagList && keyTerms?.has(.flags) == true
    if namesFlagList || entry.value.text.hasPrefix("--") { return false }

    // On its own, `etcd_servers` may list or count the members.
    if name == "etcd-servers", !isInFlagList, !scope.isInsideMachine {
      let subjects = (scope.pathTerms + (keyTerms ?? KeyTerms())).subjects
      guard subjects.contains(.component(.apiServer)) else { return false }
    }

    // A blank often means "default", but --etcd-servers has none.
    let isEmptyEndpointList = name == "etcd-servers" && isInFlagList && entry.value.isBlank
    guard
      let flag = isEmptyEndpointList
        ? Flag(name, .text(""), in: entry)
        : flag(name, entry, unit: keyTerms?.unit ?? Self.unit(ending: key))
    else {
      return false
    }
    result.settings.append(
      .init(
        component: component, machine: scope.machine, flag: flag,
        style: .mapping(stringsOnly: false), anchor: scope.anchor ?? entry.key.span))
    return true
  }

  /// Returns the flag with the entry's value in the form that the component accepts, or `nil` if the value
  /// is unusable. `unit` is the unit of time that the key names, in nanoseconds.
  private mutating func flag(_ name: String, _ entry: Entry, unit: Int64?) -> Flag? {
    // A list, as in `etcd-servers: [a, b]`, becomes one comma-separated value.
    guard let text = entry.value.located else {
      return Flag(name, listedIn: entry) { facts.flagValue(Located($0, entry.value.span)) }
    }

    var value = text.value
    if name == LeaderElection.electFlag {
      guard let isOn = entry.value.boolean else { return nil }
      value = String(isOn)
    } else if [EtcdTiming.heartbeatFlag, EtcdTiming.electionFlag].contains(name) {
      value =
        Self.milliseconds(value, unit: unit, isKeyTheFlag: entry.key.text.hasSuffix(name)) ?? value
    } else {
      let isLeaseTiming = LeaderElection.Timing(rawValue: name) != nil
      let isKnownFlagWithUnit = unit != nil && Self.knownFlagNames.contains(name)
      if isLeaseTiming || isKnownFlagWithUnit { value = duration(text, unit: unit) ?? value }
    }
    return Flag(name, facts.flagValue(Located(value, text.span)), in: entry)
  }

  /// Converts an etcd timing to milliseconds: `election_timeout_seconds: 1` and
  /// `electionTimeout: 1s` both give `1000`. Returns `nil` if it must stay as written. `unit` is
  /// the unit that the key names, in nanoseconds.
  private static func milliseconds(_ value: String, unit: Int64?, isKeyTheFlag: Bool) -> String? {
    if let number = Double(value) {
      guard let unit, (0..<1e6).contains(number) else { return nil }
      return String(Int64((number * Double(unit) / 1e6).rounded()))
    }

    // etcd rejects a value such as `100ms`, but a key such as `heartbeatInterval` is not the flag itself.
    guard !isKeyTheFlag, let nanoseconds = GoDuration.parse(value) else { return nil }
    return String(nanoseconds / 1_000_000)
  }

  /// Returns the Go form of `15` or `15 seconds`, or `nil` for any other text.
  private mutating func duration(_ text: Located<String>, unit: Int64?) -> String? {
    let digits = text.value.prefix { $0.isNumber || $0 == "." }
    guard let number = Double(digits), number < 1e6 else { return nil }
    let isGoDuration = GoDuration.parse(text.value) != nil
    guard !isGoDuration else { return nil }

    let suffix = String(text.value.dropFirst(digits.count))
    let unitOfSuffix = KeyTerms(suffix)?.unit
    guard suffix.isEmpty || unitOfSuffix != nil || suffix == " s" else { return nil }

    if suffix.isEmpty, unit == nil {
      result.guesses.append(Located(.secondsWithoutUnit, text.span))
    }
    let scale = unitOfSuffix ?? unit ?? LeaseTimings.second
    return GoDuration.format(Int64((number * Double(scale)).rounded()))
  }

  /// Returns a list of etcd endpoints as `--etcd-servers`, or `nil` if it can only be the members.
  func endpointsSetting(_ list: Description.MachineList, _ entry: Entry) -> Description.Setting? {
    guard list.role == .members, !list.coversOneDomain else { return nil }
    let key = KeyTerms.words(of: entry.key.text).map(\.inLowercase).joined()
    guard ["servers", "endpoints", "urls"].contains(where: key.hasSuffix) else { return nil }

    let hasOnlyStrings =
      switch entry.value.kind {
      case .scalar: entry.value.number == nil
      case .sequence: entry.value.texts.count == entry.value.count
      case .mapping: false
      }
    guard hasOnlyStrings else { return nil }

    let value = { (text: String) in facts.flagValue(Located(text, entry.value.valueSpan)) }
    let flag =
      Flag("etcd-servers", listedIn: entry, value: value)
      ?? Flag("etcd-servers", value(entry.value.text), in: entry)
    return .init(
      component: .apiServer, machine: nil, flag: flag, style: .mapping(stringsOnly: false),
      anchor: entry.key.span)
  }

  // MARK: Collections

  /// Reads a string or a list that starts with a component's executable and a flag.
  mutating func readCommand(_ entry: Entry, _ scope: Scope) -> Bool {
    let isList = entry.value.kind == .sequence
    let nodes = (isList ? entry.value.children : [entry.value]).filter(\.isNonEmptyScalar)
    guard nodes.contains(where: { $0.text.hasSubstring("--") }), let first = nodes.first?.text,
      Component.allCases.contains(where: { first.hasSubstring($0.program) })
    else { return false }

    let words = nodes.prefix(2).flatMap(\.arguments)
    guard words.count > 1, words[1].string.hasPrefix("--"),
      Component(rawValue: PathName.base(words[0].string)) != nil
    else { return false }

    readArguments(nodes, style: isList ? .argumentList : .commandLine, scope)
    return true
  }

  /// Reads the value of a key such as `flags` or `extraArgs`.
  mutating func readFlags(_ entry: Entry, _ scope: Scope) -> Bool {
    guard scope.pathTerms.subject != .worker, scope.pathTerms.subject != .loadBalancer else {
      return false
    }
    if readCommand(entry, scope) { return true }
    switch entry.value.kind {
    case .mapping: readFlags(in: entry.value, scope)
    case .scalar: readArguments([entry.value], style: .commandLine, scope)
    case .sequence:
      readArguments(entry.value.children.filter(\.isNonEmptyScalar), style: .argumentList, scope)
      // An item may also be `{name: flag, value: x}` or `{flag: x}`.
      for item in entry.value.children where item.kind == .mapping {
        guard let name = item["name"], let value = item["value"] else {
          readFlags(in: item, scope)
          continue
        }
        _ = readSetting((name, value), KeyTerms(name.text), scope, isInFlagList: true)
      }
    }
    return true
  }

  /// Reads a mapping from the names of flags to their values.
  private mutating func readFlags(in mapping: DataNode, _ scope: Scope) {
    var scope = scope
    scope.mapping = mapping
    var entries = Array(mapping.entries)[...]
    while let entry = entries.popFirst() {
      let keyTerms = KeyTerms(entry.key.text)
      // A key such as `scheduler`, `extraArgs` or `leaderElection` groups more flags.
      let namesGroup = keyTerms.map { $0.hasOnly(.flags) && ($0.subject != nil || $0.has(.flags)) }
      if let keyTerms, entry.value.kind == .mapping || namesGroup == true {
        _ = readFlags(entry, scope.entering(keyTerms, at: entry.key))
        continue
      }
      guard readSetting(entry, keyTerms, scope, isInFlagList: true) else { continue }

      // In `{etcd-servers: https://a,https://b}`, YAML ends the value at the comma, and reads each
      // further URL as a key without a value.
      let furtherURLs = entries.prefix { $0.value.isNull && $0.key.text.hasSubstring("://") }
      guard let lastURL = furtherURLs.last, var setting = result.settings.popLast() else {
        continue
      }
      entries = entries.dropFirst(furtherURLs.count)
      let span = entry.value.span.union(lastURL.key.span)
      setting.flag = Flag(
        name: setting.flag.name, value: facts.flagValue(Located(facts.file.text(span), span)),
        nameSpan: entry.key.span, valueSpan: span, entrySpan: entry.key.span.union(span))
      result.settings.append(setting)
    }
  }
}

extension KeyTerms {
  /// The subject, if it is a component such as the scheduler.
  fileprivate var component: Component? {
    if case .component(let component) = subject { component } else { nil }
  }

  /// Whether every word is a unit of time, a subject or a filler.
  fileprivate var addsAtMostUnit: Bool { hasOnly { if case .unit = $0 { true } else { false } } }
}
