import ClusterModel
import FaultTolerance
internal import Syntax

struct EtcdEvenMemberCount: Rule {
  private static let openShiftGrade = Grade.advice.only(
    "OpenShift, which supports 4 control-plane nodes")

  static let about = RuleMetadata(
    name: "etcd-even-member-count", category: .quorum, grades: [.weakness, openShiftGrade],
    summary: "etcd has an even number of voting members, which adds no fault tolerance.",
    rationale: """
      Quorum is a majority of the voting members. Four members need 3 for quorum and tolerate 1 \
      failure, the same as three members, but have one more machine that can fail. If a network \
      partition splits them evenly, neither half has quorum.
      """,
    remedy: "Add a member as a learner and promote it, or remove a member.",
    sources: [
      "etcd documentation, FAQ: why an odd number of members",
      "kubespray roles/validate_inventory, kOps validateEtcdClusterSpec, Cluster API "
        + "validateKubeadmControlPlaneSpec: even counts are rejected",
      "openshift/installer: 1, 3, 4 or 5 control-plane nodes",
    ],
    examples: [
      .bad(ExampleCluster.spec("controlPlane: {count: ⟦4⟧}", "etcd: stacked")),
      .bad(
        ExampleCluster.spec("controlPlane: {count: 3}", "etcd: {topology: external, count: ⟦6⟧}")),
      .good(
        ExampleCluster.spec("controlPlane: {count: 4}", "etcd: {topology: external, count: 5}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.checkEachEtcdCluster(basis: view.basisOfEvenCount) { etcd in
      // This is true only for 4 or more voting members. etcd-two-members reports 2.
      guard etcd.hasEvenMemberCount else { return [] }

      let count = etcd.voters.count
      // An odd number of members, 2n + 1, has a quorum of n + 1 and so tolerates n failures.
      let toleranceWithOneMore = count / 2
      var violation = Violation(
        "\(count) \(etcd.memberNoun)s\(etcd.countSourcePhrase) tolerate only "
          + "\(Words.counted(etcd.tolerance, "failure")), the same as \(count - 1) members",
        of: etcd.title, at: etcd.statedAt)
      violation.label =
        "quorum is \(etcd.quorum) of \(count); "
        + "\(count + 1) members would tolerate \(toleranceWithOneMore)"
      violation.setTopologyHelp(
        "run \(count + 1) members to tolerate \(toleranceWithOneMore) failures, "
          + "or scale down to \(count - 1)")

      violation.notes = view.notesOnListedMembers(of: etcd)
      // OpenShift supports 4 control-plane nodes by design, so the finding is only advice there.
      let isFourMemberOpenShift = !view.cluster.needsOddMemberCount(etcd)
      if isFourMemberOpenShift {
        violation.grade = Self.openShiftGrade
      }
      return [violation]
    }
  }

  /// Returns the other way to an odd count, given a fix that adds or removes members.
  static func alternative(toChanging etcd: EtcdCluster, into fixed: EtcdCluster) -> String? {
    guard etcd.hasEvenMemberCount else { return nil }

    let count = etcd.voters.count
    return fixed.voters.count < count
      ? "add one, so that \(count + 1) members tolerate \(count / 2) failures"
      : "scale down to \(count - 1) members"
  }
}
