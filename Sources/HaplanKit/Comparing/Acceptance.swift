internal import ClusterModel
internal import Reporting
internal import Rules
internal import Settings
internal import Syntax
internal import SystemCalls

/// Decides which regressions of one cluster the change itself accepts. A suppression that was
/// already there accepts nothing new: otherwise one comment would disable `diff` for good.
struct Acceptance {
  /// The findings that the change introduces and suppresses.
  let findings: [Finding]
  /// Whether the change adds a `# haplan: ignore[regression]` comment for the cluster.
  let acceptsAllRegressions: Bool
  /// The reasons that the new suppressions give.
  let reasons: [String]

  init(base: Comparison.Side, _ before: Cluster?, head: Comparison.Side, _ after: Cluster?) {
    let known = (base.report.findings + base.report.suppressed.map(\.finding))
      .filter { $0.cluster != nil && $0.cluster == before?.name }
    let suppressed = head.report.suppressed.filter { finding, _, _ in
      finding.cluster != nil && finding.cluster == after?.name
        && !known.contains { $0.rule == finding.rule && $0.message == finding.message }
    }
    findings = suppressed.map(\.finding)
    // A removed cluster has no files left, so the comment goes into a .haplan.yaml.
    let old = Self.comments(base, after == nil ? nil : before)
    let new = before == nil ? [:] : Self.comments(head, after).filter { old[$0.key] == nil }
    acceptsAllRegressions = !new.isEmpty
    reasons = (suppressed.map(\.reason) + new.values.sorted()).filter { !$0.isEmpty }.uniqued
  }

  /// Returns the facts, with the accepted regressions marked.
  func marking(_ facts: [DiffReport.Fact]) -> [DiffReport.Fact] {
    facts.map { fact in
      var fact = fact
      fact.isAccepted =
        fact.direction == .worse
        && (acceptsAllRegressions || findings.contains { explains($0, fact) })
      return fact
    }
  }

  private func explains(_ finding: Finding, _ fact: DiffReport.Fact) -> Bool {
    func explains(lossOf failureClass: FailureClass) -> Bool {
      OutageCause.canExplain(finding.rule, lossOf: failureClass)
        || finding.rule == OutageCause.fallbackRule || finding.rule == Catalog.unmetRequirement.name
    }
    switch fact.metric {
    case .tolerance, .domains:
      let failureClass = fact.failureClass ?? .machine
      // A finding about failure domains does not explain a smaller but still redundant cluster.
      let isRedundant = fact.metric == .tolerance && fact.after.number != 0
      return isRedundant
        ? finding.rule == Catalog.unmetRequirement.name
          || OutageCause.canExplain(finding.rule, lossOf: .node)
        : explains(lossOf: failureClass)
    case .etcdTolerates:
      return finding.category == .quorum || finding.rule == Catalog.unmetRequirement.name
    // These follow from the tolerances, each of which needs its own explanation.
    case .singlePointsOfFailure, .downtimeMinutesPerYear: return explains(lossOf: .domain(""))
    case .status, .missing: return finding.severity == .error
    case .latestSeconds:
      return [.leaderElection, .etcdTiming, .requirements].contains(finding.category)
    case .voters, .nodesFound, .membersFound, .balancersFound, .memberZone, .cluster, .profile,
      .unreadKey,
      .requirement, .limit:
      return false
    }
  }

  /// Returns the reason of each `ignore[regression]` comment, by its text, in a cluster's files and
  /// configs. Without a cluster, all configs are searched.
  private static func comments(_ side: Comparison.Side, _ cluster: Cluster?) -> [String: String] {
    let applied =
      cluster.map { side.settings.policies(for: $0).map(\.configuration) }
      ?? Array(side.reading.configurations.values).uniqued(by: \.path)
    let configurations = applied.map { SourceFile(id: FileID(0), path: $0.path, bytes: $0.bytes) }
    var comments: [String: String] = [:]
    for file in (cluster?.files ?? []).compactMap(side.reading.file) + configurations {
      for suppression in SuppressionScan.suppressions(in: file)
      where suppression.names.contains(where: { $0.rule == Suppression.regression })
        && !suppression.isExpired(today: { CalendarDay(daysSince1970: System.daysSince1970) })
      {
        comments[file.text(suppression.span)] = suppression.reason
      }
    }
    return comments
  }
}
