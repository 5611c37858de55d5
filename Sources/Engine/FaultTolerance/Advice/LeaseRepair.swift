internal import ClusterModel

/// A fault in the timings of a leader election.
package enum LeaseFault: Equatable, Sendable {
  /// A duration is zero or negative.
  case nonpositiveDuration
  /// The lease is not longer than the renew deadline. `stated` has the durations that the user wrote.
  case leaseWithinRenewDeadline(stated: StatedDurations)
  /// The renew deadline is not longer than the retry period with its jitter.
  case renewDeadlineWithinRetry
  /// The lease has a fraction of a second, which a Lease object drops.
  case fractionalLease
  /// The lease can expire before the old leader has stopped.
  case overlap
  /// The renew deadline has room for fewer than five attempts.
  case fewAttempts
  /// A stall outlasts the renew deadline.
  case stall

  /// The durations that the user wrote, which show the one that is likely to be intended.
  package enum StatedDurations: Sendable {
    /// Only the lease, and every replica has the same one.
    case onlySharedLease
    case leaseAndOthers
    case noLease
  }
}

/// Corrects one fault of a replica's timings, and keeps as many of the user's values as it can.
///
/// A renew deadline that it chooses outlasts every stall, and a lease is at least 1.5 times the deadline.
struct LeaseRepair {
  /// The longest renew deadline that haplan chooses. It is far above OpenShift's 107 seconds.
  static let maxRenewSeconds: Int64 = 400

  private static let second = LeaseTimings.second

  private let current: LeaseTimings
  private let stalls: [Stall]
  /// Whether `stalls` includes an etcd election. Otherwise no short renew deadline is known to be safe.
  private let areStallsComplete: Bool

  init(_ current: LeaseTimings, stalls: [Stall], areStallsComplete: Bool) {
    self.current = current
    self.stalls = stalls
    self.areStallsComplete = areStallsComplete
  }

  /// Returns the timings that no longer have the fault, best first.
  func corrections(of fault: LeaseFault) -> [LeaseTimings] {
    let corrections: [LeaseTimings?] =
      switch fault {
      case .nonpositiveDuration: [withPositiveDurations]
      case .leaseWithinRenewDeadline(let stated):
        [stated == .onlySharedLease ? keepingLease : nil, withLeaseAboveDeadline(stated)]
      case .renewDeadlineWithinRetry: [withDeadlineAboveRetry]
      case .fractionalLease, .overlap: [withRoomInLease(current)]
      case .fewAttempts: [withFiveAttempts(current)]
      case .stall: [outlastingStalls(current)]
      }
    return corrections.compactMap { $0.flatMap(withSafeDeadline).flatMap(acceptedByClientGo) }
  }

  /// Returns whether a stall outlasts the renew deadline of these timings.
  func isStalled(_ timings: LeaseTimings) -> Bool {
    stalls.contains { $0.outlasts(renewDeadline: timings.renewDeadline) }
  }

  /// Returns corrected timings with a multiple of 5 seconds as their lease, unless that is the user's own.
  func roundingLease(of corrected: LeaseTimings) -> LeaseTimings {
    guard corrected.lease != current.lease,
      let lease = Self.roundedUp(corrected.lease, to: 5 * Self.second)
    else { return corrected }

    return corrected.with(lease: lease)
  }

  // MARK: Corrections

  /// The timings with the default in place of each duration that is too short, and the ratios restored.
  private var withPositiveDurations: LeaseTimings? {
    func positive(_ timing: LeaderElection.Timing) -> Int64 {
      LeaseTimings.isTooShort(current[timing]) ? timing.standard : current[timing]
    }
    var timings = LeaseTimings(
      lease: positive(.lease), renewDeadline: positive(.renewDeadline),
      retryPeriod: positive(.retryPeriod))

    if LeaseTimings.isTooShort(
      renewDeadline: timings.renewDeadline, forRetryPeriod: timings.retryPeriod)
    {
      timings = withFiveAttempts(timings) ?? timings
    }

    let keepsLeaseAndDeadline =
      timings.lease == current.lease && timings.renewDeadline == current.renewDeadline
    return keepsLeaseAndDeadline && !timings.isRefused ? timings : withRoomInLease(timings)
  }

  /// A renew deadline and a retry period that fit the user's lease, such as 6s and 1s for 10s. It is `nil`
  /// if the lease is so short that a slow request or a stall would lose it.
  private var keepingLease: LeaseTimings? {
    let timings = current.with(renewDeadline: deadlineForLease, retryPeriod: Self.second)
    let isLongEnough = timings.renewDeadline >= 5 * Self.second && !isStalled(timings)
    return isLongEnough && areStallsComplete ? timings : nil
  }

