import ClusterModel
import FaultTolerance
import Syntax

struct LeaderElectRenewNotGreaterThanJitteredRetry: Rule {
  static let about = RuleMetadata(
    name: "leader-elect-renew-not-greater-than-jittered-retry", category: .leaderElection,
    grades: [.refused],
    summary: "The renew deadline is not greater than the retry period plus jitter.",
    rationale: """
      With jitter, renewal attempts can be 1.2 retry periods apart. If the renew deadline is no \
      longer than that, one slow response loses the lease, so client-go rejects these values. Flag \
      validation does not catch this: the controller manager or scheduler starts, then exits when \
      leader election begins.
      """,
    remedy: "Set the renew deadline to five times the retry period (defaults: 10s and 2s).",
    sources: ["client-go tools/leaderelection/leaderelection.go NewLeaderElector, JitterFactor"],
    supersedes: [
      "leader-elect-too-few-renew-attempts", "leader-elect-overlap-possible",
      "etcd-election-vs-leader-lease",
    ],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleText.scheduler(
          "leader-elect-renew-deadline: 12s", "leader-elect-retry-period: ⟦10s⟧"), becomes: "2.4s"),
      .bad(
        ExampleText.scheduler("leader-elect-renew-deadline: ⟦2s⟧"),
        fixed: ExampleText.scheduler("leader-elect-renew-deadline: 10s")),
      .bad(ExampleText.apiServer("coordinated-leadership-retry-period: ⟦10s⟧"), becomes: "2s"),
      .good(ExampleText.apiServer("coordinated-leadership-retry-period: 9s")),
      .good(
        ExampleText.scheduler(
          "leader-elect-renew-deadline: 10s", "leader-elect-retry-period: 2s")),
      .good(
        ExampleText.scheduler(
          "leader-elect-renew-deadline: 12.000000001s", "leader-elect-retry-period: 10s")),
    ])

  /// Checks controller managers, schedulers, and API servers that set --coordinated-leadership-*.
  func violations(in view: ClusterView) -> [Violation] {
    (view.electingComponentsWithFlags + view.coordinatingAPIServers).compactMap(violation)
  }

  /// Reports a renew deadline of at most 1.2 retry periods, which client-go rejects. For
  /// kube-apiserver, the limit is one retry period.
  private func violation(of elector: ElectingComponent) -> Violation? {
    guard let renewDeadline = elector.election.renewDeadline.value,
      let retryPeriod = elector.election.retryPeriod.value,
      LeaseTimings.isTooShort(renewDeadline: renewDeadline, forRetryPeriod: retryPeriod)
    else { return nil }

    // kube-apiserver requires only that the deadline exceeds the retry period. client-go's stricter
    // limit, 1.2 times that period, applies to it only behind a feature gate.
    let isAPIServer = elector.invocation.component == .apiServer
    if isAPIServer, renewDeadline > retryPeriod { return nil }

    let limitAndEffect =
      isAPIServer
      ? "\(elector.describe(.retryPeriod)), so it will not start"
      : "1.2 times \(elector.describe(.retryPeriod)), so it exits when leader election begins"
    let message = "\(elector.describe(.renewDeadline)) is not greater than \(limitAndEffect)"
    // There is no location to report unless the user wrote one of the two durations.
    guard var violation = elector.violation([.retryPeriod, .renewDeadline], message) else {
      return nil
    }

    let lowerBound = GoDuration.format(LeaseTimings.jittered(retryPeriod))
    violation.notes = [
      "with this retry period, client-go requires a renew deadline above \(lowerBound)"
    ]
    violation.failingInvocations = [elector.invocation]

    // A fix also sets the help, so the generic help applies only if there is no fix.
    elector.setFix(&violation, for: .renewDeadlineWithinRetry, safety: .safe)
    if violation.help == nil {
      violation.help = "raise \(elector.settingName(of: .renewDeadline)) above \(lowerBound)"
    }

    // If the other replicas agree on their durations, copying those replaces the fix above.
    violation.setFix(by: elector.fixCopyingReplicas)
    return violation
  }
}
