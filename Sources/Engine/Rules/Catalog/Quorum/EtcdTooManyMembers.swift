import ClusterModel

struct EtcdTooManyMembers: Rule {
  /// The recommended maximum (etcd FAQ, "maximum cluster size").
  private static let recommendedMaximum = 7
  private static let sevenMembersGrade = Grade.advice.only("exactly 7 voting members")

  static let about = RuleMetadata(
    name: "etcd-too-many-members", category: .quorum,
    grades: [.warning.only("more than 7 voting members"), sevenMembersGrade],
    summary: "etcd has more voting members than recommended.",
    rationale: """
      Every write waits for a majority of the members, so larger clusters have slower writes. The \
      etcd documentation recommends at most seven members. Five members tolerate two failures.
      """,
    remedy: "Remove voting members one at a time, or replace them with learners.",
    sources: [
      "etcd documentation, FAQ: maximum cluster size", "kubernetes.io, Operating etcd clusters",
    ],
    tradeoff: .manyMembers,
    examples: [
      .bad(
        ExampleCluster.spec("controlPlane: {count: 3}", "etcd: {topology: external, count: ⟦9⟧}")),
      .bad(
        ExampleCluster.spec("controlPlane: {count: 3}", "etcd: {topology: external, count: ⟦7⟧}")),
      .good(
        ExampleCluster.spec("controlPlane: {count: 3}", "etcd: {topology: external, count: 5}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.checkEachEtcdCluster { etcd in
      let count = etcd.voters.count
      guard count >= Self.recommendedMaximum else { return [] }

      // A cluster of exactly the recommended maximum is valid, so it gets only advice.
      let isSeven = count == Self.recommendedMaximum
      let message =
        if isSeven {
          "7 \(etcd.memberNoun)s tolerate 3 failures, but 5 are usually enough"
        } else {
          "\(count) \(etcd.memberNoun)s exceed the recommended maximum of "
            + "\(Self.recommendedMaximum), which slows writes"
        }

      var violation = Violation(message, of: etcd.title, at: etcd.statedAt)
      violation.label = "every write waits for \(etcd.quorum) of \(count) members"
      violation.help = "run 5 members to tolerate 2 failures, or 7 if you need to tolerate 3"
      violation.grade = isSeven ? Self.sevenMembersGrade : nil
      return [violation]
    }
  }
}
