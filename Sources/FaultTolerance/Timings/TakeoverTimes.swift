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
      let standbyDelays = times.indices.filter { $0 != leader }.map { delays[$0] }
      // If only one replica is known, its standbys are assumed to have the same timings.
      return times[leader].recordedLeaseSeconds + (standbyDelays.min() ?? delays[leader])
    }
    // A floating-point error must not put a time above a limit that it equals.
    return latestByLeader.max().map { ($0 * 1e9).rounded() / 1e9 }
  }

  /// Returns the most seconds that a standby adds to the lease: until it has read the last renewal, and
  /// from the expiry to its next poll.
  ///
  /// It polls every 1 to 2.2 retry periods (`JitterFactor`). A read blocks while etcd has no leader. It
  /// times out after half the renew deadline or a second (resourcelock `NewFromKubeconfig`), and is
  /// then repeated one poll later.
  private func standbyDelay(after waits: TakeoverWaits) -> Double {
    let poll = (1 + LeaseTimings.jitterFactor) * retrySeconds
    let requestTimeout = max(1, renewSeconds / 2)
    let election = waits.etcdElection
    let firstRead = election < requestTimeout ? max(poll, election) : election + poll

    // The last request to a dead member fails, and is also repeated one poll later.
    let deadMember = waits.includesDeadMember ? Double(Stall.deadMemberSeconds) + poll : 0
    return firstRead + poll + deadMember + waits.loadBalancer
  }

  /// Returns the mean over the crash time and the standbys' poll times.
  func meanSeconds(standbys: Int) -> Double {
    recordedLeaseSeconds - retrySeconds / 2
      + retrySeconds * PollDelay.meanOfLeast(of: standbys)
  }

  /// The time between the leader's last action and a standby's first.
  var marginSeconds: Double { recordedLeaseSeconds - renewSeconds - retrySeconds }
}
