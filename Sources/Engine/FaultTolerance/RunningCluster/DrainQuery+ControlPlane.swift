package import ClusterModel
internal import Syntax

/// The check that every service stays up, counting only the components that are confirmed up.
extension DrainQuery {
  /// Returns the verdict, and the assessment that it rests on.
  func controlPlaneVerdict(_ assessment: Assessment) -> (DrainVerdict, Assessment) {
    let cluster = assessment.cluster
    if let refusal = cluster.refusal { return (.refused(.alreadyDown, refusal), assessment) }
    guard leave > 0 || machines.contains(where: cluster.runsControlPlanePart) else {
      return (verdictForWorkloadHosts(assessment), assessment)
    }
    let gap = cluster.missingFacts.first {
      [.formerMember, .unknownMachine].contains($0.topic)
    }
    let verdict = confirmedVerdict(assessment)
    guard cluster.stated.outages != nil else {
      // If the design cannot tolerate the drain, refuse it regardless of the current state.
      if gap == nil, case .no = verdict { return (verdict, assessment) }
      let arguments = ([machines[0]] + cluster.commandInput.arguments).map(ShellWord.quoted)
      let reason =
        "the input does not show what is running now; to check the design instead, run "
        + "`haplan what-if --maintain \(arguments.joined(separator: " "))`"
      return (.unknown(.incompleteInput, reason), assessment)
    }
    if let gap { return (.unknown(.memberList, gap.message), assessment) }
    guard case .unknown(.incompleteInput, let reason) = verdict else {
      return (verdict, assessment)
    }
    // With fewer etcd members than control-plane nodes, it is unknown which nodes have one.
    let areFewer = cluster.etcd.members.count < cluster.controlPlaneNodes.count
    if !areFewer || !cluster.etcd.isComplete, let supposed = typicalTopology(of: assessment) {
      // If all members are known, a machine cannot take an unknown member down with it.
      if cluster.isControlPlaneComplete, cluster.etcd.isComplete {
        let verdict = confirmedVerdict(supposed)
        if [nil, .componentHealth].contains(verdict.check) { return (verdict, supposed) }
      }
      return (.supposing(self.verdict(in: supposed.present)), assessment)
    }
    let step = "; to confirm, add the output of `kubectl get nodes -o yaml`"
    return (
      .unknown(.incompleteInput, reason + (cluster.controlPlaneBasis == .unknown ? step : "")),
      assessment
    )
  }

  /// Returns the typical topology, unless the machine of an etcd member would be a pure guess.
  private func typicalTopology(of assessment: Assessment) -> Assessment? {
    assessment.supposed.flatMap { supposed in
      supposed.cluster.hasMissingFact(on: .unknownMachine)
        ? nil : supposed
    }
  }

  /// Machines that run only workloads cannot cost quorum, so an unknown state of the control plane
  /// does not matter. An outage does, because evicted pods would not be replaced.
  private func verdictForWorkloadHosts(_ assessment: Assessment) -> DrainVerdict {
    func outage(in assessment: Assessment) -> DrainVerdict? {
      assessment.present.outage(afterFailing: machines.map { Element(.machine, $0) })
    }
    return outage(in: assessment)
      ?? typicalTopology(of: assessment).flatMap(outage).map(DrainVerdict.supposing) ?? .yes(nil)
  }

  private func confirmedVerdict(_ assessment: Assessment) -> DrainVerdict {
    var verdict = verdict(in: assessment.present)
    guard verdict.answer == .yes else { return verdict }
    let affectedMachines = leave > 0 ? nil : machines
    let doubtful =
      skipped.contains(.componentHealth) ? [] : assessment.unconfirmed(affectedBy: affectedMachines)
    if !doubtful.isEmpty { verdict = self.verdict(in: assessment.assumingDown(doubtful)) }
    guard verdict.answer == .yes else {
      let others = doubtful.filter { !machines.contains($0.machine ?? $0.name) }
      return .unconfirmed(others.isEmpty ? doubtful : others)
    }
    return locationDoubt(assessment) ?? membershipDoubt(assessment.cluster) ?? verdict
  }

