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

  /// Reports each member that repeats an earlier member's name, or that has the default name.
  /// The default name is harmless in a single-member cluster, where nothing can collide with it.
  private func violations(of etcd: EtcdCluster) -> [Violation] {
    // An endpoint list does not give the members' real names.
    if etcd.isListedByEndpoints { return [] }

    var violations: [Violation] = []
    var membersByName: [String: Member] = [:]
    // If the input states no name, haplan generates one, which etcd never sees.
    for member in etcd.members where member.isNameStated {
      if let earlier = membersByName[member.name] {
        violations.append(duplicateNameViolation(of: member, sharedWith: earlier, in: etcd))
      } else if etcd.members.count > 1, member.name == "default" {
        violations.append(defaultNameViolation(of: member, in: etcd))
      }
      membersByName[member.name] = member
    }
    return violations
  }

  /// Reports `member` for having the same name as `earlier`, which precedes it in the member list.
  private func duplicateNameViolation(
    of member: Member, sharedWith earlier: Member, in etcd: EtcdCluster
  ) -> Violation {
    var violation = Violation(
      "two members are named `\(member.name)`, so one of them can fail to restart",
      of: etcd.title, at: member.span)
    violation.related = [.init("first used here", at: earlier.span)]
    violation.help = "give each member a unique name"

    // Members with IDs come from a running cluster, where a repeated name suggests that a machine
    // was replaced without removing its member.
    if let earlierID = earlier.id, let laterID = member.id {
      violation.help =
        "if the machine was replaced, remove the old member (\(earlierID) or \(laterID)) with "
        + "`etcdctl member remove`; it still counts toward quorum"
      // The old member also explains an even member count, so this supersedes that finding.
      violation.subject = etcd.subject
    }
    return violation
  }

  private func defaultNameViolation(of member: Member, in etcd: EtcdCluster) -> Violation {
    var violation = Violation(
      "a member has the default name `default`, which every unnamed member shares", of: etcd.title,
      at: member.span)
    violation.help = "give the member a unique name, such as its hostname"
    violation.grade = Self.defaultName
    return violation
  }
}
