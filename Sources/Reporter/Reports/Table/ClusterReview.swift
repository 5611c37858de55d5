internal import ClusterModel
package import FaultTolerance
internal import OutputSupport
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
  package private(set) var fixed: Assessment?
  /// The label that `check` has for this result.
  private(set) var fixedLabel = LabeledLine.afterFix

  /// Whether the fix adds nodes to a single one, in front of which there is no load balancer.
  private var needsSharedEndpoint = false

  package init() {}

  /// Whether there is nothing to fix, and no accepted risk.
  var isEmpty: Bool { findings.isEmpty && accepted.isEmpty && otherChanges == nil }

  /// The steps that would prove a requirement, which concern the author and not the reviewer.
  var authorSteps: [String] { findings.filter(\.isAboutProof).compactMap(\.help).uniqued }

  /// Sets the result of all the changes that the findings list. `fixedCluster` has only the
  /// automatic edits, and `advisedCluster` has the manual changes too.
  package mutating func addResult(of report: ClusterReport) {
    fixed = (report.advisedCluster ?? report.fixedCluster).map { Assessment($0) }
    if report.advisedCluster != nil, report.fixedCluster != nil {
      fixedLabel = LabeledLine.afterAllChanges
    }
    if let grown = fixed?.cluster, report.cluster.apiServers.count == 1 {
      needsSharedEndpoint = grown.apiServers.count > 1 && grown.balancers.isEmpty
    }
  }

  /// Returns the table of findings and the rest of the fix, if there are any.
  func blocks(namingRules: Bool) -> [ReviewTable.Block] {
    var sentences = findings.compactMap(\.guess).uniqued.map { "\($0.capitalizedFirst)." }
    if let otherChanges { sentences.append("Fix: \(otherChanges).") }
    if needsSharedEndpoint {
      sentences.append("The nodes then need a load balancer or VIP as their shared endpoint.")
    }

    let rest: [ReviewTable.Block] =
      sentences.isEmpty ? [] : [.paragraph(sentences.joined(separator: " "))]
    return grid(namingRules: namingRules).blocks + rest
  }

  /// The findings that no other part of the page covers. Unread keys are under "Not covered".
  /// Requirements have their own table, so an unmet one is listed only if it needs a change that
  /// the other findings do not.
  private var listedFindings: [Finding] {
    let candidates = findings.filter(\.isReviewed)
      .map(\.withOneRemedy)
    let faults = candidates.filter { $0.rule != Catalog.unmetRequirement.name }

    return candidates.filter { finding in
      guard finding.rule == Catalog.unmetRequirement.name else { return true }
      return !finding.needsNoChange(beyond: faults)
    }
  }

  /// Returns the table of findings, errors first, and then the accepted risks.
  private func grid(namingRules: Bool) -> ReviewGrid {
    func row(_ severity: ReviewGrid.Cell, _ findings: [Finding], _ answer: String) -> ReviewGrid.Row
    {
      let messages = findings.map { $0.message + (namingRules ? " (`\($0.rule)`)" : "") }
      return .init(cells: [
        severity, .init(messages.uniqued.joined(separator: "; ")), .init(answer),
      ])
    }

    // The detailed table is for the author, who needs the rule of every finding.
    let shown = namingRules ? findings.map(\.withOneRemedy) : listedFindings

    // Findings with the same severity and remedy share a row, and no step appears in two rows.
    let groups = shown.sorted { $0.severity > $1.severity }
      .grouped(by: { [$0.severity.rawValue, $0.remedy ?? $0.message] })
    let stepsOfGroups = groups.map { $0[0] }.ownRemedySteps
    let unresolved = zip(groups, stepsOfGroups).map { group, steps in
      let severity: ReviewGrid.Cell =
        group[0].severity == .error ? .init("Error", .alarm) : .init("Warning")
      return row(severity, group, group[0].remedy(limitedTo: steps).sentenceCased)
    }

    let risks = accepted.map { row(.init("Accepted risk"), [$0.finding], "Accepted \($0.terms)") }
    let lastHeading =
      if risks.isEmpty { "Fix" } else if unresolved.isEmpty { "Reason" } else { "Fix or reason" }
    return ReviewGrid(
      kind: .findings, headings: ["Severity", "Finding", lastHeading], rows: unresolved + risks)
  }
}

extension Finding {
  fileprivate var remedy: String? { fixes.first?.title ?? help }

  /// Whether a review lists the finding. Unread keys and unproven requirements have places of their own.
  var isReviewed: Bool { rule != "description-key-unread" && !isAboutProof }

  /// Whether the finding only says that the input cannot prove a requirement.
  fileprivate var isAboutProof: Bool {
    [Catalog.unprovenRequirement.name, Catalog.uncheckableRequirement.name].contains(rule)
  }

  /// Returns the remedy without the steps that other rows list.
  fileprivate func remedy(limitedTo steps: [String]) -> String {
    if steps == remedySteps { return remedy ?? "–" }
    if steps.isEmpty { return "covered by the other changes" }
    return "\(ImprovementWording.joined(steps)), in addition to the other changes"
  }

  /// Returns whether this finding has no remedy, or the remedies of `others` include all its steps.
  fileprivate func needsNoChange(beyond others: [Finding]) -> Bool {
    guard remedy != nil else { return true }
    return !remedySteps.isEmpty && Set(remedySteps).isSubset(of: others.flatMap(\.remedySteps))
  }
}
