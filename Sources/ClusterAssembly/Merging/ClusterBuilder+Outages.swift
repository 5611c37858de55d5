internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// The current outages, after the evidence from all documents is reconciled.
  struct ResolvedOutages {
    let outages: [Outage]
    /// The machines that are running although their kubelets have stopped reporting.
    let silentKubelets: Set<String>
    /// Whether cordons were dropped because every control-plane node is cordoned or down.
    let isFullyCordoned: Bool
  }

  /// Returns the outages of the control plane by the cluster's own names. The `observed` machines showed
  /// a sign of life during this run.
  mutating func resolveOutages(
    _ stated: StatedFacts, etcd: EtcdCluster, overrides: [EtcdCluster], observed: Set<String>
  ) -> ResolvedOutages {
    let evidence =
      (stated.outages ?? [])
      + unresponsiveMemberOutages(etcd, respondingEndpoints: stated.respondingEndpoints)
      + unlistedServerOutages(serving: stated.serving) + absentNodeOutages()
    var outages = evidence.flatMap { resolve($0, etcd, overrides: overrides) }

    let losses = machineLosses(among: outages, presence: stated.presence, etcd: etcd)
    let silentKubelets = observed.filter { Self.isOnlyPresumedLost($0, losses: losses) }
    outages = outages.compactMap {
      corrected($0, losses: losses, silentKubelets: silentKubelets, etcd: etcd)
    }
    outages += losses.filter { silentKubelets.contains($0.name) }.flatMap(
      Self.unreportedControllers)

    // Cordoning every control-plane node keeps workloads off them, and is not maintenance.
    let hasCordon = outages.contains { $0.failureClass == .node && $0.cause == .cordoned }
    let ignoresCordons = affectEveryControlPlaneNode(outages)
    if ignoresCordons { outages.removeAll { $0.cause == .cordoned } }

    return ResolvedOutages(
      outages: removingRedundant(outages, etcd: etcd), silentKubelets: silentKubelets,
      isFullyCordoned: hasCordon && ignoresCordons)
  }

  /// Returns the outages that suggest that a whole machine is gone.
  ///
  /// A lost node stays Ready for up to a minute, so an API server that is no longer heard from counts
  /// too, unless its silence has another explanation.
  private func machineLosses(among outages: [Outage], presence: Presence, etcd: EtcdCluster)
    -> [Outage]
  {
    // Only a live kubelet reports a stopped API server.
    let stoppedServers = outages.filter { $0.failureClass == .apiServer && $0.cause == .silent }
    // An API server cannot start on a learner.
    let learnerMachines = etcd.members.filter(\.isLearner).compactMap(machine(of:))
    let explained = Set(stoppedServers.map(\.name) + learnerMachines)

    return outages.filter { outage in
      guard outage.cause == .unheard else { return outage.isNodeDown }
      // A frozen member silences any API server that lists it, on whichever machine.
      return !presence.hasHungEtcdReads && !explained.contains(outage.name)
    }
  }

  /// Returns whether a machine counts as lost only by inference or by a report. An observation outranks
  /// both, so if such a machine responds, it has only lost its kubelet.
  private static func isOnlyPresumedLost(_ machine: String, losses: [Outage]) -> Bool {
    let evidence = losses.filter { $0.name == machine }
    return !evidence.isEmpty
      && evidence.allSatisfy { $0.cause == .unheard || $0.authority == .reported }
  }

  /// Drops the outdated report of a silent kubelet, and turns the outage of an API server on a lost
  /// machine into an outage of the node.
  private func corrected(
    _ outage: Outage, losses: [Outage], silentKubelets: Set<String>, etcd: EtcdCluster
  ) -> Outage? {
    if silentKubelets.contains(machine(of: outage, etcd) ?? "") {
      let isOutdated = outage.authority == .reported && outage.cause != .cordoned
      return isOutdated ? nil : outage
    }

    let isMachineLost = outage.cause == .unheard && losses.contains(outage)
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
  private mutating func resolve(
    _ outage: Outage, _ etcd: EtcdCluster, overrides: [EtcdCluster]
  ) -> [Outage] {
    let name: String?
    switch outage.cause {
    case .refusing:
      return etcd.members.isEmpty ? [outage.of("etcd")] : etcd.members.map { outage.of($0.name) }
    // Without a member list, the address is the only name that the member has.
    case .silent where outage.failureClass == .etcdMember && etcd.members.isEmpty:
      name = outage.name
    case .notAMember: name = member(outage.name, of: etcd)?.name ?? outage.name
    case .silentStore(let store):
      let stores = overrides.filter { $0.name == store }
      name = stores.first.flatMap { member(outage.name, of: $0)?.name }
    default:
      name =
        outage.failureClass == .etcdMember
        ? member(outage.name, of: etcd)?.name : hosts()[outage.name].map { nodes[$0].name }
    }
    return name.map { [outage.of($0)] } ?? []
  }

  /// Returns an outage for each declared control-plane node that the running cluster lacks. There
  /// is none if other nodes have replaced them.
  private mutating func absentNodeOutages() -> [Outage] {
    func isList(_ part: ClusterFragment) -> Bool {
      part.isLive && !part.stated.isPartialView
        && (part.nodesStatedAt != nil || part.nodes.count > 1 && part.topology != nil)
    }
    let hosts = hosts()
    func found(_ documents: [Document]) -> Set<Int> {
      Set(
        documents.flatMap(\.part.nodes).compactMap { node in
          hosts[node.name] ?? node.addresses.firstResult { hosts[$0.value] }
        })
    }
    let lists = documents.filter { isList($0.part) }
    let running = found(lists)
    let described = found(documents.filter { $0.part.nodesStatedAt != nil && !$0.part.isLive })
    guard let place = lists.first?.part.anchor, !running.isEmpty, running.isSubset(of: described)
    else { return [] }
    return described.subtracting(running).sorted().filter { nodes[$0].isControlPlane }.map {
      Outage(.node, nodes[$0].name, .absent, at: place)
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
    let exact = etcd.members.filter {
      $0.name == text || $0.clientURLs.contains { $0.value == text }
    }
    if let member = exact.first { return member }
    let host = EndpointURL.parse(text)?.host ?? text
    let node = hosts()[host]
    return etcd.members.first { member in
      (member.clientURLs + member.peerURLs).contains { EndpointURL.parse($0.value)?.host == host }
        || node != nil && member.node == node
    }
  }

  /// Returns an outage for each API server that has left the `kubernetes` Service. There is none if
  /// no endpoint matches a node, because some clouds publish other addresses.
  private mutating func unlistedServerOutages(serving: [Located<String>]) -> [Outage] {
    let hosts = hosts()
    let up = Set(serving.compactMap { hosts[$0.value] })
    guard let place = serving.first?.span, !up.isEmpty else { return [] }
    let away = nodes.indices.filter { index in
      nodes[index].isControlPlane && !nodes[index].addresses.isEmpty && !up.contains(index)
    }
    // kubectl truncated the list, so these may be among the omitted endpoints.
    return serving.contains(where: \.value.isEmpty)
      ? [] : away.map { Outage(.apiServer, nodes[$0].name, .unheard, at: place) }
  }

  /// Returns an outage for each member that did not respond while several others did. A single
  /// response may mean that only one member was queried.
  private mutating func unresponsiveMemberOutages(
    _ etcd: EtcdCluster, respondingEndpoints: [Located<String>]
  ) -> [Outage] {
    let answered = respondingEndpoints.compactMap { url in member(url.value, of: etcd)?.name }
    guard Set(answered).count > 1, let place = respondingEndpoints.first?.span else { return [] }
    let wereAsked = documents.contains {
      $0.part.format == .etcdctl && !$0.part.stated.respondingEndpoints.isEmpty
    }
    return etcd.members.filter { !answered.contains($0.name) && $0.canVote }.map {
      var outage = Outage(.etcdMember, $0.name, .silent, at: place)
      if !wereAsked { outage.authority = .reported }
      return outage
    }
  }
}

extension Outage {
  /// Whether a whole node is down, rather than only cordoned.
  fileprivate var isNodeDown: Bool { failureClass == .node && cause != .cordoned }
}

extension Presence {
  /// Whether reads from etcd timed out during a live query, as they do while a member is frozen.
  var hasHungEtcdReads: Bool { (query?.watch?.hungReads ?? 0) > 0 }
}
