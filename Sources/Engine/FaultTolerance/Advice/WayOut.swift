package import ClusterModel
internal import Syntax

/// A change besides the lease timings that allows a quicker takeover. An earlier case is easier to make.
enum Speedup: CaseIterable {
  /// HAProxy closes the connections to an API server that it marks down.
  case closedConnections
  /// Admission webhooks do not intercept leases.
  case exemptLeases
  /// The controller manager and the scheduler connect to their own node's API server.
  case localAPIServer
  /// Each API server lists only the etcd member on its own node.
  case localMember
  /// etcd runs with its own default timings, instead of longer ones.
  case defaultEtcdTimings
  /// The API servers compete to be the coordinator with the default timings, instead of longer ones.
  case defaultCoordinatorTimings
  /// The controller manager and the scheduler elect their leaders themselves.
  case uncoordinatedElection

  /// Returns whether the change would make a difference to a model.
  func isAvailable(in model: FailoverModel) -> Bool {
    switch self {
    case .closedConnections:
      let balancers = model.assessment.balancersKeepingConnections
      return !model.componentsUsingEndpoint.isEmpty && !balancers.isEmpty
        && balancers.allSatisfy { $0.format == .haproxy }
    case .exemptLeases: return !model.cluster.failOpenWebhooks(delaying: .leases).isEmpty
    case .localAPIServer: return !model.componentsUsingEndpoint.isEmpty
    case .localMember: return model.listsSeveralMembers
    case .defaultCoordinatorTimings:
      return !model.coordinatedComponents.isEmpty
        && model.coordinatorTimings?.contains { $0.lease > LeaseTimings.standard.lease } == true
    case .uncoordinatedElection: return !model.coordinatedComponents.isEmpty
    case .defaultEtcdTimings:
      return (model.cluster.longestElectionTimeout ?? 0) > EtcdTiming.defaultElectionTimeout
    }
  }

  /// Changes the facts that a model stores. It looks up the other changes in `assumedChanges`.
  func apply(to model: inout FailoverModel) {
    switch self {
    case .localAPIServer: model.componentsUsingEndpoint = []
    case .localMember: model.listsSeveralMembers = false
    case .uncoordinatedElection: model.coordinatedComponents = []
    case .defaultEtcdTimings: model.elections = [ElectionTiming(.etcd)]
    case .closedConnections, .exemptLeases, .defaultCoordinatorTimings: break
    }
  }
}

