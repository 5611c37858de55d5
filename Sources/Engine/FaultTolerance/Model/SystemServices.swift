package import ClusterModel
internal import Reliability
internal import Syntax

extension SystemModel {
  /// Builds the failure condition of each service, or records why it is unknown.
  func buildServices() {
    let mainQuorumLost = lostQuorum(ofClusterAt: 0)
    let overrideQuorumsLost = requiredOverrides.map { lostQuorum(ofOverride: $0) }
    let storeDown = formulas.any(of: [mainQuorumLost] + overrideQuorumsLost)
    recordCondition(
      of: .etcdQuorum, unknownReason: noEtcdReason ?? missingEtcdFact,
      storeDown: mainQuorumLost, componentsDown: .never)

    let missingServingFact = missingServingFact
    leaseUnreachable = unreachableLease()
    holdersWithFewerBackends = cluster.holdersWithFewerBackends(
      among: clientPath.knownBalancers(in: cluster))
    holdersWithoutBackend = findHoldersWithoutBackend()
    let endpointDown = formulas.any(
      of: [unreachableCondition(clientPath), leaseUnreachable]
        + holdersWithoutBackend.map(\.condition))
    recordCondition(
      of: .apiWrite, unknownReason: missingServingFact ?? missingFact(of: clientPath),
      storeDown: storeDown, componentsDown: endpointDown)

    buildClientPathDoubts()
    buildLeaseHoldingServices(
      apiStoreDown: storeDown, endpointDown: endpointDown, missingServingFact: missingServingFact)

    recordControlPlaneCondition()
    recordUnknownMachinesReasons()
  }

  /// Builds the conditions under which it is unknown whether clients reach the API.
  private func buildClientPathDoubts() {
    if case .balancers(let known)? = clientPath.knownWorkingBalancers(of: cluster) {
      knownBalancersLost = unreachableCondition(.balancers(known))
      // Load balancers that are lost before anything fails show nothing about any failure. The doubt
      // would always hold, and make every service that needs the clients' path unknown.
      if formulas.isDown(knownBalancersLost, failed: []) { knownBalancersLost = .never }
    }
    vipMayStay = formulas.any(of: serversThatMayKeepVIP.map { stopsOnRunningNode($0) })
    holderMayStay = findHoldersThatMayStay()
  }

  /// Builds the conditions of node heartbeats, scheduling and reconciliation. All three renew Lease
  /// objects, which `--etcd-servers-overrides` may put in an etcd cluster of their own.
  ///
  /// - Parameters:
  ///   - apiStoreDown: The condition that an etcd cluster that API servers need has lost quorum.
  ///   - endpointDown: The condition that the control-plane endpoint reaches no API server.
  ///   - missingServingFact: The reason why the API servers' condition is unknown, if it is.
  private func buildLeaseHoldingServices(
    apiStoreDown: Formula, endpointDown: Formula, missingServingFact: String?
  ) {
    // Kubelets use the endpoint unless they have a path of their own.
    let kubeletsCutOff =
      ClientPath.ofKubelets(in: cluster).map(unreachableCondition) ?? endpointDown
    let leaseQuorumsLost = cluster.leaseOverrides.map { lostQuorum(ofOverride: $0) }
    let leaseStoreDown = formulas.any(of: [apiStoreDown] + leaseQuorumsLost)
    let missingLeaseFact =
      missingServingFact ?? missingMemberCount(ofOverrides: cluster.leaseOverrides)
    recordCondition(
      of: .nodeHeartbeats, unknownReason: missingLeaseFact ?? missingFact(of: kubeletClientPath),
      storeDown: leaseStoreDown, componentsDown: kubeletsCutOff)

    let schedulersStopped = allStoppedCondition(
      cluster.schedulers, inventory.schedulers, endpointDown: endpointDown)
    recordCondition(
      of: .scheduling, unknownReason: missingLeaseFact ?? missingFact(of: cluster.schedulers),
      storeDown: leaseStoreDown, componentsDown: schedulersStopped)

    let managersStopped = allStoppedCondition(
      cluster.controllerManagers, inventory.controllerManagers, endpointDown: endpointDown)
    recordCondition(
      of: .reconciliation,
      unknownReason: missingLeaseFact ?? missingFact(of: cluster.controllerManagers),
      storeDown: leaseStoreDown, componentsDown: managersStopped)
  }

