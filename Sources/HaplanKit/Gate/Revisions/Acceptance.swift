internal import ClusterModel
internal import Reporting
internal import Rules
internal import Settings
internal import Syntax
internal import SystemCalls

/// Decides which regressions of one cluster the change itself accepts. A suppression that was
/// already there accepts nothing new: otherwise one comment would disable `diff` for good.
struct Acceptance {
  /// The reasons in the `# haplan: ignore[regression]` comments that the change adds for the cluster.
  let generalReasons: [String]
  /// Whether there is such a comment.
  var acceptsAllRegressions: Bool { !generalReasons.isEmpty }
  /// The wordings of the comments and annotations that the change adds or rewords.
  private let newComments: Set<String>
  private let oldBaseline: Set<String>

  /// With neither `before` nor `after`, the acceptance is that of the findings outside the clusters.
  init(base: RevisionDiff.Side, _ before: Cluster?, head: RevisionDiff.Side, _ after: Cluster?) {
    let isAdded = before == nil && after != nil
    let isOutside = before == nil && after == nil
    // A removed cluster has no files left, so the comment goes into a .haplan.yaml.
    let keptCluster = after == nil ? nil : before
    var old = isAdded ? [] : Self.comments(base, keptCluster, inAllFiles: isOutside)

    // Each old comment cancels one with the same wording, so a second copy counts as new.
    var new: [(rule: String, wording: String, reason: String)] = []
    for comment in Self.comments(head, after, inAllFiles: isOutside) {
      if let index = old.firstIndex(where: { $0.wording == comment.wording }) {
        old.remove(at: index)
      } else {
        new.append(comment)
      }
    }

    newComments = Set(new.map(\.wording))
    generalReasons =
      before == nil ? [] : new.filter { $0.rule == Suppression.regression }.map(\.reason).sorted()
    oldBaseline = head.oldBaseline
  }

  /// Returns whether the change adds or rewords the comment or baseline entry that hides a finding.
  func addsSuppression(of suppressed: SuppressedFinding) -> Bool {
    suppressed.isInSource
      ? newComments.contains(suppressed.wording) : !oldBaseline.contains(suppressed.wording)
  }

  /// Returns the facts with the accepted regressions marked, given the findings that were accepted.
  func marking(_ facts: [DiffReport.Fact], findings: [Finding]) -> [DiffReport.Fact] {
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
      // One failure domain that is a single point of failure does not explain a machine that is one.
      if finding.rule == OutageCause.fallbackRule, finding.risk.type != FailureClass.machine.name {
        guard case .domain = failureClass else { return false }
      }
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
    case .status, .missing: return finding.accountsForOutage
    case .latestSeconds:
      return [.leaderElection, .etcdTiming].contains(finding.category)
        || finding.risk.type == Risk.slowTakeover.type
    case .voters, .nodesFound, .membersFound, .membersReplaced, .balancersFound, .memberZone,
      .cluster, .profile,
      .unreadKey, .rules,
      .requirement, .limit:
      return false
    }
  }

  /// Returns each name in the valid suppressions of a cluster's files and configs. Without a cluster,
  /// all configs are searched.
  private static func comments(_ side: RevisionDiff.Side, _ cluster: Cluster?, inAllFiles: Bool)
    -> [(rule: String, wording: String, reason: String)]
  {
    let applied =
      cluster.map { side.settings.policies(for: $0).map(\.configuration) }
      ?? Array(side.reading.configurations.values).uniqued(by: \.path)
    let configurations = applied.map { SourceFile(id: FileID(0), path: $0.path, bytes: $0.bytes) }
    let files =
      inAllFiles
      ? side.reading.files : (cluster.map(side.files) ?? []).compactMap(side.reading.file)
    // Each rendering of a template repeats its comments.
    return (files.filter { $0.origin == nil } + configurations)
      .flatMap(SuppressionScan.suppressions)
      .filter { !$0.isExpired(today: { CalendarDay(daysSince1970: System.daysSince1970) }) }
      .flatMap { suppression in
        suppression.names.map { ($0.rule, suppression.wording(of: $0), suppression.reason) }
      }
  }
}
