package import Syntax

/// A violation with its rule, severity and text edits resolved, ready to be reported.
package struct Finding: Sendable {
  package let rule: String
  package let category: Category
  package let severity: Severity
  package var message: String
  /// The component that the message starts with, such as "kube-apiserver on m1".
  package let componentTitle: String?
  /// The flag with the wrong value, for rules that check several flags.
  package let flag: String?
  package var label: String?
  package var notes: [String]
  package var help: String?
  /// The cluster's name; `nil` for findings on a file.
  package let cluster: String?
  package let span: Span
  package var related: [Violation.Related]
  package var fixes: [FixEdits]
  /// The reason why its unsafe fixes need a review, as a clause.
  package var fixRisk: String?
  /// The lines that cause the finding; empty if that is only `span`.
  package let causes: [Span]
  /// The subject and the extent of the fault.
  package var risk = Risk()
  /// Whether the remedy is a change of topology, for which the cluster may have verified advice.
  package var concernsTopology = false
  /// The changes that `help` joins, if it is that advice.
  package var helpSteps: [String] = []
  /// The fix that the recommended command applies to this finding. It may differ from `fixes`,
  /// because the command changes the topology first.
  package var plannedFix: FixEdits?

  /// The message for several findings of the rule together, if they differ only in their locations.
  package var groupMessage: String?
  /// The locations of the findings that were merged into this one.
  package var mergedSpans: [Span] = []

  /// The lowest severity that fails the run for the finding's cluster or file; `nil` for `never`.
  package var failOn: Severity? = .error
  /// Whether the finding makes `check` exit 1.
  package var failsRun: Bool { failOn.map { severity >= $0 } ?? false }

  /// Every location that has the fault.
  package var occurrences: [Span] {
    ([span] + (groupMessage == nil ? [] : related.map(\.span)) + mergedSpans).uniqued
  }

  /// The notes, followed by the reason why a fix is unsafe, if one is.
  package var allNotes: [String] {
    guard let fixRisk, fixes.contains(where: { $0.safety == .unsafe }) else { return notes }
    return notes + ["the fix is unsafe because \(fixRisk)"]
  }

  /// Turns the fixes that edit one of these files into suggestions, which `--fix` does not apply.
  package mutating func suggestFixes(thatEdit files: Set<FileID>) {
    fixes = fixes.map { fix in
      fix.edits.contains { files.contains($0.span.file) }
        ? FixEdits(title: fix.title, safety: .suggestion, edits: fix.edits) : fix
    }
  }

  /// A fix expressed as text edits.
  package struct FixEdits: Sendable, Hashable {
    package let title: String
    package let safety: Fix.Safety
    /// Sorted, non-overlapping edits. Empty for a suggestion that cannot be expressed as an edit.
    package let edits: [TextEdit]

    package init(title: String, safety: Fix.Safety, edits: [TextEdit]) {
      self.title = title
      self.safety = safety
      self.edits = edits
    }
  }

  package init(
    rule: String, category: Category, severity: Severity, message: String,
    componentTitle: String? = nil,
    flag: String? = nil, label: String?,
    notes: [String], help: String?, cluster: String?, span: Span, related: [Violation.Related],
    fixes: [FixEdits], causes: [Span] = []
  ) {
    self.causes = causes
    self.rule = rule
    self.category = category
    self.severity = severity
    self.message = message
    self.componentTitle = componentTitle
    self.flag = flag
    self.label = label
    self.notes = notes
    self.help = help
    self.cluster = cluster
    self.span = span
    self.related = related
    self.fixes = fixes
  }
}