  /// Returns the condition that an etcd cluster has too few voting members up.
  ///
  /// - Parameter position: An index into `cluster.etcdClusters`, where the main cluster is first.
  private func lostQuorum(ofClusterAt position: Int) -> Formula {
    let isMainCluster = position == 0
    // A datastore that replaces etcd is assumed never to fail.
    if isMainCluster, cluster.datastoreName != nil { return .never }

    // At best, an etcd cluster of unknown size has enough members that are not in the input.
    let etcd = cluster.etcdClusters[position]
    guard etcd.isComplete else { return .never }

    let voters = etcd.members.indices.filter { !etcd.members[$0].isLearner }
    let votersDown = voters.map { membersDown[position][$0] }
    let toleratedFailures = voters.count - cluster.membersNeeded(in: etcd)
    return formulas.atLeast(toleratedFailures + 1, of: votersDown)
  }

  /// Returns the condition that one of `cluster.overrides` has too few voting members up.
  private func lostQuorum(ofOverride index: Int) -> Formula {
    // The overrides follow the main cluster.
    lostQuorum(ofClusterAt: index + 1)
  }

  /// Returns the condition that the path reaches no working API server, apart from a loss of
  /// quorum.
  func unreachableCondition(_ path: ClientPath) -> Formula {
    switch path {
    case .open(let servers):
      return formulas.all(of: servers.map { serversDown[$0] })

    case .server(let server):
      return serversDown[server]

    case .balancers(let balancers):
      // A working load balancer is of no use while the VIP stays on a broken one.
      let noRoute = noRouteCondition(balancers)
      return formulas.any(of: [noRoute] + strandedVIPConditions(among: balancers))

    case .unknown(_, through: let balancers):
      // At best, an unknown path leads from any of its load balancers to every API server.
      let allBalancersDown =
        balancers.isEmpty ? .never : formulas.all(of: balancers.map { balancersDown[$0] })
      let allServersDown = formulas.all(of: serversDown)
      return formulas.any(of: [allBalancersDown, allServersDown])
    }
  }

  /// Returns the condition that each of these load balancers is down or has no working backend.
  func noRouteCondition(_ balancers: [Int]) -> Formula {
    let routesDown = balancers.map { balancer in
      formulas.any(of: [balancersDown[balancer], allBackendsDown(behind: balancer)])
    }
    return formulas.all(of: routesDown)
  }

  /// Returns the condition that every API server behind a load balancer is down.
  func allBackendsDown(behind balancer: Int) -> Formula {
    formulas.all(of: backends[balancer].map { serversDown[$0] })
  }

  /// Records a service's failure condition in `failing`.
  ///
  /// - Parameters:
  ///   - unknownReason: The missing fact, if any. With one, only the best case is recorded.
  ///   - storeDown: The condition that one of the service's etcd clusters has lost quorum.
  ///   - componentsDown: The condition that the components that it needs are down or unreachable.
  private func recordCondition(
    of service: Service, unknownReason: String?, storeDown: Formula, componentsDown: Formula
  ) {
    let storeOrComponentsDown = formulas.any(of: [storeDown, componentsDown])
    let serviceDown = formulas.any(of: [storeOrComponentsDown, lacksDependency(service)])
    guard let unknownReason else {
      failing[service] = .when(serviceDown)
      return
    }

    // If the number of nodes is unknown, one that is not in the input may keep the service up. Only
    // lost quorum is then certain, as it is for quorum itself, which needs no component.
    let countsComponents = cluster.isControlPlaneComplete && service != .etcdQuorum
    let certainlyDown = countsComponents ? serviceDown : storeDown
    // No service survives the loss of the main etcd cluster, whatever else is unknown. Quorum is
    // recorded first, and until then its condition never holds.
    let bestCase = formulas.any(of: [certainlyDown, downCondition(of: .etcdQuorum)])
    failing[service] = .unknown(unknownReason, bestCase: bestCase)
  }

  /// Records the condition of the control plane as a whole. It is down if one of its services is,
  /// and unknown if one of them is.
  private func recordControlPlaneCondition() {
    // A cluster with another datastore, such as k3s with PostgreSQL, has no quorum to lose. The
    // input must state it, because `datastoreName` is also set if the datastore is unknown.
    let hasOtherDatastore = cluster.datastoreName != nil && cluster.stated.otherDatastore != nil
    let services = includedServices.filter { $0 != .etcdQuorum || !hasOtherDatastore }
    let anyServiceDown = formulas.any(of: services.map { downCondition(of: $0) })

    for service in services {
      if case .unknown(let reason, _)? = failing[service] {
        failing[.controlPlane] = .unknown(reason, bestCase: anyServiceDown)
        return
      }
    }
    failing[.controlPlane] = .when(anyServiceDown)
  }

