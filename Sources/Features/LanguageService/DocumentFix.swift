internal import CheckPipeline
internal import FaultTolerance
internal import Fixing
internal import InputLoading
internal import Reports
internal import Rules
internal import Syntax

/// The changes that `improve --write` makes to an open document whose cluster needs another topology.
struct DocumentFix {
  /// The findings of the workspace, each with its part of the changes.
  let findings: [Finding]
  /// All changes, as one imperative.
  let title: String
  /// The document after the changes.
  let bytes: [UInt8]

  /// Returns `nil` if the findings' own fixes are all that the document needs, or can get.
  init?(of file: SourceFile, in list: InputList, reading: Reading, report: CheckReport) {
    let needsOtherTopology = report.findings.contains {
      $0.span.file == file.id && $0.callsForOtherTopology && $0.severity > .note
    }
    // This runs on every keystroke, and each cluster needs a search.
    guard needsOtherTopology, report.clusters.count(where: \.needsFix) <= CheckReport.maxFixes
    else { return nil }

    let result = Fixer.recommendedFix(
      list, reading: reading, options: reading.options, goals: [],
      refusal: { $0 == file.path ? nil : "another file" })
    let risks = AcceptedRisks(in: reading, options: reading.options.withConfiguredBaseline)
    guard !result.topologyChanges.isEmpty, result.clusters(overruling: risks).isEmpty,
      let bytes = result.texts[file.path]
    else { return nil }

    findings = FixAttribution(result, to: report, leaving: result.report).findings
    title = ImprovementWording.joined(result.edits.map(\.imperative).uniqued)
    self.bytes = bytes
  }
}
