import ClusterModel
import FaultTolerance
import Syntax

struct LeaderElectLeaseNotGreaterThanRenew: Rule {
  static let about = RuleMetadata(
    name: "leader-elect-lease-not-greater-than-renew", category: .leaderElection,
    grades: [.refused],
    summary: "The lease duration is not greater than the renew deadline.",
    rationale: """
      A leader that keeps retrying until its lease expires could still be active when a standby \
      takes over, so client-go rejects these values. The controller manager or scheduler exits at \
      startup, and nothing is reconciled or scheduled. kube-apiserver checks its \
      --coordinated-leadership timings in the same way.
      """,
    remedy: """
      Set the lease duration to about 1.5 times the renew deadline, in whole seconds (defaults: 15s \
      and 10s).
      """,
    sources: [
      "client-go tools/leaderelection/leaderelection.go NewLeaderElector",
      "component-base config/validation/validation.go ValidateLeaderElectionConfiguration",
    ],
    supersedes: [
      "leader-elect-fractional-lease", "leader-elect-overlap-possible",
      "etcd-election-vs-leader-lease",
    ],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleText.controllerManager(
          "leader-elect-lease-duration: ⟦10s⟧", "leader-elect-renew-deadline: 10s"), becomes: "15s"),
      .bad(
        ExampleText.scheduler("leader-elect-lease-duration: ⟦8s⟧"),
        fixed: ExampleText.scheduler(
          "leader-elect-lease-duration: 8s", "leader-elect-renew-deadline: 5s",
          "leader-elect-retry-period: 1s")),
      .bad(ExampleText.apiServer("coordinated-leadership-lease-duration: ⟦5s⟧"), becomes: "15s"),
      .bad(kubeadm("⟦5s⟧"), file: "kubeadm.yaml", becomes: "15s"),
      .bad(
        ExampleText.scheduler(
          "leader-elect-lease-duration: ⟦10s⟧", "leader-elect-renew-deadline: 15s"),
        fixed: ExampleText.scheduler(
          "leader-elect-lease-duration: 15s", "leader-elect-renew-deadline: 10s")),
      .good(
        ExampleText.controllerManager(
          "leader-elect-lease-duration: 15s", "leader-elect-renew-deadline: 10s")),
      .good(
        ExampleText.controllerManager(
          "leader-elect-lease-duration: 11s", "leader-elect-renew-deadline: 10s")),
      .good(
        ExampleText.controllerManager("leader-elect: false", "leader-elect-lease-duration: 8s")),
    ])

  /// Returns an example kubeadm config that sets the scheduler's lease duration.
  private static func kubeadm(_ lease: String) -> String {
    ExampleText.kubeadm(
      "scheduler:", "  extraArgs:", "    - name: leader-elect-lease-duration",
      "      value: \(lease)")
  }

  /// Checks controller managers, schedulers, and API servers that set --coordinated-leadership-*.
  func violations(in view: ClusterView) -> [Violation] {
    (view.electingComponentsWithFlags + view.coordinatingAPIServers).compactMap(violation)
  }

  /// Reports a lease duration that does not exceed the renew deadline, which client-go rejects.
  private func violation(of elector: ElectingComponent) -> Violation? {
    guard let lease = elector.election.lease.value,
      let renewDeadline = elector.election.renewDeadline.value,
      LeaseTimings.isTooShort(lease: lease, forRenewDeadline: renewDeadline)
    else { return nil }

    let message =
      "\(elector.describe(.lease)) is not greater than \(elector.describe(.renewDeadline)), so it "
      + "will not start"
    // There is no location to report unless the user wrote one of the two durations.
    guard var violation = elector.violation([.lease, .renewDeadline], message) else { return nil }
    violation.failingInvocations = [elector.invocation]

    violation.fixes = fixes(for: elector)
    violation.help =
      violation.fix?.title
      ?? "lower \(elector.settingName(of: .renewDeadline)) below the lease duration"
    return violation
  }

  /// Returns the fixes, best first. The durations that all other replicas use win over new ones.
  private func fixes(for elector: ElectingComponent) -> [Fix] {
    if let copy = elector.fixCopyingReplicas { return [copy] }

    let fault = LeaseFault.leaseWithinRenewDeadline(stated: elector.statedDurations)
    return elector.fixes(for: fault, safety: .safe)
  }
}
