internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Decides whether an unread leaf could change the verdict, and how the user can restate it.
extension UnreadPart {
  /// The facts that were read from the rest of the description.
  struct KnownFacts {
    let machineNames: Set<String>
    let counts: [MachineEdit.List: Int]
    let requirements: Requirements?

    init(_ cluster: DescribedCluster, requirements: Requirements?) {
      machineNames = Set(cluster.lists.values.flatMap(\.machines).flatMap(\.hostKeys))
      counts = cluster.lists.mapValues(\.machines.count)
      self.requirements = requirements
    }
  }

  private static let stateForm = "{name: m3, status: retired}"

  /// Returns the reason to warn about the leaf, or `nil` if it cannot change the verdict. `isShared` is
  /// set if the same key has the same value elsewhere.
  func concern(given known: KnownFacts, isShared: Bool) -> TextMark.Concern? {
    let sections = (context.path + [key.text]).map { Section(key: $0) }
    let own = KeyTerms(key.text) ?? KeyTerms.ending(key.text)
    // `backup_masters` are masters, although `backup` is another topic.
    if sections.dropLast(own?.subject == .controlPlane ? 1 : 0).contains(.foreign) { return nil }
    if flag != nil || context.terms.has(.flags) && value.kind != .mapping {
      return Self.hint(forFlag: flag?.value ?? key.text).map {
        .init(hint: $0, isAboutMachines: false)
      }
    }
    if let meant = correctedGoalKey { return .init(hint: .spelling(meant), isAboutMachines: false) }
    if let concern = goalConcern(isInGoals: sections.contains(.goals), known.requirements) {
      return concern
    }
    if isRedundant(given: known) || sections.contains(.goals) && value.boolean != nil { return nil }
    // Only a spec can describe a second etcd cluster.
    if context.terms.subject == .component(.etcd), context.path.contains("events") {
      return .init(hint: nil, isAboutMachines: false)
    }
    let texts = [key.text] + value.oneOrMore.map(\.value)
    let namesMachine =
      context.list == nil
      && (texts + context.path.suffix(1)).contains {
        known.machineNames.contains(HostName.key(EndpointURL.parse($0)?.host ?? $0))
      }
    let hint =
      spellingHint ?? Self.knownFlag(in: value.oneOrMore.map(\.value)).flatMap(Self.hint)
      ?? (form(for: own, given: known)
      ?? machineForm(namesMachine: namesMachine, isShared: isShared)).map(
        TextMark.Hint.form)
      ?? Self.knownFlag(in: [key.text]).flatMap(Self.hint)
    let mayListMachines =
      context.list != nil || namesMachine
      || (context.terms + (own ?? KeyTerms())).terms.contains {
        [.machines, .witness, .learner].contains($0)
      }
    return hint.map { .init(hint: $0, isAboutMachines: mayListMachines) }
  }

  /// Returns whether the leaf looks important, but adds nothing to the facts that were read.
  private func isRedundant(given known: KnownFacts) -> Bool {
    guard let own = KeyTerms(key.text) else { return false }
    switch (context.terms + own).subject {
    case .loadBalancer:
      // keepalived's states are roles.
      return ["master", "backup", "primary", "secondary", "standby", "passive"].contains(
        value.text.inLowercase)
    case .component(.controllerManager), .component(.scheduler):
      return own.has(.count) && value.number == known.counts[.nodes]
    case nil:
      // Beside a control plane, a pool without a role has workers.
      return known.counts[.nodes] != nil && context.list == nil && !own.has(.role)
        && RoleWords.roles(inName: value.text).allSatisfy { $0 == .worker }
        && context.path.contains { ["pool", "group"].contains(where: $0.inLowercase.hasSubstring) }
    default: return false
    }
  }

  private var keyWords: [String] { KeyTerms.words(of: key.text).map(\.inLowercase) }
  private var valueWords: [String] {
    value.oneOrMore.flatMap { KeyTerms.words(of: $0.value) }.map(\.inLowercase)
  }

  // MARK: Requirements

