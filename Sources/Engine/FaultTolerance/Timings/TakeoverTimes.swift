internal import ClusterModel

/// Leader election durations in seconds, and the resulting takeover times (client-go
/// tools/leaderelection).
struct TakeoverTimes: Hashable {
  /// The duration in the Lease object, which standbys use and client-go truncates to whole seconds.
  let recordedLeaseSeconds: Double
  let renewSeconds: Double
  let retrySeconds: Double

  /// Returns `nil` if client-go would reject the durations.
  init?(_ timings: LeaseTimings) {
    guard !timings.isRefused else { return nil }
    recordedLeaseSeconds = Self.seconds(timings.storedLease)
    renewSeconds = Self.seconds(timings.renewDeadline)
    retrySeconds = Self.seconds(timings.retryPeriod)
  }

  private static func seconds(_ nanoseconds: Int64) -> Double {
    Double(nanoseconds) / Double(LeaseTimings.second)
  }

  /// The best case: the leader dies just before a renewal, and a standby saw the last one at once.
  var earliestSeconds: Double { recordedLeaseSeconds - retrySeconds }

  /// Returns the worst case for a component, given the timings of each replica, or `nil` if client-go
  /// would reject one.
  ///
  /// Any replica may be the leader that dies just after a renewal. A standby counts the lease from the
  /// time at which it first reads that renewal, so the quickest standby bounds the wait.
  static func latestSeconds(of replicas: [LeaseTimings], after waits: TakeoverWaits) -> Double? {
    let times = replicas.compactMap(TakeoverTimes.init)
    guard times.count == replicas.count else { return nil }

    let delays = times.map { $0.standbyDelay(after: waits) }
    let latestByLeader = times.indices.map { leader in
      let standbys = times.indices.filter { $0 != leader }
      // If only one replica is known, its standbys are assumed to have the same timings.
      let quickestDelay = standbys.map { delays[$0] }.min() ?? delays[leader]
      return times[leader].recordedLeaseSeconds + quickestDelay
    }
    let worst =
      waits.isCoordinated ? coordinatedSeconds(of: times, after: waits) : latestByLeader.max()
    guard let latest = worst else { return nil }

    // A floating-point error must not put a time above a limit that it equals.
    let nanosecondsPerSecond = 1e9
    return (latest * nanosecondsPerSecond).rounded() / nanosecondsPerSecond
  }

  /// Returns the worst case if an API server assigns the lease. That one has to run and to notice the expiry. It then
  /// waits for the dead candidate, and picks any standby, which learns that at its next poll.
  private static func coordinatedSeconds(of times: [TakeoverTimes], after waits: TakeoverWaits)
    -> Double?
  {
    guard let lease = times.map(\.recordedLeaseSeconds).max(),
      let retry = times.map(\.retrySeconds).max()
    else { return nil }

    // The API servers hold their own election through etcd, without a load balancer.
    let etcdWaits = TakeoverWaits(
      etcdElection: waits.etcdElection, includesDeadMember: waits.includesDeadMember)
    let untilNewCoordinator = latestSeconds(of: waits.coordinatorTimings, after: etcdWaits) ?? 0
    let stall = max(
      waits.etcdElection, waits.includesDeadMember ? Double(Stall.deadMemberSeconds) : 0)
    let untilBallot = max(untilNewCoordinator, max(lease, stall) + CoordinatedElection.checkSeconds)
    // The check that ends the ballot can come just too early, and is then repeated.
    return untilBallot + CoordinatedElection.ballotSeconds + CoordinatedElection.checkSeconds
      + (1 + LeaseTimings.jitterFactor) * retry
      + waits.loadBalancer
  }

  /// Returns the worst case over several failures, each with its own waits.
  static func latestSeconds(of replicas: [LeaseTimings], afterAnyOf waits: [TakeoverWaits])
    -> Double?
  {
    waits.compactMap { latestSeconds(of: replicas, after: $0) }.max()
  }

  /// Returns the most seconds that a standby adds to the lease. In order, it waits until it has read the
  /// leader's last renewal, for the lease itself, and for its next poll. A dead etcd member or a load
  /// balancer in its path delays those requests further.
  private func standbyDelay(after waits: TakeoverWaits) -> Double {
    // A standby polls every 1 to 2.2 retry periods (`JitterFactor`).
    let longestPoll = (1 + LeaseTimings.jitterFactor) * retrySeconds

    // A read blocks while etcd has no leader, and times out after half the renew deadline, but at
    // least a second (resourcelock `NewFromKubeconfig`). If the election ends before that, the poll
    // and the election overlap. Otherwise the read fails, and is repeated one poll after the election.
    let requestTimeout = max(1, renewSeconds / 2)
    let election = waits.etcdElection
    let readOutlastsElection = election < requestTimeout
    let untilFirstRead = readOutlastsElection ? max(longestPoll, election) : election + longestPoll

    // The standby's API server keeps sending requests to a dead member for a while. The last of them
    // fails, and the standby repeats it one poll later.
    let deadMemberWait =
      waits.includesDeadMember ? Double(Stall.deadMemberSeconds) + longestPoll : 0

    let untilPollAfterExpiry = longestPoll
    let untilConnectedToLiveServer = waits.loadBalancer
    return untilFirstRead + untilPollAfterExpiry + deadMemberWait + untilConnectedToLiveServer
  }

  /// Returns the mean takeover time, over the moment of the crash and the standbys' poll times.
  func meanSeconds(standbys: Int) -> Double {
    // The leader renews once per retry period, so on average it crashes halfway through one.
    let remainingLease = recordedLeaseSeconds - retrySeconds / 2
    let quickestStandbyDelay = retrySeconds * PollDelay.meanOfLeast(of: standbys)
    return remainingLease + quickestStandbyDelay
  }

  /// The time between the leader's last action and a standby's first. After its last renewal, a leader
  /// acts for one retry period plus the renew deadline, while a standby waits for the whole lease.
  var marginSeconds: Double { recordedLeaseSeconds - renewSeconds - retrySeconds }
}
