import ClusterModel

/// Computes valid replacements for leader election durations that client-go rejects.
enum LeaseRepair {
  /// Returns a lease duration of at least 1.5 times the renew deadline, with room for one retry and
  /// a second of clock drift, or `nil` on overflow. A Lease stores only whole seconds.
  static func lease(renewDeadline: Int64, retryPeriod: Int64) -> Int64? {
    let halfRoundedUp = renewDeadline / 2 + renewDeadline % 2
    let minimum = max(
      renewDeadline.saturatingAdd(halfRoundedUp),
      renewDeadline.saturatingAdd(retryPeriod).saturatingAdd(LeaseTimings.second))
    return wholeSeconds(minimum)
  }

  /// Returns two thirds of the lease in whole seconds, the ratio of the upstream defaults.
  static func renewDeadline(lease: Int64) -> Int64 {
    let twoThirds = lease / 3 * 2
    return twoThirds - twoThirds % LeaseTimings.second
  }

  /// Returns a fifth of the renew deadline in whole milliseconds, the ratio of the upstream
  /// defaults, or `nil` if that is zero.
  static func retryPeriod(renewDeadline: Int64) -> Int64? {
    let milliseconds = renewDeadline / 5 / 1_000_000
    return milliseconds > 0 ? milliseconds * 1_000_000 : nil
  }

  /// Returns the duration rounded up to whole seconds, or `nil` on overflow.
  static func wholeSeconds(_ duration: Int64) -> Int64? {
    roundedUp(duration, to: LeaseTimings.second)
  }

  /// Returns a lease rounded up to a multiple of 5 seconds, or `nil` on overflow.
  static func rounded(lease: Int64) -> Int64? { roundedUp(lease, to: 5 * LeaseTimings.second) }

  private static func roundedUp(_ duration: Int64, to step: Int64) -> Int64? {
    let rest = duration % step
    guard rest > 0 else { return duration }
    let (value, overflow) = duration.addingReportingOverflow(step - rest)
    return overflow ? nil : value
  }

  /// Replaces durations that are too short with the upstream defaults, then restores the required
  /// ratios. Returns `nil` if client-go would still reject the result.
  static func positive(_ timings: LeaseTimings) -> LeaseTimings? {
    func orStandard(_ value: Int64, _ timing: LeaderElection.Timing) -> Int64 {
      LeaseTimings.isTooShort(value) ? timing.standard : value
    }
    let renewDeadline = orStandard(timings.renewDeadline, .renewDeadline)
    var retryPeriod = orStandard(timings.retryPeriod, .retryPeriod)
    var lease = orStandard(timings.lease, .lease)
    if LeaseTimings.isTooShort(renewDeadline: renewDeadline, forRetryPeriod: retryPeriod) {
      retryPeriod = Self.retryPeriod(renewDeadline: renewDeadline) ?? retryPeriod
    }
    if LeaseTimings.isTooShort(lease: lease, forRenewDeadline: renewDeadline) {
      lease = Self.lease(renewDeadline: renewDeadline, retryPeriod: retryPeriod) ?? lease
    }
    let repaired = LeaseTimings(
      lease: lease, renewDeadline: renewDeadline, retryPeriod: retryPeriod)
    return repaired.isRefused ? nil : repaired
  }
}

extension LeaseTimings {
  /// The defaults of client-go's components.
  static let standard = LeaseTimings(
    lease: LeaderElection.Timing.lease.standard,
    renewDeadline: LeaderElection.Timing.renewDeadline.standard,
    retryPeriod: LeaderElection.Timing.retryPeriod.standard)

  var byTiming: [LeaderElection.Timing: Int64] {
    [.lease: lease, .renewDeadline: renewDeadline, .retryPeriod: retryPeriod]
  }
}
