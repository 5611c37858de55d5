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
    // Only clusters whose number of members is known (`isComplete`) can be compared.
    guard cluster.etcd.isComplete else { return [] }

    let isKops = cluster.formats.contains(.kops)
    var violations: [Violation] = []
    for other in cluster.overrides where other.isComplete {
      // etcd-single-member reports a cluster with one voter, but kOps rejects any difference.
      guard other.voters.count > 1 || isKops else { continue }
      guard var violation = inconsistencyViolation(of: other, in: view) else { continue }

      if isKops { violation.grade = Self.refused }
      violations.append(violation)
    }
    return violations
  }

  /// Reports an additional etcd cluster if its size or machines differ from the main cluster's.
  private func inconsistencyViolation(of other: EtcdCluster, in view: ClusterView) -> Violation? {
    let main = view.cluster.etcd
    guard let difference = describeDifference(of: other, from: main, in: view.cluster) else {
      return nil
    }

    // Since Kubernetes 1.34, an API server is ready only while all its etcd clusters are up.
    let readinessNeedsAllClusters = view.cluster.needsOverrides
    let effect =
      readinessNeedsAllClusters
      ? "the API servers are only as fault tolerant as the weaker etcd cluster"
      : "\(view.writes(of: other)) survive different failures than other writes"
    let mainSize = Words.counted(main.voters.count, main.memberNoun)

    var violation = Violation("\(other.title) \(difference)", at: other.statedAt)
    violation.notes = [effect]
    violation.related = [.init("main cluster has \(mainSize)", at: main.statedAt)]
    violation.help = "run both etcd clusters on the same machines, with the same number of members"
    violation.subject = other.subject
    return violation
  }

  /// Describes how `other` differs from the main cluster in size or machines, if it does.
  private func describeDifference(
    of other: EtcdCluster, from main: EtcdCluster, in cluster: Cluster
  ) -> String? {
    guard main.voters.count == other.voters.count else {
      return "has \(Words.counted(other.voters.count, other.memberNoun)), but the main cluster has "
        + "\(main.voters.count)"
    }

    // Only stacked clusters are expected to share their machines.
    guard main.topology?.value == .stacked, other.topology?.value == .stacked else { return nil }

    let mainNodes = main.voters.compactMap(\.node)
    let extraNodes = Set(other.voters.compactMap(\.node)).subtracting(mainNodes)
    let extraMachines = extraNodes.map { cluster.nodes[$0].name }.sorted()
    guard !extraMachines.isEmpty else { return nil }
    return "runs on \(Words.listed(extraMachines)), where the main cluster has no member"
  }
}
