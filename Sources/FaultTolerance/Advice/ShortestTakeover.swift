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

  /// The limit as a value for `--failover`, such as `61.5s`.
  package var text: String { "\(Int(limit / 1_000_000).decimals(per: 1000))s" }

  /// The limit and its causes, as a clause.
  package var reason: String {
    guard guesses.isEmpty else {
      return "the shortest limit that can be proven is \(text), because haplan only assumes that "
        + Words.listed(guesses.map(\.text))
    }

    var causes = obstacles.map(\.reason)
    if loadBalancerWait > 0 {
      let seconds = Int(loadBalancerWait.rounded(.up))
      causes.insert("a standby waits up to \(seconds) s for its load balancer", at: 0)
    }
    return "the shortest possible limit is \(text), because "
      + causes.joined(separator: ", and because ")
  }

  /// Returns the changes that each allow a shorter limit as an imperative, or `nil` if there are none.
  package func wayOut(for assessment: Assessment) -> String? {
    let cluster = assessment.cluster
    if let step = guesses.firstResult({ EvidenceGap($0, in: cluster)?.step }) { return step }

    var steps = obstacles.compactMap { Self.step(shortening: $0, in: cluster) }
    if loadBalancerWait > 0 { steps.insert(Self.stepForLoadBalancer(in: assessment), at: 0) }
    return steps.isEmpty ? nil : steps.joined(separator: ", or ")
  }

  private static func stepForLoadBalancer(in assessment: Assessment) -> String {
    if assessment.balancersKeepingConnections.contains(where: { $0.format == .haproxy }) {
      return "set `on-marked-down shutdown-sessions` in HAProxy"
    }

    let step = "connect the controller manager and the scheduler to their own API server"
    guard assessment.cluster.managingTool == .kubespray else {
      return "\(step) (`connectsTo: local`)"
    }
    return "\(step), as in a cluster that was installed with kubespray 2.31 or later"
  }

  private static func step(shortening stall: Stall, in cluster: Cluster) -> String? {
    switch stall {
    case .etcdElection(let timeout) where timeout > EtcdTiming.defaultElectionTimeout:
      // etcd rejects an election timeout below five heartbeats, so the two change together.
      let flags = EtcdTiming.Defaults.etcd.flags.map { "--\($0)=\($1)" }
      return "set etcd's \(Words.listed(flags)) if its disks and network are fast enough"
    case .deadMember where cluster.placement(of: cluster.etcd) == .external:
      return "use stacked etcd, where each API server can list only its local member"
    case .deadMember:
      return
        "list only the local member in --etcd-servers, so that each API server goes down with it"
    case .webhooks: return "exempt leases in kube-system from admission webhooks"
    // The step for the load balancer covers its health check.
    case .etcdElection, .healthCheck, .slowRequest: return nil
    }
  }
}
