internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Decides whether an unread entry could change the verdict, and how the user can restate it.
extension UnreadPart {
  /// The facts that were read from the rest of the description.
  struct KnownFacts {
    let machineNames: HostTable
    let counts: [MachineEdit.List: Int]
    let requirements: Requirements?
    /// The locations of the leader-election timings.
    let timingSpans: [Span]

    init(_ cluster: DescribedCluster, part: ClusterFragment) {
      machineNames = HostTable(cluster.lists.values.flatMap(\.machines).flatMap(\.hosts))
      counts = cluster.lists.mapValues(\.machines.count)
      requirements = part.stated.requirements
      timingSpans = part.flagSets.flatMap(\.flags).filter {
        LeaderElection.Timing(rawValue: $0.name) != nil
      }.map(\.nameSpan)
    }
  }

  /// Returns the reason to warn about this unread entry, or `nil` if it cannot change the verdict. `isValueRepeated` is
  /// set if the same key has the same value elsewhere, as a failure domain of several machines would.
  func concern(given known: KnownFacts, isValueRepeated: Bool) -> TextMark.Concern? {
    if isAboutAnotherTopic { return nil }
    if let timing = intendedTiming(given: known) {
      return .init(
        hint: bestHint(example: SuggestedYAML.example(of: timing)), isAboutMachines: false,
        reach: [.takeover])
    }
    if isFlag {
      // The flag is a word of a command line, or else a key in a section such as `extraArgs`.
      return Self.hint(forFlag: flag?.value ?? key.text).map {
        .init(hint: $0, isAboutMachines: false)
      }
    }
    if let concern = requirementConcern(stated: known.requirements) { return concern }

    if let hint = placementHint(given: known) { return .init(hint: hint, isAboutMachines: false) }
    if repeatsDefault(given: known) { return nil }
    // Any remaining Boolean requirement, such as `requirements: {encrypted: false}`, is not about failures.
    if isInRequirementsSection, value.boolean != nil { return nil }
    if isAboutEtcdForEvents { return .init(hint: nil, isAboutMachines: false) }

    // Any other entry matters only if it resembles something that haplan reads.
    let namesMachine = namesMachine(among: known.machineNames)
    let example =
      exampleForKey(given: known)
      ?? stateOrDomainExample(namesMachine: namesMachine, isValueRepeated: isValueRepeated)
    guard let hint = bestHint(example: example) else { return nil }
    return .init(hint: hint, isAboutMachines: namesMachine || mayListMachines)
  }

  /// Returns the first hint that applies: a typo, a flag in the value, the example YAML, or a flag in the key.
  private func bestHint(example: String?) -> TextMark.Hint? {
    if let spellingHint { return spellingHint }

    let flagInValue = Self.knownFlag(in: value.oneOrMore.map(\.value))
    if let hint = flagInValue.flatMap(Self.hint(forFlag:)) { return hint }
    if let example { return .form(example) }
    return Self.knownFlag(in: [key.text]).flatMap(Self.hint(forFlag:))
  }

  /// The terms of the key, or of its ending if it has unknown words.
  private var terms: KeyTerms? { KeyTerms(key.text) ?? KeyTerms.ifLastWordIsKnown(key.text) }

  /// Whether the entry is in a section that is unrelated to the control plane, such as `dns`.
  var isAboutAnotherTopic: Bool {
    // `backup_masters` are masters, although `backup` is another topic.
    let keys = context.path + (terms?.subject == .controlPlane ? [] : [key.text])
    // Anything below `requirements` is a requirement, whatever its topic.
    let keysAboveRequirements = keys.prefix { $0 != "requirements" }
    return keysAboveRequirements.contains { Section(key: $0) == .foreign }
  }

  private var isFlag: Bool { flag != nil || (context.terms.has(.flags) && value.kind != .mapping) }

  /// Whether the entry is under `etcd.events`. It gets no hint, because only a spec can describe that cluster.
  private var isAboutEtcdForEvents: Bool {
    context.terms.subject == .component(.etcd) && context.path.contains("events")
  }

  private var mayListMachines: Bool {
    let all = context.terms + (terms ?? KeyTerms())
    return context.isInMachineList || [.machines, .witness, .learner].contains(where: all.has)
  }

  /// Returns whether an entry outside the lists of machines refers to one of them.
  private func namesMachine(among names: HostTable) -> Bool {
    guard !context.isInMachineList else { return false }
    let texts = [key.text] + value.oneOrMore.map(\.value) + context.path.suffix(1)
    return texts.contains { names.contains(HostName.addressKey($0)) }
  }

  /// Returns example YAML that haplan reads, if the key is about something that decides the verdict.
  private func exampleForKey(given known: KnownFacts) -> String? {
    if keyWords.contains("heartbeat") { return "heartbeat_interval_ms: 100" }
    if intendedEtcdTimingFlag == EtcdTiming.electionFlag { return "election_timeout_ms: 1000" }
    guard let terms else {
      // If no nodes were read, an unknown key may hold them: `masters: {east: [m1, m2]}`.
      let mayListMissingNodes =
        context.terms.subject == .controlPlane && known.counts[.nodes] == nil && value.count > 0
      return mayListMissingNodes ? "masters: [{name: m1, site: a}]" : nil
    }

    // A switch such as `taint_masters: true` lists no machines.
    let hasUnknownWords = !KeyTerms.isKnown(key.text)
    if hasUnknownWords, value.boolean != nil, terms.subject == .controlPlane {
      return nil
    }
    return SuggestedYAML(key: key.text, keyTerms: terms, value: value, context: context).text
  }

