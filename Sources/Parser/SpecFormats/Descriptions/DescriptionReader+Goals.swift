internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the failures that a cluster must tolerate.
extension DescriptionReader {
  /// The words that may accompany the thing that fails without changing the meaning.
  private static let goalFillers = Set(
    """
    must should can may to of a an any one single full whole simultaneous concurrent expected required \
    desired target allowed acceptable min minimum max maximum num number count
    """.split(separator: " ").map(String.init))

  static let failureWords: Set = [
    "fault", "faults", "failure", "failures", "failed", "loss", "losses", "outage", "outages",
    "down",
  ]

  /// Returns whether a lowercase word is about surviving failures. A pod's tolerations are not.
  static func isSurvivalVerb(_ word: String) -> Bool {
    if word.hasPrefix("toleration") { return false }
    return word == "lose" || ["surviv", "tolera", "withstand"].contains(where: word.hasPrefix)
  }

  /// Reads `availability: 99.95%`, whose percent sign is optional.
  private mutating func readAvailability(_ entry: Entry, words: [String]) -> Bool {
    let text = entry.value.text
    // Any realistic objective starts with 99, and only the first one counts.
    guard text.hasPrefix("99"), result.unavailability == nil else { return false }
    let noun = Self.noun(in: words.filter { !["api", "percent", "pct"].contains($0) })
    guard ["availability", "uptime"].contains(noun) else { return false }

    let percentage = text.hasSuffix("%") ? text : text + "%"
    guard let share = RequirementsReader.unavailability(ofPercentage: percentage) else {
      return false
    }
    result.unavailability = Located(share, entry.value.span)
    return true
  }

  /// Reads `controllerTakeover: 10s` outside of `requirements`, or in another letter case.
  private mutating func readTakeoverLimit(_ entry: Entry, words: [String]) -> Bool {
    guard words == ["controller", "takeover"], result.takeoverLimit == nil,
      let limit = RequirementsReader.duration(entry.value.text)
    else { return false }

    result.takeoverLimit = Located(limit, entry.value.span)
    return true
  }

  /// Reads `failures_to_tolerate: 2`, `survive_zone_loss: true`, `mustSurvive: zone`,
  /// `tolerate: {nodes: 1}` or `sla: {node_failures: 2}`, and returns whether the entry is such a goal.
  /// `outer` has the words of the enclosing keys, so that `tolerate: {nodes: 1}` reads as `tolerate_nodes: 1`.
  mutating func readGoal(_ entry: Entry, _ scope: Scope, below outer: [String] = []) -> Bool {
    // A goal applies to the whole cluster, not to one machine or failure domain.
    guard !scope.isInsideMachine, scope.domains.isEmpty else { return false }

    let words = outer + KeyTerms.words(of: entry.key.text).map(\.inLowercase)
    if readAvailability(entry, words: words) || readTakeoverLimit(entry, words: words) {
      return true
    }
    guard let key = Self.goalKey(entry.key.text, words: words, in: scope) else { return false }

    if let count = Self.failureCount(in: entry.value, under: key) {
      let isPossibleMachineCount = (0...MachineLimit.most).contains(count)
      guard isPossibleMachineCount else { return false }
      addGoal(count: count, key: key, from: entry, scope)
      return true
    }

    // The value names the things that fail, as in `survive: zone`. A key such as `survive_zone`
    // already names one, and takes only a count.
    guard key.failureClass == nil else { return false }

    // A field or phrase that is not a goal stays unread, without affecting the others.
    for field in entry.value.entries { _ = readGoal(field, scope, below: words) }
    for text in entry.value.oneOrMore {
      guard let failures = Self.failures(inPhrase: text.value) else { continue }
      result.goals.append(.init(failures: failures, service: .controlPlane, span: text.span))
    }
    return true
  }

  /// The meaning of a key such as `survive_zone_loss`.
  private struct GoalKey {
    /// Whether the key has a word such as `survive` or `tolerate`.
    let hasVerb: Bool
    /// The thing that fails, if the key names it.
    let failureClass: FailureClass?
  }