  /// The words that make a key a requirement.
  private static let goalWords = [
    "survive", "survives", "tolerate", "tolerates", "tolerated", "tolerance", "withstand",
    "failure", "failures", "availability", "uptime", "requirement", "requirements", "takeover",
    "maintenance",
  ]

  /// The key with a misspelled word of a requirement corrected, if it has one.
  private var correctedGoalKey: String? {
    KeyTerms.words(of: key.text).firstResult { word in
      let own = word.inLowercase
      guard own.count > 4, !Self.goalWords.contains(own), !DescriptionReader.isGoalWord(own),
        KeyTerms(word) == nil,
        let meant = Spelling.nearest(to: own, among: Self.goalWords, most: own.count > 8 ? 2 : 1)
      else { return nil }
      return key.text.replacing(
        word, with: word == own ? meant : meant.prefix(1).uppercased() + meant.dropFirst())
    }
  }

  /// Returns the concern about a leaf that seems to state a requirement.
  private func goalConcern(isInGoals: Bool, _ stated: Requirements?) -> TextMark.Concern? {
    func concern(_ form: String?) -> TextMark.Concern {
      .init(hint: form.map { .form("requirements: {\($0)}") }, isAboutMachines: false)
    }
    let keys = context.path.flatMap(KeyTerms.words).map(\.inLowercase) + keyWords
    let words = keyWords + valueWords
    let hasVerb = (keys + valueWords).contains(where: DescriptionReader.isGoalWord)
    guard isInGoals || hasVerb || keyWords.contains("failover"),
      value.boolean != false || words.contains("point")
    else { return nil }
    if keyWords.contains("failover") || keyWords.contains("takeover") {
      return value.text.first?.isNumber == true ? concern("controllerTakeover: 30s") : nil
    }
    let type = words.firstResult { KeyTerms($0)?.level }
    let isAboutFailures =
      hasVerb || type != nil || value.text.inLowercase.hasPrefix("n+")
      || words.contains {
        DescriptionReader.failureWords.contains($0) || ["spof", "redundant"].contains($0)
          || !value.text.contains(where: \.isNumber) && $0 == "downtime"
      }
    if isAboutFailures, !keyWords.contains("data") {
      let count =
        (hasVerb ? value.number : nil) ?? words.firstResult(Self.numberWords.firstIndex)
        ?? (key.text + (value.number == nil ? value.text : "")).compactMap(\.wholeNumberValue).first
        ?? 1
      let goal = [Requirements.Failures(className: type ?? "machine", count: max(1, count))]
      let isCovered = !hasVerb && stated?.survive.contains { $0.failures == goal } == true
      return isCovered ? nil : concern("survive: [\(goal.described)]")
    }
    guard stated == nil else { return nil }
    if value.text.hasPrefix("99") { return concern("availability: 99.9%") }
    if keyWords.contains("rpo") || keyWords.contains("loss") { return concern("dataLoss: 1h") }
    return keys.contains("requirements") || !context.path.isEmpty && value.number != nil
      ? concern(nil) : nil
  }

  // MARK: Flags

  private static func knownFlag(in texts: [String]) -> String? {
    DescriptionReader.knownFlagNames.last { name in
      texts.contains {
        $0.hasSubstring("--" + name)
          || KeyTerms.words(of: $0).joined(separator: "-").inLowercase.hasSuffix(name)
      }
    }
  }

  /// Returns `nil` for a flag that no verdict depends on.
  private static func hint(forFlag written: String) -> TextMark.Hint? {
    let name = FlagName.normalize(written)
    guard let meant = Spelling.nearest(to: name, among: DescriptionReader.knownFlagNames, most: 2),
      meant != name
    else {
      let owners = [
        ("leader", "scheduler"), ("etcd", "apiServer"), ("apiserver", "apiServer"),
        ("initial", "etcd"),
      ]
      let component =
        DescriptionReader.knownFlags[name.filter(\.isLetter)]?.component.program
        ?? owners.first { name.hasPrefix($0.0) }?.1
      return component.map { .form("\($0): {flags: [--\(name.prefix(60))=VALUE]}") }
    }
    return .spelling((written.hasPrefix("-") ? "--" : "") + meant)
  }

  // MARK: Near misses

