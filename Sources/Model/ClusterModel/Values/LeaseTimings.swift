/// The three durations of a leader election, in nanoseconds, all known.
public struct LeaseTimings: Hashable, Sendable {
  /// The time that a candidate waits after the last observed renewal before it takes over.
  public let lease: Int64
  /// The time for which the leader tries to renew before it gives up.
  public let renewDeadline: Int64
  /// The interval between attempts.
  public let retryPeriod: Int64

  public init(lease: Int64, renewDeadline: Int64, retryPeriod: Int64) {
    self.lease = lease
    self.renewDeadline = renewDeadline
    self.retryPeriod = retryPeriod
  }

  /// The defaults of client-go's components.
  public static let standard = LeaseTimings(
    lease: LeaderElection.Timing.lease.standard,
    renewDeadline: LeaderElection.Timing.renewDeadline.standard,
    retryPeriod: LeaderElection.Timing.retryPeriod.standard)

  /// Returns a copy with other values for some of the durations.
  public func with(lease: Int64? = nil, renewDeadline: Int64? = nil, retryPeriod: Int64? = nil)
    -> LeaseTimings
  {
    LeaseTimings(
      lease: lease ?? self.lease, renewDeadline: renewDeadline ?? self.renewDeadline,
      retryPeriod: retryPeriod ?? self.retryPeriod)
  }

  /// Returns one of the three durations.
  public subscript(timing: LeaderElection.Timing) -> Int64 {
    switch timing {
    case .lease: lease
    case .renewDeadline: renewDeadline
    case .retryPeriod: retryPeriod
    }
  }

  /// client-go tools/leaderelection `JitterFactor`.
  public static let jitterFactor = 1.2

  /// One second in nanoseconds.
  public static let second: Int64 = 1_000_000_000

  /// Returns the retry period with maximum jitter, which the renew deadline must exceed. As in
  /// client-go, it is computed in floating point and truncated. The result saturates on overflow.
  public static func jittered(_ retryPeriod: Int64) -> Int64 {
    let product = (jitterFactor * Double(retryPeriod)).rounded(.towardZero)
    return Int64(exactly: product) ?? (product < 0 ? .min : .max)
  }

  /// client-go refuses a lease that is not greater than the renew deadline.
  public static func isTooShort(lease: Int64, forRenewDeadline renewDeadline: Int64) -> Bool {
    lease <= renewDeadline
  }

  /// client-go refuses a renew deadline that is not greater than the jittered retry period.
  public static func isTooShort(renewDeadline: Int64, forRetryPeriod retryPeriod: Int64) -> Bool {
    renewDeadline <= jittered(retryPeriod)
  }

  /// client-go refuses a duration below one nanosecond.
  public static func isTooShort(_ duration: Int64) -> Bool { duration < 1 }

  /// Whether client-go's `NewLeaderElector` rejects these timings.
  public var isRefused: Bool {
    Self.isTooShort(lease: lease, forRenewDeadline: renewDeadline)
      || Self.isTooShort(renewDeadline: renewDeadline, forRetryPeriod: retryPeriod)
      || [lease, renewDeadline, retryPeriod].contains(where: Self.isTooShort)
  }

  /// The lease duration truncated to whole seconds, as a Lease object stores it (client-go
  /// tools/leaderelection `tryAcquireOrRenew`).
  public var storedLease: Int64 { lease - lease % Self.second }

  /// The time between the old leader's last action and the earliest takeover. It is negative if two
  /// leaders may overlap.
  public var overlapMargin: Int64 {
    storedLease.saturatingSubtract(renewDeadline).saturatingSubtract(retryPeriod)
  }

  /// The shortest lease that haplan chooses for this renew deadline and retry period.
  ///
  /// It is 1.5 times the deadline, because kube-scheduler spends half a deadline on releasing its lease before
  /// it exits. It also has room for one retry and a second of clock drift.
  public var shortestSafeLease: Int64 {
    let halfRoundedUp = renewDeadline / 2 + renewDeadline % 2
    return max(
      renewDeadline.saturatingAdd(halfRoundedUp),
      renewDeadline.saturatingAdd(retryPeriod).saturatingAdd(Self.second))
  }
}

extension Int64 {
  /// Returns the difference, clamped on overflow.
  public func saturatingSubtract(_ other: Int64) -> Int64 {
    Int64(clamping: Int128(self) - Int128(other))
  }

  /// Returns the sum, clamped on overflow.
  public func saturatingAdd(_ other: Int64) -> Int64 {
    Int64(clamping: Int128(self) + Int128(other))
  }

  /// Returns the product, clamped on overflow.
  public func saturatingMultiply(_ other: Int64) -> Int64 {
    Int64(clamping: Int128(self) * Int128(other))
  }
}
