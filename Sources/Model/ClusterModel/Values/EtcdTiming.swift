import Syntax

/// The Raft heartbeat interval and election timeout of one etcd member.
public struct EtcdTiming: Sendable {
  /// The timings in milliseconds that a member has if the user sets none.
  public struct Defaults: Hashable, Sendable {
    public let heartbeat: Int64
    public let election: Int64

    /// etcd's own defaults.
    public static let etcd = Defaults(heartbeat: defaultHeartbeat, election: defaultElectionTimeout)

    /// The names and values of the flags that set these timings.
    public var flags: [(String, String)] {
      [(heartbeatFlag, String(heartbeat)), (electionFlag, String(election))]
    }
  }

  /// The flag for the heartbeat interval in milliseconds.
  public static let heartbeatFlag = "heartbeat-interval"
  /// The flag for the election timeout in milliseconds.
  public static let electionFlag = "election-timeout"
  /// The default heartbeat interval in milliseconds (server/embed/config.go, `TickMs`).
  public static let defaultHeartbeat: Int64 = 100
  /// The default election timeout in milliseconds (server/embed/config.go, `ElectionMs`).
  public static let defaultElectionTimeout: Int64 = 1_000
  /// The maximum election timeout in milliseconds (server/embed/config.go, `maxElectionMs`).
  public static let maximumElectionTimeout: Int64 = 50_000
  /// The minimum ratio of election timeout to heartbeat interval (server/embed/config.go,
  /// `Validate`).
  public static let minimumHeartbeatRatio: Int64 = 5
  /// The longest plausible round trip in milliseconds. A longer heartbeat interval is probably a
  /// typo.
  public static let maximumPlausibleHeartbeat: Int64 = 500
  /// The ratio that etcd's tuning guide recommends and its defaults use.
  public static let recommendedHeartbeatRatio: Int64 = 10

  /// The heartbeat interval in milliseconds.
  public let heartbeat: Fact<Int64>
  /// The election timeout in milliseconds.
  public let election: Fact<Int64>

  /// Reads the timings of a member, which has the `defaults` unless a flag replaces them.
  public init(_ invocation: Invocation, defaults: Defaults) {
    heartbeat = Self.value(of: Self.heartbeatFlag, in: invocation, defaults.heartbeat)
    election = Self.value(of: Self.electionFlag, in: invocation, defaults.election)
  }

  /// Returns a timing. With `--config-file`, etcd ignores all other flags.
  private static func value(
    of flag: String, in invocation: Invocation, _ standard: Int64
  ) -> Fact<Int64> {
    if invocation.flag("config-file") != nil, !invocation.hasConfigurationFile {
      return .unknown("etcd reads --\(flag) from its --config-file")
    }
    return invocation.timing(flag, default: standard, parse: milliseconds)
  }

  /// Parses milliseconds as etcd does: an unsigned integer without a unit.
  public static func milliseconds(_ text: String) -> Int64? {
    guard let first = text.utf8.first, (0x30...0x39).contains(first) else { return nil }
    return GoInt.parse(text).map { Int64($0) }
  }
}
