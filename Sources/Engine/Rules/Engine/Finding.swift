package import ClusterModel
internal import FaultTolerance
package import Syntax

/// A violation with its rule, severity and text edits resolved, ready to be reported.
package struct Finding: Sendable {
  package let rule: String
  package let category: Category
  package let severity: Severity
  package var message: String
  /// The component that the message starts with, such as "kube-apiserver on m1".
  package let componentTitle: String?
  /// The one machine or load balancer that has the fault, if that is known.
  package var machine: String?
  /// The flag with the wrong value, for rules that check several flags.
  package let flag: String?
  /// See `Violation.item`.
  var item: String?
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
  /// The grade that gave the severity; `nil` if the finding is not from a rule's violation.
  var grade: Grade?
  /// Whether the fault exists only in a release that the input does not state.
  package var isAboutOtherRelease: Bool { grade?.isAboutOtherRelease == true }
  /// The limits on the severity.
  package var caps: [SeverityCap] = []
  /// Whether the finding would be an error if haplan were sure of it.
  package var isGuess = false
  /// The subject and the extent of the fault.
  package var risk = Risk()
  /// The components whose flags have the fault.
  var components: Set<Component> = []
  /// The components whose timings are at fault. `diff` lets their repair be as slow as haplan's own fix.
  package var timedComponents: [Component] = []
  /// Whether the remedy is a change of topology, for which the cluster may have verified advice.
  package var concernsTopology = false
  /// The input that would resolve the finding.
  package var need: Need?
  /// Whether the fix gives a spec's `--etcd-servers` the members. `improve` applies it to the final
  /// members, and without `--unsafe-fixes`, because no API server runs from a spec.
  package var listsMembersInSpec = false
  /// For an unused suppression, the `SuppressedFinding.wording` of each rule name that its fix removes.
  package var unusedSuppressions: [String] = []
  /// The help as a list, if it has several changes to settings.
  package var checklist: Checklist?
  /// The changes that `help` joins, if it is that advice.
  package var helpSteps: [String] = []
  /// The fix that the recommended command applies to this finding. It may differ from `fixes`,
  /// because the command fixes all of the cluster's faults together.
  package var plannedFix: FixEdits?
  /// The sentence about a guess that the remedy's result depends on.
  package var guess: String?
  /// Another change that would do as well as the remedy, as an imperative.
  package var alternative: String?
  /// Whether the remedy is a part of that command's changes, instead of the finding's own fix.
  package var followsPlan: Bool { plannedFix != nil && plannedFix != fixes.first }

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

  /// The notes, followed by the caveats of the remedy.
  package var allNotes: [String] {
    let risk = fixes.contains { $0.safety == .unsafe } ? fixRisk : nil
    return notes + [risk.map { "the fix is unsafe because \($0)" }, guess].compactMap(\.self)
  }

  /// Turns the fixes that edit one of these files into suggestions, which `--fix` does not apply.
  package mutating func suggestFixes(thatEdit files: Set<FileID>) {
    for index in fixes.indices {
      let editsOne = fixes[index].edits.contains { files.contains($0.span.file) }
      if editsOne { fixes[index].safety = .suggestion }
    }
  }

  /// A fix expressed as text edits.
  package struct FixEdits: Sendable, Hashable {
    /// The imperatives that the fix consists of. Findings that need the same change have the same step.
    package var steps: [String]
    package var safety: Fix.Safety
    /// Sorted, non-overlapping edits. Empty for a suggestion that cannot be expressed as an edit.
    package var edits: [TextEdit]
    /// The flags that the edits set, other than lists.
    package var values: [FlagValue] = []
    /// The rule's fix that the edits carry out.
    package var origin: Fix?

    /// The steps as one imperative.
    package var title: String { ImprovementWording.joined(steps) }

    package init(title: String, safety: Fix.Safety, edits: [TextEdit]) {
      self.steps = [title]
      self.safety = safety
      self.edits = edits
    }

    /// Creates a part of a plan, whose edits apply only together with the rest.
    package init(steps: [String], safety: Fix.Safety) {
      (self.steps, self.safety, edits) = (steps, safety, [])
    }
  }

  /// The new value of a flag.
  package struct FlagValue: Sendable, Hashable {
    /// The cluster, the component and the machines that have the flag.
    package let owner: [String?]
    package let name: String
    package var value: String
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