  /// Withholds a yes that is true only if the etcd members at unmatched addresses are external. They may
  /// instead run on the control-plane nodes, and then each node that leaves takes one with it.
  private func locationDoubt(_ assessment: Assessment) -> DrainVerdict? {
    let presence = assessment.cluster.stated.presence
    let unlocated = presence.unlocatedMembers
    guard !skipped.contains(.memberLocation), !unlocated.isEmpty else { return nil }

    let leavingCount = countOfLeavingNodes(in: assessment.cluster)
    guard leavingCount > 0 else { return nil }

    // In the worst case, the unconfirmed components are down, and the nodes take healthy members with them.
    let unconfirmed = skipped.contains(.componentHealth) ? [] : presence.unconfirmed
    let lostMembers = assessment.unlocatedMembers(lostWith: leavingCount, besides: unconfirmed)
    let isSafeAnyway =
      verdict(in: assessment.assumingDown(unconfirmed + lostMembers)).answer == .yes
    if isSafeAnyway { return nil }

    var remedies = ["pass --skip member-location if etcd is external"]
    if let member = unconfirmed.first(where: { $0.failureClass == .etcdMember }),
      case .unconfirmed(_, let confirmation) = member.state
    {
      remedies.insert(confirmation, at: 0)
    }
    return .unknown(
      .memberLocation,
      "no node has the address of \(Words.noun("etcd member", for: unlocated.count)) "
        + "\(Words.listed(unlocated)), so etcd may run on the control-plane nodes, and too few "
        + "members are confirmed up; \(remedies.joined(separator: ", or "))")
  }

  /// Returns the number of drained or cordoned control-plane nodes that may still run an etcd member. A node
  /// that is down has already lost its member, unless its current lease shows that it is only NotReady.
  private func countOfLeavingNodes(in cluster: Cluster) -> Int {
    let stopped = cluster.downMachines.subtracting(cluster.machinesWithCurrentLeases)
    let leaving = cluster.cordonedMachines.union(machines).subtracting(stopped)
    return cluster.controlPlaneNodes.count { leaving.contains($0.name) }
  }

  /// Withholds a yes if etcd may count a member that the input does not show, which would raise the quorum.
  private func membershipDoubt(_ cluster: Cluster) -> DrainVerdict? {
    guard cluster.etcd.basis != .stated,
      let outage = cluster.stated.outages?.first(where: { $0.cause == .notAMember })
    else { return nil }
    return .unknown(
      .memberList,
      "\(outage.name) has no etcd pod, but etcd may still count it as a member; to confirm, add the "
        + "output of `\(EtcdQuery.members.command(for: cluster.managingTool))`")
  }

  /// Returns the verdict if everything is up that is not down in `present`. Cordoned machines count
  /// as lost.
  private func verdict(in present: Assessment) -> DrainVerdict {
    let cluster = present.cluster
    let cordoned = cluster.cordonedMachines.filter(cluster.runsControlPlanePart)
    let absent = cordoned.union(machines).union(cluster.downMachines)
    let leaving = cordoned.union(machines).union(
      cluster.stated.presence.workersOfBalancers.filter { absent.contains($0.value) }.keys)
    // A member whose machine is unknown is treated as its own machine.
    let apart = cluster.etcd.members.filter { $0.node == nil }.map(\.name)
    let members = present.elements(of: .etcdMember).filter { apart.contains($0.name) }
    // A cloud load balancer has no machine, but can be named like one.
    let balancers = present.elements(of: .loadBalancer).filter { balancer in
      !present.has(Element(.machine, balancer.name))
        && !cluster.nodes.contains { $0.name == balancer.name }
    }
    let elements = (present.elements(of: .machine) + members + balancers).filter {
      leaving.contains($0.name)
    }
    if let outage = present.outage(afterFailing: elements) { return outage }
    let outcomes = present.outcomes(afterFailing: elements)
    let gap =
      outcomes.firstResult(\.status.reason)
      ?? present.doubt(afterFailing: elements)?.sentence
      ?? (leave > 0 ? present.tolerance(of: .controlPlane, against: .machine)?.reason : nil)
    if let gap { return .unknown(.incompleteInput, gap) }
    if leave > 0 {
      let others = present.elements(of: .machine).filter { !elements.contains($0) }
      let left = present.left(of: .controlPlane, among: others, afterFailing: elements)
      if let left, left < leave { return .leavesLess(left) }
    }
    // A voting member whose machine is unknown may be on one of these machines.
    let worst = present.possiblyFailedElements(withFailing: elements)?.remaining
    return .yes(worst?.outcome(of: .apiWrite) ?? outcomes.first { $0.service == .apiWrite })
  }
}

