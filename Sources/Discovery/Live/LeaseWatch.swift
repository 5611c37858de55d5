internal import ClusterModel
internal import SystemCalls

/// Polls the identity leases until the awaited ones have been renewed.
///
/// A renewal is a write that went through one API server and reached etcd's quorum. Comparing a lease with its
/// own earlier value needs no clock agreement, and no permission beyond listing leases.
struct LeaseWatch {
  let kubectl: Kubectl
  let options: LiveOptions

  private static let windowMilliseconds = LiveQuery.Watch.seconds * 1000
  private static let pauseMilliseconds = 1000
  /// A poll that hangs on a dead API server is abandoned after this many seconds.
  private static let pollTimeoutSeconds = 5
  /// The watch gives up after this many milliseconds if polls keep failing.
  private static let timeoutMilliseconds = 2 * windowMilliseconds

  /// Returns the result of the watch, or the error that prevented the first reading.
  func run() -> Result<LiveQuery.Watch, System.Failure> {
    defer { options.progress?(nil) }
    let result = renewTimes(seconds: .max).map(watch)
    // One second of the deadline is left for the snapshot.
    let pause =
      min(options.earliestWatchEnd, (options.deadline ?? .max) - 1000) - System.milliseconds
    if case .success = result, pause > 0 {
      options.progress?("waiting for readiness probes to catch up")
      System.sleep(milliseconds: pause)
    }
    return result
  }

  private func watch(from baseline: [[String]: Renewal]) -> LiveQuery.Watch {
    let start = System.milliseconds
    let end = min(start + Self.timeoutMilliseconds, options.deadline ?? .max)
    let awaited = options.awaitedLeases.filter { host in
      baseline.values.contains { $0.host == host }
    }
    var renewed: Set<String> = []
    while true {
      let pending = awaited.filter { !renewed.contains($0) }
      let sent = System.milliseconds
      if pending.isEmpty || sent >= end {
        return LiveQuery.Watch(renewed: renewed, isComplete: false)
      }
      options.progress?(
        "waiting for the API servers on \(pending.joined(separator: ", ")) to renew their leases "
          + "(\((sent - start) / 1000) s)")
      if case .success(let leases) = renewTimes(seconds: Self.pollTimeoutSeconds) {
        renewed.formUnion(leases.filter { baseline[$0.key] != $0.value }.map(\.value.host))
        if sent - start >= Self.windowMilliseconds {
          return LiveQuery.Watch(renewed: renewed, isComplete: true)
        }
      }
      if !renewed.isSuperset(of: awaited) {
        System.sleep(milliseconds: max(0, min(Self.pauseMilliseconds, end - System.milliseconds)))
      }
    }
  }

  private struct Renewal: Equatable {
    let host: String
    let time: String
  }

  /// Returns the last renewal of each lease, by the lease's identity.
  private func renewTimes(seconds: Int) -> Result<[[String]: Renewal], System.Failure> {
    kubectl.get([.identityLeases], seconds: seconds)[0].map { objects in
      var renewals: [[String]: Renewal] = [:]
      for lease in objects.map(\.fields) {
        guard let host = lease.machine, let time = lease.renewTime else { continue }
        renewals[lease.identity] = Renewal(host: host, time: time)
      }
      return renewals
    }
  }
}
