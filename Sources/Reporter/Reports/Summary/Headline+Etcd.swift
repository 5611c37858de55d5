internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The headline for input that describes only etcd.
extension Headline {
  var hasQuorum: Bool { cluster.etcd.voters.count(where: \.canVote) >= cluster.etcd.quorum }

  var etcdOutcome: String {
    let etcd = cluster.etcd
    guard etcd.isComplete else {
      return
        "fault tolerance unknown: found only \(Words.counted(etcd.members.count, "etcd member"))"
    }
    return etcdOutage.map { "down: \($0)" } ?? reducedEtcdTolerance ?? etcdTolerance
  }

  /// The tolerance that is left if some members reject their config, or `nil` if none is lost that way.
  private var reducedEtcdTolerance: String? {
    guard cluster.refused.contains(where: { $0.component == .etcd }),
      let left = assessment.tolerance(of: .etcdQuorum, against: .etcdMember)?.tolerance.proven,
      left < cluster.etcd.tolerance
    else { return nil }

    let cause = "because not all members will start"
    guard left > 0 else { return "not highly available: etcd cannot lose a member, \(cause)" }
    return "etcd survives the loss of any \(Words.counted(left, "member")) only, \(cause)"
  }

  var etcdOutage: String? {
    let etcd = cluster.etcd
    guard etcd.isComplete else { return nil }
    guard hasQuorum else {
      return "etcd has no quorum, with \(etcd.voters.count(where: \.canVote)) of "
        + "\(etcd.voters.count) voting members up"
    }
    return cluster.failsToStart(.etcd) ? "etcd will not start" : nil
  }

  var etcdTolerance: String {
    let voters = cluster.etcd.voters.count
    let tolerance = cluster.etcd.tolerance
    let noun = voters < cluster.etcd.members.count ? "voting member" : "member"
    if tolerance > 0 {
      return "etcd survives the loss of any \(tolerance) of its \(voters) \(noun)s"
    }
    // Only clusters of 1 or 2 voting members tolerate no failure.
    return voters == 1
      ? "not highly available: etcd's only \(noun) is a single point of failure"
      : "not highly available: etcd loses quorum if either of its \(voters) \(noun)s fails"
  }
}
