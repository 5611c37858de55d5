internal import ClusterModel
internal import Syntax

// etcd reads `--initial-cluster` only at its first start, so on a running cluster the list may name
// members that have since been replaced.

extension [Document] {
  /// The documents with each `--initial-cluster` reduced to the members that a running etcd lists.
  var withListedMembers: [Document] {
    guard count > 1 else { return self }
    let listed = filter { $0.part.isEtcdMemberList && $0.part.isLive }.flatMap(\.part.members)
    guard !listed.isEmpty else { return self }
    func names(_ fact: MemberFact) -> [String] {
      [fact.name?.value].compactMap(\.self) + fact.hosts
    }
    let known = Set(listed.flatMap(names))
    return map { document in
      guard document.part.hasBootstrapList else { return document }
      // A machine's own member stays, since it is a fault if etcd does not list it.
      let own = document.part.flagSets.compactMap { $0.flag("name")?.text }
      return document.changed { part in
        part.memberList = .partial
        part.members.removeAll { !names($0).contains { known.contains($0) || own.contains($0) } }
      }
    }
  }
}

extension ClusterFragment {
  /// Whether the members of a machine's file come from `--initial-cluster`.
  var hasBootstrapList: Bool {
    !isWhole && flagSets.contains { $0.component == .etcd && $0.flag(InitialCluster.flag) != nil }
  }
}

extension ClusterBuilder {
  /// Returns the sources without the members of bootstrap lists that match no node of a running cluster.
  mutating func withoutFormerMembers(_ sources: [MemberSource]) -> [MemberSource] {
    guard sources.contains(where: \.isBootstrapList) else { return sources }

    // If etcd's own member list is in the input, `withListedMembers` removes former members instead.
    let hasLiveNodeList = documents.contains { $0.part.isLive && $0.part.nodesStatedAt != nil }
    let hasEtcdctlList = documents.contains(where: \.part.isEtcdMemberList)
    guard hasLiveNodeList, !hasEtcdctlList else { return sources }

    return sources.map { source in
      let facts = source.isBootstrapList ? removingFormerMembers(source.facts) : source.facts
      guard facts.count < source.facts.count else { return source }
      // The outdated list may also lack the members that replaced the removed ones.
      return MemberSource(
        facts: facts, span: source.span, precedence: source.precedence, isComplete: false)
    }
  }

  /// Removes the members that appear only in other members' `--initial-cluster` and match none of
  /// the known machines. They have probably been removed since.
  mutating func removingFormerMembers(_ facts: [MemberFact]) -> [MemberFact] {
    guard nodesStatedAt != nil, appearsStacked else { return facts }
    func isOnKnownMachine(_ fact: MemberFact) -> Bool {
      let names = [fact.node?.value, fact.name?.value].compactMap(\.self)
      return (names + fact.hosts).contains { machines[$0] != nil }
    }

    // If no member matches, the list may only use other names for the same machines.
    guard facts.contains(where: isOnKnownMachine) else { return facts }

    for fact in facts where !isOnKnownMachine(fact) {
      let name = fact.name?.value ?? fact.peerURLs.first?.value ?? "a member"
      guard !missingFacts.contains(where: { $0.about == "etcd-member:\(name)" }) else { continue }
      missingFacts.append(
        MissingFact(
          about: "etcd-member:\(name)", topic: .formerMember,
          message:
            "\(name) was an etcd member but runs on none of the machines; run "
            + "`etcdctl member list` to see if it still counts toward quorum", span: fact.span))
    }
    return facts.filter(isOnKnownMachine)
  }
}
