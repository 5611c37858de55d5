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

  /// Returns the mean of the survivors' shortest timeout, minus the mean age of the last heartbeat.
  func meanSeconds(survivors: Int) -> Double {
    let waits = (1..<ticks).reduce(0.0) { sum, passed in
      let share = 1 - Double(passed) / Double(ticks)
      return sum + (0..<survivors).reduce(1.0) { power, _ in power * share }
    }
    return Double(heartbeatMilliseconds) * (Double(ticks) + waits - 1) / 1000
  }

  private func seconds(ticks: Int) -> Double {
    Double(heartbeatMilliseconds * Int64(ticks)) / 1000
  }
}
