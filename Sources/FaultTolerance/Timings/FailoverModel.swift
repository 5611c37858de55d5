package import ClusterModel
internal import Syntax

/// The facts that decide how a controller manager or scheduler fails over: etcd's timings, the members
/// that the API servers list, and each component's path to the API.
///
/// They give the waits that delay a standby, and the stalls that a healthy leader has to outlast.
package struct FailoverModel {
  let assessment: Assessment
  /// The timings of the etcd members; `nil` if they are unknown.
  let elections: [ElectionTiming]?
  /// Whether an API server spreads its requests over several etcd members.
  package internal(set) var listsSeveralMembers: Bool
  /// The components that reach the API through the endpoint, and so depend on its load balancers.
  package private(set) var componentsUsingEndpoint: [Component]

  var cluster: Cluster { assessment.cluster }

  fileprivate init(_ assessment: Assessment) {
    let cluster = assessment.cluster
    self.assessment = assessment
    elections = cluster.etcdElections
    listsSeveralMembers = cluster.etcdServerLists.contains(where: \.hasSeveralMembers)

    componentsUsingEndpoint = []
    if cluster.controllerManagers.contains(where: Self.usesEndpoint) {
      componentsUsingEndpoint.append(.controllerManager)
    }
    if cluster.schedulers.contains(where: Self.usesEndpoint) {
      componentsUsingEndpoint.append(.scheduler)
    }
  }

  /// Returns whether an instance connects to the control-plane endpoint, and not to one API server.
  private static func usesEndpoint(_ instance: ControllerInstance) -> Bool {
    instance.path == .endpoint && instance.remoteAPIServer == nil
  }

  // MARK: Guesses

  /// The facts that the input leaves open. The model assumes the quicker alternative for each.
  var guesses: [Assumption] {
    var guesses: [Assumption] = []

    // kubespray's release decides whether the components connect through the endpoint.
    if cluster.stated.guesses.contains(where: { $0.value == .currentKubespray }) {
      guesses.append(.currentKubespray)
    }
    if !listsSeveralMembers, cluster.etcdServerLists.contains(where: \.mayHaveSeveralMembers) {
      guesses.append(.oneListedMember)
    }
    return guesses
  }

  /// Whether the API servers list one member now, and several once their faulty lists are fixed.
  package var awaitsLongerLists: Bool {
    !listsSeveralMembers && cluster.etcd.voters.count > 1 && !cluster.faultyEtcdLists.isEmpty
  }

  /// The model if every guess is wrong and every faulty `--etcd-servers` list is fixed, both of which
  /// lengthen the stalls. Lease timings are safe only if they are safe in this model too.
  var worstCase: FailoverModel {
    var model = self
    let guesses = guesses
    if guesses.contains(.currentKubespray) { model.componentsUsingEndpoint = Component.electing }
    if guesses.contains(.oneListedMember) || awaitsLongerLists { model.listsSeveralMembers = true }
    return model
  }

  // MARK: Waits

  /// Returns what can delay a standby of this component. An election of unknown length counts as none.
  package func waits(of component: Component) -> TakeoverWaits {
    var waits = TakeoverWaits()
    let sharedFailure = cluster.failureSharedWithEtcd

    // One failure may take down etcd's leader together with the component's.
    if sharedFailure != .none { waits.etcdElection = electionSeconds }

    // The standby's API server keeps sending requests to that member if it lists it. This wait
    // counts only if the input states the shared failure.
    waits.includesDeadMember = listsSeveralMembers && sharedFailure == .stated

    if componentsUsingEndpoint.contains(component) {
      waits.loadBalancer = assessment.reconnectionSeconds
    }
    return waits
  }

  /// The longest time for which etcd has no leader; zero if that is unknown.
  var electionSeconds: Double { elections?.map(\.latestSeconds).max() ?? 0 }

  /// Whether a standby may wait for an etcd election of unknown length.
  var hasUnknownWait: Bool { elections == nil && cluster.failureSharedWithEtcd != .none }

  // MARK: Stalls

  /// The stalls that etcd causes for every client of the API. They omit an election of unknown length.
  package var etcdStalls: [Stall] {
    var stalls: [Stall] = []
    if listsSeveralMembers { stalls.append(.deadMember) }
    if let longestTimeout = elections?.map(\.timeoutMilliseconds).max() {
      stalls.append(.etcdElection(timeoutMilliseconds: longestTimeout))
    }
    return stalls
  }

  /// Returns every stall that the leaders of these components have to outlast.
  func stalls(of components: [Component]) -> [Stall] {
    var stalls = etcdStalls

    // Behind a load balancer, renewals can go to a failed API server until it is marked down.
    if components.contains(where: componentsUsingEndpoint.contains) {
      let detections = assessment.backendChecks.compactMap { $0?.detection }
      stalls.append(.healthCheck(detectionMilliseconds: detections.max()))
    }

    // A webhook that fails open lets a renewal through, but only after its timeout.
    let webhooks = cluster.failOpenWebhooks(delaying: .leases)
    if !webhooks.isEmpty {
      let delay = webhooks.map(\.timeoutSeconds).reduce(0, +)
      stalls.append(.webhooks(names: webhooks.map(\.name), seconds: delay))
    }
    return stalls + [.slowRequest]
  }

  /// Whether the loss of a listed etcd member can restart a healthy controller manager or scheduler.
  package var memberLossMayRestartLeaders: Bool {
    // Unknown lease timings are assumed to be the defaults.
    let replicaTimings = Component.electing.flatMap { component in
      assessment.replicaTimings(of: component) ?? [.standard]
    }
    return replicaTimings.contains(where: memberLossMayRestartLeader)
  }

  /// Returns whether the loss of a listed etcd member can restart a leader that has these timings.
  package func memberLossMayRestartLeader(with timings: LeaseTimings) -> Bool {
    // An API server that lists one member goes down with it, instead of stalling.
    guard listsSeveralMembers else { return false }

    // etcd gives up on a request after 5 s plus two election timeouts (`ReqTimeout`). An unknown
    // timeout is assumed to be the longest that etcd accepts.
    let electionMilliseconds =
      elections?.map(\.timeoutMilliseconds).max() ?? EtcdTiming.maximumElectionTimeout
    let etcdTimeoutSeconds = 5 + 2 * Double(electionMilliseconds) / 1000

    // client-go gives up on it after half the renew deadline.
    let renewSeconds = Double(timings.renewDeadline) / Double(LeaseTimings.second)
    let clientTimeoutSeconds = renewSeconds / 2

    // If the member was etcd's leader, one more request hangs after the API server has dropped it.
    let hungRequestSeconds = min(clientTimeoutSeconds, etcdTimeoutSeconds)
    return renewSeconds <= Double(Stall.deadMemberSeconds) + hungRequestSeconds
  }
}