  /// Returns whether the entry looks important, but only repeats what haplan assumes anyway.
  private func repeatsDefault(given known: KnownFacts) -> Bool {
    guard let keyTerms = KeyTerms(key.text) else { return false }
    switch (context.terms + keyTerms).subject {
    case .loadBalancer:
      // `state: BACKUP` is a keepalived role, and does not mean that the machine is down.
      return ["master", "backup", "primary", "secondary", "standby", "passive"].contains(
        value.text.inLowercase)
    case .component:
      // One replica on each control-plane node is the default.
      return replicaCount != nil && replicaCount == known.counts[.nodes]
    case nil:
      // If the control-plane nodes are known, a node pool without a role holds workers.
      guard known.counts[.nodes] != nil, !context.isInMachineList, !keyTerms.has(.role) else {
        return false
      }
      let namesOnlyWorkers = RoleWords.roles(inName: value.text).allSatisfy { $0 == .worker }
      return namesOnlyWorkers
        && context.path.contains { ["pool", "group"].contains(where: $0.inLowercase.hasSubstring) }
    default: return false
    }
  }

  var keyWords: [String] { KeyTerms.words(of: key.text).map(\.inLowercase) }
  var valueWords: [String] {
    value.oneOrMore.flatMap { KeyTerms.words(of: $0.value) }.map(\.inLowercase)
  }

  // MARK: Flags

  /// Returns the flag in a text such as `--etcd-servers=a` or `myEtcdServers`. The names are sorted, so
  /// `last` prefers `etcd-servers-overrides` to `etcd-servers`.
  private static func knownFlag(in texts: [String]) -> String? {
    DescriptionReader.knownFlagNames.last { name in
      texts.contains {
        $0.hasSubstring("--" + name)
          || KeyTerms.words(of: $0).joined(separator: "-").inLowercase.hasSuffix(name)
      }
    }
  }

  /// Suggests the spelling of a flag, or the section to put it in. Returns `nil` if no verdict depends on it.
  private static func hint(forFlag written: String) -> TextMark.Hint? {
    let name = FlagName.normalize(written)
    let nearest = Spelling.nearest(to: name, among: DescriptionReader.knownFlagNames, most: 2)
    if let nearest, nearest != name {
      return .spelling((written.hasPrefix("-") ? "--" : "") + nearest)
    }

    let owners: [(prefix: String, component: String)] = [
      ("leader", "scheduler"), ("etcd", "apiServer"), ("apiserver", "apiServer"),
      ("initial", "etcd"),
    ]
    let component =
      DescriptionReader.knownFlags[name.filter(\.isLetter)]?.component.program
      ?? owners.first { name.hasPrefix($0.prefix) }?.component
    return component.map { .form("\($0): {flags: [--\(name.prefix(60))=VALUE]}") }
  }

  // MARK: Near misses

  /// The correct spelling, if the key or the kind of load balancer in the value has a typo.
  var spellingHint: TextMark.Hint? {
    if let respelledRequirementKey { return .spelling(respelledRequirementKey) }
    if KeyTerms.isKnown(key.text) {
      // The key is spelled correctly, so the typo may be in the value: `type: haprxy`.
      let kinds = LoadBalancer.Kind.allCases.map(\.rawValue).filter {
        $0.count > 3 && $0 != value.text
      }
      return Spelling.nearest(to: value.text, among: kinds, most: 1).map(TextMark.Hint.spelling)
    }
    if let corrected = KeyTerms.corrected(key.text), wouldBeRead(as: corrected) {
      return .spelling(corrected)
    }

    // `KeyTerms.corrected` covers neither flag names nor words as short as `vip`.
    let dashed = keyWords.joined(separator: "-")
    let meant = Spelling.nearest(
      to: dashed, among: ["vip"] + DescriptionReader.knownFlagNames, most: 1)
    return meant == dashed ? nil : meant.map(TextMark.Hint.spelling)
  }

  /// Returns whether the entry would matter under the corrected `key`, so that the correction is
  /// worth suggesting, as `masters` is for `mastrs: 3`.
  private func wouldBeRead(as key: String) -> Bool {
    guard let terms = KeyTerms(key) else { return false }
    if terms.has(.version) { return true }
    if context.isInMachineList, !terms.hasOnlySubjectsAndFillers { return true }
    if terms.has(.machines), value.kind != .scalar { return true }

    // `balance: roundrobin` is not a typo for `balancer`: the value is neither a host nor a product.
    if terms.subject == .loadBalancer, let text = value.located,
      !text.value.contains(where: { $0.isNumber || $0 == "." }),
      DescriptionReader.balancerKinds(in: text).isEmpty
    {
      return false
    }
    return SuggestedYAML(key: key, keyTerms: terms, value: value, context: context).text != nil
  }
}
