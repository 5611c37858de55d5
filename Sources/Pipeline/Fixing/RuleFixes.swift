internal import CheckPipeline
internal import OutputSupport
internal import Reports
internal import Rules
internal import Syntax

/// Chooses the fix, or the suppression comment, for each finding.
struct RuleFixes {
  private let way: Fixer.Action
  /// The fixes that `check` labels unsafe for the original files. Another fix may make one of them
  /// safe, but it is not applied then either, so that the label holds.
  private let labeledUnsafe: Set<[String]>
  /// The findings to suppress; `nil` if the run applies fixes.
  private var accepted: AcceptedFindings?
  /// The path and the wording of each suppression that has hidden a finding at some point in the run.
  private var usedSuppressions: Set<[String]> = []

  init(_ way: Fixer.Action, original: FixState) {
    func keys(ofFixesThatAre safety: Fix.Safety) -> [[String]] {
      original.report.findings.flatMap { finding in
        finding.fixes.filter { $0.safety == safety }.map { Self.key(finding, $0, original) }
      }
    }
    self.way = way
    // The same fix may be safe in another place in the file.
    labeledUnsafe = Set(keys(ofFixesThatAre: .unsafe)).subtracting(keys(ofFixesThatAre: .safe))
    if case .accept(_, let selected) = way {
      accepted = AcceptedFindings(selecting: selected, in: original)
    }
    noteUsedSuppressions(in: original)
  }

  /// Records the suppressions in use. If one of them is unused later, the run has fixed its finding.
  mutating func noteUsedSuppressions(in state: FixState) {
    for entry in state.report.suppressed where entry.isInSource {
      usedSuppressions.insert([state.path(entry.finding.span.file), entry.wording])
    }
  }

  /// Returns the proposals, sorted by severity and then by safety.
  func proposals(in state: FixState) -> [Proposal] {
    if case .accept(let reason, _) = way, let accepted {
      var report = state.report
      report.findings = report.findings.filter(accepted.contains)
      return IgnoreComments.proposals(for: report, of: state.reading, reason: reason)
    }

    let fixable = state.report.findings.compactMap { finding in
      fix(of: finding, state).map { (finding: finding, fix: $0) }
    }
    let ordered = Severity.allCases.reversed().flatMap { severity in
      let group = fixable.filter { $0.finding.severity == severity }
      return group.filter { $0.fix.safety == .safe } + group.filter { $0.fix.safety != .safe }
    }
    return ordered.map { finding, fix in
      Proposal(resolving: [finding], by: fix, in: state.path(finding.span.file))
    }
  }

  /// Returns the errors and warnings that have no fix but an unsafe one.
  func faultsLeftForUnsafeFix(in report: CheckReport) -> [Finding] {
    report.findings.filter {
      $0.severity > .note && $0.needsUnsafeFix && ($0.checklist != nil || !isDesignChange($0))
    }
  }

  /// Returns an entry for each fix or suppression comment that was not applied, with the reason.
  /// `obstacle` gives the reason for a fix, and `refusal` the reason why a file must not get a
  /// comment.
  func skipped(
    in state: FixState, refusal: (String) -> String?, obstacle: (Proposal) -> FixResult.Obstacle
  ) -> [FixResult.Entry] {
    state.report.findings.compactMap { finding in
      guard let accepted else { return skippedFix(of: finding, in: state, obstacle: obstacle) }

      let reason = obstacleToComment(on: finding, accepted: accepted, in: state, refusal: refusal)
      guard let reason else { return nil }
      return entry(for: finding, IgnoreComments.fix([]), obstacle: reason, in: state)
    }
  }

  /// Returns the entry that explains why a finding was not fixed, or `nil` if it has no fix.
  private func skippedFix(
    of finding: Finding, in state: FixState, obstacle: (Proposal) -> FixResult.Obstacle
  ) -> FixResult.Entry? {
    if let allowedFix = fix(of: finding, state) {
      let path = state.path(finding.span.file)
      let proposal = Proposal(resolving: [finding], by: allowedFix, in: path)
      return entry(for: finding, allowedFix, obstacle: obstacle(proposal), in: state)
    }

    guard let firstFix = finding.fixes.first else { return nil }
    let reason: FixResult.Obstacle =
      isUnsafe(finding, firstFix, state) ? .unsafe(finding.fixRisk) : .suggestion
    return entry(for: finding, firstFix, obstacle: reason, in: state)
  }

