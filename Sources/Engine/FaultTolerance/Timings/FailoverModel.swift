package import ClusterModel
internal import Syntax

/// The facts that decide how a controller manager or scheduler fails over: etcd's timings, the members
/// that the API servers list, and each component's path to the API.
///
/// They give the waits that delay a standby, and the stalls that a healthy leader has to outlast.
package struct FailoverModel {
  let assessment: Assessment
  /// The timings of the etcd members; `nil` if they are unknown.
  var elections: [ElectionTiming]?
  /// Whether an API server spreads its requests over several etcd members.
  package internal(set) var listsSeveralMembers: Bool
  /// The components that reach the API through the endpoint, and so depend on its load balancers.
  package internal(set) var componentsUsingEndpoint: [Component]
  /// The components whose leases an API server assigns.
  package internal(set) var coordinatedComponents: [Component]
  /// The changes that the model assumes to be made, although the cluster does not have them.
  var assumedChanges: Set<Speedup> = []

  var cluster: Cluster { assessment.cluster }

  fileprivate init(_ assessment: Assessment) {
    let cluster = assessment.cluster
    self.assessment = assessment
    elections = cluster.etcdElections
    listsSeveralMembers = cluster.etcdServerLists.contains(where: \.hasSeveralMembers)

    coordinatedComponents = Component.electing.filter(cluster.isCoordinated)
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
    for change in assumedChanges { change.apply(to: &model) }
    return model
  }

  // MARK: Waits

  /// Returns the lengths of these waits. An election of unknown length counts as none.
  func durations(of waits: Set<Wait>, for component: Component) -> TakeoverWaits {
    // With stacked etcd, every control-plane node has a member.
    let waitsForElection = waits.contains(.etcdElection) || assumedChanges.contains(.localMember)
    let closesConnections = assumedChanges.contains(.closedConnections)
    return TakeoverWaits(
      etcdElection: waitsForElection ? electionSeconds : 0,
      includesDeadMember: waits.contains(.deadMember),
      loadBalancer: waits.contains(.loadBalancer)
        ? assessment.reconnectionSeconds(ifConnectionsAreClosed: closesConnections) : 0,
      isCoordinated: coordinatedComponents.contains(component),
      coordinatorTimings: waits.contains(.coordinator) ? coordinatorTimings ?? [] : [])
  }

  /// The timings with which each API server competes to be the coordinator; `nil` if one is unknown or invalid.
  var coordinatorTimings: [LeaseTimings]? {
    if assumedChanges.contains(.defaultCoordinatorTimings) { return [.standard] }

    let servers = cluster.invocations(of: .apiServer)
    // An installer's other flags may be unknown, but none sets these.
    let timings = servers.compactMap { server -> LeaseTimings? in
      let values = LeaderElection.Timing.allCases.compactMap { timing -> Int64? in
        guard let flag = server.flag(timing.flag(of: .apiServer))?.flag else {
          return timing.standard
        }
        return flag.text.flatMap(GoDuration.parse)
      }
      return values.count == 3
        ? LeaseTimings(lease: values[0], renewDeadline: values[1], retryPeriod: values[2]) : nil
    }
    guard timings.count == servers.count, !timings.contains(where: \.isRefused) else { return nil }
    return timings.isEmpty ? [.standard] : timings
  }

  /// Whether a standby may wait for a coordinator whose timings are unknown.
  var hasUnknownCoordinator: Bool { !coordinatedComponents.isEmpty && coordinatorTimings == nil }

  /// Returns the waits after each kind of single failure that leaves a standby of this component.
  func possibleWaits(of component: Component) -> [TakeoverWaits] {
    WaitCauses(for: component, in: self).afterSingleFailures.map {
      durations(of: $0, for: component)
    }
  }

  /// Returns the waits after the single failure that delays a standby of this component the most.
  package func waits(of component: Component) -> TakeoverWaits {
    let possible = possibleWaits(of: component)
    if possible.count == 1 { return possible[0] }

    // A short election may add nothing to the time, so it breaks a tie.
    let replicas = assessment.replicaTimings(of: component).flatMap {
      $0.contains(where: \.isRefused) ? nil : $0
    }
    func rank(_ waits: TakeoverWaits) -> (Double, Double) {
      (
        TakeoverTimes.latestSeconds(of: replicas ?? [.standard], after: waits) ?? 0,
        waits.etcdElection
      )
    }
    return possible.max { rank($0) < rank($1) } ?? TakeoverWaits()
  }

  /// The longest time for which etcd has no leader; zero if that is unknown.
  var electionSeconds: Double { elections?.map(\.latestSeconds).max() ?? 0 }

  /// Whether a standby may wait for an etcd election of unknown length.
  var hasUnknownWait: Bool {
    elections == nil
      && Component.electing.contains { component in
        WaitCauses(for: component, in: self).afterSingleFailures.contains {
          $0.contains(.etcdElection)
        }
      }
  }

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
    if !webhooks.isEmpty, !assumedChanges.contains(.exemptLeases) {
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
  /// Whether an API server has to assign the lease.
  package var isCoordinated = false
  /// The effect of that, as a clause.
  package static let reasonOfCoordination =
    "with \(CoordinatedElection.gate), a standby also waits for the API servers' own lease "
    + "(--\(LeaderElection.Timing.lease.flag(of: .apiServer)))"
  /// The timings of the API servers' own election, if the failure may also take the one that assigns leases.
  var coordinatorTimings: [LeaseTimings] = []
}

extension Assessment {
  /// The model of how the controller manager and the scheduler fail over.
  package var failover: FailoverModel { FailoverModel(self) }
}

extension Cluster {
  /// Whether the API servers connect to members at all. One of MicroK8s has a single socket, behind which dqlite
  /// reaches the other nodes.
  var apiServersListMembers: Bool { managingTool != .microK8s }

  /// The etcd endpoints of each API server, or those that all share if the nodes are unknown.
  var etcdServerLists: [EtcdServers] {
    guard stated.otherDatastore == nil, apiServersListMembers else { return [] }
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
