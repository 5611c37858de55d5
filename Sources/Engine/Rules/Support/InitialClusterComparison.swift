import ClusterModel
import Syntax

/// Compares the bootstrap flags of etcd members, from which they derive their cluster ID.
struct InitialClusterComparison {
  /// The subject of findings that compare the lists of all members.
  static let subject = "etcd members"

  /// Reports members of a new cluster whose lists differ. Single-entry lists are skipped, because
  /// the first member of a growing cluster has one.
  func violation(among configured: [ConfiguredMember]) -> Violation? {
    let members = configured.filter { $0.bootstrapsNewCluster && $0.list.entries.count > 1 }

    // Each member is assumed to be right about itself, so the own entries form the expected list.
    let ownEntries = ownEntriesByName(of: members)
    let expected = ownEntries.mapValues { $0.urls.urlKeys }
    guard let reference = members.first(where: { $0.list.members == expected }) ?? members.first,
      let other = members.first(where: { $0.list.members != reference.list.members })
    else {
      // The lists agree, but different tokens have the same effect.
      return tokenMismatchViolation(members)
    }

    let referenceName = reference.invocation.machine ?? "another member"
    var violation = Violation(
      "--initial-cluster differs from the list on \(referenceName), "
        + "so the members reject each other at bootstrap", of: other.title, at: other.list.span)
    violation.related = [.init("the other list", at: reference.list.span)]
    violation.notes = differences(of: other.list.members, from: reference.list.members)
    violation.help = "set the same --initial-cluster on all members"
    violation.fix = fix(members, ownEntries: ownEntries, expected: expected)
    violation.subject = Self.subject
    violation.additionalSubjects = [other.subject]
    return violation
  }

  /// Reports a member whose token differs from the majority's. The cluster ID derives from the
  /// token.
  private func tokenMismatchViolation(_ members: [ConfiguredMember]) -> Violation? {
    let tokens = members.map { member in
      ReplicaFlag(
        name: member.invocation.machine ?? "etcd", invocation: member.invocation,
        flag: "initial-cluster-token",
        fact: member.invocation.text("initial-cluster-token", default: "etcd-cluster"))
    }
    guard let drift = ReplicaDrift(tokens) else { return nil }

    var violation = Violation(
      "etcd's cluster token is `\(drift.other.text)` on \(drift.other.name) but "
        + "`\(drift.usual.text)` on \(drift.usual.name), so the members reject each other at bootstrap",
      at: drift.span)
    violation.related = drift.related { "`\($0)`" }
    violation.help = "set the same --initial-cluster-token on all members"
    violation.fix = drift.fix(to: drift.usual.text)
    return violation
  }

  /// Returns each member's own entry by name, or nothing if an entry is missing or a name is
  /// reused.
  private func ownEntriesByName(of members: [ConfiguredMember]) -> [String: InitialCluster.Entry] {
    let entries = members.compactMap(\.ownEntry)
    let entriesByName = Dictionary(entries.map { ($0.name.value, $0) }) { first, _ in first }
    return entriesByName.count == members.count ? entriesByName : [:]
  }

  /// Returns a fix that gives all members the list built from their own entries. Requires that
  /// every listed member is in the input, so that the membership does not change, and that no wrong
  /// list already has a working quorum.
  private func fix(
    _ configured: [ConfiguredMember], ownEntries: [String: InitialCluster.Entry],
    expected: [String: Set<String>]
  ) -> Fix? {
    let listedNames = configured.flatMap { $0.list.entries.map(\.name.value) }
    guard Set(listedNames) == Set(ownEntries.keys) else { return nil }

    let items = listedNames.uniqued.flatMap { name -> [String] in
      let urls = ownEntries[name]?.urls ?? []
      return urls.map { "\(name)=\($0.value)" }
    }
    let text = items.joined(separator: ",")

    var changes: [Change] = []
    for member in configured where member.list.members != expected {
      let agreeingCount = configured.count { $0.list.members == member.list.members }
      let quorum = EtcdCluster.quorum(of: member.list.members.count)
      if agreeingCount >= quorum, agreeingCount > 1 { return nil }

      let change = Change.setFlag(
        flagSet: member.flagSet, name: InitialCluster.flag, value: text)
      if !changes.contains(change) { changes.append(change) }
    }
    return Fix(
      "list each member's own name and peer URL in --initial-cluster", safety: .safe, changes)
  }

  /// Returns notes such as "missing from this list: e3". Both lists map member names to peer URLs.
  private func differences(of list: [String: Set<String>], from reference: [String: Set<String>])
    -> [String]
  {
    let missing = reference.keys.filter { list[$0] == nil }.sorted()
    let extra = list.keys.filter { reference[$0] == nil }.sorted()
    let moved = reference.keys.filter { list[$0] != nil && list[$0] != reference[$0] }.sorted()

    let groups: [(label: String, names: [String])] = [
      ("missing from this list", missing), ("only in this list", extra), ("URLs differ", moved),
    ]
    return groups.filter { !$0.names.isEmpty }
      .map { "\($0.label): \($0.names.joined(separator: ", "))" }
  }
}
