internal import ClusterModel
internal import Syntax

/// Matches identity leases to control-plane nodes, and decides what each lease shows about its API server.
///
/// Leases are compared with the newest one instead of the local clock, so that a saved dump reads the same
/// at any time.
struct LeaseEvaluator {
  enum Verdict {
    /// The lease changed while haplan watched it.
    case renewed
    case current
    /// The lease is behind, but the API server is still a Service endpoint, so its clock is skewed.
    case skewed
    /// The lease is behind, and either a skewed clock or an outage would explain it.
    case ambiguous
    /// The lease is behind, or did not change during a complete watch.
    case stopped
    /// The watch ended before the lease was due.
    case pending
    /// Other API servers have a lease and this one has none.
    case missing
  }

  /// A lease this many seconds behind has missed two renewals.
  private static let maxRenewalLagSeconds = 25
  /// A larger gap in seconds is not put down to clock skew.
  private static let maxClockSkewSeconds = 600

  /// The verdicts by node index; empty if the input has no leases.
  private(set) var verdicts: [Int: Verdict] = [:]
  private(set) var awaited: [AwaitedLease] = []
  /// The location of the newest lease.
  let place: Span?
  /// Whether some current lease belongs to no known node.
  let hasUnmatched: Bool

  /// `inService` holds the indices of the nodes that the `kubernetes` Service lists.
  init(_ presence: Presence, machines: MachineTable, inService: Set<Int>) {
    let leases = presence.leases.sorted { $0.seconds > $1.seconds }.uniqued(by: \.host)
    let nodes = machines.nodes
    let newest = leases.first?.seconds ?? 0
    let watch = presence.query?.watch
    func isBehind(_ lease: IdentityLease) -> Bool {
      newest - lease.seconds > Self.maxRenewalLagSeconds
    }
    let matched = leases.compactMap { lease in machines[lease.host].map { (node: $0, lease: lease) }
    }
    .filter { nodes[$0.node].isControlPlane }.uniqued(by: \.node)
    let unmatched = leases.filter { machines[$0.host] == nil && !isBehind($0) }
    place = leases.first?.renewTime.span
    hasUnmatched = !unmatched.isEmpty
    if leases.isEmpty { return }
    // A lease was just written, so etcd has quorum: most API servers cannot have lost their machines.
    let areMostBehind = matched.count { isBehind($0.lease) } * 2 >= matched.count
    for (node, lease) in matched {
      var verdict = Verdict.current
      if isBehind(lease), inService.contains(node) {
        verdict = newest - lease.seconds > Self.maxClockSkewSeconds ? .ambiguous : .skewed
      } else if isBehind(lease) {
        verdict = inService.isEmpty && areMostBehind ? .ambiguous : .stopped
      }
      if verdict != .stopped || inService.isEmpty {
        let isDisputed = verdict == .stopped || verdict == .ambiguous
        awaited.append(
          AwaitedLease(host: lease.host, machine: nodes[node].name, isDisputed: isDisputed))
      }
      verdicts[node] = Self.verdict(verdict, of: [lease], after: watch)
    }
    // Host names can differ from node names. Such leases vouch for the remaining nodes as a group.
    let rest = nodes.indices.filter { nodes[$0].isControlPlane && verdicts[$0] == nil }
    let areEnough = unmatched.count >= rest.count
    let shared = areEnough ? Self.verdict(.current, of: unmatched, after: watch) : .missing
    for node in rest { verdicts[node] = shared == .stopped ? .pending : shared }
    if areEnough, !rest.isEmpty {
      awaited += unmatched.map { AwaitedLease(host: $0.host, machine: nil, isDisputed: false) }
    }
  }

  /// Returns the verdict of a snapshot, updated by the watch if there was one.
  private static func verdict(
    _ snapshot: Verdict, of leases: [IdentityLease], after watch: LiveQuery.Watch?
  ) -> Verdict {
    guard let watch else { return snapshot }
    if leases.allSatisfy({ watch.renewed.contains($0.host) }) { return .renewed }
    return watch.isComplete || snapshot == .stopped ? .stopped : .pending
  }
}
