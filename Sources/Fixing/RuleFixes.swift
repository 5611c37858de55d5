internal import HaplanKit
internal import Reporting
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

  init(_ way: Fixer.Action, original: FixState) {
    func labels(_ safety: Fix.Safety) -> [[String]] {
      original.report.findings.flatMap { finding in
        finding.fixes.filter { $0.safety == safety }.map { Self.label(finding, $0, original) }
      }
    }
    self.way = way
    // The same fix may be safe in another place in the file.
    labeledUnsafe = Set(labels(.unsafe)).subtracting(labels(.safe))
    if case .accept(_, let selected) = way {
      accepted = AcceptedFindings(selecting: selected, in: original)
    }
  }

  /// Returns the proposals, sorted by severity and then by safety.
  func proposals(in state: FixState) -> [Proposal] {
    if case .accept(let reason, _) = way, let accepted {
      var report = state.report
      report.findings = report.findings.filter(accepted.contains)
      return IgnoreComments.proposals(for: report, of: state.reading, reason: reason)
    }

    let found = state.report.findings.compactMap { finding in
      fix(of: finding, state).map { (finding: finding, fix: $0) }
    }
    return Severity.allCases.reversed().flatMap { severity in
      let own = found.filter { $0.finding.severity == severity }
      return own.filter { $0.fix.safety == .safe } + own.filter { $0.fix.safety != .safe }
    }.map { Proposal(resolving: [$0], by: $1, in: state.path($0.span.file)) }
  }

  /// Returns whether an error or a warning has no fix but an unsafe one.
  func leavesFaultForUnsafeFix(in report: CheckReport) -> Bool {
    report.findings.contains { $0.severity > .note && $0.needsUnsafeFix && !isDesignChange($0) }
  }

  /// Returns an entry for each remaining finding that has a fix.
  func skipped(
    in state: FixState, refusal: (String) -> String?, obstacle: (Proposal) -> FixResult.Obstacle
  ) -> [FixResult.Entry] {
    state.report.findings.compactMap { finding in
      let path = state.path(finding.span.file)
      if let accepted {
        if accepted.isAboutStoppedCluster(finding) {
          let obstacle = FixResult.Obstacle.canceled(
            "the cluster is down with this config; fix that first")
          return entry(for: finding, IgnoreComments.fix([]), obstacle: obstacle, in: state)
        }
        guard accepted.contains(finding) else { return nil }

        // Only part of a filtered dump is in memory, so it cannot be written back.
        let isFiltered = state.reading.file(finding.span.file)?.sourceMap != nil
        let reason = refusal(path) ?? (isFiltered ? "the file is too large to edit" : nil)
        return entry(
          for: finding, IgnoreComments.fix([]),
          obstacle: reason.map { .refused($0) }
            ?? .canceled("a comment cannot be added here; use --write-baseline instead"),
          in: state)
      }
      if let fix = fix(of: finding, state) {
        let proposal = Proposal(resolving: [finding], by: fix, in: path)
        return entry(for: finding, fix, obstacle: obstacle(proposal), in: state)
      }
      return finding.fixes.first.map { fix in
        let isUnsafe = isUnsafe(finding, fix, state)
        return entry(
          for: finding, fix, obstacle: isUnsafe ? .unsafe(finding.fixRisk) : .suggestion, in: state)
      }
    }
  }

  /// Returns the first fix of a finding that may be applied.
  private func fix(of finding: Finding, _ state: FixState) -> Finding.FixEdits? {
    let allowsUnsafe: Bool
    switch way {
    case .accept: return nil
    case .fix(let unsafe), .improve(_, let unsafe): allowsUnsafe = unsafe
    }
    return finding.fixes.first {
      !$0.edits.isEmpty && $0.safety != .suggestion
        && (allowsUnsafe || !isUnsafe(finding, $0, state))
    }
  }

  private func isUnsafe(_ finding: Finding, _ fix: Finding.FixEdits, _ state: FixState) -> Bool {
    !isDesignChange(finding)
      && (fix.safety == .unsafe || labeledUnsafe.contains(Self.label(finding, fix, state)))
  }

  /// Returns whether a finding's fix is the kind of change that the user runs `improve` for.
  private func isDesignChange(_ finding: Finding) -> Bool {
    guard case .improve = way else { return false }
    return finding.listsMembersInSpec || finding.rule == Catalog.unmetRequirement.name
  }

  private static func label(_ finding: Finding, _ fix: Finding.FixEdits, _ state: FixState)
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
      finding: finding.identity(in: state.report.files))
  }
}

extension Finding {
  var hasApplicableFix: Bool { fixes.contains { $0.safety != .suggestion && !$0.edits.isEmpty } }

  var needsUnsafeFix: Bool { hasApplicableFix && !fixes.contains { $0.safety == .safe } }
}