  var spellingHint: TextMark.Hint? {
    if let correctedGoalKey { return .spelling(correctedGoalKey) }
    if KeyTerms(key.text) != nil {
      let kinds = LoadBalancer.Kind.allCases.map(\.rawValue).filter {
        $0.count > 3 && $0 != value.text
      }
      return Spelling.nearest(to: value.text, among: kinds, most: 1).map(TextMark.Hint.spelling)
    }
    let dashed = KeyTerms.words(of: key.text).joined(separator: "-").inLowercase
    let others =
      ["vip", "topology", "survive", "tolerate"] + DescriptionReader.knownFlagNames
      + Self.specKeys.keys.sorted()
    if let corrected = KeyTerms.corrected(key.text), let terms = KeyTerms(corrected),
      context.list != nil && !terms.hasOnly() || terms.has(.version)
        || terms.has(.machines) && value.kind != .scalar
        || Self.form(for: terms, key: corrected, value: value, in: context) != nil
    {
      return .spelling(corrected)
    }
    let meant = Spelling.nearest(to: dashed, among: others, most: 1)
    return meant == dashed ? nil : meant.map(TextMark.Hint.spelling)
  }

  // MARK: Known keys

  /// An example of each section that only the spec's reader handles.
  private static let specKeys = [
    "requirements": "requirements: {survive: [1 machine]}", "profile": "profile: prod",
    "assumptions": "assumptions: {node: {mtbf: 180d, mttr: 1h}}",
    "webhooks": "webhooks: [{name: policy, blocks: [leases]}]",
    "dependencies": "dependencies: [{name: vault, kind: kms}]",
  ]

  /// Returns a form that haplan reads, if the key is about something that decides the verdict.
  private func form(for own: KeyTerms?, given known: KnownFacts) -> String? {
    // A section of a spec is unread if any part of it is invalid.
    let section = (context.path + [key.text]).first { $0 != "spec" } ?? ""
    if section != "requirements", let example = Self.specKeys[section] { return example }
    if keyWords.contains("heartbeat") { return "heartbeat_interval_ms: 100" }
    guard let own else {
      let isGroup =
        context.terms.subject == .controlPlane && known.counts[.nodes] == nil && value.count > 0
      return isGroup ? "masters: [{name: m1, site: a}]" : nil
    }
    if KeyTerms(key.text) == nil, value.boolean != nil, own.subject == .controlPlane { return nil }
    return Self.form(for: own, key: key.text, value: value, in: context)
  }

