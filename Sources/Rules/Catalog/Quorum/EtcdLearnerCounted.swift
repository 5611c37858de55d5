import ClusterModel
import Syntax

struct EtcdLearnerCounted: Rule {
  private static let noToleranceGrade = Grade.error.only("the voting members tolerate no failures")
  /// etcd's `DefaultMaxLearners` (server/etcdserver/api/membership/cluster_opts.go). The limit is
  /// not configurable before 3.6.
  private static let defaultMaxLearners = 1

  static let about = RuleMetadata(
    name: "etcd-learner-counted", category: .quorum, grades: [.warning, noToleranceGrade],
    summary: "An etcd learner has not been promoted, which reduces fault tolerance.",
    rationale: """
      A learner replicates data but does not vote. It is meant to be promoted within minutes of \
      joining. Three members that include a learner have only two votes, and tolerate no failures. \
      etcd allows one learner by default, so a forgotten learner also blocks the next one.
      """,
    remedy: """
      Promote the learner with `etcdctl member promote ID` once it has caught up. Talos, k3s, RKE2 \
      and OpenShift promote learners automatically, so check why the learner is not catching up.
      """,
    sources: [
      "etcd server/etcdserver/api/membership/cluster_opts.go DefaultMaxLearners",
      "etcd server/etcdserver/server.go isLearnerReady: 90% of the leader's index",
    ],
    supersedes: ["etcd-two-members", "etcd-even-member-count"],
    outages: [.etcdMachine],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: stacked", "  members:", "    - e1",
          "    - e2", "    - {name: ⟦e3⟧, learner: true}")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 4}", "etcd:", "  topology: stacked", "  members:", "    - e1",
          "    - e2", "    - e3", "    - {name: e4, learner: true}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    var violations: [Violation] = []
    for etcd in view.countedEtcdClusters {
      if let unpromoted = unpromotedViolation(etcd, in: view.cluster) {
        violations.append(unpromoted)
      }
      if let tooMany = tooManyLearnersViolation(etcd, view) { violations.append(tooMany) }
    }
    return violations
  }

  /// Reports a learner if promotion would add fault tolerance, or if only one member votes.
  private func unpromotedViolation(_ etcd: EtcdCluster, in cluster: Cluster) -> Violation? {
    guard let learner = etcd.members.first(where: \.isLearner), !etcd.voters.isEmpty else {
      return nil
    }

    let voters = etcd.voters.count
    // A member that never started raises the quorum but cannot vote.
    let promotedTolerance =
      etcd.members.count(where: \.canVote) - EtcdCluster.quorum(of: etcd.members.count)
    guard promotedTolerance > etcd.tolerance || voters == 1 else { return nil }

    let message =
      voters == 1
      ? "\(learner.name) is still a learner, so no other member can join"
      : "only \(voters) of \(etcd.members.count) members vote, so the cluster tolerates "
        + "\(Words.counted(etcd.tolerance, "failure")) instead of \(promotedTolerance)"
    var violation = Violation(message, of: etcd.title, at: learner.span)
    violation.label = "learners do not vote"
    violation.grade = etcd.tolerance == 0 && voters > 1 ? Self.noToleranceGrade : nil
    violation.help =
      promotionHelp(for: learner, in: cluster)
      ?? "run `etcdctl member promote \(ShellWord.quoted(learner.id ?? "ID"))` "
      + "once the learner has caught up"
    violation.subject = etcd.subject
    return violation
  }

  /// Returns the help for an installer that promotes learners itself, or `nil` for any other (Talos
  /// system/services/etcd.go, promoteMember; k3s pkg/etcd/etcd.go, manageLearners).
  private func promotionHelp(for learner: Member, in cluster: Cluster) -> String? {
    // Use the installer that the input names, or else infer it from the config format. k3s and RKE2
    // share a format, so the help then covers both.
    let toolsByFormat: [FormatName: [ManagingTool]] = [
      .talos: [.talos], .k3s: [.k3s, .rke2], .openShift: [.openShift],
    ]
    let distributions =
      cluster.stated.presence.learnerPromoter.map { [$0] }
      ?? cluster.formats.compactMap { toolsByFormat[$0] }.first

    let logCommands: [[ManagingTool]: String] = [
      [.talos]: "talosctl logs etcd", [.k3s]: "journalctl -u k3s",
      [.rke2]: "journalctl -u rke2-server", [.k3s, .rke2]: "journalctl -u k3s -u rke2-server",
      [.openShift]: "oc logs -n openshift-etcd-operator deploy/etcd-operator",
    ]
    guard let distributions, let command = logCommands[distributions] else { return nil }

    let installer = distributions.map(\.rawValue).joined(separator: "/")
    return "check that \(learner.name) is running and can reach the other members (`\(command)`); "
      + "\(installer) promotes a learner automatically once it has caught up"
  }

  /// Reports more learners than the highest --max-learners of any member allows. The default limit
  /// applies if the input has no etcd flags. A single learner is never reported.
  private func tooManyLearnersViolation(_ etcd: EtcdCluster, _ view: ClusterView) -> Violation? {
    let learners = etcd.members.filter(\.isLearner)
    let memberLimits = view.cluster.invocations(of: .etcd).map {
      $0.value("max-learners", default: Self.defaultMaxLearners) { GoInt.parse($0) }
    }
    let limit =
      memberLimits.isEmpty ? Self.defaultMaxLearners : memberLimits.compactMap(\.value).max()
    guard let limit, learners.count > limit, learners.count > 1 else { return nil }

    var violation = Violation(
      "\(learners.count) learners exceed the limit of \(limit)", of: etcd.title,
      at: learners[learners.count - 1].span)
    violation.help = "promote each learner before adding the next"
    violation.subject = "\(etcd.subject) learners"
    return violation
  }
}
