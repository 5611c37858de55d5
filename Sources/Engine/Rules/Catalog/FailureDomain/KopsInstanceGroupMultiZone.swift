import ClusterModel
import Syntax

struct KopsInstanceGroupMultiZone: Rule {
  private static let absentMemberGrade = Grade.error.only("the group is shared or empty")
  private static let invalidGroup = Grade.refused.only(
    "the group does not exist or is not a control-plane group")

  static let about = RuleMetadata(
    name: "kops-instance-group-multi-zone", category: .failureDomain,
    grades: [.warning, absentMemberGrade, invalidGroup],
    summary: "An etcd member's instance group spans several zones, or is shared, empty or invalid.",
    rationale: """
      A member's volume is tied to one zone. If a replacement machine starts in another zone, it \
      cannot attach the volume and the member stays down. If two members share an instance group, \
      only one of them runs.
      """,
    remedy: "Give each etcd member its own control-plane instance group in a single zone.",
    sources: [
      "kOps docs/operations/high_availability.md",
      "kOps pkg/apis/kops/validation, ValidateControlPlaneInstanceGroup, validateEtcdMemberSpec",
    ],
    supersedes: [
      "apiserver-single", "failure-domain-unset", "etcd-multi-cluster-members-inconsistent",
    ],
    outages: [.etcdMachine],
    examples: [
      .bad(
        ExampleKops.cluster(
          main: [("a", "cp-a")], ExampleKops.group("⟦cp-a⟧", subnets: "a, b"))),
      .bad(
        ExampleKops.cluster(
          main: [("a", "cp-a"), ("b", "⟦cp-a⟧"), ("c", "⟦nodes⟧")], ExampleKops.group("cp-a"),
          ExampleKops.group("nodes", role: "Node"))),
      .good(
        ExampleKops.cluster(
          main: [("a", "cp-a"), ("b", "cp-b"), ("c", "cp-c")], subnets: ["a", "b", "c"],
          ExampleKops.group("cp-a"), ExampleKops.group("cp-b", subnets: "b"),
          ExampleKops.group("cp-c", subnets: "c"))),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard cluster.formats.contains(.kops) else { return [] }
    var shared: Set<Int> = []
    let found = view.cluster.etcdClusters.flatMap { members(of: $0, cluster, &shared) }
    let names = Set(shared.map { cluster.nodes[$0].name })
    return cluster.machineGroups.filter { !names.contains($0.name.value) }.compactMap(
      multiZoneViolation)
      + found
  }

  private func multiZoneViolation(_ group: MachineGroup) -> Violation? {
    let zones = Set(group.places.filter { $0.level == "zone" }.flatMap(\.names)).sorted()
    guard group.format == .kops, group.role == .controlPlane, zones.count > 1 else { return nil }
    var violation = Violation(
      "instance group \(group.name.value) can start in \(zones.joined(separator: " or ")), but its "
        + "etcd volume is tied to one zone", at: group.name.span)
    violation.related = group.places.map { .init("one of the group's zones", at: $0.span) }
    violation.help = "limit `subnets` to one zone, and create an instance group for each other zone"
    violation.subject = group.name.value
    return violation
  }

  /// Finds members whose instance group is invalid or shared with another member. A shared group is
  /// reported once across all etcd clusters.
  private func members(
    of etcd: EtcdCluster, _ cluster: Cluster, _ shared: inout Set<Int>
  ) -> [Violation] {
    let byNode = Dictionary(grouping: etcd.members, by: \.node)
    return etcd.members.compactMap { member in
      // A member that a proposed change adds has no instance group yet.
      guard let node = member.node, let own = byNode[node], let name = member.statedNode?.value
      else { return nil }
      if let violation = invalidGroup(name, member, etcd, cluster) { return violation }
      if let size = cluster.machineGroups.first(where: { $0.name.value == name })?.maximumSize,
        size.value == 0, shared.insert(node).inserted
      {
        var violation = Violation(
          "instance group \(name) has no machine, so member \(member.name) does not run",
          of: etcd.title, at: size.span)
        violation.help = "set `minSize` and `maxSize` to 1"
        violation.grade = Self.absentMemberGrade
        return violation
      }
      guard own.count > 1, shared.insert(node).inserted else { return nil }
      var violation = Violation(
        "members \(Words.listed(own.map(\.name))) share instance group \(name), so only one of "
          + "them runs",
        of: etcd.title, at: own[1].nodeSpan)
      violation.related =
        [.init("first used here", at: own[0].nodeSpan)]
        + own.dropFirst(2).map { .init("also here", at: $0.nodeSpan) }
      violation.help = "give each member its own `instanceGroup`"
      violation.grade = Self.absentMemberGrade
      violation.subject = cluster.etcd.subject
      return violation
    }
  }

  /// Reports a member whose instance group has the wrong role or does not exist. A group counts as
  /// missing only if the Cluster's file also defines instance groups, or if there is one for each member.
  private func invalidGroup(
    _ name: String, _ member: Member, _ etcd: EtcdCluster, _ cluster: Cluster
  ) -> Violation? {
    let groups = cluster.machineGroups.filter { $0.format == .kops }
    let group = groups.first { $0.name.value == name }
    let areAllHere =
      groups.contains { $0.span.file == member.span.file }
      || groups.count { $0.role == .controlPlane } >= etcd.members.count
    guard group.map({ $0.role != .controlPlane }) ?? areAllHere else { return nil }
    let what = group == nil ? "which does not exist" : "which is not a control-plane group"
    var violation = Violation(
      "member \(member.name) is assigned to instance group \(name), \(what)", of: etcd.title,
      at: member.nodeSpan)
    if let group { violation.related = [.init("instance group defined here", at: group.name.span)] }
    violation.help = "set `instanceGroup` to a control-plane instance group"
    violation.grade = Self.invalidGroup
    violation.subject = name
    violation.additionalSubjects = cluster.overrides.map(\.subject)
    return violation
  }
}
