internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Reports
internal import Rules
internal import Syntax

extension RevisionDiff.Side {
  /// Returns the way to accept the new errors and warnings of a cluster, or `nil` if none is unsuppressed.
  func acceptance(of new: [DiffReport.LocatedFinding], in cluster: Cluster?) -> DiffReport
    .Acceptance?
  {
    let open = new.filter { $0.severity >= .warning && $0.oldSuppression == nil }.map(\.finding)
    if open.isEmpty { return nil }
    if open.contains(where: { $0.stopsComponent || $0.category == .suppression }) {
      return .impossible
    }
    guard let cluster else { return comments(for: open) }

    let assessment = assessment(of: cluster)
    if assessment.status(of: .controlPlane) == .down || isRunning(cluster) { return .impossible }

    // Selecting a requirement also selects the other findings about its outage.
    let outages = open.compactMap { RequirementOutage(of: $0, in: assessment) }
    let others = open.filter { finding in !outages.contains { $0.isReported(by: finding) } }
    let rules = ((outages.isEmpty ? [] : [Catalog.unmetRequirement.name]) + others.map(\.rule))
      .uniqued

    let ownFiles = files(cluster)
    let selected = report.findings.filter { finding in
      rules.contains(finding.rule)
        && (finding.cluster == cluster.name || ownFiles.contains(finding.span.file))
    }
    let selectsOlderFinding = selected.count > open.count(where: { rules.contains($0.rule) })
    if selectsOlderFinding { return comments(for: open) }

    var input = cluster.commandInput
    if input.paths.isEmpty { input.paths = ["."] }
    return .command(SuggestedCommand(Options.wordsToIgnore(rules), input: input))
  }

  private func comments(for findings: [Finding]) -> DiffReport.Acceptance {
    .comments(
      findings.map { finding in
        let name = SuppressionSubject.name(of: finding, cluster: finding.cluster)
        return (report.files.placeOfLine(finding.span), "# haplan: ignore[\(name)] REASON")
      })
  }
}
