internal import CheckPipeline
internal import ClusterModel
internal import ProjectConfig
internal import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// Decides which regressions of one cluster the change itself accepts. A suppression that was
/// already there accepts nothing new: otherwise one comment would disable `diff` for good.
struct Acceptance {
  /// One name in a valid suppression.
  struct Comment {
    let suppression: Suppression
    let wording: String
    let isAboutRegression: Bool
    /// The text after `cluster=`, if there is any.
    let cluster: String?
    let path: String

    /// Returns whether the comment can accept a loss of this cluster. One of the `shared` wordings, on which
    /// several clusters would rely, has to name it.
    func covers(_ name: ClusterName?, shared: Set<String>) -> Bool {
      guard let cluster else { return !shared.contains(wording) }
      return name.map { SuppressionSubject.isName(cluster, of: $0) } ?? false
    }
  }

  /// The reasons in the `# haplan: ignore[regression]` comments that the change adds for the cluster.
  let generalReasons: [String]
  /// Whether there is such a comment.
  var acceptsAllRegressions: Bool { !generalReasons.isEmpty }
  /// The comments and annotations that the change adds or rewords.
  let newComments: [Comment]
  private let oldBaseline: Set<String>

  /// With neither `before` nor `after`, the acceptance is that of the findings outside the clusters.
  init(base: RevisionDiff.Side, _ before: Cluster?, head: RevisionDiff.Side, _ after: Cluster?) {
    let isAdded = before == nil && after != nil
    let isOutside = before == nil && after == nil
    // A file that the head no longer uses for the cluster can hold the comment too.
    let paths = (before.map(base.paths) ?? []) + (after.map(head.paths) ?? [])
    func comments(in side: RevisionDiff.Side, of cluster: Cluster?) -> [Comment] {
      let files = isOutside ? side.reading.files : paths.uniqued.compactMap(side.file)
      return Self.comments(in: files + side.configurationFiles(of: cluster))
    }

    // A removed cluster has no config of its own, so any `.haplan.yaml` can hold the comment.
    let old = isAdded ? [] : comments(in: base, of: after == nil ? nil : before)
    let new = Self.subtracting(old, from: comments(in: head, of: after)).filter {
      isOutside || $0.covers((after ?? before)?.identity, shared: head.sharedComments)
    }
    newComments = new
    generalReasons =
      before == nil ? [] : new.filter(\.isAboutRegression).map(\.suppression.reason).sorted()
    oldBaseline = head.oldBaseline
  }

  /// Returns whether the change adds or rewords the comment or baseline entry that hides a finding.
  func addsSuppression(of suppressed: SuppressedFinding) -> Bool {
    suppressed.isInSource
      ? newComments.contains { $0.wording == suppressed.wording }
      : !oldBaseline.contains(suppressed.wording)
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

  /// Returns the `# haplan: ignore[regression]` comments that a change adds to these files.
  static func addedRegressionComments(from old: [SourceFile], to new: [SourceFile]) -> [Comment] {
    subtracting(comments(in: old), from: comments(in: new)).filter(\.isAboutRegression)
  }

  /// Each old comment cancels one with the same wording, so a second copy counts as new.
  private static func subtracting(_ old: [Comment], from new: [Comment]) -> [Comment] {
    var remaining = old.map(\.wording)
    return new.filter { comment in
      guard let index = remaining.firstIndex(of: comment.wording) else { return true }
      remaining.remove(at: index)
      return false
    }
  }

  private static func comments(in files: [SourceFile]) -> [Comment] {
    // Each rendering of a template repeats its comments.
    files.filter { $0.origin == nil }.flatMap { file in
      let suppressions = SuppressionScan.suppressions(in: file).filter {
        !$0.isExpired(today: { CalendarDay(daysSince1970: System.daysSince1970) })
      }
      return suppressions.flatMap { suppression in
        suppression.names.map { name in
          Comment(
            suppression: suppression, wording: suppression.wording(of: name),
            isAboutRegression: name.rule == Suppression.regression, cluster: name.cluster,
            path: file.path)
        }
      }
    }
  }
}

extension RevisionDiff.Side {
  /// Returns the `.haplan.yaml` files that apply to a cluster, or all of them.
  func configurationFiles(of cluster: Cluster? = nil) -> [SourceFile] {
    let applied =
      cluster.map { settings.policies(for: $0).map(\.configuration) }
      ?? Array(reading.configurations.values).uniqued(by: \.path)
    return applied.map { SourceFile(id: FileID(0), path: $0.path, bytes: $0.bytes) }
  }
}
