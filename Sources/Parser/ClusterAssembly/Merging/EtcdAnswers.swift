internal import ClusterModel
internal import Syntax

/// Compares the answers of the etcd members, whether they were saved in one file or in several.
extension [Document] {
  /// The documents with the outages that only a comparison shows: a split cluster, a lagging member,
  /// or the lack of a leader.
  var withEtcdAnswersCompared: [Document] {
    let asked = indices.filter { !self[$0].part.stated.memberStatuses.isEmpty }
    guard let last = asked.last else { return withSeparateListsJoined }
    // Another etcd cluster, such as the one for events, has its own ID and leader.
    let overrides = flatMap(\.part.flagSets).compactMap { $0.flag("etcd-servers-overrides")?.text }
    let all = asked.flatMap { self[$0].part.stated.memberStatuses }.filter { answer in
      !overrides.contains { $0.hasSubstring(answer.endpoint.value) }
    }
    // A later answer of the same member replaces an earlier one.
    let latest = [EtcdEndpointStatus](
      all.reversed().uniqued { [$0.id, $0.endpoint.value] }.reversed())
    let statuses = latest.filter { $0.id != nil || $0.term != nil }
    var documents = self
    for index in EtcdEndpointStatus.isSplit(statuses) ? asked : [] {
      documents[index] = documents[index].changed { $0.memberList = .open }
    }
    let found = leaderlessOutages(latest) + EtcdEndpointStatus.outages(statuses)
    documents[last] = documents[last].changed { part in
      if !found.isEmpty { part.stated.outages = (part.stated.outages ?? []) + found }
    }
    return documents
  }

  /// Returns one outage of etcd if no member has a leader, or else one for each member without.
  private func leaderlessOutages(_ answers: [EtcdEndpointStatus]) -> [Outage] {
    let leaderless = answers.filter { !$0.hasLeader }.map(\.endpoint)
    let hasAlarm = contains { $0.part.stated.outages?.contains(where: \.name.isEmpty) == true }
    guard let first = leaderless.first, !hasAlarm else { return [] }
    return leaderless.count == answers.count
      ? [.ofEtcd(.noLeader, "etcd rejects writes because it has no leader", at: first.span)]
      : leaderless.map { Outage(.etcdMember, $0.value, .silent, at: $0.span) }
  }

  /// The documents with their member lists joined into one split cluster, if each list has only one
  /// member, and no two have the same.
  private var withSeparateListsJoined: [Document] {
    let lists = indices.filter { self[$0].part.isSingleMemberList }
    let members = lists.flatMap { self[$0].part.members }
    let identities = members.map {
      $0.id == EtcdEndpointStatus.defaultID ? $0.clientURLs.first?.value : $0.id
    }
    guard lists.count > 1, Set(identities).count == lists.count,
      lists.count == count(where: { $0.part.format == .etcdctl })
    else { return self }
    var documents = self
    for index in lists {
      documents[index] = documents[index].changed { part in
        part.memberList = .open
        part.stated.outages = [EtcdEndpointStatus.splitOutage(lists.count, at: members[0].span)]
      }
    }
    return documents
  }
}

extension ClusterFragment {
  /// Whether this is etcd's own member list.
  var isEtcdMemberList: Bool { format == .etcdctl && memberList.statedAt != nil }

  /// Whether this is etcd's own member list, and has only one member.
  var isSingleMemberList: Bool { isEtcdMemberList && members.count == 1 }
}
