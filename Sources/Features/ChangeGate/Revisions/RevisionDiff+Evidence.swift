internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// The regressions in what haplan can see. After one, a later loss would go unnoticed.
extension RevisionDiff {
  /// Returns the losses of evidence in a cluster that both revisions have.
  func lossesOfEvidence(from old: ClusterFigures, to new: ClusterFigures, sharedHead: Assessment)
    -> [DiffReport.Fact]
  {
    let (before, after) = (old.described.cluster, new.described.cluster)
    // A running cluster and its config show different things.
    guard !base.isRunning(before), !comparesDesign(before, withRunning: after),
      Self.hasEvidenceToLose(before, becoming: after)
    else {
      return []
    }

    let losses = Self.lossesOfVerdict(from: (before, old), to: (after, new))
    guard losses.isEmpty else { return losses }
    return Self.unknownDomains(from: old.working, to: sharedHead.onceStarted ?? sharedHead)
  }

  /// Returns whether the user compares config with a running cluster. In a repository's history, a change that
  /// deletes the config and leaves saved output is not such a comparison.
  func comparesDesign(_ before: Cluster, withRunning after: Cluster) -> Bool {
    !base.isRunning(before) && head.isRunning(after) && (!base.isHistory || head.isCollected(after))
  }

  /// Returns the losses of evidence in a cluster that the head no longer has.
  func lossesOfRemoved(_ cluster: Cluster) -> [DiffReport.Fact] {
    var facts: [DiffReport.Fact] = []
    if let state = pairs.unread[ObjectIdentifier(cluster)] {
      facts.append(Self.lossOfCheck("cluster", becoming: state))
    }

    // Without the cluster, nothing checks its requirements any more.
    if cluster.stated.requirements != nil {
      facts.append(Self.lossOfCheck("cluster with requirements", becoming: "removed"))
    }
    return facts
  }

  private static func lossOfCheck(_ subject: String, becoming state: String) -> DiffReport.Fact {
    .init(
      .cluster, subject: subject, before: .init("checked"), after: .init(state), direction: .worse)
  }

  /// Returns whether it matters if less is known about a cluster. A single node has no redundancy to lose, but
  /// its clients are cut off if they keep using a VIP that is gone.
  private static func hasEvidenceToLose(_ before: Cluster, becoming after: Cluster) -> Bool {
    guard before.isControlPlaneComplete, before.controlPlaneNodes.count == 1,
      before.etcd.members.count <= 1
    else { return true }

    let endpoint = after.endpoint.map { HostName.addressKey($0.value) }
    return before.balancers.compactMap(\.vip).contains { HostName.addressKey($0.value) == endpoint }
  }

  /// Returns the fact that a verdict, or the load balancers behind it, can no longer be seen. The
  /// figures would hide that, because they only count what is known.
  private static func lossesOfVerdict(
    from old: (cluster: Cluster, figures: ClusterFigures),
    to new: (cluster: Cluster, figures: ClusterFigures)
  ) -> [DiffReport.Fact] {
    let removals = [removalOfNodes(from: old.cluster, to: new.cluster)].compactMap(\.self)
    if old.figures.hasVerdict, !new.figures.hasVerdict {
      return removals + [lossOfCheck("fault tolerance", becoming: "unknown")]
    }
    // Even without a verdict, it is a loss if too few nodes are left to count them.
    let hasLostCount = old.cluster.isControlPlaneComplete && !new.cluster.isControlPlaneComplete
    if hasLostCount, !removals.isEmpty { return removals }

    let counts = [old, new].map { $0.cluster.balancers.count { $0.kind != .nodeLocal } }
    let access = [old, new].map(\.figures.clientAccess)
    func fact(_ subject: String, _ values: [String]) -> DiffReport.Fact {
      .init(
        .balancersFound, subject: subject, before: .init(values[0]), after: .init(values[1]),
        direction: .worse)
    }
    if counts[0] > 0, new.figures.hasLostClientAccess(since: old.figures) {
      return [fact("how clients reach the API", access.map { "\($0)" })]
    }
    guard access[1] == .unknown, counts[1] < min(counts[0], 2) else { return [] }
    return [fact("load balancers and VIP holders found", counts.map { "\($0)" })]
  }

  /// Returns the fact that fewer control-plane nodes are found, unless none is.
  private static func removalOfNodes(from before: Cluster, to after: Cluster) -> DiffReport.Fact? {
    let old = before.controlPlaneNodes.map(\.name)
    let new = after.controlPlaneNodes.map(\.name)
    guard !new.isEmpty, new.count < old.count else { return nil }

    let subject =
      before.listsNodesOnlyAsBackends
      ? "backends of the load balancer" : "control-plane nodes found"
    return DiffReport.Fact(
      .nodesFound, subject: subject, before: .init(Words.few(old)), after: .init(Words.few(new)),
      direction: .worse)
  }

  /// Returns a fact for each failure-domain type whose tolerance was known, and no longer is.
  private static func unknownDomains(from before: Assessment, to after: Assessment) -> [DiffReport
    .Fact]
  {
    guard after.status(of: .controlPlane) == .works else { return [] }

    return before.cluster.levels.compactMap { level in
      guard let count = before.tolerance(against: .domain(level)).proven,
        after.tolerance(against: .domain(level)).proven == nil
      else { return nil }

      // Dropping every label also hides a failure domain that is a single point of failure.
      let hidesFatalDomain =
        !after.cluster.levels.contains(level) && before.hasFatalDomain(at: level)
      guard count > 0 || hidesFatalDomain else { return nil }

      return DiffReport.Fact(
        .cluster, subject: "\(Words.plural(DomainType(level).noun)) that can be lost",
        before: .init("\(count)"), after: .init("unknown"), direction: .worse)
    }
  }
}
