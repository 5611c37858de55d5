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

  /// Returns whether a cluster with one control-plane node is meant to be highly available.
  private func needsStandby(_ cluster: Cluster) -> Bool {
    cluster.isControlPlaneComplete && cluster.controlPlaneNodes.count == 1
      && (cluster.etcd.voters.count > 1 || cluster.stated.requirements?.survive.isEmpty == false)
  }

  /// Reports each replica of one component that has `--leader-elect=false`. That is harmless for a
  /// single replica, unless the cluster is meant to be highly available.
  private func violations(of electors: [ControllerInstance], in view: ClusterView) -> [Violation] {
    guard electors.count >= 2 || needsStandby(view.cluster) else { return [] }

    let isOffEverywhere = electors.allSatisfy {
      view.election(of: $0.invocation).elect.value == false
    }
    return electors.compactMap { elector in
      let invocation = elector.invocation
      guard case .stated(false, let span) = view.election(of: invocation).elect,
        let (_, set) = invocation.flag(LeaderElection.electFlag)
      else { return nil }

      let program = invocation.component.program
      let all = electors.count == 2 ? "both" : "all \(electors.count)"
      let effect =
        if electors.count == 1 {
          "no second replica can be added"
        } else if view.isShared(flagSet: set) || isOffEverywhere {
          "\(all) replicas are active at once"
        } else {
          "the replica on \(elector.name) is active alongside the elected leader"
        }

      var violation = Violation("leader election is disabled, so \(effect)", of: program, at: span)
      violation.grade = electors.count == 1 ? Self.singleReplicaGrade : nil
      violation.subject = ElectingComponent.subject(of: invocation)
      violation.setFix(
        "set --\(LeaderElection.electFlag) to true", safety: .safe,
        [.setFlag(flagSet: set, name: LeaderElection.electFlag, value: "true")])
      return violation
    }
  }
}
