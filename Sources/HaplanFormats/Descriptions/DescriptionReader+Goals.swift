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
  static func isGoalWord(_ word: String) -> Bool {
    ["surviv", "tolera", "withstand"].contains(where: word.hasPrefix)
      && !word.hasPrefix("toleration")
      || word == "lose"
  }

  /// Reads `availability: 99.95%`, whose percent sign is optional.
  private mutating func readAvailability(_ entry: Entry, words: [String]) -> Bool {
    let text = entry.value.text
    guard text.hasPrefix("99"), result.unavailability == nil,
      ["availability", "uptime"].contains(
        Self.noun(in: words.filter { !["api", "percent", "pct"].contains($0) })),
      let share = RequirementsReader.unavailability(
        ofPercentage: text.hasSuffix("%") ? text : text + "%")
    else { return false }
    result.unavailability = Located(share, entry.value.span)
    return true
  }

  /// Reads `failures_to_tolerate: 2`, `survive_zone_loss: true`, `mustSurvive: zone`,
  /// `tolerate: {nodes: 1}` or `sla: {node_failures: 2}`.
  mutating func readGoal(_ entry: Entry, _ scope: Scope, below outer: [String] = []) -> Bool {
    let words = outer + KeyTerms.words(of: entry.key.text).map(\.inLowercase)
    guard scope.machine == nil, scope.domains.isEmpty else { return false }
    if readAvailability(entry, words: words) { return true }
    let hasVerb = words.contains(where: Self.isGoalWord)
    // A number in the key, as in `survive_2_nodes`, is not among its words.
    guard hasVerb || words.contains(where: Self.failureWords.contains),
      !entry.key.text.contains(where: { $0.isNumber && $0 != "1" })
    else { return false }
    let noun = Self.noun(in: words)
    let named = noun.isEmpty ? nil : Self.failureClass(named: noun)
    guard noun.isEmpty || named != nil,
      hasVerb || scope.isIn(.goals) || named != nil && words.last == "failures"
    else { return false }
    let implied: FailureClass =
      scope.role == .members ? .etcdMember : scope.role == .balancers ? .loadBalancer : .machine
    func add(_ failures: [Requirements.Failures], at span: Span) {
      result.goals.append(.init(failures: failures, service: .controlPlane, span: span))
    }
    let isRequired =
      named != nil && (Self.isGoalWord(entry.value.text) || entry.value.text == "required")
      && !entry.value.text.hasSubstring(" ")
    if let count = entry.value.number ?? (isRequired ? 1 : entry.value.boolean.map { $0 ? 1 : 0 }) {
      guard (0...MachineLimit.most).contains(count) else { return false }
      let failures = [Requirements.Failures(className: (named ?? implied).name, count: count)]
      if count > 0 {
        add(failures, at: entry.value.span)
      } else {
        result.inert.append(entry.value.span)
      }
      if named == nil || !hasVerb, count > 0 {
        result.guesses.append(
          Located(
            .keyIsRequirement(entry.key.text, requirement: failures.described), entry.key.span))
      }
      return true
    }
    guard named == nil else { return false }
    for field in entry.value.entries { _ = readGoal(field, scope, below: words) }
    for text in entry.value.oneOrMore {
      let bare =
        text.value.contains(where: \.isNumber)
        ? "" : Self.noun(in: KeyTerms.words(of: text.value).map(\.inLowercase))
      let terms = text.value.split(separator: " ").filter {
        !Self.failureWords.contains(String($0))
      }
      let written =
        RequirementsReader.parseFailures(terms.joined(separator: " ")) ?? [
          .init(className: bare, count: 1)
        ]
      let failures = written.compactMap { failure in
        Self.failureClass(named: failure.className).map {
          Requirements.Failures(className: $0.name, count: failure.count)
        }
      }
      if failures.count == written.count { add(failures, at: text.span) }
    }
    return true
  }

  /// Returns the words that name the thing that fails.
  private static func noun(in words: [String]) -> String {
    words.filter { !isGoalWord($0) && !goalFillers.contains($0) && !failureWords.contains($0) }
      .joined()
  }

  static func failureClass(named noun: String) -> FailureClass? {
    if FailureClass.names.contains(noun) { return FailureClass(noun) }
    let types = DomainType.known.filter { !$0.synonyms.isEmpty && $0.name != "host" }.map(\.name)
    guard let terms = KeyTerms(noun) else {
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
    case nil:
      !terms.has(.machines)
        ? nil : noun.hasPrefix("node") ? .node : noun.hasPrefix("member") ? .etcdMember : .machine
    }
  }
}
