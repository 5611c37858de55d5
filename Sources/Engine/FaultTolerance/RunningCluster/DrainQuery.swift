package import ClusterModel
internal import Syntax

/// The question whether some machines of one cluster can be taken down now.
package struct DrainQuery: Sendable {
  /// The machines, by the cluster's own names.
  package var machines: [String]
  /// The number of further machine failures that must stay tolerated.
  package var leave = 0
  /// Whether a single snapshot of a running cluster is enough.
  package var isQuick = false
  /// Whether the control-plane nodes are cordoned permanently, to keep workloads off them.
  package var acceptsAllCordoned = false
  /// The checks that the operator overrides.
  package var skipped: Set<DrainCheck> = []

  package init(machines: [String]) { self.machines = machines }

  /// Runs every check. Any no decides, then any doubt, and a yes needs all checks to pass.
  package func decide(_ described: Assessment) -> DrainDecision {
    let (verdict, assessment) = controlPlaneVerdict(
      skipped.isEmpty ? described : Assessment(described.cluster.withoutFacts(of: skipped)))
    var decision = DrainDecision(query: self, assessment: assessment, verdict: verdict)
    let dependencies = DependencyDrain(machines, in: assessment.cluster)
    let reach = LoadBalancerReach(machines, in: assessment)
    let objections: [DrainVerdict?] =
      [failedRequest(assessment.cluster)] + dependencies.objections + [
        verdict, strandedKubelets(assessment), expiredCertificates(assessment.cluster),
        unfinishedWatch(assessment.cluster),
        fullCordon(assessment.cluster), skipped.contains(.loadBalancer) ? nil : reach.objection,
      ]
    let raised = objections.compactMap(\.self)
    decision.verdict =
      raised.first { $0.answer == .no } ?? raised.first { $0.answer == .unknown } ?? verdict
    decision.reason = reason(for: decision.verdict, described)
    decision.watch = watch(decision, nodes: dependencies.nodesToWatch, probes: reach.needsProbes)
    guard decision.verdict.answer == .yes else { return decision }
    decision.reached = reach.remaining
    decision.runningBalancers = reach.running
    let hosts = uncheckedHosts(in: assessment.cluster)
    decision.unchecked =
      (dependencies.unchecked + reach.unchecked + unchecked(in: assessment) + hosts)
      .filter { !skipped.contains($0.check) }
    return decision
  }

  /// Returns the check that decided. It is `cordons` if only other cordons stand in the way of a yes.
  private func reason(for verdict: DrainVerdict, _ assessment: Assessment) -> DrainCheck? {
    let others = assessment.cluster.cordonedMachines.subtracting(machines)
    guard verdict.answer == .no, !others.isEmpty, !skipped.contains(.cordons) else {
      return verdict.check
    }
    var uncordoned = self
    uncordoned.skipped.insert(.cordons)
    return uncordoned.decide(assessment).verdict.answer == .yes ? .cordons : verdict.check
  }

  /// The response to a failed request could have turned any other answer into a no.
  private func failedRequest(_ cluster: Cluster) -> DrainVerdict? {
    cluster.failedRequests.first { !$0.concernsWebhooks || !skipped.contains(.webhooks) }
      .map { .unknown(.requests, "\($0.reason); \($0.remedy)") }
  }

  private func unfinishedWatch(_ cluster: Cluster) -> DrainVerdict? {
    cluster.stated.presence.query?.watch?.isCutShort == true ? .unfinishedWatch : nil
  }

  private func fullCordon(_ cluster: Cluster) -> DrainVerdict? {
    let presence = cluster.stated.presence
    guard presence.query != nil, presence.isFullyCordoned, !acceptsAllCordoned,
      machines.contains(where: cluster.runsControlPlanePart)
    else { return nil }
    return .unknown(
      .cordons,
      "every control-plane node is cordoned, so others may be about to go down too; if they are "
        + "cordoned permanently, pass --all-cordoned")
  }

  private func expiredCertificates(_ cluster: Cluster) -> DrainVerdict? {
    let expired = cluster.certificates.filter(\.stopsComponent)
    let isRenewed = expired.contains {
      $0.isRenewedByRestart && $0.machine.map(machines.contains) == true
    }
    guard !isRenewed, !skipped.contains(.certificates), let clause = expired.expiryClause,
      cluster.nodes.contains(where: { machines.contains($0.name) })
    else { return nil }
    return .refused(
      .certificates, "\(clause), so closed connections cannot be reopened; \(expired[0].renewal)")
  }

  /// Returns the observations that must precede a final answer; `nil` if this answer is final.
  private func watch(_ decision: DrainDecision, nodes: [String], probes: Bool) -> LiveQuery.Plan? {
    let cluster = decision.assessment.cluster
    let presence = cluster.stated.presence
    let awaited = presence.awaitedLeases.filter { !machines.contains($0.machine ?? "") }
    guard !isQuick, let query = presence.query, query.watch == nil,
      decision.verdict.answer == .yes || awaited.contains(where: \.isDisputed)
    else { return nil }
    var plan = LiveQuery.Plan()
    plan.hosts = awaited.map(\.host)
    plan.nodes = nodes
    plan.probesLoadBalancer = probes && !skipped.contains(.loadBalancer)
    if machines.contains(where: cluster.runsControlPlanePart),
      cluster.apiServers.contains(where: { $0.servers.members.count > 1 })
    {
      plan.probedNode = cluster.controlPlaneNodes.first?.name
    }
    return plan == LiveQuery.Plan() ? nil : plan
  }

  /// Returns the limits of a yes that come from the query of a running cluster.
  private func unchecked(in assessment: Assessment) -> [DrainDecision.Unchecked] {
    let presence = assessment.cluster.stated.presence
    var limits: [DrainDecision.Unchecked] = (presence.query?.omissions ?? []).map {
      ($0.concernsWebhooks ? .webhooks : .requests, "\($0.subject) (\($0.remedy))")
    }
    if presence.query != nil, isQuick {
      limits.append((.leases, "recent failures (--quick took a single snapshot)"))
    } else if presence.query != nil, presence.leases.isEmpty {
      limits.append((.leases, "recent failures (there are no API server identity leases to watch)"))
    }
    guard machines.contains(where: assessment.cluster.runsControlPlanePart) else { return limits }
    let isWatched = presence.query?.watch?.renewed.isEmpty == false
    let indirect = assessment.cluster.components(without: machines).filter { member in
      member.failureClass == .etcdMember && member.state != .down
        && (member.evidence.map { isWatched && $0 < .answered } ?? true)
    }.map(\.name)
    guard !indirect.isEmpty else { return limits }
    let members = "\(Words.noun("etcd member", for: indirect.count)) \(Words.listed(indirect))"
    return limits + [(.componentHealth, "the health of \(members) (only quorum is proven)")]
  }
}

