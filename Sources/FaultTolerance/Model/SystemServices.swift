package import ClusterModel
internal import Reliability
internal import Syntax

extension SystemModel {
  /// Builds the failure condition of each service, or records why it is unknown.
  func buildServices() {
    let quorum = lostQuorum(of: 0)
    let store = formulas.any(of: [quorum] + requiredOverrides.map { lostQuorum(of: $0 + 1) })
    let ownStore = cluster.datastoreName.map { store in
      cluster.stated.otherDatastore == nil
        ? "no file says where etcd runs" : "the datastore is \(store), not etcd"
    }
    set(.etcdQuorum, unknown: ownStore ?? missingEtcdFact, store: quorum, access: .never)
    let missingServingFact = missingServingFact
    leaseUnreachable = unreachableLease()
    let endpointDown = formulas.any(of: [unreachableCondition(clientPath), leaseUnreachable])
    set(
      .apiWrite, unknown: missingServingFact ?? missingFact(of: clientPath),
      store: store, access: endpointDown)
    if case .balancers(let known)? = clientPath.knownWorkingBalancers(of: cluster) {
      knownBalancersLost = unreachableCondition(.balancers(known))
      if formulas.isDown(knownBalancersLost, failed: []) { knownBalancersLost = .never }
    }
    vipMayStay = formulas.any(of: serversThatMayKeepVIP.map { stopsOnRunningNode($0) })
    let path = ClientPath.ofKubelets(in: cluster).map(unreachableCondition) ?? endpointDown
    let leases = cluster.leaseOverrides.map { lostQuorum(of: $0 + 1) }
    let leaseStore = formulas.any(of: [store] + leases)
    let missingLeaseFact =
      missingServingFact ?? missingMemberCount(ofOverrides: cluster.leaseOverrides)
    set(
      .nodeHeartbeats, unknown: missingLeaseFact ?? missingFact(of: kubeletClientPath),
      store: leaseStore, access: path)
    let schedulers = allStoppedCondition(
      cluster.schedulers, inventory.schedulers, endpointDown: endpointDown)
    set(
      .scheduling, unknown: missingLeaseFact ?? missingFact(of: cluster.schedulers),
      store: leaseStore, access: schedulers)
    let managers = allStoppedCondition(
      cluster.controllerManagers, inventory.controllerManagers, endpointDown: endpointDown)
    set(
      .reconciliation, unknown: missingLeaseFact ?? missingFact(of: cluster.controllerManagers),
      store: leaseStore, access: managers)
    setControlPlane()
    noteMachineGaps()
  }

  /// Returns the condition that too few voting members are up. At best, an etcd of unknown size has enough.
  private func lostQuorum(of position: Int) -> Formula {
    if position == 0, cluster.datastoreName != nil { return .never }
    let etcd = cluster.etcdClusters[position]
    guard etcd.isComplete else { return .never }

    let voters = etcd.members.indices.filter { !etcd.members[$0].isLearner }
    let down = voters.map { membersDown[position][$0] }
    return formulas.atLeast(down.count - cluster.membersNeeded(in: etcd) + 1, of: down)
  }

  /// Returns the condition that the path reaches no working API server, apart from a loss of
  /// quorum. At best, an unknown path reaches every API server.
  func unreachableCondition(_ path: ClientPath) -> Formula {
    switch path {
    case .open(let servers): return formulas.all(of: servers.map { serversDown[$0] })
    case .server(let server): return serversDown[server]
    case .balancers(let balancers):
      return formulas.any(
        of: [noRouteCondition(balancers)] + strandedVIPConditions(among: balancers))
    case .unknown(_, through: let balancers):
      let noBalancer =
        balancers.isEmpty ? .never : formulas.all(of: balancers.map { balancersDown[$0] })
      return formulas.any(of: [noBalancer, formulas.all(of: serversDown)])
    }
  }

  /// Returns the condition that each of these load balancers is down or has no working backend.
  func noRouteCondition(_ balancers: [Int]) -> Formula {
    formulas.all(
      of: balancers.map { formulas.any(of: [balancersDown[$0], notServingCondition($0)]) })
  }

  private func notServingCondition(_ balancer: Int) -> Formula {
    formulas.all(of: backends[balancer].map { serversDown[$0] })
  }

