import ClusterModel
import FaultTolerance
import Syntax

struct LeaderElectOverlapPossible: Rule {
  private static let zeroMarginGrade = Grade.warningInProd.only("the margin is zero")

  static let about = RuleMetadata(
    name: "leader-elect-overlap-possible", category: .leaderElection,
    grades: [.weakness.only("the margin is negative"), zeroMarginGrade],
    summary: "The lease timings allow a standby to take over while the old leader is still active.",
    rationale: """
      After its last renewal, a leader can take up to the renew deadline plus the retry period to \
      detect that it has lost the lease. A standby can take over after the lease duration, \
      truncated to whole seconds. Unless the lease duration is longer, two replicas can briefly be \
      active at once. client-go has no fencing to block the old leader's writes.
      """,
    remedy: """
      Keep the lease duration, in whole seconds, greater than the renew deadline plus the retry \
      period. The defaults of 15s, 10s and 2s leave a 3s margin. kube-scheduler also tries to \
      release its lease before it exits, which can take another half of the renew deadline.
      """,
    sources: [
      "client-go tools/leaderelection/leaderelection.go renew, tryAcquireOrRenew",
      "client-go tools/leaderelection package comment: no fencing",
    ],
    fixRisk: "it changes how long a failover takes",
    examples: [
      .bad(
        ExampleText.controllerManager(
          "leader-elect-lease-duration: ⟦12s⟧", "leader-elect-renew-deadline: 11s"), becomes: "20s"),
      .bad(
        ExampleText.controllerManager(
          "leader-elect-lease-duration: ⟦15s⟧", "leader-elect-renew-deadline: 12s",
          "leader-elect-retry-period: 3s")),
      .good(ExampleText.controllerManager("leader-elect-lease-duration: 13s")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.electingComponentsWithFlags.compactMap(violation)
  }

  /// Reports timings that let a standby take over before the old leader stops. The leader can stay
  /// active for the renew deadline plus one retry period, so 14s plus 2s exceeds a 15s lease by 1s.
  private func violation(of elector: ElectingComponent) -> Violation? {
    guard let timings = elector.election.timings else { return nil }

    // Leaders cannot overlap if none is elected. client-go rejects a duration that is not positive,
    // and the API server rejects a lease that is truncated to 0s.
    let shortestDuration = min(timings.lease, timings.renewDeadline, timings.retryPeriod)
    guard shortestDuration > 0, timings.storedLease > 0 else { return nil }

    // The margin is the time from the old leader's last action to the earliest takeover: the lease
    // in whole seconds, minus the renew deadline and the retry period.
    let margin = timings.overlapMargin
    guard margin <= 0 else { return nil }

    let message: String
    if margin == 0 {
      message =
        "the lease timings leave no margin between the old leader stopping and a standby "
        + "taking over"
    } else {
      // This negates the margin without overflowing.
      let overlap = GoDuration.format(Int64(0).saturatingSubtract(margin))
      message = "the old leader can stay active for \(overlap) after a standby takes over"
    }
    // There is no location to report unless the user wrote one of the durations.
    guard var violation = elector.violation(LeaderElection.Timing.allCases, message) else {
      return nil
    }

    if margin == 0 { violation.grade = Self.zeroMarginGrade }
    violation.notes = [
      "the margin is lease \(GoDuration.format(timings.storedLease)) − "
        + "\(elector.describe(.renewDeadline)) − \(elector.describe(.retryPeriod)) = "
        + GoDuration.format(margin)
    ]
    elector.setFix(&violation, for: .overlap, safety: .unsafe)
    return violation
  }
}