  /// Returns the meaning of a key, or `nil` if it is not clearly about failures to tolerate.
  private static func goalKey(_ key: String, words: [String], in scope: Scope) -> GoalKey? {
    let hasVerb = words.contains(where: isSurvivalVerb)
    guard hasVerb || words.contains(where: failureWords.contains) else { return nil }
    // `words` has no digits, so `survive_2_nodes: true` would be misread as one failure.
    let numbersInKey = key.split { !$0.isNumber }
    guard numbersInKey.allSatisfy({ $0 == "1" }) else { return nil }

    let noun = noun(in: words)
    let namedClass = noun.isEmpty ? nil : failureClass(named: noun)
    guard noun.isEmpty || namedClass != nil else { return nil }

    // `node_failures` is a goal anywhere, but `max_failures` may belong to a health check.
    let countsFailuresOfClass = namedClass != nil && words.last == "failures"
    guard hasVerb || scope.isIn(.goals) || countsFailuresOfClass else { return nil }
    return GoalKey(hasVerb: hasVerb, failureClass: namedClass)
  }

  /// Returns the number of failures in a value. `true` means one, and so does `zone_loss: tolerated`.
  private static func failureCount(in value: DataNode, under key: GoalKey) -> Int? {
    if let number = value.number { return number }

    let isAffirmative = isSurvivalVerb(value.text) || value.text == "required"
    let isOneWord = !value.text.hasSubstring(" ")
    if key.failureClass != nil, isAffirmative, isOneWord { return 1 }
    return value.boolean.map { $0 ? 1 : 0 }
  }

  /// Records the goal of tolerating `count` failures. The goal is reported as an assumption unless
  /// the key has both a verb and the thing that fails, as `tolerate_zones` does.
  private mutating func addGoal(count: Int, key: GoalKey, from entry: Entry, _ scope: Scope) {
    guard count > 0 else { return markAsRead(entry.value.span) }

    let classOfSection: FailureClass =
      switch scope.role {
      case .members: .etcdMember
      case .balancers: .loadBalancer
      case .nodes, nil: .machine
      }
    let failureClass = key.failureClass ?? classOfSection
    let failures = [Requirements.Failures(className: failureClass.name, count: count)]
    result.goals.append(.init(failures: failures, service: .controlPlane, span: entry.value.span))

    if key.failureClass == nil || !key.hasVerb {
      let guess = Assumption.keyIsRequirement(entry.key.text, requirement: failures.described)
      result.guesses.append(Located(guess, entry.key.span))
    }
  }

  /// Returns the failures in `2 node failures` or `zone outage`, or `nil` if one is of an unknown class.
  private static func failures(inPhrase phrase: String) -> [Requirements.Failures]? {
    let words = phrase.split(separator: " ").filter { !failureWords.contains(String($0)) }
    guard let countedFailures = RequirementsReader.parseFailures(words.joined(separator: " "))
    else {
      // A phrase without a number means one failure.
      guard !phrase.contains(where: \.isNumber) else { return nil }
      let noun = noun(in: KeyTerms.words(of: phrase).map(\.inLowercase))
      return failureClass(named: noun).map { [.init(className: $0.name, count: 1)] }
    }

    var failures: [Requirements.Failures] = []
    for written in countedFailures {
      guard let knownClass = failureClass(named: written.className) else { return nil }
      // Normalize the noun (`az` becomes `zone`), unless that would lose `sparesEtcdHosts`.
      failures.append(
        written.sparesEtcdHosts ? written : .init(className: knownClass.name, count: written.count))
    }
    return failures
  }

  /// Returns the words that name the thing that fails.
  private static func noun(in words: [String]) -> String {
    words.filter { !isSurvivalVerb($0) && !goalFillers.contains($0) && !failureWords.contains($0) }
      .joined()
  }

  /// Returns the kind of failure that a noun such as `zone`, `az` or `masters` names.
  static func failureClass(named noun: String) -> FailureClass? {
    if FailureClass.names.contains(noun) { return FailureClass(noun) }
    guard let terms = KeyTerms(noun) else {
      // The noun may still be a failure-domain type, such as `chassis`. A `host` is a machine here.
      let types = DomainType.known.filter { !$0.synonyms.isEmpty && $0.name != "host" }.map(\.name)
      return DomainType.meant(by: noun, among: types).map { .domain($0) }
    }
    if let level = terms.level {
      return terms.subject == nil && terms.hasOnly(.domain(level)) ? .domain(level) : nil
    }
    guard terms.hasOnly(.machines) else { return nil }
    return switch terms.subject {
    case .controlPlane: .node
    case .loadBalancer: .loadBalancer
    case .component(let component): component.failureClass
    case .worker: nil
    case nil: terms.has(.machines) ? failureClass(ofMachineWord: noun) : nil
    }
  }

  private static func failureClass(ofMachineWord word: String) -> FailureClass {
    if word.hasPrefix("node") { return .node }
    return word.hasPrefix("member") ? .etcdMember : .machine
  }
}
