import ClusterModel
import Syntax

struct EtcdSingleMember: Rule {
  static let about = RuleMetadata(
    name: "etcd-single-member", category: .quorum,
    grades: [.error],
    summary: "etcd has a single member, which is a single point of failure.",
    rationale: """
      If the only member goes down, nothing can be written or scheduled. If its disk is lost, so \
      is the cluster state. Adding API servers does not help.
      """,
    remedy: """
      Run three members, and add each new one as a learner. While there are only two voting \
      members, both are required for quorum.
      """,
    sources: [
      "kubernetes.io, Operating etcd clusters: a single member is for testing",
      "etcd documentation, op-guide/runtime-configuration",
    ],
    supersedes: ["apiserver-single"],
    // The API servers also need the etcd clusters of --etcd-servers-overrides.
    outages: [.etcdMachine, .otherMachine],
    tradeoff: .singleInstance,
    examples: [
      .bad(
        ExampleCluster.spec("controlPlane: {count: 3}", "etcd: {topology: external, count: ⟦1⟧}")),
      .bad(ExampleCluster.spec("controlPlane: {count: ⟦1⟧}", "etcd: stacked")),
      .good(
        ExampleCluster.spec("controlPlane: {count: 3}", "etcd: {topology: external, count: 3}")),
    ])

  /// Reports each etcd cluster with one voting member. Clusters on the same machine as the first
  /// one fail together with it, so they share its finding.
  func violations(in view: ClusterView) -> [Violation] {
    // Unless its size is known (`isComplete`), a cluster may have members that the input omits.
    let singleMemberClusters = view.cluster.etcdClusters.filter {
      $0.isComplete && $0.voters.count == 1
    }
    guard let first = singleMemberClusters.first else { return [] }

    let firstMachine = first.voters.first?.node
    var firstViolation = violation(first, in: view)
    var otherViolations: [Violation] = []
    for etcd in singleMemberClusters.dropFirst() {
      if let firstMachine, etcd.voters.first?.node == firstMachine {
        firstViolation.related.append(
          .init("\(etcd.title) also has its only member on this machine", at: etcd.statedAt))
      } else {
        otherViolations.append(violation(etcd, in: view))
      }
    }
    return [firstViolation] + otherViolations
  }

  /// Returns the way to declare a lab, if nothing says whether the cluster is one.
  private func labNote(for cluster: Cluster) -> [String] {
    let isUndecided =
      cluster.stated.selectedProfile == nil && cluster.stated.profile?.value == nil
      && cluster.stated.requirements == nil && ProfileChoice.isNamedProduction(cluster) == nil
    let isInSpec = cluster.spec(stating: cluster.controlPlaneStatedAt) != nil
    return isUndecided && isInSpec ? ["if this cluster is a lab, add `profile: lab`"] : []
  }

  /// Reports a cluster with one voting member.
  private func violation(_ etcd: EtcdCluster, in view: ClusterView) -> Violation {
    // The count is 0 if the input may not show every API server.
    let serverCount = view.cluster.isControlPlaneComplete ? view.cluster.apiServers.count : 0

    // The message ends with the affected resources if only some are, or else the API servers.
    let serversSuffix = serverCount > 1 ? " for the \(serverCount) API servers" : ""
    let scopeSuffix = view.outageScope(of: etcd) ?? serversSuffix

    // With learners, the member list has several entries, so point at the one that votes.
    let hasLearners = etcd.members.count > 1
    let span = hasLearners ? etcd.voters[0].span : etcd.statedAt

    var violation = Violation(
      "the only \(etcd.memberNoun) is a single point of failure\(scopeSuffix)",
      of: etcd.title, at: span)
    violation.label = "losing this member blocks \(view.writes(of: etcd))"
    if serverCount == 1 {
      violation.notes =
        ["the control plane also has only 1 API server"] + labNote(for: view.cluster)
    }
    violation.help = view.cluster.helpToGrow(etcd: "run 3 etcd members to tolerate 1 failure")
    // Topology advice would replace the help, which is specific to MicroK8s if it uses dqlite.
    violation.concernsTopology = !view.cluster.usesDqlite

    // The basis records whether the member count was stated, or only inferred from the input.
    violation.basis = etcd.basis
    violation.subject = etcd.subject
    return violation
  }
}
