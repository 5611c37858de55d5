internal import ClusterModel
internal import FaultTolerance
internal import Reporting
internal import Syntax

/// The regressions in what haplan can see. After one, a later loss would go unnoticed.
extension Comparison {
  static func lossOfCheck(_ subject: String, becoming state: String) -> DiffReport.Fact {
    .init(
      .cluster, subject: subject, before: .init("checked"), after: .init(state), direction: .worse)
  }

  /// Returns whether it matters if less is known about a cluster. A single node has no redundancy to lose, but
  /// its clients are cut off if they keep using a VIP that is gone.
  static func hasEvidenceToLose(_ before: Cluster, becoming after: Cluster) -> Bool {
    guard before.isControlPlaneComplete, before.controlPlaneNodes.count == 1,
      before.etcd.members.count <= 1
    else { return true }

    let endpoint = after.endpoint.map { HostName.addressKey($0.value) }
    return before.balancers.compactMap(\.vip).contains { HostName.addressKey($0.value) == endpoint }
  }

  /// Returns the fact that a verdict, or the load balancers behind it, can no longer be seen. The
  /// figures would hide that, because they only count what is known.
  static func lossesOfEvidence(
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

  /// Returns whether the verdict, or the tolerance for a failure-domain type, is no longer known.
  static func hasNewUnknown(
    from old: (cluster: Cluster, figures: ClusterFigures), to new: ClusterFigures
  ) -> Bool {
    if old.figures.hasVerdict, !new.hasVerdict { return true }
    return old.cluster.levels.contains { level in
      old.figures.working.tolerance(against: .domain(level)).proven != nil
        && new.working.tolerance(against: .domain(level)).proven == nil
    }
  }

  /// Withdraws the improvement of a figure that counts only the known failure domains.
  static func withoutGain(_ fact: DiffReport.Fact) -> DiffReport.Fact {
    let isTotal = [.singlePointsOfFailure, .downtimeMinutesPerYear].contains(fact.metric)
    guard isTotal, fact.direction == .better else { return fact }

    var fact = fact
    fact.direction = .changed
    fact.after = DiffReport.Value(fact.after.text, spoken: fact.after.spoken)
    return fact
  }

  /// Returns a fact for each failure-domain type whose tolerance was known, and no longer is.
  static func unknownDomains(
    from old: (cluster: Cluster, figures: ClusterFigures),
    to new: (cluster: Cluster, figures: ClusterFigures)
  ) -> [DiffReport.Fact] {
    let before = old.figures.working
    let after = new.figures.working
    guard after.status(of: .controlPlane) == .works else { return [] }

    return old.cluster.levels.compactMap { level in
      guard let count = before.tolerance(against: .domain(level)).proven,
        after.tolerance(against: .domain(level)).proven == nil
      else { return nil }

      let isLost: Bool
      if new.cluster.levels.contains(level) {
        // Load balancers that the input shows for the first time were never known to be spread.
        isLost = count > 0 && new.figures.clientAccess <= old.figures.clientAccess
      } else {
        isLost = count > 0 || before.hasFatalDomain(at: level)
      }
      guard isLost else { return nil }

      return DiffReport.Fact(
        .cluster, subject: "\(Words.plural(DomainType(level).noun)) that can be lost",
        before: .init("\(count)"), after: .init("unknown"), direction: .worse)
    }
  }
}