/// The result of a `DrainQuery`.
package struct DrainDecision {
  /// Something that a yes does not cover, as a noun phrase with its cause.
  package typealias Unchecked = (check: DrainCheck, text: String)

  package let query: DrainQuery
  /// The cluster as it was evaluated.
  package let assessment: Assessment
  /// The verdict of the check that decided.
  package fileprivate(set) var verdict: DrainVerdict
  /// The check that ruled out a yes.
  package fileprivate(set) var reason: DrainCheck?
  /// The things that a yes does not cover.
  package fileprivate(set) var unchecked: [Unchecked] = []
  /// The remaining API servers that answered through the load balancer.
  package fileprivate(set) var reached: [String] = []
  /// The remaining load balancers that were seen running.
  package fileprivate(set) var runningBalancers: [String] = []
  /// The observations that must precede a final answer; `nil` if this answer is final.
  package fileprivate(set) var watch: LiveQuery.Plan?

  /// Whether asking again later could give another answer.
  package var isTransient: Bool {
    verdict.answer != .yes && reason != .certificates && assessment.cluster.stated.outages != nil
      && (reason != .incompleteInput || assessment.cluster.stated.presence.query != nil)
  }
}

extension Cluster {
  /// The requests of the live query that failed and could have changed an answer.
  package var failedRequests: [LiveQuery.Failure] { stated.presence.query?.failures ?? [] }

  /// The reason why etcd rejects writes although its members are running.
  package var refusal: String? {
    (stated.outages ?? []).firstResult { outage in
      if case .refusing(_, let words) = outage.cause { words } else { nil }
    }
  }

  /// The cordoned nodes, workers included.
  var cordonedMachines: Set<String> {
    Set(machineOutages.filter { $0.cause == .cordoned }.map(\.name))
  }

  /// The nodes that are down, workers included.
  package var downMachines: Set<String> {
    Set(machineOutages.filter { $0.cause != .cordoned }.map(\.name))
  }

  private var machineOutages: [Outage] {
    (stated.outages ?? []).filter { $0.failureClass == .node } + stated.presence.workerOutages
  }

  /// Returns the etcd members and API servers that are on neither these machines nor cordoned ones.
  package func components(without machines: [String]) -> [ComponentHealth] {
    let leaving = cordonedMachines.union(machines)
    return stated.presence.components.filter { !leaving.contains($0.machine ?? $0.name) }
  }

  /// Returns whether a machine runs a control-plane component, an etcd member or a load balancer.
  package func runsControlPlanePart(_ name: String) -> Bool {
    nodes.contains { $0.name == name }
      || etcd.members.contains { $0.node == nil && $0.name == name }
      || balancers.contains { $0.name == name || $0.program?.name == name }
      || stated.presence.workersOfBalancers.values.contains(name)
  }

  /// Returns the cluster without the cordons and webhooks that the operator overrides.
  fileprivate func withoutFacts(of skipped: Set<DrainCheck>) -> Cluster {
    var stated = stated
    if skipped.contains(.cordons) {
      stated.outages?.removeAll { $0.cause == .cordoned }
      stated.presence.workerOutages.removeAll { $0.cause == .cordoned }
      stated.presence.isFullyCordoned = false
    }
    if skipped.contains(.webhooks) {
      stated.dependencies.removeAll { $0.kind == .webhook }
      (stated.webhooks, stated.presence.possibleWebhooks) = ([], [])
    }
    return with(supposed: { $0.withoutFacts(of: skipped) }, stated: stated)
  }
}
