internal import ClusterModel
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
    // If the input omits client access on purpose, narrow the scope. Otherwise the load balancers
    // that were found must be enough.
    if needsClientAccess(service), hasGapInClientPath {
      outcome.scope = chosenScope
      if outcome.scope == nil, let doubt = doubtAboutClientAccess(after: failures) {
        return outcome.unproven(because: doubt)
      }
    }

    if let doubt = doubt(about: service, after: failures, scope: outcome.scope) {
      return outcome.unproven(because: doubt)
    }
    if cluster.datastoreName != nil { outcome.scope = outcome.scope ?? .withoutDatastore }

    // A fix may have invented values, such as a new node or its zone, that the user has yet to
    // replace.
    let madeUp = cluster.stated.marks.compactMap { mark in
      mark.madeUpValue.map { Located($0, mark.span) }
    }
    let decisive = madeUp.filter { affects($0.value, service: service, failures: failures) }
    return decisive.isEmpty ? outcome : outcome.unproven(because: .madeUpValues(decisive))
  }

  /// Returns the guess about which machine is which that causes a failure, or `nil` if the cluster `fails`
  /// under every pairing.
  package func guessBehindFailure(where fails: (Assessment) -> Bool) -> EvidenceGap? {
    let pairings = cluster.stated.guesses.map(\.value).filter(\.isPairing)
    guard let gap = pairings.firstResult({ EvidenceGap($0, in: cluster) }) else { return nil }

    let alwaysFails = cluster.otherPairings.allSatisfy { fails(Assessment($0, without: gone)) }
    return alwaysFails ? nil : gap
  }

  /// Returns the first guess or missing fact without which the service might not survive the failures.
  private func doubt(
    about service: Service, after failures: [Requirements.Failures]?,
    scope: RequirementOutcome.Scope?
  ) -> RequirementOutcome.Doubt? {
    // Nodes that only a load balancer lists may not exist, so the service must survive without them.
    for case .backendsAreNodes(let names) in cluster.stated.guesses.map(\.value) {
      guard let failures, survives(failures, service: service, without: names) else {
        return .guessedNodes(names)
      }
    }

    // A gap counts only if it concerns these failures. Without `failures`, any failure domain can fail.
    let gap = evidenceGaps.first { gap in
      switch gap.reach {
      case .topology: true
      case .domains: failures?.contains { cluster.levels.contains($0.className) } ?? true
      case .domain(let level): failures?.contains { $0.className == level } ?? true
      case .clientAccess: needsClientAccess(service) && scope == nil
      case .takeover, .slowerTakeover: false
      }
    }
    if let gap { return .gap(gap) }

    // Last come the suspicions that rules have raised, such as that two machines are really one.
    let doubt = cluster.stated.doubts.first { couldChangeResult($0, of: service, after: failures) }
    return doubt.map { .gap(EvidenceGap($0)) }
  }

  /// Returns whether the service might not survive the failures if a finding's suspicion is true, such as
  /// that two machines or two zones are really one.
  private func couldChangeResult(
    _ doubt: FindingDoubt, of service: Service, after failures: [Requirements.Failures]?
  ) -> Bool {
    // Only a shared failure can be ruled out, and only for a given set of failures.
    guard case .sharedFailure(let failureClass) = doubt.effect, let failures else { return true }

    // Two failure domains that are really one matter only if a domain of that type fails.
    let isLost = failures.contains { $0.failureClass == failureClass }
    if case .domain = failureClass, !isLost { return false }

    // At worst, each pair that is really one adds one failure.
    let count = cluster.stated.doubts.count { $0.effect == doubt.effect }
    let worstCase = failures.adding(.init(className: failureClass.name, count: count))
    return survives(worstCase, service: service) != .survives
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
  private var hasGapInClientPath: Bool {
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

  /// Returns the reason why clients may lose the API, given a list of load balancers that may be incomplete.
  private func doubtAboutClientAccess(after failures: [Requirements.Failures]?)
    -> RequirementOutcome.Doubt?
  {
    // Without a known, working load balancer, there is no path to evaluate.
    guard hasOpenListOfBalancers else {
      return .unknownClientAccess(endpoint: cluster.endpoint?.value)
    }

    // For an availability requirement, the figures themselves must include client access.
    guard let failures else {
      return coversClientAccess ? nil : .unknownClientAccess(endpoint: nil)
    }

    let count = Set(entryPoint.balancers.map(\.machineName)).count
    if canLoseFoundBalancers(to: failures) { return .tooFewBalancersFound(count: count) }

    // Proxies replace each other only if one address leads to all of them.
    let lackSharedAddress =
      count > 1 && entryPoint.balancers.contains { $0.kind.isSelfHosted && !$0.holdsVIP }
    return lackSharedAddress ? .unknownClientAccess(endpoint: cluster.endpoint?.value) : nil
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
    guard let failures else { return true }

    // A made-up placement matters only if a failure domain is lost.
    let losesDomain = failures.contains { cluster.levels.contains($0.className) }
    let isPlacementOrDomainCount = value.placedMachines != nil || Int(value.text) != nil
    if isPlacementOrDomainCount { return losesDomain }

    let domains =
      cluster.nodes.flatMap(\.domains) + cluster.etcd.members.flatMap(\.domains)
      + cluster.balancers.flatMap(\.domains)
    let isDomainName = domains.contains { $0.names.contains(value.text) }
    // The real domain may be inside any domain of another type, so the loss of any type counts.
    if isDomainName { return losesDomain }

    // Any other value is a machine or the VIP, which always matters.
    return true
  }
}
