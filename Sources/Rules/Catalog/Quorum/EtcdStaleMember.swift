import ClusterModel
import FaultTolerance
import Syntax

struct EtcdStaleMember: Rule {
  private static let noToleranceGrade = Grade.error.only(
    "the remaining members tolerate no failures")

  static let about = RuleMetadata(
    name: "etcd-stale-member", category: .quorum, grades: [.warning, noToleranceGrade],
    summary: "An etcd member never started, or its machine no longer exists.",
    rationale: """
      A member that never started, or whose machine is gone, still counts toward quorum, so the \
      cluster tolerates one failure fewer. etcd rejects new members while too few are healthy, and \
      `kubeadm join` and Cluster API stop at their etcd health checks.
      """,
    remedy: """
      Start the member, or remove it by ID while the healthy members still have quorum.
      """,
    sources: [
      "etcd server/etcdserver/api/membership: a member has no name until it starts",
      "kubernetes/kubernetes#81071, kubernetes/kubeadm#1300, kubernetes-sigs/cluster-api#13221",
    ],
    supersedes: [
      "etcd-even-member-count", "etcd-domain-loses-quorum", "conflicting-facts",
    ],
    outages: [.etcdMachine],
    examples: [
      .bad(
        """
        8211f1d0f64f3269, started, e1, http://10.0.0.1:2380, http://10.0.0.1:2379, false
        91bc3c398fb3c146, started, e2, http://10.0.0.2:2380, http://10.0.0.2:2379, false
        ⟦fd422379fda50e48⟧, unstarted, , http://10.0.0.3:2380, , false

        """, file: "members.txt"),
      .good(
        """
        {"header": {"cluster_id": 17237436991929493444}, "members": [
          {"ID": 9372538179322589801, "name": "e1", "peerURLs": ["http://10.0.0.1:2380"]},
          {"ID": 10501334649042878790, "name": "e2", "peerURLs": ["http://10.0.0.2:2380"]},
          {"ID": 18249187646912138824, "name": "e3", "peerURLs": ["http://10.0.0.3:2380"]}]}

        """, file: "members.json"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let etcd = view.cluster.etcd
    // Only a running cluster's member list has IDs, or shows that a machine is gone.
    guard case .stated = etcd.membership,
      etcd.members.contains(where: { $0.id != nil || $0.isMachineGone })
    else { return [] }

    let staleMembers = etcd.members.filter { !$0.canVote }
    let staleVoters = staleMembers.count { !$0.isLearner }
    return staleMembers.map { member in
      var violation = violation(member, staleVoters: staleVoters, in: etcd)
      guard let moved = view.cluster.movedNodes.first(where: { $0.member == member.name }) else {
        return violation
      }

      // The machine still exists, but its address has changed.
      violation.message =
        "etcd member \(member.name) is listed at \(moved.oldAddress), but node \(moved.node) is now at \(moved.newAddress)"
      violation.help =
        "give \(moved.node) the address \(moved.oldAddress) again, or remove the member and join \(moved.node) anew"
      return violation
    }
  }

  /// Reports a member that never started or whose machine is gone. `staleVoters` counts all such
  /// voting members, which raise the quorum without helping to reach it.
  private func violation(_ member: Member, staleVoters: Int, in etcd: EtcdCluster) -> Violation {
    let role = member.isLearner ? "learner" : "member"
    let title = member.isNameStated ? "etcd \(role) \(member.name)" : "an etcd \(role)"
    let idSuffix = member.id.map { " (\($0))" } ?? ""
    let fault = member.isStarted ? "is not on any known machine" : "was added but never started"
    let effect = member.isLearner ? "blocks new learners" : "still counts toward quorum"
    var violation = Violation("\(title)\(idSuffix) \(fault), and \(effect)", at: member.span)

    if !member.isLearner {
      let voters = etcd.voters.count
      let runningVoters = voters - staleVoters
      violation.notes = [
        "quorum needs \(etcd.quorum) of the \(voters) members, and only \(max(0, runningVoters)) can be running"
      ]
      if runningVoters <= etcd.quorum { violation.grade = Self.noToleranceGrade }
    }

    let removal = removalCommand(for: member)
    violation.help =
      member.isStarted
      ? "if the machine is gone, remove the member with `\(removal)`"
      : "start the member, or remove it with `\(removal)`"
    violation.subject = "etcd"
    // Other member lists lack this member, which needs no second finding.
    if member.isMachineGone { violation.additionalSubjects = ["etcd members"] }
    return violation
  }

  private func removalCommand(for member: Member) -> String {
    if let id = member.id { return "etcdctl member remove \(ShellWord.quoted(id))" }

    // k0s does not report member IDs.
    let host = member.peerURLs.first.flatMap { EndpointURL.parse($0.value)?.host } ?? "ADDRESS"
    return "k0s etcd leave --peer-address \(ShellWord.quoted(host))"
  }
}
