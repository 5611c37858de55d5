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
    var violations: [Violation] = []
    for replicas in [view.cluster.controllerManagers, view.cluster.schedulers] {
      violations += ElectionLock.flags.compactMap { lockFlag in
        violation(for: lockFlag, among: replicas, view)
      }
    }
    return violations
  }

  /// Reports replicas of one component that take part in the election but differ in `flag`, which
  /// sets the lock's type, name or namespace.
  private func violation(
    for flag: String, among replicas: [ControllerInstance], _ view: ClusterView
  ) -> Violation? {
    // Replicas that all use the default cannot differ.
    let isSetOnAnyReplica = replicas.contains { $0.invocation.flag(flag) != nil }
    guard isSetOnAnyReplica, let component = replicas.first?.invocation.component else {
      return nil
    }

    // A replica without leader election takes no lock.
    let candidates = replicas.filter { view.election(of: $0.invocation).elect.value == true }
    let lockFlags = candidates.map { candidate in
      ReplicaFlag(
        name: candidate.name, invocation: candidate.invocation, flag: flag,
        fact: ElectionLock.fact(flag, candidate.invocation))
    }

    // There is no drift if all known values agree. Otherwise `drift.usual` is a replica with the
    // most common value (the default wins a tie), and `drift.other` is one with a different value.
    let defaultValue = ElectionLock.standard(flag, component)
    guard let drift = ReplicaDrift(lockFlags, preferring: defaultValue) else { return nil }

    let settingName = ElectionLock.title(flag)
    var violation = Violation(
      "\(settingName) is \(drift.other.text) on \(drift.other.name) but "
        + "\(drift.usual.text) on \(drift.usual.name), so two leaders are active at once",
      of: component.program, at: drift.span)
    violation.related = drift.related { value in "\(settingName) \(value)" }
    violation.help = "set the same --\(flag) on all replicas"
    violation.fix = drift.fix(to: drift.usual.text)
    return violation
  }
}
