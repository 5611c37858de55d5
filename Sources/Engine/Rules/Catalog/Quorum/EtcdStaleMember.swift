import ClusterModel
import FaultTolerance
import Syntax

struct EtcdStaleMember: Rule {
  private static let learnerGrade = Grade.warning.only("the member is a learner")

  static let about = RuleMetadata(
    name: "etcd-stale-member", category: .quorum, grades: [.error, learnerGrade],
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
    // A stale member shows up only in an explicit member list, not in an inferred one.
    guard case .stated = etcd.membership else { return [] }

    // Only a running cluster's member list has IDs, or shows that a machine is gone.
    let isRunningCluster = etcd.members.contains { $0.id != nil || $0.isMachineGone }
    guard isRunningCluster else { return [] }

    // `canVote` is false only if the member never started or its machine is gone, even for a
    // learner.
    let staleMembers = etcd.members.filter { !$0.canVote }
    let staleVoterCount = staleMembers.count { !$0.isLearner }

    var violations: [Violation] = []
    for member in staleMembers {
      var violation = staleMemberViolation(member, staleVoterCount: staleVoterCount, in: etcd)

      // If the machine still exists at another address, report the move instead.
      if let moved = view.cluster.movedNodes.first(where: { $0.member == member.name }) {
        violation.message =
          "etcd member \(member.name) is listed at \(moved.oldAddress), "
          + "but node \(moved.node) is now at \(moved.newAddress)"
        violation.help =
          "give \(moved.node) the address \(moved.oldAddress) again, "
          + "or remove the member and join \(moved.node) anew"
      }
      violations.append(violation)
    }
    return violations
  }

  /// Reports a member that never started or whose machine is gone.
  ///
  /// - Parameter staleVoterCount: The number of such voting members in `etcd`. They raise the
  ///   quorum without helping to reach it.
  private func staleMemberViolation(_ member: Member, staleVoterCount: Int, in etcd: EtcdCluster)
    -> Violation
  {
    let role = member.isLearner ? "learner" : "member"
    let title = member.isNameStated ? "etcd \(role) \(member.name)" : "an etcd \(role)"
    let idSuffix = member.id.map { " (\($0))" } ?? ""
    let fault = member.isStarted ? "is not on any known machine" : "was added but never started"
    let effect = member.isLearner ? "blocks new learners" : "still counts toward quorum"
    var violation = Violation("\(title)\(idSuffix) \(fault), and \(effect)", at: member.span)

    // A learner does not count toward quorum, so a stale one costs no fault tolerance.
    if member.isLearner {
      violation.grade = Self.learnerGrade
    } else {
      let voterCount = etcd.voters.count
      let runningVoterCount = voterCount - staleVoterCount
      violation.notes = [
        "quorum needs \(etcd.quorum) of the \(voterCount) members, "
          + "and only \(max(0, runningVoterCount)) can be running"
      ]

    }

    let removal = removalCommand(for: member)
    violation.help =
      member.isStarted
      ? "if the machine is gone, remove the member with `\(removal)`"
      : "start the member, or remove it with `\(removal)`"
    // The main cluster's subject lets this finding supersede those on its size and placement.
    violation.subject = "etcd"

    // If the machine is gone, the input's other member lists lack this member. Findings that
    // compare the lists have the subject "etcd members", and this finding supersedes them.
    if member.isMachineGone { violation.additionalSubjects = ["etcd members"] }
    return violation
  }

  /// Returns the shell command that removes the member from its cluster.
  private func removalCommand(for member: Member) -> String {
    if let id = member.id { return "etcdctl member remove \(ShellWord.quoted(id))" }

    // k0s does not report member IDs.
    let host = member.peerURLs.first.flatMap { EndpointURL.parse($0.value)?.host } ?? "ADDRESS"
    return "k0s etcd leave --peer-address \(ShellWord.quoted(host))"
  }
}
