import ClusterModel
import Syntax

struct EtcdLearnerCounted: Rule {
  private static let blockedJoinGrade = Grade.warning.only(
    "a learner only keeps others from joining")
  /// etcd's `DefaultMaxLearners` (server/etcdserver/api/membership/cluster_opts.go). The limit is
  /// not configurable before 3.6.
  private static let defaultMaxLearners = 1

  static let about = RuleMetadata(
    name: "etcd-learner-counted", category: .quorum, grades: [.error, blockedJoinGrade],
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

    // Once the learners are promoted, every member counts toward quorum, including any that never
    // started and so cannot vote.
    let promotedQuorum = EtcdCluster.quorum(of: etcd.members.count)
    let promotedTolerance = etcd.members.count(where: \.canVote) - promotedQuorum
    let voterCount = etcd.voters.count
    // A second voting member adds no tolerance, but its promotion lets the third member join.
    guard promotedTolerance > etcd.tolerance || voterCount == 1 else { return nil }

    let message =
      if voterCount == 1 {
        "\(learner.name) is still a learner, so no other member can join"
      } else {
        "only \(voterCount) of \(etcd.members.count) members vote, so the cluster tolerates "
          + "\(Words.counted(etcd.tolerance, "failure")) instead of \(promotedTolerance)"
      }
    var violation = Violation(message, of: etcd.title, at: learner.span)
    violation.label = "learners do not vote"
    violation.subject = etcd.subject
    // With one voting member, the finding is about the blocked join rather than lost tolerance.
    if voterCount == 1 { violation.grade = Self.blockedJoinGrade }

    let promoteCommand = "etcdctl member promote \(ShellWord.quoted(learner.id ?? "ID"))"
    violation.help =
      automaticPromotionHelp(for: learner, in: cluster)
      ?? "run `\(promoteCommand)` once the learner has caught up"
    return violation
  }

  /// Returns the help for an installer that promotes learners itself, or `nil` for any other (Talos
  /// system/services/etcd.go, promoteMember; k3s pkg/etcd/etcd.go, manageLearners).
  private func automaticPromotionHelp(for learner: Member, in cluster: Cluster) -> String? {
    let installers = possibleLearnerPromoters(in: cluster)

    let logCommand: String
    switch installers {
    case [.talos]: logCommand = "talosctl logs etcd"
    case [.k3s]: logCommand = "journalctl -u k3s"
    case [.rke2]: logCommand = "journalctl -u rke2-server"
    case [.k3s, .rke2]: logCommand = "journalctl -u k3s -u rke2-server"
    case [.openShift]: logCommand = "oc logs -n openshift-etcd-operator deploy/etcd-operator"
    default: return nil
    }

    let installerNames = installers.map(\.rawValue).joined(separator: "/")
    return "check that \(learner.name) is running and can reach the other members "
      + "(`\(logCommand)`); "
      + "\(installerNames) promotes a learner automatically once it has caught up"
  }

  /// Returns the installer that promotes this cluster's learners, if there is one. The result has
  /// both k3s and RKE2 if only their common config format is known.
  private func possibleLearnerPromoters(in cluster: Cluster) -> [ManagingTool] {
    if let statedPromoter = cluster.stated.presence.learnerPromoter { return [statedPromoter] }

    for format in cluster.formats {
      switch format {
      case .talos: return [.talos]
      case .k3s: return [.k3s, .rke2]
      case .openShift: return [.openShift]
      default: continue
      }
    }
    return []
  }

  /// Reports more learners than --max-learners allows. A single learner is never reported.
  private func tooManyLearnersViolation(_ etcd: EtcdCluster, _ view: ClusterView) -> Violation? {
    let learners = etcd.members.filter(\.isLearner)
    guard learners.count > 1, let lastLearner = learners.last else { return nil }
    guard let limit = learnerLimit(in: view.cluster), learners.count > limit else { return nil }

    var violation = Violation(
      "\(learners.count) learners exceed the limit of \(limit)", of: etcd.title,
      at: lastLearner.span)
    violation.help = "promote each learner before adding the next"
    violation.grade = Self.blockedJoinGrade
    violation.subject = "\(etcd.subject) learners"
    return violation
  }

  /// Returns the highest --max-learners of any member, or `nil` if no member's value is known. The
  /// default applies if the input has no etcd flags.
  private func learnerLimit(in cluster: Cluster) -> Int? {
    let invocations = cluster.invocations(of: .etcd)
    if invocations.isEmpty { return Self.defaultMaxLearners }

    let knownLimits = invocations.compactMap { invocation in
      invocation.value("max-learners", default: Self.defaultMaxLearners) { GoInt.parse($0) }.value
    }
    return knownLimits.max()
  }
}
