internal import ClusterModel

/// The time that etcd has no leader after a leader crash.
///
/// A follower starts an election after a uniformly random E to 2E − 1 ticks without a heartbeat. A
/// tick is one heartbeat interval, and E is the election timeout in ticks (raft `tickElection`,
/// `resetRandomizedElectionTimeout`).
struct ElectionTiming: Hashable {
  let heartbeatMilliseconds: Int64
  let timeoutMilliseconds: Int64
  /// Whether etcd's defaults replace values that the input neither states nor rules out.
  var isAssumed = false

  /// Returns `nil` if etcd would reject the timings.
  init?(heartbeatMilliseconds: Int64, electionMilliseconds: Int64) {
    guard heartbeatMilliseconds > 0, electionMilliseconds <= EtcdTiming.maximumElectionTimeout,
      electionMilliseconds / heartbeatMilliseconds >= EtcdTiming.minimumHeartbeatRatio
    else { return nil }
    self.heartbeatMilliseconds = heartbeatMilliseconds
    timeoutMilliseconds = electionMilliseconds
  }

  init(_ defaults: EtcdTiming.Defaults) {
    heartbeatMilliseconds = defaults.heartbeat
    timeoutMilliseconds = defaults.election
  }

  /// The election timeout in ticks.
  var ticks: Int { Int(timeoutMilliseconds / heartbeatMilliseconds) }

  /// The best case, in which the last heartbeat is one interval old and the first tick is
  /// immediate.
  var earliestSeconds: Double { seconds(ticks: ticks - 2) }

  /// The worst case without a split vote. Each failed round can add as much again.
  var latestSeconds: Double { seconds(ticks: 2 * ticks - 1) }

  /// Returns the mean time until the first of the surviving members starts an election.
  func meanSeconds(survivors: Int) -> Double {
    // Each survivor waits `ticks` plus a random number of extra ticks. The mean of the smallest
    // such number is the sum, over every n, of the probability that all have drawn at least n.
    var meanExtraTicks = 0.0
    for extraTicks in 1..<ticks {
      let probabilityThatOneWaits = 1 - Double(extraTicks) / Double(ticks)
      var probabilityThatAllWait = 1.0
      for _ in 0..<survivors { probabilityThatAllWait *= probabilityThatOneWaits }
      meanExtraTicks += probabilityThatAllWait
    }

    // On average the last heartbeat is half a tick old at the crash, and the first tick comes half
    // a tick after that heartbeat. Together they take one tick off the wait.
    let meanTicks = Double(ticks) + meanExtraTicks - 1
    return Double(heartbeatMilliseconds) * meanTicks / 1000
  }

  private func seconds(ticks: Int) -> Double {
    Double(heartbeatMilliseconds * Int64(ticks)) / 1000
  }
}
