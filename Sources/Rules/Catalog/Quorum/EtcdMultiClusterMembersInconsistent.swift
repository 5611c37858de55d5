import ClusterModel
import Syntax

struct EtcdMultiClusterMembersInconsistent: Rule {
  private static let refused = Grade.refused.only("kOps rejects the config")

  static let about = RuleMetadata(
    name: "etcd-multi-cluster-members-inconsistent", category: .quorum,
    grades: [.warning, refused],
    summary: "The etcd clusters of a control plane have different members.",
    rationale: """
      Since Kubernetes 1.34, an API server is healthy only while every etcd cluster that it uses \
      has quorum. The weaker cluster limits the fault tolerance of the control plane, so extra \
      members in the other cluster do not help.
      """,
    remedy: "Run both etcd clusters with the same number of members, on the same machines.",
    sources: [
      "kOps pkg/apis/kops/validation, ValidateControlPlaneInstanceGroup",
      "apiserver pkg/server/options/etcd.go, addEtcdHealthEndpoint",
    ],
    supersedes: ["etcd-single-member"],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 5}", "etcd:", "  topology: external", "  count: 5",
          "  overrides:",
          "    - {name: events, resources: [/events], topology: external, count: ⟦3⟧}")),
      .bad(
        ExampleKops.cluster(
          main: [("a", "cp-a"), ("b", "cp-b"), ("c", "cp-c")], events: [("a", "cp-a")],
          ExampleKops.group("cp-a"), ExampleKops.group("cp-b"), ExampleKops.group("cp-c")
        )
        .replacing("  - name: events\n    etcdMembers", with: "  - name: events\n    ⟦etcdMembers⟧")
      ),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external", "  count: 3",
          "  overrides:",
          "    - {name: events, resources: [/events], topology: external, count: 3}")),
    ])

  /// Compares the main etcd cluster with each one in --etcd-servers-overrides, such as that for
  /// events.
  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    let main = cluster.etcd
    guard main.isComplete else { return [] }

    let isKops = cluster.formats.contains(.kops)
    // etcd-single-member reports a cluster with one voter, but kOps rejects any difference.
    let others = cluster.overrides.filter { $0.isComplete && ($0.voters.count > 1 || isKops) }
    return others.compactMap { other in
      guard let difference = difference(main, other, cluster) else { return nil }

      let effect =
        cluster.needsOverrides
        ? "the API servers are only as fault tolerant as the weaker etcd cluster"
        : "\(view.writes(of: other)) survive different failures than other writes"
      var violation = Violation("\(other.title) \(difference)", at: other.statedAt)
      violation.notes = [effect]
      violation.related = [
        .init(
          "main cluster has \(Words.counted(main.voters.count, main.memberNoun))", at: main.statedAt
        )
      ]
      violation.help =
        "run both etcd clusters on the same machines, with the same number of members"
      if isKops { violation.grade = Self.refused }
      violation.subject = other.subject
      return violation
    }
  }

  /// Describes how `other` differs from the main cluster in size or machines, if it does.
  private func difference(_ main: EtcdCluster, _ other: EtcdCluster, _ cluster: Cluster) -> String?
  {
    guard main.voters.count == other.voters.count else {
      return "has \(Words.counted(other.voters.count, other.memberNoun)), but the main cluster has "
        + "\(main.voters.count)"
    }
    guard main.topology?.value == .stacked, other.topology?.value == .stacked else { return nil }

    let mainNodes = main.voters.compactMap(\.node)
    let extraNodes = Set(other.voters.compactMap(\.node)).subtracting(mainNodes)
    let extraMachines = extraNodes.map { cluster.nodes[$0].name }.sorted()
    guard !extraMachines.isEmpty else { return nil }
    return "runs on \(Words.listed(extraMachines)), where the main cluster has no member"
  }
}