  /// Returns the conditions under which a VIP stays on a machine whose proxy cannot serve, because
  /// no other machine takes it over.
  private func strandedVIPConditions(among balancers: [Int]) -> [Formula] {
    let holds = balancers.compactMap { index in
      cluster.vrrpHold(of: cluster.balancers[index]).map { (index: index, vrrpHold: $0) }
    }
    return balancers.compactMap(keptVIP)
      + holds.compactMap { own in
        guard !cannotHoldVIP(own.index) else { return nil }
        let balancer = cluster.balancers[own.index]
        if cluster.isBareVIP(balancer) { return strandedBareVIP(own, among: holds) }
        guard own.vrrpHold.onProxyFailure != .givesUp else { return nil }
        // The machine that was seen with the VIP outranks the one that the priorities suggest.
        let rivals = holds.filter {
          $0.index != own.index && $0.vrrpHold.address == own.vrrpHold.address
            && (own.vrrpHold.yields(to: $0.vrrpHold)
              || isGone(balancer: own.index) && cluster.isSeenWithVIP(cluster.balancers[$0.index]))
        }
        let lost = rivals.map { rival in
          // A peer whose own proxy is down cannot take over if its priority drops as far.
          own.vrrpHold.winsVIP(rival.vrrpHold)
            ? balancersDown[rival.index] : balancerHostsDown[rival.index]
        }
        let proxy = inventory.balancers[own.index].map { failed($0) } ?? .never
        return formulas.all(of: lost + [formulas.any(of: [proxy, notServingCondition(own.index)])])
      }
  }

  /// Returns the condition under which keepalived keeps a VIP without a proxy on a node whose API
  /// server has stopped, because no script notices, or because its weight is too small.
  private func strandedBareVIP(
    _ own: (index: Int, vrrpHold: VRRPHold), among holds: [(index: Int, vrrpHold: VRRPHold)]
  ) -> Formula? {
    let isBlind = cluster.balancers[own.index].vrrpIgnoresAPIServer
    guard isBlind || own.vrrpHold.onProxyFailure != .givesUp, let server = backends[own.index].first
    else { return nil }
    let rivals = holds.filter { other in
      guard other.index != own.index, other.vrrpHold.address == own.vrrpHold.address else {
        return false
      }
      return cluster.isSeenWithVIP(cluster.balancers[other.index])
        || (isBlind
          ? other.vrrpHold.priority ?? 0 > own.vrrpHold.priority ?? .max
          : own.vrrpHold.yields(to: other.vrrpHold))
    }
    let lost = rivals.map {
      formulas.any(of: [balancersDown[$0.index], isBlind ? .never : notServingCondition($0.index)])
    }
    return formulas.all(of: lost + [stopsOnRunningNode(server)])
  }

  /// Returns the condition under which kube-vip or Talos keeps the VIP without its API server. Any
  /// instance may be the holder, unless it is already down.
  private func keptVIP(_ index: Int) -> Formula? {
    let balancer = cluster.balancers[index]
    guard cluster.isBareVIP(balancer), case .kept(let cause) = cluster.vipRelease(of: balancer),
      let server = backends[index].first, serversDown[server] != .always
    else { return nil }
    // Talos renews its lease through the local etcd member, so the VIP leaves if that stops.
    return cause.value == .talosLease
      ? failed(inventory.apiServers[server]) : stopsOnRunningNode(server)
  }

  /// The working API servers whose nodes may hold a VIP without a proxy, and are not known to release it.
  private var serversThatMayKeepVIP: [Int] {
    guard cluster.apiServers.count > 1, !cluster.balancers.isEmpty else { return [] }
    let servers = entryPoint.addressHolders.flatMap { holder -> [Int] in
      let release = cluster.vipRelease(of: holder)
      if cluster.isBareVIP(holder) {
        return release == .unknown ? cluster.apiServers(reachedThrough: holder) : []
      }
      let mayBeBare =
        holder.kind == .kubeVIP || holder.kind == .keepalived && entryPoint.isUncounted
      return mayBeBare && holder.node == nil && release != .released
        ? Array(cluster.apiServers.indices) : []
    }
    return servers.uniqued.filter { serversDown[$0] != .always }
  }

  /// Returns the condition that an API server stops serving for another reason than the loss of its node.
  private func stopsOnRunningNode(_ index: Int) -> Formula {
    let server = cluster.apiServers[index]
    guard down(node: server.node) != .always else { return .never }
    let members = server.servers.members.filter(cluster.etcd.members.indices.contains)
    let isLocal = members.map { cluster.etcd.members[$0].node } == [server.node]
    return formulas.any(of: [
      failed(inventory.apiServers[index]),
      isLocal ? failed(inventory.members[0][members[0]]) : .never,
    ])
  }

