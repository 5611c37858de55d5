import ClusterModel
internal import FaultTolerance
package import Syntax

/// Runs rules on one cluster and turns their violations into sorted findings, one per cause.
package enum RuleEngine {
  /// Returns the severity of a rule's violation in a file, given its default, or `nil` to drop it.
  package typealias Loudness = (RuleMetadata, FileID, _ graded: Severity?) -> Severity?

  /// The suffix of a finding that depends on a node or member list that may be incomplete.
  package static let incompleteInputSuffix = " (unless the input is incomplete)"

  /// Returns the findings, sorted by location and then by rule.
  ///
  /// - `loudness` applies the user's severity settings. A rule that it turns off supersedes no other rule.
  /// - `edits` converts a fix to text edits. A fix without edits is dropped unless it is a suggestion.
  package static func findings(
    in view: ClusterView, rules: [any Rule.Type] = Catalog.rules,
    loudness: Loudness = { _, _, defaultSeverity in defaultSeverity }, edits: (Fix) -> [TextEdit]
  ) -> [Finding] {
    let entries = entries(in: view, rules: rules, loudness: loudness)
    if entries.isEmpty { return [] }

    let owners = FlagOwners(view.cluster)
    return entries.map { entry in
      var finding = finding(entry, in: view.cluster, edits)
      finding.components = owners.components(of: entry.violation)
      return finding
    }
  }

  /// Returns the violations that would be reported with the default settings, with their fixes on the model.
  static func violations(in view: ClusterView, rules: [any Rule.Type]) -> [Violation] {
    entries(in: view, rules: rules) { _, _, defaultSeverity in defaultSeverity }.map(\.violation)
  }

  private static func entries(in view: ClusterView, rules: [any Rule.Type], loudness: Loudness)
    -> [Entry]
  {
    var entries: [Entry] = []
    // This rule reports the outages that no other rule explains, so it runs last.
    let fallbackRule = SinglePointOfFailure.self
    for rule in rules where rule != fallbackRule {
      evaluate(rule, in: view, loudness: loudness, into: &entries)
    }
    if rules.contains(where: { $0 == fallbackRule }) {
      evaluate(fallbackRule, in: view, loudness: loudness, into: &entries)
    }
    if entries.isEmpty { return [] }

    return removingSuperseded(entries).uniqued(by: \.key).sorted(by: areInIncreasingOrder)
  }

  /// A violation that will be reported, with its rule and severity.
  private struct Entry {
    let about: RuleMetadata
    let severity: Severity
    let violation: Violation
    let caps: [SeverityCap]
    let isGuess: Bool

    var key: Key {
      Key(fault: violation.fault(of: about.name), span: violation.span, severity: severity)
    }
  }

  private struct SupersededKey: Hashable {
    let rule: String
    let subject: String
  }

  /// The key of the findings that are one, as when machines share a config.
  private struct Key: Hashable {
    let fault: Violation.Fault
    let span: Span
    let severity: Severity
  }

  /// Runs one rule, and appends the violations that are to be reported.
  private static func evaluate(
    _ rule: any Rule.Type, in view: ClusterView, loudness: Loudness, into entries: inout [Entry]
  ) {
    let found = view.run(rule)
    if found.isEmpty { return }
    let violations = found.map(view.withholdingSlowerFixes)

    // A violation in rendered text is reported at its place in the template.
    let located = mergingListItems(violations, of: rule.about.name, view).locatedInTemplates(
      view.files)
    entries += located.compactMap { entry(for: $0, of: rule.about, in: view, loudness: loudness) }
  }

  /// Gives a violation its severity, or returns `nil` if the profile or the user has turned it off.
  private static func entry(
    for violation: Violation, of about: RuleMetadata, in view: ClusterView, loudness: Loudness
  ) -> Entry? {
    // A grade gives a severity for each profile. A rule's first grade is its default.
    assert(violation.grade.map(about.grades.contains) ?? true, "\(about.name) lacks a grade")
    let profileSeverity = (violation.grade ?? about.grades.first)?.severity(in: view.profile)

    // A cap limits the severity: a finding about a default value, for example, is at most a note.
    let caps = SeverityCap.all(on: violation, of: about, in: view)
    let graded = profileSeverity.map { violation.isUnconfirmed ? min($0, .warning) : $0 }
    let defaultSeverity = graded.map { limiting($0, by: caps) }

    // The user's setting replaces the default, but some caps apply to that setting too.
    guard let configured = loudness(about, violation.span.file, defaultSeverity) else { return nil }
    let severity = limiting(configured, by: caps.filter(\.outranksSettings))

    var violation = violation
    violation.message += caps.map(\.suffix).joined()
    let isGuess = profileSeverity == .error && defaultSeverity != .error && severity < .error
    return Entry(
      about: about, severity: severity, violation: violation, caps: caps, isGuess: isGuess)
  }

  private static func limiting(_ severity: Severity, by caps: [SeverityCap]) -> Severity {
    caps.map(\.limit).reduce(severity, min)
  }

  /// Removes the entries whose rule is superseded by another rule's entry for the same subject.
  private static func removingSuperseded(_ entries: [Entry]) -> [Entry] {
    let superseded = Set(entries.flatMap(supersededKeys))
    return entries.filter {
      !superseded.contains(SupersededKey(rule: $0.about.name, subject: $0.violation.subject))
    }
  }

  /// Merges violations for the same mistake in items of one list, so that they share one fix.
  private static func mergingListItems(
    _ violations: [Violation], of rule: String, _ view: ClusterView
  )
    -> [Violation]
  {
    guard violations.count > 1 else { return violations }
    var result: [Violation] = []
    var previousSpan = violations[0].span
    for violation in violations {
      if let last = result.last, areInSameList(previousSpan, violation.span, view),
        last.subject == violation.subject, last.fault(of: rule) == violation.fault(of: rule),
        let merged = last.with(violation)
      {
        result[result.count - 1] = merged
      } else {
        result.append(violation)
      }
      previousSpan = violation.span
    }
    return result
  }

  /// Returns whether two ranges are items of one list, as `a` and `c` are in `a,b,c`, or on
  /// consecutive lines of a YAML list.
  private static func areInSameList(_ first: Span, _ second: Span, _ view: ClusterView) -> Bool {
    guard first.file == second.file, first.end < second.start else { return false }
    guard let file = view.file(first.file), second.start <= file.bytes.count else { return false }

    func isSpacing(_ byte: UInt8) -> Bool { byte <= UInt8(ascii: " ") }
    let between = file.bytes[Int(first.end)..<Int(second.start)]
    let isCommaSeparated =
      between.contains(UInt8(ascii: ",")) && !between.contains(where: isSpacing)
    return isCommaSeparated || between.allSatisfy { isSpacing($0) || ",-\"'".utf8.contains($0) }
  }

  /// Returns the rule and subject pairs that this entry supersedes.
  private static func supersededKeys(of entry: Entry) -> [SupersededKey] {
    entry.about.supersedes.flatMap { rule in
      ([entry.violation.subject] + entry.violation.additionalSubjects).map {
        SupersededKey(rule: rule, subject: $0)
      }
    }
  }

  private static func areInIncreasingOrder(_ left: Entry, _ right: Entry) -> Bool {
    (left.violation.span, left.about.name, left.violation.message)
      < (right.violation.span, right.about.name, right.violation.message)
  }

  /// Returns the components whose timings a violation is about. The rules for invalid values and misspelled
  /// flags do not know that theirs is one of etcd's timings.
  private static func timedComponents(of violation: Violation, in cluster: Cluster) -> [Component] {
    let hasUnreadableEtcdTiming = violation.failingInvocations.contains { invocation in
      guard invocation.component == .etcd else { return false }

      let timing = cluster.etcdTiming(of: invocation)
      return timing.heartbeat.value == nil || timing.election.value == nil
    }
    return violation.timedComponents + (hasUnreadableEtcdTiming ? [.etcd] : [])
  }

  private static func finding(
    _ entry: Entry, in cluster: Cluster, _ edits: (Fix) -> [TextEdit]
  ) -> Finding {
    let violation = entry.violation
    let fixes = violation.fixes.compactMap { fix -> Finding.FixEdits? in
      let textEdits = edits(fix)
      guard !textEdits.isEmpty || fix.safety == .suggestion else { return nil }
      var result = Finding.FixEdits(title: fix.title, safety: fix.safety, edits: textEdits)
      result.origin = fix
      for case .setFlag(let index, let name, let value) in fix.changes where !value.contains(",") {
        let set = cluster.flagSets[index]
        result.values.append(
          .init(
            owner: [cluster.name, set.component.program, set.machines.name], name: name,
            value: value))
      }
      return result
    }
    let needsGeneralHelp = fixes.isEmpty && entry.severity > .note

    var finding = Finding(
      rule: entry.about.name, category: entry.about.category, severity: entry.severity,
      message: violation.message, componentTitle: violation.componentTitle, flag: violation.flag,
      label: violation.label, notes: violation.notes,
      help: violation.help ?? (needsGeneralHelp ? entry.about.shortRemedy : nil),
      cluster: entry.about.category.isAboutFiles ? nil : cluster.name,
      span: violation.span, related: violation.related.uniqued, fixes: fixes,
      causes: violation.causes)
    finding.fixRisk = violation.fixRisk ?? entry.about.fixRisk
    assert(
      finding.fixRisk != nil || !violation.fixes.contains { $0.safety == .unsafe },
      "\(entry.about.name) lacks a fixRisk")
    finding.risk = violation.risk
    (finding.machine, finding.item) = (violation.machine, violation.item)
    finding.grade = violation.grade ?? entry.about.grades.first
    (finding.caps, finding.isGuess) = (entry.caps, entry.isGuess)
    finding.timedComponents = timedComponents(of: violation, in: cluster)
    finding.concernsTopology = violation.concernsTopology
    finding.need = violation.need
    finding.listsMembersInSpec = violation.listsMembersInSpec
    finding.helpSteps = violation.helpSteps
    finding.checklist = violation.checklist
    finding.groupMessage = violation.groupMessage
    return finding
  }
}