  private static func form(for own: KeyTerms, key: String, value: DataNode, in context: Context)
    -> String?
  {
    let all = context.terms + own
    let role = MachineEdit.List(all.subject)
    if own.has(.version) {
      return all.has(.kubernetes) && all.subject == nil ? "version: v1.33.2" : nil
    }
    guard !own.has(.port), all.subject != .worker else { return nil }
    if all.has(.witness), own.has(.witness) || own.has(.name) {
      return "witness: {name: tie, zone: c}"
    }
    if all.has(.learner) || own.has(.voting) { return "{name: e3, voting: false}" }
    if context.list != nil, own.has(.state) { return stateForm }
    if role == .balancers, own.has(.role) {
      return "loadBalancer: {type: haproxy, hosts: [m1, m2, m3]}"
    }
    if own.has(.role) || own.has(.name) && context.terms.has(.machines) && context.list == nil {
      return context.terms.has(.machines) || role != nil ? "nodes: [{name: m1, role: master}]" : nil
    }
    if all.has(.backends), role == .balancers { return "loadBalancer: {backends: [m1, m2, m3]}" }
    if own.has(.vip) || all.has(.vip) && own.has(.address) { return "vip: 10.0.0.10" }
    if own.has(.flags) {
      return all.subject != nil || context.path.isEmpty ? "apiServer: {flags: [--NAME=VALUE]}" : nil
    }
    if role == .members, own.has(.election) { return "election_timeout_ms: 1000" }
    if let timing = own.timing,
      all.has(.election) || all.has(.timing(.lease))
        || timing == .renewDeadline && !own.hasOnly(.interval)
    {
      // A load balancer's lease is not the one of the controllers.
      return role == .balancers || key.inLowercase.hasSuffix("time")
        ? nil : "\(timing.flag): \(GoDuration.format(timing.standard))"
    }
    if all.has(.election) { return "leader-elect: true" }
    if let level = own.level {
      // One site for the whole cluster changes nothing.
      let isOnePlace = value.isString && role == nil && context.list == nil && !key.hasSuffix("s")
      let list =
        role == .balancers ? "loadBalancers" : role == .members ? "etcd_members" : "masters"
      return isOnePlace || value.boolean != nil ? nil : "\(list): [{name: m1, \(level): a}]"
    }
    if own.has(.endpoint), role == .nodes || context.path.isEmpty {
      return "endpoint: 10.0.0.10:6443"
    }
    if key.inLowercase == "topology" && (role == .nodes || context.path.isEmpty)
      || own.topology != nil && role == .members
      || role == .members && KeyTerms(phrase: value.text)?.topology != nil
    {
      return "etcd: stacked"
    }
    let isNumber = value.number != nil
    let isAboutMachines =
      own.has(.count)
      ? isNumber
      : (own.has(.machines) && context.list == nil || own.subject != nil || own.has(.enabled))
        && context.path.suffix(1).allSatisfy {
          KeyTerms($0) != nil || isNumber || value.kind != .scalar
        }
    guard isAboutMachines,
      own.hasOnly(
        .count, .machines, .enabled, .address, .endpoint, .balancer(.haproxy),
        .balancer(.keepalived), .balancer(.kubeVIP))
    else { return nil }
    return switch all.subject {
    case .controlPlane: "masters: [m1, m2, m3]"
    case .loadBalancer: "loadBalancers: {count: 2, vip: 10.0.0.10}"
    case .component(.etcd): "etcd: {members: [e1, e2, e3]}"
    case .component(.apiServer) where isNumber: "masters: [m1, m2, m3]"
    case .component(let component): isNumber ? nil : "\(component.program): {flags: [--NAME=VALUE]}"
    case .worker: nil
    case nil: context.path.isEmpty && !isNumber ? "nodes: [{name: m1, role: master}]" : nil
    }
  }

  // MARK: States and places

  /// The words for a machine's trouble, besides the states that are read.
  private static let faultWords: Set = [
    "drained", "cordoned", "excluded", "exclude", "standby", "inactive", "decommissioning",
  ]

  /// Returns the failure-domain type that a key such as `tor_switch` or `esx_id` suggests.
  static func suggestedType(ofKey key: String) -> DomainType? {
    MachineRow.types(of: key).first
      ?? KeyTerms.words(of: key).map(\.inLowercase).last {
        !["id", "name", "no", "number"].contains($0)
      }
      .flatMap {
        DomainType.suggested(by: $0)
          ?? DomainType.suggested(by: String($0.dropLast($0.hasSuffix("s") ? 1 : 0)))
      }
  }

  /// Returns the form for a state, or for a place that several machines share.
  private func machineForm(namesMachine: Bool, isShared: Bool) -> String? {
    let keys = (namesMachine ? context.path : []) + [key.text]
    let words = keys.flatMap(KeyTerms.words).map(\.inLowercase)
    let hasFault = (words + valueWords).contains {
      Self.faultWords.contains($0)
        || $0 != "off" && [.down, .removed].contains(MachineState(word: $0))
    }
    if namesMachine || context.list != nil,
      hasFault || MachineState(key: key.text, value: value.text) != nil
    {
      return Self.stateForm
    }
    // A key beside a count of machines applies to them all.
    let isOfAll =
      context.list == nil && MachineEdit.List(context.terms.subject) == .nodes
      && MachineRow.types(of: key.text).contains { !$0.has(.linked) }
    guard
      namesMachine
        ? value.count > 1 || value.isString && !context.path.isEmpty
        : context.list != nil && isShared && RoleWords.roles(in: value.text) == nil || isOfAll
    else { return nil }
    return keys.reversed().firstResult(Self.suggestedType).map {
      "{name: m1, \($0.synonyms.isEmpty ? "site" : $0.name): a}"
    }
  }
}
