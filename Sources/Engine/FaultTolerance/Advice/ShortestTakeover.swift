internal import ClusterModel
internal import Syntax

/// The shortest limit on the takeover time that safe timings can meet.
package struct ShortestTakeover: Sendable, Equatable {
  /// The limit in nanoseconds, rounded up to a tenth of a second.
  package let limit: Int64
  /// The stalls that need the longest renew deadline. There are several only if they tie.
  package let obstacles: [Stall]
  /// The seconds for which a standby waits for its load balancer, or 0 if it uses none.
  let loadBalancerWait: Double
  /// The guesses that the limit does not rely on. It would be shorter if they were confirmed.
  let guesses: [Assumption]
  /// Whether an API server assigns the lease, which takes longer than any stall.
  let isCoordinated: Bool

  /// The limit as a value for `--failover`, such as `61.5s`.
  package var text: String { "\(Int(limit / 1_000_000).decimals(per: 1000))s" }

  /// The limit and its causes, as a clause.
  package var reason: String {
    guard guesses.isEmpty else {
      return "the shortest limit that can be proven is \(text), because haplan only assumes that "
        + Words.listed(guesses.map(\.text))
    }

    var causes = isCoordinated ? [TakeoverWaits.reasonOfCoordination] : obstacles.map(\.reason)
    if loadBalancerWait > 0 {
      let seconds = Int(loadBalancerWait.rounded(.up))
      causes.insert("a standby waits up to \(seconds) s for its load balancer", at: 0)
    }
    return "with lease timings alone, the shortest possible limit is \(text), because "
      + causes.joined(separator: ", and because ")
  }
}