  /// Records a service's failure condition, which is its best case if there is a `reason`. `store` is the
  /// loss of its etcd clusters, and `access` the loss of the components that it needs on the nodes.
  private func set(_ service: Service, unknown reason: String?, store: Formula, access: Formula) {
    let own = formulas.any(of: [formulas.any(of: [store, access]), lacksDependency(service)])
    guard let reason else {
      failing[service] = .when(own)
      return
    }

    // If the number of nodes is unknown, one that is not in the input may keep the service up.
    let areNodesKnown = cluster.isControlPlaneComplete && service != .etcdQuorum
    let bestCase = formulas.any(of: [areNodesKnown ? own : store, downCondition(of: .etcdQuorum)])
    failing[service] = .unknown(reason, bestCase: bestCase)
  }

  private func setControlPlane() {
    let hasOtherDatastore = cluster.datastoreName != nil && cluster.stated.otherDatastore != nil
    let parts = includedServices.filter { $0 != .etcdQuorum || !hasOtherDatastore }
    let formula = formulas.any(of: parts.map(downCondition))
    let reason = parts.firstResult { service -> String? in
      if case .unknown(let reason, _)? = failing[service] { reason } else { nil }
    }
    failing[.controlPlane] = reason.map { .unknown($0, bestCase: formula) } ?? .when(formula)
  }

  private var missingEtcdFact: String? {
    cluster.etcd.isComplete || cluster.datastoreName != nil
      ? nil : "no file gives the number of etcd members"
  }

  /// The missing fact that makes the API servers' failure condition unknown, if there is one.
  private var missingServingFact: String? {
    if let missingEtcdFact { return missingEtcdFact }
    if let missingCount = missingMemberCount(ofOverrides: requiredOverrides) { return missingCount }
    if !cluster.isControlPlaneComplete { return "no file gives the number of control-plane nodes" }
    guard cluster.datastoreName == nil else { return nil }
    return cluster.apiServers.firstResult(\.unknownEndpointsMessage)
  }

  private func missingMemberCount(ofOverrides indices: [Int]) -> String? {
    let uncounted = indices.map { cluster.overrides[$0] }.first { !$0.isComplete }
    return uncounted.map { "no file gives the number of members in \($0.title)" }
  }

  private func missingFact(of path: ClientPath) -> String? {
    if case .unknown(let reason, _) = path { reason } else { nil }
  }

  private func missingFact(of electors: [ControllerInstance]) -> String? {
    electors.contains { cluster.server(of: $0) == nil && $0.path == .endpoint }
      ? missingFact(of: clientPath) : nil
  }

  private func noteMachineGaps() {
    let main = unknownMachinesReason(of: cluster.etcd)
    let others = requiredOverrides.compactMap { unknownMachinesReason(of: cluster.overrides[$0]) }
    let needed = main ?? others.first
    for service in Service.allCases {
      unknownMachinesReasons[service] = service == .etcdQuorum ? main : needed
    }
  }

  private func unknownMachinesReason(of etcd: EtcdCluster) -> String? {
    if let gap = cluster.missingFacts(on: .placement).first { return gap.message }
    return etcd.members.contains(where: \.hasUnknownMachine)
      ? "no file says which machines run \(etcd.title)" : nil
  }

  /// The events of the voting members whose machines are unknown, grouped by etcd cluster.
  var unplacedMembers: [[Int]] {
    ([0] + requiredOverrides.map { $0 + 1 }).map { position in
      zip(cluster.etcdClusters[position].members, inventory.members[position])
        .filter(\.0.hasUnknownMachine).map(\.1)
    }
  }
}

extension Member {
  /// Whether this is a voting member whose machine is unknown.
  var hasUnknownMachine: Bool { !isLearner && node == nil && canVote }
}

extension Cluster {
  /// Returns the number of voting members that must be up. That is the quorum, except that two nodes with
  /// fencing keep running on one (OpenShift's two-node topology).
  package func membersNeeded(in etcd: EtcdCluster) -> Int {
    let isFenced = etcd.name == nil && etcd.voters.count == 2 && stated.fencing != nil
    return isFenced ? 1 : etcd.quorum
  }
}
