import ClusterModel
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

  private static func kubeadm(_ lease: String) -> String {
    ExampleText.kubeadm(
      "scheduler:", "  extraArgs:", "    - name: leader-elect-lease-duration",
      "      value: \(lease)")
  }

  func violations(in view: ClusterView) -> [Violation] {
    (view.electingComponentsWithFlags + view.coordinatingAPIServers).compactMap(violation)
  }

  private func violation(of elector: ElectingComponent) -> Violation? {
    guard let lease = elector.election.lease.value,
      let renewDeadline = elector.election.renewDeadline.value,
      LeaseTimings.isTooShort(lease: lease, forRenewDeadline: renewDeadline),
      var violation = elector.violation(
        [.lease, .renewDeadline],
        "\(elector.describe(.lease)) is not greater than \(elector.describe(.renewDeadline)), so it "
          + "will not start")
    else { return nil }
    violation.failingInvocations = [elector.invocation]

    // Prefer a fix that keeps the user's lease. The correction is a fallback, which also applies
    // if the file has no place for the flags that the preferred fix adds.
    var choices: [[LeaderElection.Timing: Int64]] = []
    if let values = elector.valuesKeepingLease { choices.append(values) }
    choices.append(
      Self.correction(lease: lease, renewDeadline: renewDeadline, of: elector.election))
    violation.fixes = choices.compactMap { elector.fix(to: $0, safety: .safe) }
    violation.help =
      violation.fix?.title
      ?? "lower \(elector.settingName(of: .renewDeadline)) below the lease duration"

    // If the other replicas agree on their durations, copying those replaces both fixes.
    violation.setFix(by: elector.fixCopyingReplicas)
    return violation
  }

  /// Returns the values that the author most likely meant.
  private static func correction(lease: Int64, renewDeadline: Int64, of election: LeaderElection)
    -> [LeaderElection.Timing: Int64]
  {
    let standardLease = LeaderElection.Timing.lease.standard
    let retryPeriod = election.retryPeriod.value

    // Swap a 10s lease and a 15s renew deadline, if one retry fits between the two.
    let areDefaultsTransposed =
      lease == LeaderElection.Timing.renewDeadline.standard && renewDeadline == standardLease
    if areDefaultsTransposed, let retryPeriod, retryPeriod < renewDeadline - lease {
      return [.lease: renewDeadline, .renewDeadline: lease]
    }

    // A renew deadline of more than twice a normal lease is the likelier typo. Shorten it if five
    // retries still fit, as they do with the defaults.
    let shorterDeadline = LeaseRepair.renewDeadline(lease: lease)
    let isDeadlineTypo =
      election.lease.isStated && lease >= standardLease
      && renewDeadline > lease.saturatingMultiply(2)
    if isDeadlineTypo, let retryPeriod, retryPeriod <= shorterDeadline / 5 {
      return [.renewDeadline: shorterDeadline]
    }

    let longerLease = LeaseRepair.lease(renewDeadline: renewDeadline, retryPeriod: retryPeriod ?? 0)
    guard let longerLease else { return [:] }
    return [.lease: longerLease]
  }
}
