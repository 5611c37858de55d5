package import FaultTolerance
package import Rules
internal import Syntax

/// The findings of one cluster, and its state once they are fixed.
package struct ClusterReview {
  /// The errors and warnings, each with the change that corrects it, if one is known.
  package var findings: [(finding: Finding, fix: String?)] = []
  /// The errors and warnings that a comment or a baseline suppresses.
  package var accepted: [SuppressedFinding] = []
  /// The changes to the topology, if the fix has some that no finding calls for.
  package var otherChanges: String?
  /// The cluster after the fix; `nil` if there is none.
  package var fixed: Assessment?

  package init() {}

  /// The table of findings, errors first, and then the accepted risks.
  var grid: ReviewGrid {
    func row(_ label: String, _ finding: Finding, _ tone: ReviewGrid.Tone, _ answer: String)
      -> ReviewGrid.Row
    {
      .init(cells: [
        .init(label, detail: "\(finding.message) (`\(finding.rule)`)", tone), .init(answer),
      ])
    }
    let sorted =
      findings.filter { $0.finding.severity == .error }
      + findings.filter { $0.finding.severity != .error }
    let open = sorted.enumerated().map { index, entry in
      let isError = entry.finding.severity == .error
      let earlier = sorted[..<index].lastIndex { $0.fix == entry.fix }
      let fix = entry.fix.map { text in
        earlier.map { $0 == index - 1 ? "The same change" : "As for `\(sorted[$0].finding.rule)`" }
          ?? text.sentenceCased
      }
      return row(
        isError ? "Error" : "Warning", entry.finding, isError ? .alarm : .plain, fix ?? "–")
    }
    let risks = accepted.map { risk in
      let source = risk.isInSource ? "Suppressed" : "In the baseline"
      return row(
        "Accepted risk", risk.finding, .plain,
        risk.reason.isEmpty ? "\(source), with no reason given" : "\(source): \(risk.reason)")
    }
    return ReviewGrid(
      kind: .findings,
      headings: ["Finding", risks.isEmpty ? "Fix" : open.isEmpty ? "Reason" : "Fix or reason"],
      rows: open + risks)
  }
}
