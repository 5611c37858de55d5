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

    let instances = [
      (Component.controllerManager, cluster.controllerManagers), (.scheduler, cluster.schedulers),
    ]
    componentsUsingEndpoint = instances.compactMap { component, instances in
      let usesEndpoint = instances.contains { $0.path == .endpoint && $0.remoteAPIServer == nil }
      return usesEndpoint ? component : nil
    }
  }

  // MARK: Guesses

  /// The facts that the input leaves open. The model assumes the quicker alternative for each.
  var guesses: [Assumption] {
    let guessesPath = cluster.stated.guesses.contains { $0.value == .currentKubespray }
    let guessesLists =
      !listsSeveralMembers && cluster.etcdServerLists.contains(where: \.mayHaveSeveralMembers)
    return (guessesPath ? [.currentKubespray] : []) + (guessesLists ? [.oneListedMember] : [])
  }

  /// Whether the API servers list one member now, and several once their faulty lists are fixed.
  package var awaitsLongerLists: Bool {
    !listsSeveralMembers && cluster.etcd.voters.count > 1 && !cluster.faultyEtcdLists.isEmpty
  }

  /// The model if every guess is wrong and every list is fixed. Timings are safe only if they are here too.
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

    if sharedFailure != .none {
      waits.etcdElection = elections?.map(\.latestSeconds).max() ?? 0
    }
    waits.includesDeadMember = listsSeveralMembers && sharedFailure == .stated
    if componentsUsingEndpoint.contains(component) {
      waits.loadBalancer = assessment.reconnectionSeconds
    }
    return waits
  }

  /// Whether a standby may wait for an etcd election of unknown length.
  var hasUnknownWait: Bool { elections == nil && cluster.failureSharedWithEtcd != .none }

  // MARK: Stalls

  /// The stalls that etcd causes for every client of the API. They omit an election of unknown length.
  package var etcdStalls: [Stall] {
    let timeout = elections?.map(\.timeoutMilliseconds).max()
    let election = timeout.map { Stall.etcdElection(timeoutMilliseconds: $0) }
    return [listsSeveralMembers ? .deadMember : nil, election].compactMap(\.self)
  }

  /// Returns every stall that the leaders of these components have to outlast.
  func stalls(of components: [Component]) -> [Stall] {
    var stalls = etcdStalls

    if components.contains(where: componentsUsingEndpoint.contains) {
      let detections = assessment.backendChecks.compactMap { $0?.detection }
      stalls.append(.healthCheck(detectionMilliseconds: detections.max()))
    }

    let webhooks = cluster.failOpenWebhooks(delaying: .leases)
    if !webhooks.isEmpty {
      let delay = webhooks.map(\.timeoutSeconds).reduce(0, +)
      stalls.append(.webhooks(names: webhooks.map(\.name), seconds: delay))
    }
    return stalls + [.slowRequest]
  }

  /// Whether the loss of a listed etcd member can restart a healthy controller manager or scheduler.
  ///
  /// If that member was etcd's leader, one more request hangs after the dead member is dropped: until
  /// half the renew deadline has passed, or for 5 s and two election timeouts (etcd's `ReqTimeout`).
  package var memberLossMayRestartLeaders: Bool {
    let replicas = Component.electing.flatMap { assessment.replicaTimings(of: $0) ?? [.standard] }
    return replicas.contains(where: memberLossMayRestartLeader)
  }

  /// Returns whether the loss of a listed etcd member can restart a leader that has these timings.
  package func memberLossMayRestartLeader(with timings: LeaseTimings) -> Bool {
    guard listsSeveralMembers else { return false }

    let timeout = elections?.map(\.timeoutMilliseconds).max() ?? EtcdTiming.maximumElectionTimeout
    let forwardedWrite = 5 + 2 * Double(timeout) / 1000
    let deadline = Double(timings.renewDeadline) / Double(LeaseTimings.second)
    return deadline <= Double(Stall.deadMemberSeconds) + min(deadline / 2, forwardedWrite)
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

  fileprivate var failureSharedWithEtcd: SharedFailure {
    guard placement(of: etcd) == .external else { return .stated }

    let hosts = (controllerManagers + schedulers).map(\.node).uniqued
    let hasMemberOnHost = etcd.voters.contains { $0.node != nil && hosts.contains($0.node) }
    if hasMemberOnHost { return .stated }

    // If the members are unknown, nothing is known about their failure domains either.
    let memberDomains =
      etcd.voters.isEmpty ? [[]] : etcd.voters.map { places($0.domains, on: $0.node) }
    let evidence = hosts.flatMap { host in
      memberDomains.map { Self.sharedFailure(places([], on: host), $0) }
    }
    if evidence.contains(.stated) { return .stated }
    return evidence.contains(.possible) ? .possible : .none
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
      if firstNames.isEmpty || secondNames.isEmpty { evidence = .possible }
    }
    return evidence
  }

  /// The etcd endpoints of each API server, or those that all share if the nodes are unknown.
  fileprivate var etcdServerLists: [EtcdServers] {
    guard stated.otherDatastore == nil else { return [] }
    return (commonAPIServer.map { [$0] } ?? apiServers).map(\.servers)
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
