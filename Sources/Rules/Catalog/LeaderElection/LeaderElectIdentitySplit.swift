import ClusterModel

struct LeaderElectIdentitySplit: Rule {
  static let about = RuleMetadata(
    name: "leader-elect-identity-split", category: .leaderElection,
    grades: [.refused],
    summary: "Replicas of a component use different leader election locks.",
    rationale: """
      Each lock elects its own leader, so two controller managers or two schedulers are active at \
      once. They create and delete each other's objects and bind pods twice.
      """,
    remedy: """
      Set the same --leader-elect-resource-lock, --leader-elect-resource-name and \
      --leader-elect-resource-namespace on all replicas, or use the defaults.
      """,
    sources: [
      "client-go tools/leaderelection/resourcelock/interface.go",
      "k8s.io/component-base config/v1alpha1 RecommendedDefaultLeaderElectionConfiguration",
    ],
    fixRisk: "it assumes that the most common value is the intended one",
    examples: [
      .bad(
        ExampleText.nodes(
          "controllerManager", "leader-elect-resource-name: kube-controller-manager",
          "leader-elect-resource-name: ⟦kcm⟧"), becomes: "kube-controller-manager"),
      .bad(
        ExampleText.nodes(
          "scheduler", "profiling: false", "leader-elect-resource-namespace: ⟦default⟧"),
        becomes: "kube-system"),
      .good(
        ExampleText.nodes(
          "scheduler", "profiling: false", "leader-elect-resource-namespace: kube-system",
          "profiling: false")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    [view.cluster.controllerManagers, view.cluster.schedulers].flatMap { electors in
      ElectionLock.flags.compactMap { violation($0, electors, view) }
    }
  }

  /// Reports replicas that take part in the election but differ in `flag`, one of the lock's flags.
  private func violation(
    _ flag: String, _ electors: [ControllerInstance], _ view: ClusterView
  ) -> Violation? {
    let isSet = electors.contains { $0.invocation.flag(flag) != nil }
    guard isSet, let component = electors.first?.invocation.component else { return nil }

    let standard = ElectionLock.standard(flag, component)
    let replicas = electors.map { elector -> ReplicaFlag? in
      guard view.election(of: elector.invocation).elect.value == true else { return nil }
      return ReplicaFlag(
        name: elector.name, invocation: elector.invocation, flag: flag,
        fact: ElectionLock.fact(flag, elector.invocation))
    }
    guard let drift = ReplicaDrift(replicas, preferring: standard) else { return nil }

    var violation = Violation(
      "\(ElectionLock.title(flag)) is \(drift.other.text) on \(drift.other.name) but "
        + "\(drift.usual.text) on \(drift.usual.name), so two leaders are active at once",
      of: component.program, at: drift.span)
    violation.related = drift.related { "\(ElectionLock.title(flag)) \($0)" }
    violation.help = "set the same --\(flag) on all replicas"
    violation.fix = drift.fix(to: drift.usual.text)
    return violation
  }
}
