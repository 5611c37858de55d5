import ClusterModel

struct EtcdTwoMembers: Rule {
  static let about = RuleMetadata(
    name: "etcd-two-members", category: .quorum, grades: [.error],
    summary: "etcd has two voting members, so losing either one loses quorum.",
    rationale: """
      Quorum for two members is 2, so each is a single point of failure and the cluster is down \
      about twice as often as with one member. A failed member cannot be removed either, because \
      removal requires quorum.
      """,
    remedy: "Run three members, or one if you do not need high availability.",
    sources: [
      "etcd documentation, op-guide/runtime-configuration: removing from two members is unsafe",
      "kubernetes/kubeadm#2188, kubernetes/kubeadm#2275, k3s-io/k3s#10942",
    ],
    supersedes: [
      "etcd-even-member-count", "etcd-single-member", "two-zone-control-plane",
      "etcd-domain-loses-quorum", "etcd-multi-cluster-members-inconsistent",
    ],
    // The API servers also need the etcd clusters of --etcd-servers-overrides.
    outages: [.otherMachine],
    examples: [
      .bad(ExampleCluster.spec("controlPlane: {count: ⟦2⟧}", "etcd: stacked")),
      .bad(
        ExampleText.unit(
          "/usr/local/bin/kube-apiserver",
          "--etcd-servers=⟦https://10.0.0.21:2379,https://10.0.0.22:2379⟧",
          "--etcd-cafile=/pki/ca.crt", "--etcd-certfile=/pki/c.crt", "--etcd-keyfile=/pki/c.key"),
        file: "kube-apiserver.service"),
      .good(ExampleCluster.spec("controlPlane: {count: 3}", "etcd: stacked")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external", "  members:",
          "    - e1", "    - e2", "    - e3", "    - {name: e4, learner: true}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    // A two-node OpenShift cluster with fencing continues on one node (cluster-etcd-operator
    // `TwoNodeScalingStrategy`).
    guard view.cluster.stated.fencing == nil else { return [] }

    return view.checkEachEtcdCluster(basis: view.basisOfEvenCount) { etcd in
      guard etcd.voters.count == 2 else { return [] }

      var violation = Violation(
        "each of the 2 \(etcd.memberNoun)s\(etcd.countSourcePhrase) is a single point of failure"
          + (view.outageScope(of: etcd) ?? ""),
        of: etcd.title, at: etcd.statedAt)
      violation.label = "quorum is 2 of 2, so losing either blocks \(view.writes(of: etcd))"

      violation.notes = view.notesOnListedMembers(of: etcd)

      // With the basis `.seen`, the input shows two members, but may not show all of them.
      let mayHaveMoreMembers = etcd.basis == .seen
      let advice =
        mayHaveMoreMembers
        ? "check with `etcdctl member list` whether there are more members; if not, add a third"
        : "run 3 etcd members to tolerate 1 failure, or 1 if you do not need HA"
      violation.help = view.cluster.helpToGrow(etcd: advice)

      // Let topology advice replace the help, unless the count is uncertain or the help is for
      // dqlite.
      violation.concernsTopology = !mayHaveMoreMembers && !view.cluster.usesDqlite
      return [violation]
    }
  }
}
