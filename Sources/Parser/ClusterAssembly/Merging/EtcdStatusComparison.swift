internal import ClusterModel
internal import Syntax

/// Comparing statuses reveals split clusters and lagging members.
extension EtcdEndpointStatus {
  /// Members are queried one after another, so an earlier answer can trail a later one by several seconds of
  /// writes. A follower that is further behind needs a snapshot (etcd's DefaultSnapshotCatchUpEntries).
  private static let maxToleratedLag = 5000
  /// The limit for trailing an earlier answer, which the order of the queries cannot explain.
  private static let largestGapToEarlier = 1000
  /// Smaller gaps are normal, however short the log.
  private static let minReportedLag = 100

  /// The last entry that it can serve; `nil` if the output has no valid index.
  private var servableIndex: Int? {
    [index, appliedIndex].compactMap(\.self).filter { $0 >= 0 }.min()
  }

  /// The ID of every member that was restored without a name and a member list.
  static let defaultID = "8e9e05c52164694d"

  /// Returns one answer for each leader. One ID at several addresses is one member, unless all lead
  /// and have the default ID or logs that one member cannot have had in turn.
  private static func leaders(_ answers: [EtcdEndpointStatus]) -> [EtcdEndpointStatus] {
    let remote = answers.filter { EndpointURL.parse($0.endpoint.value)?.isLoopback != true }
      .uniqued(by: \.endpoint.value)
    let indexes = remote.compactMap(\.index)
    if remote.count > 1, answers.allSatisfy(\.isRaftLeader), Set(answers.map(\.id)).count == 1,
      answers[0].id == defaultID || indexes != indexes.sorted()
    {
      return remote
    }
    return answers.filter(\.isRaftLeader).uniqued { $0.id ?? $0.endpoint.value }
  }

  /// Returns the number of separate clusters that answered. A deposed leader is not a cluster of its own: it is
  /// alone in an older term.
  private static func clusterCount(_ answers: [EtcdEndpointStatus]) -> Int {
    let leaders = leaders(answers)
    let newestTerm = leaders.compactMap(\.term).max()
    let established = leaders.count { leader in
      leader.term == newestTerm || answers.allSatisfy(\.isRaftLeader)
        || answers.contains { !$0.isRaftLeader && $0.term == leader.term }
    }
    return max(established, Set(answers.compactMap(\.clusterID)).count)
  }

  /// Returns whether the answers come from more than one cluster.
  static func isSplit(_ answers: [EtcdEndpointStatus]) -> Bool { clusterCount(answers) > 1 }

  static func splitOutage(_ count: Int, at place: Span) -> Outage {
    .ofEtcd(
      .split,
      "etcd is split into \(count) separate clusters, each with its own leader and data", at: place)
  }

  /// Returns the outages that the statuses reveal: a split cluster, or members that lag behind.
  static func outages(_ answers: [EtcdEndpointStatus]) -> [Outage] {
    if isSplit(answers), let first = answers.first(where: \.isRaftLeader) ?? answers.first {
      return [splitOutage(clusterCount(answers), at: first.endpoint.span)]
    }
    let positions = answers.map(\.servableIndex)
    let newest = positions.compactMap(\.self).max() ?? 0
    let newestTerm = leaders(answers).compactMap(\.term).max()
    var newestEarlier = 0
    return zip(answers, positions).filter { answer, servableIndex in
      if answer.isRaftLeader, answer.term != newestTerm { return true }
      guard let servableIndex, !answer.isLearner else { return false }
      defer { newestEarlier = max(newestEarlier, servableIndex) }
      // etcd itself refuses to promote a learner that has less than 90% of the leader's log.
      return newest - servableIndex > min(maxToleratedLag, max(minReportedLag, newest / 10))
        || newestEarlier - servableIndex > largestGapToEarlier
    }.map { answer, _ in
      Outage(.etcdMember, answer.endpoint.value, .behind, at: answer.endpoint.span)
    }
  }
}