  /// Returns the reason why a finding got no suppression comment, or `nil` if none was requested.
  private func obstacleToComment(
    on finding: Finding, accepted: AcceptedFindings, in state: FixState,
    refusal: (String) -> String?
  ) -> FixResult.Obstacle? {
    if accepted.isAboutStoppedCluster(finding) {
      return .canceled("the cluster is down with this config; fix that first")
    }
    guard accepted.contains(finding) else { return nil }
    if let reason = refusal(state.path(finding.span.file)) { return .refused(reason) }

    // Only part of a filtered dump is in memory, so it cannot be written back.
    let isFiltered = state.reading.file(finding.span.file)?.sourceMap != nil
    if isFiltered { return .refused("the file is too large to edit") }
    return .canceled("a comment cannot be added here; use --write-baseline instead")
  }

  /// Returns the first fix of a finding that may be applied.
  private func fix(of finding: Finding, _ state: FixState) -> Finding.FixEdits? {
    let allowsUnsafe: Bool
    switch way {
    case .accept: return nil
    case .finishImprovement: allowsUnsafe = false
    case .fix(let unsafe), .improve(_, let unsafe): allowsUnsafe = unsafe
    }

    return finding.fixes.first { fix in
      guard !fix.edits.isEmpty, fix.safety != .suggestion else { return false }
      return allowsUnsafe || !isUnsafe(finding, fix, state)
    }
  }

  /// Returns whether a fix needs `--unsafe-fixes` in this run.
  private func isUnsafe(_ finding: Finding, _ fix: Finding.FixEdits, _ state: FixState) -> Bool {
    // A change to etcd or to its clients can break a cluster whose design is sound.
    if fix.origin?.isPrerequisite == true { return true }
    if isDesignChange(finding) || isSuppressionOfFixedFinding(finding, state) { return false }
    return fix.safety == .unsafe || labeledUnsafe.contains(Self.key(finding, fix, state))
  }

  private func isSuppressionOfFixedFinding(_ finding: Finding, _ state: FixState) -> Bool {
    let path = state.path(finding.span.file)
    return !finding.unusedSuppressions.isEmpty
      && finding.unusedSuppressions.allSatisfy { usedSuppressions.contains([path, $0]) }
  }

  /// Returns whether the run is `improve`, and the fix completes a spec's `--etcd-servers` or meets
  /// a requirement. The user runs `improve` for such changes, so they need no `--unsafe-fixes`.
  private func isDesignChange(_ finding: Finding) -> Bool {
    switch way {
    case .fix, .accept: false
    case .improve, .finishImprovement:
      finding.listsMembersInSpec || finding.rule == Catalog.unmetRequirement.name
    }
  }

  /// Returns the key that identifies a fix after edits have moved it.
  private static func key(_ finding: Finding, _ fix: Finding.FixEdits, _ state: FixState)
    -> [String]
  {
    [finding.rule, state.path(finding.span.file), fix.title]
  }

  func entry(
    for finding: Finding, _ fix: Finding.FixEdits, obstacle: FixResult.Obstacle? = nil,
    in state: FixState
  ) -> FixResult.Entry {
    FixResult.Entry(
      place: state.report.files.place(finding.span), rule: finding.rule, title: fix.title,
      isUnsafe: isUnsafe(finding, fix, state), obstacle: obstacle,
      changed: Set(fix.edits.map { state.path($0.span.file) }),
      finding: finding.identity(in: state.report.files), severity: finding.severity)
  }
}

extension Finding {
  var hasApplicableFix: Bool { fixes.contains { $0.safety != .suggestion && !$0.edits.isEmpty } }

  var needsUnsafeFix: Bool { hasApplicableFix && !fixes.contains { $0.safety == .safe } }
}
