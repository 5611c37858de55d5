package import FaultTolerance
package import Rules
internal import Syntax

/// The findings of one cluster, and its state once they are fixed.
package struct ClusterReview {
  /// The errors and warnings, with the fixes that `check` shows.
  package var findings: [Finding] = []
  /// The errors and warnings that a comment or a baseline suppresses.
  package var accepted: [SuppressedFinding] = []
  /// The changes to the topology, if the fix has some that no finding calls for.
  package var otherChanges: String?
  /// The cluster after the fix; `nil` if there is none.
  package var fixed: Assessment?

  package init() {}

  /// Returns the table of findings, errors first, and then the accepted risks.
  func grid(namingRules: Bool) -> ReviewGrid {
    func row(_ severity: ReviewGrid.Cell, _ finding: Finding, _ answer: String) -> ReviewGrid.Row {
      let rule = namingRules ? " (`\(finding.rule)`)" : ""
      return .init(cells: [severity, .init(finding.message + rule), .init(answer)])
    }
    let sorted =
      findings.filter { $0.severity == .error } + findings.filter { $0.severity != .error }
    let open = sorted.map(\.withOneRemedy).map { finding in
      row(
        finding.severity == .error ? .init("Error", .alarm) : .init("Warning"), finding,
        (finding.fixes.first?.title ?? finding.help ?? "–").sentenceCased)
    }
    let risks = accepted.map { row(.init("Accepted risk"), $0.finding, "Accepted \($0.terms)") }
    let answer = risks.isEmpty ? "Fix" : open.isEmpty ? "Reason" : "Fix or reason"
    return ReviewGrid(
      kind: .findings, headings: ["Severity", "Finding", answer], rows: open + risks)
  }
}