  /// The reason why the model has no etcd cluster, if it has none.
  private var noEtcdReason: String? {
    guard let datastore = cluster.datastoreName else { return nil }
    // Unless the input states the datastore, its name is only a placeholder for an unknown one.
    if cluster.stated.otherDatastore == nil { return "no file says where etcd runs" }
    return "the datastore is \(datastore), not etcd"
  }

  /// The missing fact that makes the main etcd cluster's quorum unknown, if there is one.
  private var missingEtcdFact: String? {
    cluster.etcd.isComplete || cluster.datastoreName != nil
      ? nil : "no file gives the number of etcd members"
  }

  /// The missing fact that makes the API servers' failure condition unknown, if there is one.
  private var missingServingFact: String? {
    if let missingEtcdFact { return missingEtcdFact }
    if let missingCount = missingMemberCount(ofOverrides: requiredOverrides) { return missingCount }
    if !cluster.isControlPlaneComplete { return "no file gives the number of control-plane nodes" }

    // Without etcd, it does not matter which members the API servers list.
    guard cluster.datastoreName == nil else { return nil }
    return cluster.apiServers.firstResult(\.unknownEndpointsMessage)
  }

  /// Returns a message about the first of these override clusters whose size is unknown, if any.
  private func missingMemberCount(ofOverrides indices: [Int]) -> String? {
    for index in indices where !cluster.overrides[index].isComplete {
      return "no file gives the number of members in \(cluster.overrides[index].title)"
    }
    return nil
  }

  /// Returns the reason why a path to the API servers is unknown, if it is.
  private func missingFact(of path: ClientPath) -> String? {
    if case .unknown(let reason, _) = path { reason } else { nil }
  }

  /// Returns the reason why the path to the API is unknown for one of these instances, if it is.
  private func missingFact(of instances: [ControllerInstance]) -> String? {
    // An instance that connects directly to an API server does not depend on the clients' path.
    let usesEndpoint = instances.contains { cluster.server(of: $0) == nil && $0.path == .endpoint }
    return usesEndpoint ? missingFact(of: clientPath) : nil
  }

  /// Records why machine failures cannot be counted, if the machine of an etcd member is unknown.
  private func recordUnknownMachinesReasons() {
    let mainReason = unknownMachinesReason(of: cluster.etcd)
    let overrideReason = requiredOverrides.firstResult {
      unknownMachinesReason(of: cluster.overrides[$0])
    }

    // `etcdQuorum` is about the main cluster alone. The other services need the overrides too.
    for service in Service.allCases {
      unknownMachinesReasons[service] =
        service == .etcdQuorum ? mainReason : mainReason ?? overrideReason
    }
  }

  /// Returns the reason why the machines of an etcd cluster's members are unknown, if they are.
  private func unknownMachinesReason(of etcd: EtcdCluster) -> String? {
    // The input may put components on shared machines in a way that haplan does not read.
    if let gap = cluster.missingFacts(on: .placement).first { return gap.message }
    return etcd.members.contains(where: \.hasUnknownMachine)
      ? "no file says which machines run \(etcd.title)" : nil
  }

  /// The events of the voting members whose machines are unknown, grouped by etcd cluster.
  var unplacedMembers: [[Int]] {
    // In `etcdClusters`, the main cluster is first and the overrides follow.
    let requiredClusters = [0] + requiredOverrides.map { $0 + 1 }

    return requiredClusters.map { position in
      let members = cluster.etcdClusters[position].members
      return zip(members, inventory.members[position]).compactMap { member, event in
        member.hasUnknownMachine ? event : nil
      }
    }
  }
}

extension Member {
  /// Whether this is a voting member whose machine is unknown.
  package var hasUnknownMachine: Bool { !isLearner && node == nil && canVote }
}

extension Cluster {
  /// Returns the number of voting members that must be up. That is the quorum, except that two nodes with
  /// fencing keep running on one (OpenShift's two-node topology).
  package func membersNeeded(in etcd: EtcdCluster) -> Int {
    let isMainCluster = etcd.name == nil
    let isFenced = isMainCluster && etcd.voters.count == 2 && stated.fencing != nil
    return isFenced ? 1 : etcd.quorum
  }
}
