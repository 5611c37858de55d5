import ClusterModel
import FaultTolerance
import Syntax

struct LeaderElectTooFewRenewAttempts: Rule {
  private static let fewAttemptsGrade = Grade(
    "3 or 4 attempts", lab: nil, standard: nil, prod: .note)

  static let about = RuleMetadata(
    name: "leader-elect-too-few-renew-attempts", category: .leaderElection,
    grades: [.warningExceptInLab.only("fewer than 3 attempts"), fewAttemptsGrade],
    summary: "The renew deadline allows too few attempts to renew the lease.",
    rationale: """
      A leader exits if it cannot renew its lease before the deadline. With few attempts, a brief \
      API server or etcd stall restarts the controller manager or scheduler, and the standby that \
      takes over has to rebuild its caches.
      """,
    remedy: "Set the renew deadline to five times the retry period (defaults: 10s and 2s).",
    sources: [
      "client-go tools/leaderelection/leaderelection.go renew",
      "openshift/hypershift#6529: leases lost with 12s and 3s",
    ],
    fixRisk: "it makes every replica send lease requests more often",
    examples: [
      .bad(ExampleText.controllerManager("leader-elect-retry-period: ⟦4s⟧"), becomes: "2s"),
      .good(
        ExampleText.controllerManager(
          "leader-elect-renew-deadline: 10s", "leader-elect-retry-period: 2s")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.electingComponentsWithFlags.compactMap(violation)
  }

  /// Reports a renew deadline that allows fewer attempts than the defaults, which allow five: a
  /// deadline of 10s with a retry period of 2s.
  private func violation(of elector: ElectingComponent) -> Violation? {
    // leader-elect-nonpositive reports a deadline of zero or less.
    guard let renewDeadline = elector.election.renewDeadline.value, renewDeadline > 0,
      let retryPeriod = elector.election.retryPeriod.value
    else { return nil }

    // The deadline is positive, so this also rules out a retry period of zero or less.
    let allowsFewerThanFiveAttempts = renewDeadline < retryPeriod.saturatingMultiply(5)
    guard allowsFewerThanFiveAttempts else { return nil }

    let attempts = renewDeadline / retryPeriod
    let periods = Words.counted(Int(attempts), "retry period")
    let message =
      "\(elector.describe(.renewDeadline)) allows only \(periods) of "
      + "\(GoDuration.format(retryPeriod)), so a brief stall can lose the lease"
    // There is no location to report unless the user wrote one of the two durations.
    guard var violation = elector.violation([.retryPeriod, .renewDeadline], message) else {
      return nil
    }

    let allowsFewerThanThreeAttempts = renewDeadline < retryPeriod.saturatingMultiply(3)
    // `nil` selects the rule's default grade, which is the more severe one.
    violation.grade = allowsFewerThanThreeAttempts ? nil : Self.fewAttemptsGrade
    violation.notes = [
      "if the API server hangs, only two attempts fit, because each waits half the renew deadline"
    ]
    elector.setFix(&violation, for: .fewAttempts, safety: .unsafe)
    return violation
  }
}
