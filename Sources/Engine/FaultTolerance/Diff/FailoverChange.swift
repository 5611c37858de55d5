package import ClusterModel
internal import Syntax

/// The effect of new settings on a cluster that has a limit on its failover time.
package struct FailoverChange {
  /// The longest failover in seconds, as digits.
  package let before: String
  package let after: String
  package let limit: String
  /// The price of each setting that shortens the failover, as a clause.
  package private(set) var tradeOffs: [String] = []

  /// Returns `nil` if the cluster has no limit, or if the time is unknown or the same.
  package init?(from oldCluster: Cluster, to newCluster: Cluster) {
    guard let limit = newCluster.stated.requirements?.controllerTakeover?.value else { return nil }

    let (old, new) = (Assessment(oldCluster), Assessment(newCluster))
    guard let before = old.longestFailover, let after = new.longestFailover, before != after else {
      return nil
    }
    (self.before, self.after, self.limit) = (before, after, GoDuration.format(limit))

    if old.failover.listsSeveralMembers, !new.failover.listsSeveralMembers {
      tradeOffs.append("each API server goes down with its own etcd member")
    }
    if let was = oldCluster.longestElectionTimeout, let now = newCluster.longestElectionTimeout,
      now < was
    {
      tradeOffs.append("etcd replaces a leader that stalls for \(now) ms (was \(was) ms)")
    }
    if let (was, now) = Self.reduction(of: .renewDeadline, from: old, to: new) {
      tradeOffs.append(
        "a leading controller restarts if it cannot reach the API for \(now) (was \(was))")
      if let effect = newCluster.manager.effectOfLostLease { tradeOffs.append(effect) }
    }
    if let (was, now) = Self.reduction(of: .retryPeriod, from: old, to: new) {
      tradeOffs.append("each leader writes its lease every \(now) (was \(was))")
    }
  }

  /// Returns the old and the new value of a timing, for the first component in which it is shorter now.
  private static func reduction(
    of timing: LeaderElection.Timing, from old: Assessment, to new: Assessment
  )
    -> (was: String, now: String)?
  {
    Component.electing.firstResult { component in
      guard let was = old.replicaTimings(of: component)?.map({ $0[timing] }).max(),
        let now = new.replicaTimings(of: component)?.map({ $0[timing] }).max(), now < was
      else { return nil }
      return (GoDuration.format(was), GoDuration.format(now))
    }
  }
}

extension Assessment {
  fileprivate var longestFailover: String? {
    Component.electing.compactMap { takeover(of: $0).latestSeconds }.max().map(takeoverDigits)
  }
}