extension Cluster {
  /// The NotReady machines whose API servers still renew their leases. Their members may be running,
  /// so draining one may cost a vote.
  fileprivate var machinesWithCurrentLeases: Set<String> {
    let leases = stated.presence.leases
    let newest = leases.map(\.seconds).max() ?? 0
    let current = leases.filter { newest - $0.seconds <= LiveQuery.Watch.seconds }
    return downMachines.filter(HostTable(current.map(\.host)).contains)
  }
}

extension Assessment {
  /// The assessment with the current outages applied, if the input shows any.
  var present: Assessment { now ?? self }

  /// Returns the verdict if a service is down before or after these failures.
  fileprivate func outage(afterFailing elements: [Element]) -> DrainVerdict? {
    func firstDown(_ failed: [Element]) -> Outcome? {
      let state = ScenarioState(model, failed: events(of: failed))
      return Service.allCases.first { state.status(of: $0) == .down }.map(state.outcome)
    }
    return firstDown([]).map(DrainVerdict.isDown) ?? firstDown(elements).map(DrainVerdict.no)
  }

  /// Returns the unconfirmed components that matter when these machines go down; all of them for `nil`.
  ///
  /// An API server that is up proves that etcd has quorum. If the machines run no member, that quorum stays,
  /// whichever members form it.
  package func unconfirmed(affectedBy machines: [String]?) -> [ComponentHealth] {
    let presence = cluster.stated.presence
    guard let machines else { return presence.unconfirmed }
    let leaving =
      machines + (cluster.stated.outages ?? []).filter { $0.cause == .cordoned }.map(\.name)
    let hasQuorum = presence.components.contains {
      $0.failureClass == .apiServer && $0.evidence ?? .nodeReady > .nodeReady
    }
    let losesMember = presence.components.contains { component in
      let mayRun = component.machine.map(cluster.machinesWithCurrentLeases.contains) == true
      return component.failureClass == .etcdMember && (component.state != .down || mayRun)
        && (component.machine.map(leaving.contains) ?? !leaving.isEmpty)
    }
    return presence.unconfirmed.filter {
      $0.failureClass != .etcdMember || losesMember || !hasQuorum
    }
  }

  /// Returns the members at unmatched addresses that are lost at worst with the control-plane nodes that
  /// are down and `count` more, besides the members that are down or in `lost`.
  func unlocatedMembers(lostWith count: Int, besides lost: [ComponentHealth]) -> [ComponentHealth] {
    let presence = cluster.stated.presence
    let members = presence.components.filter {
      $0.failureClass == .etcdMember && presence.unlocatedMembers.contains($0.name)
    }
    let counted = members.filter { $0.state != .down && !lost.contains($0) }
    let down = cluster.controlPlaneNodes.map(\.name).count(where: cluster.downMachines.contains)
    return Array(counted.prefix(count + max(0, down - (members.count - counted.count))))
  }

  /// Returns the present state with these components counted as down.
  package func assumingDown(_ components: [ComponentHealth]) -> Assessment {
    guard !components.isEmpty else { return present }
    return Assessment(
      cluster, without: present.gone.union(components.map { Element($0.failureClass, $0.name) }))
  }
}
