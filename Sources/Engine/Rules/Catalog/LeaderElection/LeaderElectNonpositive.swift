import ClusterModel
import FaultTolerance
import Syntax

struct LeaderElectNonpositive: Rule {
  static let about = RuleMetadata(
    name: "leader-elect-nonpositive", category: .leaderElection, grades: [.refused],
    summary: "A leader election duration is zero or negative.",
    rationale: """
      client-go requires a positive lease duration, renew deadline and retry period; zero does not \
      select the default. The controller manager or scheduler exits at startup, and nothing is \
      reconciled or scheduled.
      """,
    remedy: "Set a positive duration, or remove the flag to use its default (15s, 10s or 2s).",
    sources: [
      "client-go tools/leaderelection/leaderelection.go NewLeaderElector",
      "component-base config/validation/validation.go ValidateLeaderElectionConfiguration",
    ],
    supersedes: [
      "etcd-election-vs-leader-lease", "leader-elect-fractional-lease",
      "leader-elect-lease-not-greater-than-renew", "leader-elect-overlap-possible",
      "leader-elect-renew-not-greater-than-jittered-retry", "leader-elect-too-few-renew-attempts",
    ],
    stopsComponent: true,
    examples: [
      .bad(ExampleText.controllerManager("leader-elect-retry-period: ⟦0s⟧"), becomes: "2s"),
      .bad(
        ExampleText.controllerManager(
          "leader-elect-lease-duration: ⟦0s⟧", "leader-elect-renew-deadline: 40s"), becomes: "60s"),
      .good(ExampleText.controllerManager("leader-elect-retry-period: 1s")),
      .good(ExampleText.controllerManager("leader-elect: false", "leader-elect-retry-period: 0s")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.electingComponentsWithFlags.compactMap(violation)
  }

  /// Reports all of a component's durations that are zero or negative in one violation.
  private func violation(of elector: ElectingComponent) -> Violation? {
    let nonpositiveTimings = LeaderElection.Timing.allCases.filter { timing in
      guard let duration = elector.election.duration(timing).value else { return false }
      return LeaseTimings.isTooShort(duration)
    }
    if nonpositiveTimings.isEmpty { return nil }

    let descriptions = Words.listed(nonpositiveTimings.map(elector.describe))
    let verb = nonpositiveTimings.count == 1 ? "is" : "are"
    let message = "\(descriptions) \(verb) not positive, so it will not start"
    // There is no location to report unless the user wrote one of these durations.
    guard var violation = elector.violation(nonpositiveTimings, message) else { return nil }

    violation.label = "must be greater than 0"
    violation.help = "set a positive duration, or remove the flag to use the default"
    elector.setFix(&violation, for: .nonpositiveDuration, safety: .safe)
    violation.failingInvocations = [elector.invocation]
    return violation
  }
}
