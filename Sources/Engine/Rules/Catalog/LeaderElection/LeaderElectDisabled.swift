import ClusterModel

struct LeaderElectDisabled: Rule {
  private static let singleReplicaGrade = Grade.advice.only("the only replica needs a standby")

  private static let unknownCountGrade = Grade.warningExceptInLab.only(
    "the number of replicas is unknown")

  static let about = RuleMetadata(
    name: "leader-elect-disabled", category: .leaderElection,
    grades: [.refused, unknownCountGrade, singleReplicaGrade],
    summary: "Leader election is disabled for a component with multiple replicas.",
    rationale: """
      Without leader election, every replica is active. Controller managers race to create and \
      delete the same objects, and schedulers bind the same pods. Users see objects that are \
      duplicated or disappear.
      """,
    remedy: "Remove --leader-elect=false. Leader election is enabled by default.",
    sources: [
      "component-base config/v1alpha1/defaults.go RecommendedDefaultLeaderElectionConfiguration",
      "cmd/kube-controller-manager/app/controllermanager.go Run",
    ],
    examples: [
      .bad(ExampleText.controllerManager("leader-elect: ⟦false⟧"), becomes: "true"),
      .good(ExampleText.controllerManager("leader-elect: true")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 1, controllerManager: {flags: {leader-elect: false}}}",
          "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard cluster.isControlPlaneComplete else {
      return view.elections.compactMap { violation(ofUncounted: $0) }
    }
    return violations(of: cluster.controllerManagers, in: view)
      + violations(of: cluster.schedulers, in: view)
  }

  /// Reports `--leader-elect=false` in a cluster whose number of nodes is unknown.
  private func violation(ofUncounted election: LeaderElection) -> Violation? {
    var violation = violation(of: election, effect: "every replica is active if there are several")
    violation?.grade = Self.unknownCountGrade
    return violation
  }

  /// Reports a flag that disables leader election, which is on by default.
  private func violation(of election: LeaderElection, effect: String) -> Violation? {
    let invocation = election.invocation
    guard case .stated(false, let span) = election.elect,
      let flagSet = invocation.flag(LeaderElection.electFlag)?.flagSet
    else { return nil }

    var violation = Violation(
      "leader election is disabled, so \(effect)", of: invocation.component.program, at: span)
    violation.subject = ElectingComponent.subject(of: invocation)
    violation.setFix(
      "set --\(LeaderElection.electFlag) to true", safety: .safe,
      [.setFlag(flagSet: flagSet, name: LeaderElection.electFlag, value: "true")])
    return violation
  }

  /// Returns whether the cluster is known to have only one control-plane node, although several etcd
  /// members or a `survive` requirement show that it is meant to be highly available.
  private func needsStandby(_ cluster: Cluster) -> Bool {
    guard cluster.controlPlaneNodes.count == 1 else { return false }

    let hasRedundantEtcd = cluster.etcd.voters.count > 1
    let failuresToSurvive = cluster.stated.requirements?.survive ?? []
    return hasRedundantEtcd || !failuresToSurvive.isEmpty
  }

  /// Reports each replica of one component that has `--leader-elect=false`. That is harmless for a
  /// single replica, unless the cluster is meant to be highly available.
  private func violations(of replicas: [ControllerInstance], in view: ClusterView) -> [Violation] {
    guard replicas.count >= 2 || needsStandby(view.cluster) else { return [] }

    let isDisabledEverywhere = replicas.allSatisfy { replica in
      view.election(of: replica.invocation).elect.value == false
    }

    var violations: [Violation] = []
    for replica in replicas {
      let invocation = replica.invocation
      guard let flagSet = invocation.flag(LeaderElection.electFlag)?.flagSet else { continue }

      let appliesToAllReplicas = view.isShared(flagSet: flagSet)
      let effect: String
      if replicas.count == 1 {
        effect = "no second replica can be added"
      } else if appliesToAllReplicas || isDisabledEverywhere {
        let quantifier = replicas.count == 2 ? "both" : "all \(replicas.count)"
        effect = "\(quantifier) replicas are active at once"
      } else {
        // This replica ignores the lease, while the others still elect a leader among themselves.
        effect = "the replica on \(replica.name) is active alongside the elected leader"
      }

      guard var violation = violation(of: view.election(of: invocation), effect: effect) else {
        continue
      }
      violation.grade = replicas.count == 1 ? Self.singleReplicaGrade : nil
      violations.append(violation)
    }
    return violations
  }
}
