import ClusterModel
import FaultTolerance

struct LeaderElectFractionalLease: Rule {
  private static let refused = Grade.refused.only("the duration is less than 1s")

  static let about = RuleMetadata(
    name: "leader-elect-fractional-lease", category: .leaderElection,
    grades: [.warning.only("the fraction is truncated"), refused],
    summary: "The lease duration is not a whole number of seconds.",
    rationale: """
      A Lease object stores its duration in whole seconds, so standbys treat 15.9s as 15s. A \
      duration below one second is truncated to 0, which the API server rejects, so no replica \
      ever becomes leader.
      """,
    remedy: "Set the lease duration in whole seconds, at least 1s longer than the renew deadline.",
    sources: [
      "client-go tools/leaderelection/leaderelection.go tryAcquireOrRenew",
      "pkg/apis/coordination/validation/validation.go ValidateLeaseSpec",
    ],
    stopsComponent: true,
    fixRisk: "it changes how long a failover takes",
    examples: [
      .bad(ExampleText.scheduler("leader-elect-lease-duration: ⟦15900ms⟧"), becomes: "20000ms"),
      .bad(
        ExampleText.scheduler(
          "leader-elect-lease-duration: ⟦900ms⟧", "leader-elect-renew-deadline: 600ms",
          "leader-elect-retry-period: 100ms"), becomes: "5000ms"),
      .good(ExampleText.scheduler("leader-elect-lease-duration: 15000ms")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.electingComponentsWithFlags.compactMap(violation)
  }

  /// Reports a lease duration such as 15.5s. The lock stores whole seconds, and drops the fraction.
  private func violation(of elector: ElectingComponent) -> Violation? {
    // The default is a whole number, and leader-elect-nonpositive reports zero or less.
    guard case .stated(let lease, let span) = elector.election.lease, lease > 0 else { return nil }

    // Durations are in nanoseconds.
    let hasFraction = lease % LeaseTimings.second != 0
    guard hasFraction else { return nil }
    let storedSeconds = lease / LeaseTimings.second

    // Only a Lease rejects 0s. Other lock types store it, and standbys then take over at once.
    let lockType = ElectionLock.fact(ElectionLock.kindFlag, elector.invocation).value
    let isRefused = storedSeconds == 0 && lockType == "leases"
    let effect =
      if isRefused {
        "truncated to 0s, which the API server rejects, so no replica becomes leader"
      } else if storedSeconds == 0 {
        "truncated to 0s, so standbys treat the lease as already expired"
      } else {
        "truncated to \(storedSeconds)s, so standbys can take over early"
      }

    var violation = Violation(
      "\(elector.describe(.lease)) is \(effect)", of: elector.title([.lease]), at: span)
    violation.label = "not a whole number of seconds"
    violation.subject = elector.subject
    violation.timedComponents = elector.timedComponents
    if isRefused {
      violation.grade = Self.refused
      violation.failingInvocations = [elector.invocation]
    }

    // Correcting a rejected lease breaks nothing, but changing one that works alters failover time.
    elector.setFix(&violation, for: .fractionalLease, safety: isRefused ? .safe : .unsafe)
    return violation
  }
}
