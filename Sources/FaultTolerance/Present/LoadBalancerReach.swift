internal import ClusterModel
internal import Syntax

/// The check that a load balancer without a config in the input routes to an API server that stays.
struct LoadBalancerReach {
  /// Whether only requests through the load balancer can show its backends.
  private(set) var needsProbes = false
  /// The remaining API servers that answered.
  private(set) var remaining: [String] = []
  private(set) var objection: DrainVerdict?
  private(set) var unchecked: [DrainDecision.Unchecked] = []

  init(_ machines: [String], in assessment: Assessment) {
    let cluster = assessment.cluster
    guard cluster.controlPlaneNodes.contains(where: { machines.contains($0.name) }),
      !assessment.coversClientAccess
    else { return }
    // Only the holder of a VIP answers, however many nodes could take it over.
    needsProbes = !cluster.balancers.contains { $0.kind == .kubeVIP }
    let addresses = cluster.stated.presence.query?.watch?.reached ?? []
    let reached = addresses.compactMap { address in
      cluster.controlPlaneNodes.first { $0.addresses.contains { $0.value == address } }?.name
    }
    guard needsProbes, !reached.isEmpty, reached.count == addresses.count else {
      unchecked = [(.loadBalancer, "the load balancer (add its config, and pass --merge)")]
      return
    }
    remaining = cluster.components(without: machines).filter {
      $0.failureClass == .apiServer && $0.evidence != nil
    }.compactMap(\.machine).filter(reached.contains)
    guard remaining.isEmpty else { return }
    objection = .unknown(
      .loadBalancer,
      "all \(reached.count) requests through the load balancer reached "
        + "\(Words.listed(reached.uniqued.sorted(), "or")); check its backends, or pass --skip "
        + "load-balancer if it is a VIP or uses sticky sessions")
  }
}
