internal import ClusterModel
internal import Syntax

/// The check that clients really reach an API server that stays. A config file does not show that:
/// its load balancer may be stopped, not reloaded, or have backends in maintenance.
struct LoadBalancerReach {
  /// Whether requests through the load balancer can show its backends.
  private(set) var needsProbes = false
  /// The remaining API servers that answered.
  private(set) var remaining: [String] = []
  /// The remaining load balancers that were seen running, if the drain takes one down.
  private(set) var running: [String] = []
  private(set) var objection: DrainVerdict?
  private(set) var unchecked: [DrainDecision.Unchecked] = []

  init(_ machines: [String], in assessment: Assessment) {
    let cluster = assessment.cluster
    guard !cluster.isEndpointExternal else { return }
    let leaving = cluster.cordonedMachines.union(machines)
    let shared = cluster.balancers.filter(\.kind.isSelfHosted)
    func leaves(_ balancer: LoadBalancer) -> Bool {
      let names = [
        balancer.name, balancer.machineName, balancer.node.map { cluster.nodes[$0].name },
        cluster.stated.presence.workersOfBalancers[balancer.machineName],
      ]
      return names.contains { $0.map(leaving.contains) == true }
    }
    let withoutServer = cluster.failures.filter {
      [.node, .apiServer].contains($0.failureClass)
    }.map(\.name)
    let staying = shared.filter {
      !leaves($0) && $0.stoppedProgram == nil
        && !(cluster.isBareVIP($0) && withoutServer.contains(cluster.machine(of: $0)))
    }
    let isProbed =
      cluster.controlPlaneNodes.contains { machines.contains($0.name) }
      && probe(machines, assessment)
    // The probes pass through one load balancer, and it is unknown through which.
    guard shared.contains(where: leaves) || needsProbes && !isProbed, unchecked.isEmpty else {
      return
    }
    running = staying.filter(\.isSeenRunning).map(\.machineName).uniqued
    let unseen = staying.filter { !$0.isSeenRunning }
    if running.isEmpty, !unseen.isEmpty {
      let hosts = unseen.map(cluster.machine(of:)).uniqued
      let canAsk =
        unseen.allSatisfy { $0.kubeVIP == nil }
        && !hosts.contains { cluster.stated.presence.hosts[$0] != nil }
      unchecked = [
        (
          .loadBalancer,
          "whether the load balancer is running on \(Words.listed(hosts, "or"))"
            + (canAsk ? " (pass --ssh \(hosts.joined(separator: ",")))" : "")
        )
      ]
    } else if needsProbes, !isProbed, cluster.endpointNode == nil {
      unchecked = [
        (.loadBalancer, "the backends in use (no request was sent through the load balancer)")
      ]
    }
  }

  /// Evaluates the requests through the load balancer, and returns whether they showed its backends.
  private mutating func probe(_ machines: [String], _ assessment: Assessment) -> Bool {
    let cluster = assessment.cluster
    // Only the holder of a VIP answers, however many nodes could take it over.
    let isOnlyVIP = cluster.balancers.contains {
      $0.kind == .kubeVIP || cluster.isBareVIP($0)
        || $0.node != nil && $0.listedBackends.isEmpty
          && [.keepalived, .k0sctl].contains($0.format)
    }
    needsProbes = !isOnlyVIP && cluster.endpointNode == nil
    let addresses = cluster.stated.presence.query?.watch?.reached ?? []
    let reached = addresses.compactMap { address in
      cluster.controlPlaneNodes.first { $0.addresses.contains { $0.value == address } }?.name
    }
    guard needsProbes, !reached.isEmpty, reached.count == addresses.count else {
      if !assessment.coversClientAccess {
        unchecked = [(.loadBalancer, "the load balancer (add its config, and pass --merge)")]
      }
      return false
    }
    remaining = cluster.components(without: machines).filter {
      $0.failureClass == .apiServer && $0.evidence != nil
    }.compactMap(\.machine).filter(reached.contains)
    guard remaining.isEmpty else { return true }
    objection = .unknown(
      .loadBalancer,
      "all \(reached.count) requests through the load balancer reached "
        + "\(Words.listed(reached.uniqued.sorted(), "or")); check its backends, or pass --skip "
        + "load-balancer if it is a VIP or uses sticky sessions")
    return true
  }
}
