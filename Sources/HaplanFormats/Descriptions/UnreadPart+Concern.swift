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

  /// Returns the reason to warn about the leaf, or `nil` if it cannot change the verdict. `isShared` is
  /// set if the same key has the same value elsewhere.
  func concern(given known: KnownFacts, isShared: Bool) -> TextMark.Concern? {
    if isAboutAnotherTopic { return nil }
    if isFlag {
      return Self.hint(forFlag: flag?.value ?? key.text).map {
        .init(hint: $0, isAboutMachines: false)
      }
    }
    if let concern = requirementConcern(stated: known.requirements) { return concern }

    // A switch among the requirements matters only if it is one, which was ruled out above.
    let isSwitchInGoals = isInGoals && value.boolean != nil
    if isRedundant(given: known) || isSwitchInGoals { return nil }
    if isAboutEventsCluster { return .init(hint: nil, isAboutMachines: false) }

    // Any other leaf matters only if it resembles something that haplan reads.
    let namesMachine = namesMachine(among: known.machineNames)
    let form = form(given: known) ?? machineForm(namesMachine: namesMachine, isShared: isShared)
    guard let hint = bestHint(suggestedForm: form) else { return nil }
    return .init(hint: hint, isAboutMachines: namesMachine || mayListMachines)
  }

  /// Returns the first hint that applies: a typo, a flag in the value, the form, or a flag in the key.
  private func bestHint(suggestedForm: String?) -> TextMark.Hint? {
    if let spellingHint { return spellingHint }

    let flagInValue = Self.knownFlag(in: value.oneOrMore.map(\.value))
    if let hint = flagInValue.flatMap(Self.hint(forFlag:)) { return hint }
    if let suggestedForm { return .form(suggestedForm) }
    return Self.knownFlag(in: [key.text]).flatMap(Self.hint(forFlag:))
  }

  /// The terms of the key, or of its ending if it has unknown words.
  private var terms: KeyTerms? { KeyTerms(key.text) ?? KeyTerms.ending(key.text) }

  private var isAboutAnotherTopic: Bool {
    // `backup_masters` are masters, although `backup` is another topic.
    let keys = context.path + (terms?.subject == .controlPlane ? [] : [key.text])
    return keys.contains { Section(key: $0) == .foreign }
  }

  private var isFlag: Bool { flag != nil || (context.terms.has(.flags) && value.kind != .mapping) }

  /// Only a spec can describe a second etcd cluster.
  private var isAboutEventsCluster: Bool {
    context.terms.subject == .component(.etcd) && context.path.contains("events")
  }

  private var mayListMachines: Bool {
    let all = context.terms + (terms ?? KeyTerms())
    return context.list != nil || [.machines, .witness, .learner].contains(where: all.has)
  }

  /// Returns whether a leaf outside the lists of machines refers to one of them.
  private func namesMachine(among names: Set<String>) -> Bool {
    guard context.list == nil else { return false }
    let texts = [key.text] + value.oneOrMore.map(\.value) + context.path.suffix(1)
    return texts.contains { names.contains(HostName.key(EndpointURL.parse($0)?.host ?? $0)) }
  }

  /// Returns a form that haplan reads, if the key is about something that decides the verdict.
  private func form(given known: KnownFacts) -> String? {
    if keyWords.contains("heartbeat") { return "heartbeat_interval_ms: 100" }
    guard let terms else {
      let isGroup =
        context.terms.subject == .controlPlane && known.counts[.nodes] == nil && value.count > 0
      return isGroup ? "masters: [{name: m1, site: a}]" : nil
    }

    // A switch such as `taint_masters: true` lists no machines.
    if KeyTerms(key.text) == nil, value.boolean != nil, terms.subject == .controlPlane {
      return nil
    }
    return SuggestedForm(key: key.text, keyTerms: terms, value: value, context: context).text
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

  var keyWords: [String] { KeyTerms.words(of: key.text).map(\.inLowercase) }
  var valueWords: [String] {
    value.oneOrMore.flatMap { KeyTerms.words(of: $0.value) }.map(\.inLowercase)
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
    if let corrected = KeyTerms.corrected(key.text), wouldBeRead(as: corrected) {
      return .spelling(corrected)
    }

    // `vip` is too short for the vocabulary to correct.
    let dashed = keyWords.joined(separator: "-")
    let meant = Spelling.nearest(
      to: dashed, among: ["vip"] + DescriptionReader.knownFlagNames, most: 1)
    return meant == dashed ? nil : meant.map(TextMark.Hint.spelling)
  }

  /// Returns whether the value would say something about the cluster under another key.
  private func wouldBeRead(as key: String) -> Bool {
    guard let terms = KeyTerms(key) else { return false }
    if terms.has(.version) { return true }
    if context.list != nil, !terms.hasOnly() { return true }
    if terms.has(.machines), value.kind != .scalar { return true }

    // `balancer: roundrobin` would name no load balancer, so `balance` is a word of its own.
    if terms.subject == .loadBalancer, let text = value.located,
      !text.value.contains(where: { $0.isNumber || $0 == "." }),
      DescriptionReader.balancerKinds(in: text).isEmpty
    {
      return false
    }
    return SuggestedForm(key: key, keyTerms: terms, value: value, context: context).text != nil
  }
}
