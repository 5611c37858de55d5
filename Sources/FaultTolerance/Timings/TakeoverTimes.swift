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

  /// Returns the worst case: the leader dies just after a renewal. The standby polls every 1 to 2.2
  /// retry periods (`JitterFactor`), and is one full poll late for both the renewal and the expiry.
  func latestSeconds(standbyRetry: Double) -> Double {
    recordedLeaseSeconds + 2 * (1 + LeaseTimings.jitterFactor) * standbyRetry
  }

  /// Returns the mean over the crash time and the standbys' poll times.
  func meanSeconds(standbys: Int) -> Double {
    recordedLeaseSeconds - retrySeconds / 2
      + retrySeconds * PollDelay.meanOfLeast(of: standbys)
  }

  /// The time between the leader's last action and a standby's first.
  var marginSeconds: Double { recordedLeaseSeconds - renewSeconds - retrySeconds }
}