  /// Returns the timings that the author of a lease within the renew deadline most likely meant.
  private func withLeaseAboveDeadline(_ stated: LeaseFault.StatedDurations) -> LeaseTimings? {
    let standard = LeaseTimings.standard

    // Swap a 10s lease and a 15s renew deadline, if one retry fits between the two.
    let areDefaultsTransposed =
      current.lease == standard.renewDeadline && current.renewDeadline == standard.lease
    if areDefaultsTransposed, current.retryPeriod < current.renewDeadline - current.lease {
      return standard.with(retryPeriod: current.retryPeriod)
    }

    // A renew deadline of more than twice a normal lease is the likelier typo. Shorten it if five
    // retries still fit, as they do with the defaults.
    let isDeadlineTypo =
      stated != .noLease && current.lease >= standard.lease
      && current.renewDeadline > current.lease.saturatingMultiply(2)
    if isDeadlineTypo, current.retryPeriod <= deadlineForLease / 5 {
      return current.with(renewDeadline: deadlineForLease)
    }

    return withRoomInLease(current)
  }

  /// The timings with a longer renew deadline or a shorter retry period, so that five retries fit.
  private var withDeadlineAboveRetry: LeaseTimings? {
    // A subsecond retry period would make leadership fragile, so treat the deadline as the typo.
    let needsSubsecondRetry = current.renewDeadline < 5 * Self.second
    let doesLeaseAllowRetry =
      deadlineForLease > current.renewDeadline && deadlineForLease / 5 >= current.retryPeriod
    if needsSubsecondRetry, doesLeaseAllowRetry {
      return current.with(renewDeadline: deadlineForLease)
    }

    return withFiveAttempts(current)
  }

  /// Returns the timings with the shortest renew deadline that is safe, and a lease that has room for it.
  private func outlastingStalls(_ timings: LeaseTimings) -> LeaseTimings? {
    let safeDeadline = stalls.safeRenewSeconds * Self.second
    return withRoomInLease(timings.with(renewDeadline: max(timings.renewDeadline, safeDeadline)))
  }

  /// Raises a renew deadline that a correction has chosen, if a stall outlasts it. The user's own deadline
  /// stays, because that has a finding of its own.
  private func withSafeDeadline(_ corrected: LeaseTimings) -> LeaseTimings? {
    let isDeadlineChosen = corrected.renewDeadline != current.renewDeadline
    guard isDeadlineChosen, isStalled(corrected) else { return corrected }

    return outlastingStalls(corrected)
  }

  /// Corrects the other ratio too if client-go would still reject the timings, as with 3s for all three.
  private func acceptedByClientGo(_ corrected: LeaseTimings) -> LeaseTimings? {
    guard corrected.isRefused else { return corrected }

    let isRetryTooLong = LeaseTimings.isTooShort(
      renewDeadline: corrected.renewDeadline, forRetryPeriod: corrected.retryPeriod)
    let retimed = isRetryTooLong ? withFiveAttempts(corrected) : corrected
    return retimed.flatMap(withRoomInLease).flatMap { $0.isRefused ? nil : $0 }
  }

  // MARK: Ratios

  /// Two thirds of the lease in whole seconds, the ratio of the upstream defaults.
  private var deadlineForLease: Int64 {
    let twoThirds = current.lease / 3 * 2
    return twoThirds - twoThirds % Self.second
  }

  /// Returns the timings with a lease in whole seconds that is long enough, or `nil` on overflow.
  private func withRoomInLease(_ timings: LeaseTimings) -> LeaseTimings? {
    let lease = Self.roundedUp(max(timings.lease, timings.shortestSafeLease), to: Self.second)
    return lease.map { timings.with(lease: $0) }
  }

  /// Returns the timings with a retry period of a fifth of the renew deadline, the ratio of the upstream
  /// defaults, or `nil` if that is less than a millisecond.
  private func withFiveAttempts(_ timings: LeaseTimings) -> LeaseTimings? {
    let milliseconds = timings.renewDeadline / 5 / 1_000_000
    return milliseconds > 0 ? timings.with(retryPeriod: milliseconds * 1_000_000) : nil
  }

  private static func roundedUp(_ duration: Int64, to step: Int64) -> Int64? {
    let rest = duration % step
    return rest > 0 ? Int64(exactly: Int128(duration) + Int128(step - rest)) : duration
  }
}

extension [Stall] {
  /// The shortest renew deadline in whole seconds that outlasts all of them.
  var safeRenewSeconds: Int64 {
    Swift.min(map(\.safeRenewSeconds).max() ?? 0, LeaseRepair.maxRenewSeconds)
  }
}
