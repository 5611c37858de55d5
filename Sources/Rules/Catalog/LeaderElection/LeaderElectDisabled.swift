import ClusterModel

struct LeaderElectDisabled: Rule {
  private static let singleReplicaGrade = Grade.advice.only("the only replica needs a standby")

  static let about = RuleMetadata(
    name: "leader-elect-disabled", category: .leaderElection,
    grades: [.refused, singleReplicaGrade],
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
    violations(of: view.cluster.controllerManagers, in: view)
      + violations(of: view.cluster.schedulers, in: view)
  }

  /// Returns whether the cluster is known to have only one control-plane node, although several etcd
  /// members or a `survive` requirement show that it is meant to be highly available.
  private func needsStandby(_ cluster: Cluster) -> Bool {
    guard cluster.isControlPlaneComplete, cluster.controlPlaneNodes.count == 1 else { return false }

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
      // Election is on by default, so only an explicit flag disables it. The fix edits that flag.
      guard case .stated(false, let span) = view.election(of: invocation).elect,
        let flagSet = invocation.flag(LeaderElection.electFlag)?.flagSet
      else { continue }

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

      var violation = Violation(
        "leader election is disabled, so \(effect)", of: invocation.component.program, at: span)
      violation.grade = replicas.count == 1 ? Self.singleReplicaGrade : nil
      violation.subject = ElectingComponent.subject(of: invocation)
      violation.setFix(
        "set --\(LeaderElection.electFlag) to true", safety: .safe,
        [.setFlag(flagSet: flagSet, name: LeaderElection.electFlag, value: "true")])
      violations.append(violation)
    }
    return violations
  }
}
