import ClusterModel
import Syntax

struct EtcdAutoScalingGroup: Rule {
  static let about = RuleMetadata(
    name: "etcd-auto-scaling-group", category: .quorum, grades: [.refused],
    summary: "An instance group that runs etcd can scale beyond one machine.",
    rationale: """
      etcd has a fixed list of members, each with its own name and disk. A machine added by an \
      autoscaling group does not become a member, and a member that the group terminates still \
      counts toward quorum. kOps rejects such a group.
      """,
    remedy: "Give each etcd member its own instance group, with minSize and maxSize set to 1.",
    sources: [
      "kOps pkg/apis/kops/validation/instancegroup.go, ValidateInstanceGroup",
      "kubernetes.io, Operating etcd clusters: no auto-scaling of etcd",
    ],
    examples: [
      .bad(
        ExampleKops.cluster(
          main: [("a", "masters")], ExampleKops.group("masters", maxSize: "⟦3⟧"))),
      .good(
        ExampleKops.cluster(
          main: [("a", "masters")], ExampleKops.group("masters"),
          ExampleKops.group("nodes", role: "Node", minSize: "2", maxSize: "9"))),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.machineGroups.compactMap { group in
      // kOps runs etcd on its control-plane instance groups. No other installer's groups have a
      // minimum or maximum size, so the message can name kOps.
      guard group.role == .controlPlane, let size = sizeAboveOne(of: group) else { return nil }

      var violation = Violation(
        "instance group \(group.name.value) allows \(size.value) machines, but kOps requires "
          + "exactly 1 per etcd member", on: group.name.value, at: size.span)
      violation.label = "must be 1"
      violation.related = [.init("instance group defined here", at: group.name.span)]
      violation.help = "set minSize and maxSize to 1, and create one instance group per etcd member"
      return violation
    }
  }

  /// Returns the group's maximum size, or else its minimum size, if it allows several machines.
  private func sizeAboveOne(of group: MachineGroup) -> Located<Int>? {
    if let maximum = group.maximumSize, maximum.value > 1 { return maximum }
    if let minimum = group.minimumSize, minimum.value > 1 { return minimum }
    return nil
  }
}