/// The delays that come before a standby can read and take an expired lease.
package struct TakeoverWaits: Equatable {
  /// The seconds for which etcd has no leader, because one failure took down both leaders.
  package var etcdElection = 0.0
  /// Whether the standby's API server keeps using an etcd member that failed together with the leader.
  package var includesDeadMember = false
  /// The seconds until a standby that connects through a load balancer has left a dead API server.
  package var loadBalancer = 0.0
}

extension Assessment {
  /// The model of how the controller manager and the scheduler fail over.
  package var failover: FailoverModel { FailoverModel(self) }
}

extension Cluster {
  /// The evidence that one machine or failure domain holds both an etcd member and a controller.
  fileprivate enum SharedFailure {
    case none
    /// One side has a failure domain, and the other may be in it too.
    case possible
    case stated
  }

  /// The evidence that one failure can take down both a voting etcd member and a controller manager
  /// or scheduler, whose standby then has to wait for etcd too.
  fileprivate var failureSharedWithEtcd: SharedFailure {
    // Unless etcd is known to be external, a member is assumed to be on a controller's node.
    guard placement(of: etcd) == .external else { return .stated }

    let controllerNodes = (controllerManagers + schedulers).map(\.node).uniqued
    let sharesNode = etcd.voters.contains { $0.node != nil && controllerNodes.contains($0.node) }
    if sharesNode { return .stated }

    // Unknown members count as one member whose failure domains are unknown.
    let domainsOfEachMember: [[FailureDomain]] =
      etcd.voters.isEmpty ? [[]] : etcd.voters.map { places($0.domains, on: $0.node) }

    var strongestEvidence = SharedFailure.none
    for node in controllerNodes {
      let nodeDomains = places([], on: node)
      for memberDomains in domainsOfEachMember {
        let evidence = Self.sharedFailure(nodeDomains, memberDomains)
        if evidence == .stated { return .stated }
        if evidence == .possible { strongestEvidence = .possible }
      }
    }
    return strongestEvidence
  }

  /// Returns the evidence that two machines are in one failure domain.
  private static func sharedFailure(_ first: [FailureDomain], _ second: [FailureDomain])
    -> SharedFailure
  {
    var evidence = SharedFailure.none
    for level in (first + second).map(\.level) {
      let firstNames = first.filter { $0.level == level }.flatMap(\.names)
      let secondNames = second.filter { $0.level == level }.flatMap(\.names)

      if firstNames.contains(where: secondNames.contains) { return .stated }
      // A machine without a domain of this type may be in the same one as the other machine.
      if firstNames.isEmpty || secondNames.isEmpty { evidence = .possible }
    }
    return evidence
  }

  /// The etcd endpoints of each API server, or those that all share if the nodes are unknown.
  fileprivate var etcdServerLists: [EtcdServers] {
    guard stated.otherDatastore == nil else { return [] }
    if let commonAPIServer { return [commonAPIServer.servers] }
    return apiServers.map(\.servers)
  }
}

extension EtcdServers {
  /// Whether the list reaches several members. A host that no file resolves counts as one of its own.
  fileprivate var hasSeveralMembers: Bool {
    let unresolvedHosts = endpoints.filter(\.isUnresolved).map(\.text.value).uniqued
    return members.count + unresolvedHosts.count > 1
  }

  /// Whether the input has this API server's config, but does not show the list in it.
  fileprivate var mayHaveSeveralMembers: Bool {
    guard case .unknown = source else { return false }
    return !lacksConfigFile
  }
}
