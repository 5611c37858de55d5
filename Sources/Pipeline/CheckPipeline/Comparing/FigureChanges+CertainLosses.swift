internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// The regressions of a cluster whose fault tolerance is unknown, and which therefore has no figures.
extension FigureChanges {
  /// Adds the fact that a machine or a failure domain has become a single point of failure, whatever is
  /// unknown. A change that only supplies a fact, and so reveals an old weakness, adds none.
  static func addingCertainLosses(
    to facts: [DiffReport.Fact], from base: Assessment, to head: Assessment
  ) -> [DiffReport.Fact] {
    func listsSinglePoints(_ fact: DiffReport.Fact) -> Bool {
      fact.metric == .singlePointsOfFailure && fact.service == .controlPlane
    }
    // The figures of a supposed topology may show the loss already.
    if facts.contains(where: { listsSinglePoints($0) && $0.direction == .worse }) { return facts }

    let before = base.withoutStartupFailures
    let after = head.withoutStartupFailures
    let old = before.singlePointsOfFailure(of: .controlPlane)
    let new = after.singlePointsOfFailure(of: .controlPlane)
    guard before.status(of: .controlPlane).reason != nil, after.standing == .fatal else {
      return facts
    }

    let gained = new.certain.map(\.failureClass).uniqued.filter { failureClass in
      new.certain.count { $0.failureClass == failureClass }
        > old.certain.count { $0.failureClass == failureClass }
    }
    let isLoss =
      suppliesFact(from: before, to: after)
      ? gained.contains { hasFewerReplicas($0, in: after, than: before) }
      : gained.contains { wasPlaced($0, in: before, as: after) }
    guard isLoss else { return facts }

    let loss = DiffReport.Fact(
      .singlePointsOfFailure, subject: "single points of failure", service: .controlPlane,
      before: ClusterFigures.value(of: old), after: ClusterFigures.value(of: new),
      direction: .worse)
    return facts.filter { !listsSinglePoints($0) } + [loss]
  }

  /// Returns whether a fact that was missing or assumed no longer is.
  private static func suppliesFact(from before: Assessment, to after: Assessment) -> Bool {
    before.unknowns.contains { old in
      !after.unknowns.contains { $0.about == old.about && $0.fact == old.fact }
    }
  }

  /// Returns whether a component has lost replicas, which no supplied fact explains.
  private static func hasFewerReplicas(
    _ failureClass: FailureClass, in after: Assessment, than before: Assessment
  ) -> Bool {
    FailureClass.replicated.contains(failureClass)
      && after.elements(of: failureClass).count < before.elements(of: failureClass).count
  }

  /// Returns whether a class stands for machines, or for failure domains that were as well known before.
  private static func wasPlaced(
    _ failureClass: FailureClass, in before: Assessment, as after: Assessment
  ) -> Bool {
    guard case .domain(let level) = failureClass else { return failureClass == .machine }

    return after.hasFatalDomain(at: level) && before.cluster.levels.contains(level)
      && before.unplaced(at: level).count <= after.unplaced(at: level).count
  }
}
