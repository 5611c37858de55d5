internal import OutputSupport
internal import Syntax

extension DiffReport {
  /// The limits of a comparison in which no file gives the nodes of a cluster.
  package struct BlindSpot: Sendable {
    static let headline = "not guarded: no file that haplan reads gives its number of nodes"

    /// The changed files that may give the nodes.
    let uncompared: [String]
    /// The step that lets `diff` see the nodes.
    package let step: NextStep

    package init(uncompared: [String], step: NextStep) {
      self.uncompared = uncompared
      self.step = step
    }

    /// The lines below the headline.
    var lines: [LabeledLine] {
      let files = uncompared.isEmpty ? nil : Words.truncated(uncompared, after: 5)
      return [LabeledLine]("Not compared", [files]) + [LabeledLine]("Next", [step.text])
    }
  }
}
