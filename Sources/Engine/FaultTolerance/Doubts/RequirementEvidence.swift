package import ClusterModel
internal import Syntax

/// Keeps a requirement from being met by the model's assumptions or by values that a fix made up, and from
/// failing by a guess.
extension Assessment {
  /// Downgrades an outcome of `met` that the input does not fully support. It becomes `notProven` if it
  /// rests on a guess, or gets a scope such as "for clients inside the cluster only". `failures` is `nil`
  /// for an availability requirement, which any failure affects.
  func limitingToEvidence(
    _ outcome: RequirementOutcome, of service: Service, failures: [Requirements.Failures]?
  ) -> RequirementOutcome {
    guard outcome.status == .met else { return outcome }

    var outcome = outcome
    // If the input omits client access on purpose, narrow the scope.
    if needsClientAccess(service), hasGapInClientPath { outcome.scope = chosenScope }
    let coversClients = needsClientAccess(service) && outcome.scope == nil

    let reaching = doubts.filter { doubt in
      doubt.reach.contains { reaches($0, service, after: failures, coversClients: coversClients) }
    }
    guard let first = reaching.first else {
      if cluster.datastoreName != nil { outcome.scope = outcome.scope ?? .withoutDatastore }
      return outcome
    }

    // One step replaces all values that a fix made up.
    guard case .madeUp = first.kind else { return outcome.unproven(because: first) }
    let values = reaching.compactMap { if case .madeUp(let value) = $0.kind { value } else { nil } }
    return outcome.unproven(because: Doubt(madeUp: values, at: first.span))
  }

  /// Returns the guess about which machine is which that causes a failure, or `nil` if the cluster `fails`
  /// under every pairing.
  package func guessBehindFailure(where fails: (Assessment) -> Bool) -> Doubt? {
    let pairing = doubtsInFiles.first {
      if case .assumption(let assumption) = $0.kind { assumption.isPairing } else { false }
    }
    guard let pairing else { return nil }

    let alwaysFails = cluster.otherPairings.allSatisfy { fails(Assessment($0, without: gone)) }
    return alwaysFails ? nil : pairing
  }

  /// Returns the doubt without which a takeover is quicker than a limit in nanoseconds.
  func doubt(aboutSlowerTakeoverThan limit: Int64) -> Doubt? {
    doubts.first(reaching: .slowerTakeover).flatMap { failover.mayExceed(limit) ? $0 : nil }
  }

  /// Returns whether a doubt could keep the service from surviving the failures. Without `failures`, anything can fail.
  private func reaches(
    _ reach: Doubt.Reach, _ service: Service, after failures: [Requirements.Failures]?,
    coversClients: Bool
  ) -> Bool {
    switch reach {
    case .headline, .takeover, .slowerTakeover, .unmetPolicy, .findings: false
    case .topology: true
    case .domains(nil): losesDomain(failures)
    case .domains(let level?): failures?.contains { $0.className == level } ?? true
    case .clientAccess: coversClients
    case .foundBalancers:
      coversClients && (failures.map(canLoseFoundBalancers) ?? !coversClientAccess)
    case .nodes(let names): failures.map { !survives($0, service: service, without: names) } ?? true
    case .nodeCount(let count): failures.map { !survives($0, withNodeCount: count) } ?? true
    case .sharedFailure(let failureClass):
      failures.map { !survives($0, service: service, sharing: failureClass) } ?? true
    case .madeUp(let value): affects(value, service: service, failures: failures)
    }
  }

  private func losesDomain(_ failures: [Requirements.Failures]?) -> Bool {
    failures?.contains { cluster.levels.contains($0.className) } ?? true
  }

  /// Returns whether any control plane of this size survives the failures, wherever its nodes are.
  private func survives(_ failures: [Requirements.Failures], withNodeCount count: Int) -> Bool {
    let needed = cluster.etcd.topology?.value == .external ? 1 : EtcdCluster.quorum(of: count)
    return !losesDomain(failures) && count - failures.totalCount >= needed
  }

