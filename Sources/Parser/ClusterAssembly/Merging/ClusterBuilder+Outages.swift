internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// The current outages, after the evidence from all documents is reconciled.
  struct ResolvedOutages {
    let outages: [Outage]
    /// The machines that are running although their kubelets have stopped reporting.
    let machinesWithLostKubelet: Set<String>
    /// Whether cordons were dropped because every control-plane node is cordoned or down.
    let isFullyCordoned: Bool
  }

  /// Returns the outages of the control plane, with node and member names in place of addresses.
  /// `overrides` are the additional etcd clusters of `--etcd-servers-overrides`.
  mutating func resolveOutages(
    _ stated: StatedFacts, etcd: EtcdCluster, overrides: [EtcdCluster],
    machinesSeenAlive: Set<String>
  ) -> ResolvedOutages {
    let evidence =
      (stated.outages ?? [])
      + unresponsiveMemberOutages(etcd, respondingEndpoints: stated.respondingEndpoints)
      + unlistedServerOutages(serviceEndpoints: stated.serving) + absentNodeOutages()
    var outages = evidence.flatMap { resolvingName(of: $0, etcd: etcd, overrides: overrides) }

    // A machine that seems lost but showed a sign of life has lost only its kubelet.
    let losses = machineLosses(among: outages, presence: stated.presence, etcd: etcd)
    let machinesWithLostKubelet = machinesSeenAlive.filter {
      Self.isOnlyPresumedLost($0, losses: losses)
    }
    outages = outages.compactMap {
      corrected($0, losses: losses, machinesWithLostKubelet: machinesWithLostKubelet, etcd: etcd)
    }
    // Only the kubelet would show whether the controller manager and scheduler still run.
    for loss in losses where machinesWithLostKubelet.contains(loss.name) {
      outages += Self.unreportedControllers(after: loss)
    }

    // Cordoning every control-plane node keeps workloads off them, and is not maintenance.
    let hasCordon = outages.contains { $0.failureClass == .node && $0.cause == .cordoned }
    let ignoresCordons = affectEveryControlPlaneNode(outages)
    if ignoresCordons { outages.removeAll { $0.cause == .cordoned } }

    return ResolvedOutages(
      outages: removingRedundant(outages, etcd: etcd),
      machinesWithLostKubelet: machinesWithLostKubelet,
      isFullyCordoned: hasCordon && ignoresCordons)
  }

  /// Returns the outages that suggest that a whole machine is gone.
  ///
  /// A lost node stays Ready for up to a minute, so an API server that is no longer heard from counts
  /// too, unless there is another explanation.
  private func machineLosses(among outages: [Outage], presence: Presence, etcd: EtcdCluster)
    -> [Outage]
  {
    // A stopped API server (`.silent`, as opposed to `.unheard`) was reported by a live kubelet.
    let stoppedServers = outages.filter { $0.failureClass == .apiServer && $0.cause == .silent }
    // An API server cannot start on a learner.
    let learnerMachines = etcd.members.filter(\.isLearner).compactMap(machine(of:))
    var explainedMachines = Set(stoppedServers.map(\.name) + learnerMachines)

    // Removing an endpoint is a write, so etcd still had quorum without those API servers.
    let unlisted = outages.filter { $0.cause == .unlisted }.map(\.name)
    let unlistedVoters = etcd.voters.compactMap(machine(of:)).filter(unlisted.contains)
    if unlistedVoters.count > etcd.tolerance { explainedMachines.formUnion(unlisted) }

    return outages.filter { outage in
      guard outage.isUnheardAPIServer else { return outage.isNodeDown }
      // Hung reads indicate a frozen etcd member, which also silences API servers on healthy machines.
      return !presence.hasHungEtcdReads && !explainedMachines.contains(outage.name)
    }
  }

  /// Returns whether all evidence for the loss of a machine is indirect: an unheard API server, or a
  /// reported status such as NotReady.
  private static func isOnlyPresumedLost(_ machine: String, losses: [Outage]) -> Bool {
    let evidence = losses.filter { $0.name == machine }
    return !evidence.isEmpty
      && evidence.allSatisfy { $0.isUnheardAPIServer || $0.authority == .reported }
  }

  /// Drops the outdated report of a lost kubelet, and turns the outage of an API server on a lost
  /// machine into an outage of the node.
  private func corrected(
    _ outage: Outage, losses: [Outage], machinesWithLostKubelet: Set<String>, etcd: EtcdCluster
  ) -> Outage? {
    if let machine = machine(of: outage, etcd), machinesWithLostKubelet.contains(machine) {
      // A cordon does not come from the kubelet, so it is still current.
      let isOutdated = outage.authority == .reported && outage.cause != .cordoned
      return isOutdated ? nil : outage
    }

    let isMachineLost = outage.isUnheardAPIServer && losses.contains(outage)
    return isMachineLost ? Outage(.node, outage.name, outage.cause, at: outage.span) : outage
  }

  /// Returns outages for the components whose state only the machine's kubelet would show.
  private static func unreportedControllers(after loss: Outage) -> [Outage] {
    [FailureClass.controllerManager, .scheduler].map {
      Outage($0, loss.name, .unreported, at: loss.span)
    }
  }

  private func affectEveryControlPlaneNode(_ outages: [Outage]) -> Bool {
    let affectedNodes = Set(outages.filter { $0.failureClass == .node }.map(\.name))
    return nodes.allSatisfy { !$0.isControlPlane || affectedNodes.contains($0.name) }
  }

  /// Keeps one outage per component. A node that is down already covers its cordon and its components.
  private func removingRedundant(_ outages: [Outage], etcd: EtcdCluster) -> [Outage] {
    let downNodes = Set(outages.filter(\.isNodeDown).map(\.name))
    func isCovered(_ outage: Outage) -> Bool {
      if outage.cause == .cordoned { return downNodes.contains(outage.name) }
      guard outage.failureClass != .node, let machine = machine(of: outage, etcd) else {
        return false
      }
      return downNodes.contains(machine)
    }

    return outages.filter { !isCovered($0) }.uniqued(by: { "\($0.failureClass.name) \($0.name)" })
  }

  private func machine(of outage: Outage, _ etcd: EtcdCluster) -> String? {
    guard outage.failureClass == .etcdMember else { return outage.name }
    return etcd.members.first { $0.name == outage.name }.flatMap(machine(of:))
  }

  /// Returns the outage under the cluster's own names; nothing if it is outside the control plane.
  private mutating func resolvingName(
    of outage: Outage, etcd: EtcdCluster, overrides: [EtcdCluster]
  ) -> [Outage] {
    let name: String?
    switch outage.cause {
    case .refusing:
      // etcd as a whole rejects requests, so every member is affected.
      return etcd.members.isEmpty ? [outage.of("etcd")] : etcd.members.map { outage.of($0.name) }
    // Without a member list, the address is the only name that the member has.
    case .silent where outage.failureClass == .etcdMember && etcd.members.isEmpty:
      name = outage.name
    case .notAMember:
      // The outage has the name of a node that etcd does not list, so there may be no match.
      name = member(outage.name, of: etcd)?.name ?? outage.name
    case .silentStore(let clusterName):
      // The member belongs to a secondary etcd cluster, such as `events`.
      let secondary = overrides.first { $0.name == clusterName }
      name = secondary.flatMap { member(outage.name, of: $0)?.name }
    default:
      name =
        outage.failureClass == .etcdMember
        ? member(outage.name, of: etcd)?.name : machines[outage.name].map { nodes[$0].name }
    }

    guard let name else { return [] }
    return [outage.of(name)]
  }

  /// Returns an outage for each declared control-plane node that the running cluster lacks. There
  /// is none if other nodes have replaced them.
  private mutating func absentNodeOutages() -> [Outage] {
    func isLiveNodeList(_ part: ClusterFragment) -> Bool {
      guard part.isLive, !part.stated.isPartialView else { return false }
      // Output that shows several nodes and their etcd topology is assumed to show all nodes.
      return part.nodesStatedAt != nil || (part.nodes.count > 1 && part.topology != nil)
    }

    let liveLists = documents.filter { isLiveNodeList($0.part) }
    let declaredLists = documents.filter { $0.part.nodesStatedAt != nil && !$0.part.isLive }
    let running = machines.indices(of: liveLists.flatMap(\.part.nodes))
    let declared = machines.indices(of: declaredLists.flatMap(\.part.nodes))
    guard let span = liveLists.first?.part.anchor, !running.isEmpty, running.isSubset(of: declared)
    else { return [] }

    return declared.subtracting(running).sorted().filter { nodes[$0].isControlPlane }.map {
      Outage(.node, nodes[$0].name, .absent, at: span)
    }
  }

  /// Returns the name of the etcd leader.
  mutating func leader(_ stated: StatedFacts, _ etcd: EtcdCluster) -> Located<String>? {
    stated.leader.flatMap { leader in
      member(leader.value, of: etcd).map { Located($0.name, leader.span) }
    }
  }

  /// Returns the statuses with the name of each one's member in place of its endpoint.
  mutating func named(_ statuses: [EtcdEndpointStatus], _ etcd: EtcdCluster) -> [EtcdEndpointStatus]
  {
    statuses.map { status in
      let byID = etcd.members.first { $0.id != nil && $0.id == status.id }
      guard let member = byID ?? member(status.endpoint.value, of: etcd) else { return status }
      var named = status
      named.endpoint = Located(member.name, status.endpoint.span)
      return named
    }
  }

  /// Returns the member that matches a name, the host of a URL, or a machine.
  mutating func member(_ text: String, of etcd: EtcdCluster) -> Member? {
    // Members on one machine differ only in their ports.
    let exact = etcd.members.first {
      $0.name == text || $0.clientURLs.contains { $0.value == text }
    }
    if let exact { return exact }
    let host = EndpointURL.parse(text)?.host ?? text
    let node = machines[host]
    return etcd.members.first { member in
      (member.clientURLs + member.peerURLs).contains { EndpointURL.parse($0.value)?.host == host }
        || (node != nil && member.node == node)
    }
  }

  /// Returns an outage for each API server that has left the `kubernetes` Service. There is none if
  /// no endpoint matches a node, because some clouds publish other addresses.
  private mutating func unlistedServerOutages(serviceEndpoints: [Located<String>]) -> [Outage] {
    let listedNodes = Set(serviceEndpoints.compactMap { machines[$0.value] })
    guard let span = serviceEndpoints.first?.span, !listedNodes.isEmpty else { return [] }

    // An empty entry marks a list that kubectl truncated, which may omit any node.
    let isTruncated = serviceEndpoints.contains(where: \.value.isEmpty)
    if isTruncated { return [] }

    let unlistedNodes = nodes.indices.filter { index in
      nodes[index].isControlPlane && !nodes[index].addresses.isEmpty && !listedNodes.contains(index)
    }
    return unlistedNodes.map { Outage(.apiServer, nodes[$0].name, .unlisted, at: span) }
  }

  /// Returns an outage for each member that did not respond while several others did. A single
  /// response may mean that only one member was queried.
  private mutating func unresponsiveMemberOutages(
    _ etcd: EtcdCluster, respondingEndpoints: [Located<String>]
  ) -> [Outage] {
    let answered = respondingEndpoints.compactMap { url in member(url.value, of: etcd)?.name }
    guard Set(answered).count > 1, let span = respondingEndpoints.first?.span else { return [] }

    // Only etcdctl output counts as a direct observation of the members. Other sources are reports.
    let isFromEtcdctl = documents.contains {
      $0.part.format == .etcdctl && !$0.part.stated.respondingEndpoints.isEmpty
    }
    return etcd.members.filter { !answered.contains($0.name) && $0.canVote }.map {
      var outage = Outage(.etcdMember, $0.name, .silent, at: span)
      if !isFromEtcdctl { outage.authority = .reported }
      return outage
    }
  }
}

extension Outage {
  /// Whether an API server stopped renewing its lease for no reported reason.
  fileprivate var isUnheardAPIServer: Bool { cause == .unheard }

  /// Whether a whole node is down, rather than only cordoned.
  var isNodeDown: Bool { failureClass == .node && cause != .cordoned }
}

extension Presence {
  /// Whether reads from etcd timed out during a live query, as they do while a member is frozen.
  var hasHungEtcdReads: Bool { (query?.watch?.hungReads ?? 0) > 0 }
}
