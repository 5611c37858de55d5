import ClusterModel
import Rules
import Testing

/// Builds specs whose three schedulers have the given leader election flags.
enum Scheduler {
  private static let timingFlags = ["lease-duration", "renew-deadline", "retry-period"]

  /// Returns the flags for a text such as `15s - 2s resource-lock=leases`. It starts with the lease, the
  /// renew deadline and the retry period, where `-` leaves the default: 15s, 10s and 2s.
  static func flags(_ text: String) -> String {
    let flags = text.split(separator: " ").enumerated().compactMap { index, word -> String? in
      if word == "-" { return nil }
      if word == "off" { return "leader-elect: false" }
      if word.contains("=") { return "leader-elect-" + word.replacing("=", with: ": ") }
      return "leader-elect-\(timingFlags[index]): \(word)"
    }
    return "scheduler: {flags: {\(flags.joined(separator: ", "))}}"
  }

  /// Returns the `controlPlane` key of three nodes that share their flags.
  static func shared(_ text: String) -> String { "controlPlane: {count: 3, \(flags(text))}" }

  /// Returns the `controlPlane` key of the nodes m1, m2 and so on, each with its own flags.
  static func each(_ texts: [String]) -> String {
    let nodes = zip(1..., texts).map { "{name: m\($0), \(flags($1))}" }
    return "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}"
  }

  /// Returns the `etcd` key of a stacked etcd with these timings in milliseconds.
  static func etcd(heartbeat: Int, election: Int) -> String {
    "etcd: {topology: stacked, flags: {heartbeat-interval: \(heartbeat), election-timeout: \(election)}}"
  }
}

extension Checked {
  /// The distinct timings of the schedulers, such as `15s 10s 2s`.
  var schedulerTimings: String {
    var texts: [String] = []
    for scheduler in cluster.schedulers {
      let election = LeaderElection(scheduler.invocation)
      let text = [election.lease, election.renewDeadline, election.retryPeriod].map { duration in
        let milliseconds = (duration.value ?? 0) / 1_000_000
        return milliseconds.isMultiple(of: 1000) ? "\(milliseconds / 1000)s" : "\(milliseconds)ms"
      }.joined(separator: " ")
      if !texts.contains(text) { texts.append(text) }
    }
    return texts.joined(separator: ", ")
  }

  /// Returns the safety and the result of the first finding's fix, such as `safe: 15s 10s 2s`.
  func leaseFix(in category: Rules.Category = .leaderElection) throws -> String {
    let finding = try #require(findings(in: category).first)
    return try applyingFix(of: finding).map { "\($0.safety): \($0.result.schedulerTimings)" }
      ?? "none"
  }
}