/// All the changes that a limit on the takeover time needs, if lease timings alone cannot meet it.
package struct WayOut {
  private let model: FailoverModel
  private let changes: [Speedup]
  /// The lease timings that are needed after the other changes; `nil` if the current ones will do.
  package let retiming: (timings: LeaseTimings, components: [Component])?

  /// Finds the fewest and easiest changes for a limit in nanoseconds. Returns `nil` if none are enough.
  package init?(toMeet limit: Int64, in model: FailoverModel) {
    let available = Speedup.allCases.filter { $0.isAvailable(in: model.worstCase) }
    let subsets = available.reduce([[Speedup]()]) { subsets, change in
      subsets + subsets.map { $0 + [change] }
    }

    for changes in subsets.dropFirst().sorted(by: { $0.count < $1.count }) {
      var changed = model
      changed.assumedChanges = Set(changes)
      switch changed.leaseChoice(within: limit) {
      case .keep: retiming = nil
      case .set(let timings, let components): retiming = (timings, components)
      case .impossible, .unknown: continue
      }
      self.model = model
      self.changes = changes
      return
    }
    return nil
  }

  /// One change, and the flags that make it.
  package struct Step {
    package let imperative: String
    package var flags: [FlagAssignment] = []
    /// The components that get the flags.
    package var components: [Component] = []
    /// The reason why a fix that sets the flags needs a review; `nil` if only the user can tell whether they work.
    package var risk: String?
  }

  /// The changes that must come before the lease timings, which are not safe without them.
  package var prerequisites: [Step] { changes.map(step) }

  /// The last step, if the lease timings have to change too.
  package var retimingStep: Step? {
    retiming.map {
      Step(
        imperative: "set \($0.timings.phrase)", flags: $0.timings.assignments,
        components: $0.components)
    }
  }

  /// The changes as one imperative.
  package var text: String {
    let text = ImprovementWording.joined(prerequisites.map(\.imperative))
    return retimingStep.map { "\(text); then \($0.imperative)" } ?? text
  }

  // MARK: Steps

  private var cluster: Cluster { model.cluster }

  private func step(for change: Speedup) -> Step {
    switch change {
    case .closedConnections: Step(imperative: "set `on-marked-down shutdown-sessions` in HAProxy")
    case .exemptLeases: Step(imperative: "exempt leases in kube-system from admission webhooks")
    case .localAPIServer: localAPIServerStep
    case .localMember: localMemberStep
    case .defaultCoordinatorTimings: coordinatorTimingsStep
    case .uncoordinatedElection:
      Step(imperative: "remove \(CoordinatedElection.gate) from the controllers' --feature-gates")
    case .defaultEtcdTimings: etcdTimingsStep
    }
  }

  private var localAPIServerStep: Step {
    let imperative = "connect the controllers to their own API server"
    if cluster.formats.contains(.haplan) {
      return Step(imperative: "\(imperative) with `connectsTo: local`")
    }

    // The API server has to listen on the loopback address, and have that in its certificate.
    let flag = FlagAssignment("master", "https://127.0.0.1:\(StandardPort.apiServer)")
    return Step(
      imperative: "\(imperative) with --\(flag.name)=\(flag.value)", flags: [flag],
      components: Component.electing)
  }

  private var localMemberStep: Step {
    if model.guesses.contains(.oneListedMember) {
      return Step(imperative: "add the file that sets the value of --etcd-servers")
    }
    guard cluster.hasMemberBesideEachAPIServer else {
      return Step(
        imperative: "use stacked etcd, where each API server can list only its local member")
    }

    let isListedByPolicy =
      cluster.formats == [.haplan] && cluster.etcdServerLists.allSatisfy { $0.flagSet == nil }
    if isListedByPolicy {
      return Step(imperative: "list only the local member, with `etcdEndpoints: local`")
    }

    let flags = [FlagAssignment("etcd-servers", cluster.etcdServerLists.first?.loopbackURL ?? "")]
    guard cluster.manager.etcdListensOnLoopback else {
      return Step(
        imperative: "check that etcd listens on 127.0.0.1, and list only that in --etcd-servers",
        flags: flags,
        components: [.apiServer])
    }
    return Step(
      imperative: "list only the local member in --etcd-servers", flags: flags,
      components: [.apiServer],
      risk: EtcdServers.riskOfLoopback)
  }

  private var coordinatorTimingsStep: Step {
    let servers = cluster.invocations(of: .apiServer)
    let flags = LeaderElection.Timing.allCases.map {
      FlagAssignment($0.flag(of: .apiServer), GoDuration.format($0.standard))
    }
    return Step(
      imperative: "set the API servers' --coordinated-leadership-* timings to their defaults",
      flags: flags.filter { flag in servers.contains { $0.flag(flag.name) != nil } },
      components: [.apiServer], risk: "the coordinator then changes after a shorter outage of etcd")
  }

  private var etcdTimingsStep: Step {
    // etcd rejects an election timeout below five heartbeats, so the heartbeat may have to change too.
    let standard = EtcdTiming.Defaults.etcd
    let keepsHeartbeat =
      model.elections?.allSatisfy { $0.heartbeatMilliseconds == standard.heartbeat } == true
    let flags = standard.flags.map(FlagAssignment.init).filter {
      $0.name != EtcdTiming.heartbeatFlag || !keepsHeartbeat
    }

    let heartbeat = keepsHeartbeat ? "" : "heartbeat to \(standard.heartbeat) ms and "
    return Step(
      imperative:
        "set etcd's \(heartbeat)election timeout to \(standard.election) ms (needs fast disks)",
      flags: flags, components: [.etcd],
      risk: "on slow disks or links, etcd then keeps electing new leaders")
  }
}

extension Cluster {
  /// Whether each API server has a voting etcd member on its own node.
  package var hasMemberBesideEachAPIServer: Bool {
    guard !apiServers.isEmpty else { return etcd.topology?.value == .stacked }
    return apiServers.allSatisfy { server in
      server.node != nil && etcd.voters.contains { $0.node == server.node }
    }
  }
}

extension EtcdServers {
  /// The reason why a fix that lists only `loopbackURL` needs a review.
  package static let riskOfLoopback =
    "each member must listen on 127.0.0.1, and its API server then goes down with it"

  /// The URL of the member on the API server's own node, with the scheme and the port of this list.
  package var loopbackURL: String {
    let template = endpoints.firstResult { EndpointURL.parse($0.text.value) }
    return "\(template?.scheme ?? "https")://127.0.0.1:\(template?.port ?? StandardPort.etcd)"
  }

  /// The index of the flag set that has the list, if a flag gives it.
  fileprivate var flagSet: Int? { if case .flag(let index) = source { index } else { nil } }
}
