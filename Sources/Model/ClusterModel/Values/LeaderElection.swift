import Syntax

/// The leader election settings of one controller manager or scheduler, or the timings with which an API
/// server coordinates their elections.
public final class LeaderElection: Sendable {
  /// One of the three durations.
  public enum Timing: String, CaseIterable, Sendable {
    case lease = "leader-elect-lease-duration"
    case renewDeadline = "leader-elect-renew-deadline"
    case retryPeriod = "leader-elect-retry-period"

    /// Creates the timing that a short or respelled name refers to, such as `leaseDuration` or
    /// `renew_deadline_seconds`.
    public init?(spelled name: String) {
      var letters = name.inLowercase.filter(\.isLetter)[...]
      for prefix in ["leader", "election", "elect"] where letters.hasPrefix(prefix) {
        letters.removeFirst(prefix.count)
      }
      for suffix in ["seconds", "duration"] where letters.hasSuffix(suffix) {
        letters.removeLast(suffix.count)
      }
      switch letters {
      case "lease": self = .lease
      case "renewdeadline": self = .renewDeadline
      case "retryperiod": self = .retryPeriod
      default: return nil
      }
    }

    /// The flag that sets it.
    public var flag: String { rawValue }

    /// Returns the flag that sets it for a component.
    public func flag(of component: Component) -> String {
      guard component == .apiServer else { return flag }
      return switch self {
      case .lease: "coordinated-leadership-lease-duration"
      case .renewDeadline: "coordinated-leadership-renew-deadline"
      case .retryPeriod: "coordinated-leadership-retry-period"
      }
    }

    /// The default in nanoseconds: 15s, 10s and 2s since 1.4 (k8s.io/component-base config/v1alpha1
    /// `RecommendedDefaultLeaderElectionConfiguration`).
    public var standard: Int64 {
      switch self {
      case .lease: 15 * LeaseTimings.second
      case .renewDeadline: 10 * LeaseTimings.second
      case .retryPeriod: 2 * LeaseTimings.second
      }
    }

    /// The name used in findings.
    public var title: String {
      switch self {
      case .lease: "lease"
      case .renewDeadline: "renew deadline"
      case .retryPeriod: "retry period"
      }
    }
  }

  /// The flag that enables or disables leader election.
  public static let electFlag = "leader-elect"
  /// The default, from `RecommendedDefaultLeaderElectionConfiguration`.
  public static let electsByDefault = true

  /// The command line that the settings come from.
  public let invocation: Invocation
  public let elect: Fact<Bool>
  /// The lease duration in nanoseconds.
  public let lease: Fact<Int64>
  /// The renew deadline in nanoseconds.
  public let renewDeadline: Fact<Int64>
  /// The retry period in nanoseconds.
  public let retryPeriod: Fact<Int64>

  public init(_ invocation: Invocation) {
    self.invocation = invocation
    if !invocation.hasKnownFlags, invocation.incompletenessReason == nil {
      elect = .defaulted(Self.electsByDefault)
      lease = .defaulted(Timing.lease.standard)
      renewDeadline = .defaulted(Timing.renewDeadline.standard)
      retryPeriod = .defaulted(Timing.retryPeriod.standard)
      return
    }
    elect = Self.value(of: Self.electFlag, in: invocation, default: Self.electsByDefault) {
      GoBool.parse($0)
    }
    lease = Self.duration(.lease, in: invocation)
    renewDeadline = Self.duration(.renewDeadline, in: invocation)
    retryPeriod = Self.duration(.retryPeriod, in: invocation)
  }

  /// Returns one of the three durations in nanoseconds.
  public func duration(_ timing: Timing) -> Fact<Int64> {
    switch timing {
    case .lease: lease
    case .renewDeadline: renewDeadline
    case .retryPeriod: retryPeriod
    }
  }

  /// The three durations, if all are known.
  public var timings: LeaseTimings? {
    guard let lease = lease.value, let renewDeadline = renewDeadline.value,
      let retryPeriod = retryPeriod.value
    else { return nil }
    return LeaseTimings(lease: lease, renewDeadline: renewDeadline, retryPeriod: retryPeriod)
  }

  private static func duration(_ timing: Timing, in invocation: Invocation) -> Fact<Int64> {
    value(
      of: timing.flag(of: invocation.component), in: invocation, default: timing.standard,
      parse: GoDuration.parse)
  }

  /// Returns a setting. A scheduler's `--config` file may set it, but flags take precedence
  /// (cmd/kube-scheduler/app/options `ApplyLeaderElectionTo`).
  private static func value<Value>(
    of flag: String, in invocation: Invocation, default standard: Value,
    parse: (String) -> Value?
  ) -> Fact<Value> {
    if invocation.component == .scheduler, invocation.flag(flag) == nil,
      invocation.flag("config") != nil, !invocation.hasConfigurationFile
    {
      return .unknown("--\(flag) may be set in the --config file")
    }
    return invocation.timing(flag, default: standard, parse: parse)
  }
}
