internal import ClusterModel
package import FaultTolerance
package import OutputSupport
package import Rules
package import Syntax

/// The result of `haplan improve`.
package struct ImproveReport {
  /// The answer for one cluster.
  package enum Answer {
    /// No changes are needed. `open` gives the placement required if some domains are unknown.
    case kept(open: Improvement?)
    /// The smallest set of changes, and in `next` the best alternative of another kind.
    case change(Improvement, Improvement.Option, next: Improvement.Option?)
    /// No change in the search space meets the requirements, for the given reason.
    case impossible(String)
    /// Too little is known to suggest changes, for the given reason.
    case unknown(String)
  }

  /// A cluster and its answer.
  package struct Entry {
    package let assessment: Assessment
    /// The requirements that are not met yet, such as `any 1 zone`.
    package let asked: [String]
    package let answer: Answer
    /// The figures that the changes make worse, including the number of spare components.
    package var losses: [DiffReport.Fact] = []

    /// The warnings and errors that `check` reports for the cluster.
    package var findings: [Finding] = []
    /// Whether the cluster could be improved, but is one of several and has no finding that asks for it.
    package var isSkipped = false
    /// The headline after the fix, which only the JSON report sets.
    var afterFix: String?

    package init(assessment: Assessment, asked: [String], answer: Answer) {
      self.assessment = assessment
      self.asked = asked
      self.answer = answer
    }

    /// The losses as phrases, such as `API servers that can be lost: 3 to 2`.
    var lossPhrases: [String] {
      losses.map { "\($0.subject ?? $0.title) from \($0.before.text) to \($0.after.text)" }.uniqued
    }

    /// The recommended change, if there is one.
    var change: (improvement: Improvement, option: Improvement.Option)? {
      if case .change(let improvement, let best, _) = answer { (improvement, best) } else { nil }
    }

    /// The cluster's name.
    package var name: String { assessment.cluster.name }

    /// Whether the cluster is up, and needs no change.
    package var isResolved: Bool {
      if case .kept = answer { assessment.status(of: .controlPlane) != .down } else { false }
    }

    /// Whether the requirements are met or can be met.
    package var isFeasible: Bool {
      switch answer {
      case .kept, .change: true
      case .impossible, .unknown: false
      }
    }
  }

  /// The result of running `improve --write` in memory.
  package struct Preview {
    let edits: [FixText.Edit]
    /// The answers for the edited files. Any change that they still have must be made by hand.
    let after: [Entry]
    let files: FileTexts
    let tasks: [FixText.Task]
    let command: SuggestedCommand?

    package init(
      edits: [FixText.Edit], after: [Entry], files: FileTexts, tasks: [FixText.Task],
      command: SuggestedCommand?
    ) {
      self.edits = edits
      self.after = after
      self.files = files
      self.tasks = tasks
      self.command = command
    }
  }

  package let clusters: [Entry]
  package let files: FileTexts
  package var preview: Preview

  package init(clusters: [Entry], files: [SourceFile]) {
    self.clusters = clusters
    self.files = FileTexts(files)
    preview = Preview(edits: [], after: [], files: self.files, tasks: [], command: nil)
  }
}