  /// Returns whether the service survives the failures even if each suspected pair of machines or
  /// failure domains is really one.
  private func survives(
    _ failures: [Requirements.Failures], service: Service, sharing failureClass: FailureClass
  ) -> Bool {
    // Two failure domains that are really one matter only if a domain of that type fails.
    let isLost = failures.contains { $0.failureClass == failureClass }
    if case .domain = failureClass, !isLost { return true }

    // At worst, each pair that is really one adds one failure.
    let count = doubts.count { $0.reach.contains(.sharedFailure(failureClass)) }
    let worstCase = failures.adding(.init(className: failureClass.name, count: count))
    return survives(worstCase, service: service) == .survives
  }

  /// Returns whether a service is down if nothing serves the endpoint.
  func needsClientAccess(_ service: Service) -> Bool {
    func usesEndpoint(_ instance: ControllerInstance) -> Bool {
      instance.path == .endpoint && cluster.server(of: instance) == nil
    }
    return switch service {
    case .controlPlane, .apiWrite: true
    case .nodeHeartbeats: ClientPath.ofKubelets(in: cluster) == nil
    case .scheduling: cluster.schedulers.contains(where: usesEndpoint)
    case .reconciliation: cluster.controllerManagers.contains(where: usesEndpoint)
    case .etcdQuorum: false
    }
  }

  /// Whether the input does not show how every client reaches the API: the list of load balancers
  /// may be incomplete, or there are only node-local proxies, which serve no outside client.
  var hasGapInClientPath: Bool {
    if case .open = model.clientPath { true } else { entryPoint.kind == .nodeLocal }
  }

  /// The scope that the input has chosen, if it leaves some or all clients out on purpose. Config files
  /// that lack a load balancer have chosen nothing, because its file may just be missing.
  private var chosenScope: RequirementOutcome.Scope? {
    // Nodes use their own proxies, and outside clients get the address of one node, or none.
    if cluster.isEndpointExternal { return .insideCluster }
    if entryPoint.kind == .nodeLocal {
      let host = cluster.endpoint.map { HostName.addressKey($0.value) }
      let isLocal = host.map { $0 == "localhost" || IPAddress.isLoopback($0) } ?? true
      return isLocal ? .insideCluster : nil
    }

    let mentionsEndpoint = cluster.endpoint != nil || cluster.hasMissingFact(on: .endpoint)
    let mentionsBalancers = !cluster.balancers.isEmpty || cluster.stated.balancersStatedAt != nil
    let isSpecOnly = cluster.formats == [.haplan]
    return isSpecOnly && !mentionsEndpoint && !mentionsBalancers ? .withoutClientAccess : nil
  }

  /// Returns whether a requirement depends on a value that a fix made up, such as a new node, its
  /// zone or a VIP. If so, the service might fail once the user fills in the real value.
  private func affects(_ value: MadeUpValue, service: Service, failures: [Requirements.Failures]?)
    -> Bool
  {
    // This placeholder is only a detail of a new machine. That machine has its own mark, which decides.
    if value.text == MadeUpValue.unknown.text { return false }
    // Unlike another placement, this one decides what the loss of a single machine does.
    if value == .stackedEtcd { return true }

    let isAboutBalancers =
      value.text == MadeUpValue.vip.text || value.placedMachines == .loadBalancers
    if isAboutBalancers, !needsClientAccess(service) { return false }
    // A made-up placement matters only if a failure domain is lost.
    let isPlacementOrDomainCount = value.placedMachines != nil || Int(value.text) != nil
    if isPlacementOrDomainCount { return losesDomain(failures) }

    let domains =
      cluster.nodes.flatMap(\.domains) + cluster.etcd.members.flatMap(\.domains)
      + cluster.balancers.flatMap(\.domains)
    let isDomainName = domains.contains { $0.names.contains(value.text) }
    // The real domain may be inside any domain of another type, so the loss of any type counts.
    if isDomainName { return losesDomain(failures) }

    // Any other value is a machine or the VIP, which always matters.
    return true
  }
}
