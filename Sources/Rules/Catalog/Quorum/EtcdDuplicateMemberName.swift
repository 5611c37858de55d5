import ClusterModel

struct EtcdDuplicateMemberName: Rule {
  private static let defaultName = Grade.warning.only(
    "a member has etcd's default name, `default`")

  static let about = RuleMetadata(
    name: "etcd-duplicate-member-name", category: .quorum,
    grades: [.refused.only("two members have the same name"), defaultName],
    summary: "Two etcd members have the same name, or a member has the default name.",
    rationale: """
      An etcd member finds itself in the member list by name. With a duplicate name, the members \
      are miscounted and one of them can fail to restart.
      """,
    remedy: "Give each member a unique name, such as its hostname.",
    sources: ["etcd server/embed/config.go Validate", "etcd-io/etcd#5244", "etcd-io/etcd#13757"],
    supersedes: ["etcd-even-member-count"],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external",
          "  members: [e1, ⟦e1⟧, e3]")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external",
          "  members: [⟦default⟧, e2, e3]")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external", "  members: [e1, e2, e3]")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.etcdClusters.flatMap { violations(of: $0) }
  }

  private func violations(of etcd: EtcdCluster) -> [Violation] {
    // An endpoint list does not give the members' real names.
    if case .namedByEndpoints = etcd.membership { return [] }

    var violations: [Violation] = []
    var membersByName: [String: Member] = [:]
    for member in etcd.members where member.isNameStated {
      if let earlier = membersByName[member.name] {
        violations.append(duplicateNameViolation(etcd, member, earlier))
      } else if etcd.members.count > 1, member.name == "default" {
        violations.append(defaultNameViolation(etcd, member))
      }
      membersByName[member.name] = member
    }
    return violations
  }

  private func duplicateNameViolation(_ etcd: EtcdCluster, _ member: Member, _ other: Member)
    -> Violation
  {
    var violation = Violation(
      "two members are named `\(member.name)`, so one of them can fail to restart",
      of: etcd.title, at: member.span)
    violation.related = [.init("first used here", at: other.span)]
    violation.help = "give each member a unique name"

    // Members with IDs come from a running cluster.
    if let first = other.id, let second = member.id {
      violation.help =
        "if the machine was replaced, remove the old member (\(first) or \(second)) with "
        + "`etcdctl member remove`; it still counts toward quorum"
      violation.subject = etcd.subject
    }
    return violation
  }

  private func defaultNameViolation(_ etcd: EtcdCluster, _ member: Member) -> Violation {
    var violation = Violation(
      "a member has the default name `default`, which every unnamed member shares", of: etcd.title,
      at: member.span)
    violation.help = "give the member a unique name, such as its hostname"
    violation.grade = Self.defaultName
    return violation
  }
}
