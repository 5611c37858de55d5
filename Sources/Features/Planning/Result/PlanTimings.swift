internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The timings that a plan changes to meet its limit on the takeover time.
struct PlanTimings: Sendable {
  /// New leader election timings.
  struct Leases: Sendable {
    let timings: LeaseTimings
    let components: [Component]
    /// The timings that they replace, with the shortest renew deadline if the replicas differ.
    let replaced: LeaseTimings?
  }

  var leases: Leases?
  /// The installer's election timeout in milliseconds, if the plan uses etcd's own defaults instead.
  var replacedElectionTimeout: Int64?
  /// The tool that runs the components, if it is known.
  var tool: ManagingTool?
  /// Whether the loss of etcd's leader can still restart a leader that has the new timings.
  var mayRestartWithEtcdLeader = false
  /// The reason why the new lease is longer than the default, if it is.
  var reasonForLongLease: String?
}

extension PlanEvaluation {
  /// The evaluation with the timings that meet the request's limit on the takeover time, if any do.
  var retimed: PlanEvaluation {
    guard let limit = request.takeoverLimit else { return self }

    // The files for kubespray always have etcd's timings, and those for k3s and RKE2 only if needed.
    let installed = withInstalledEtcdTimings
    let isMet = installed.assessment.failover.leaseChoice(within: limit) == .keep
    if isMet, request.installer != .kubespray { return installed }

    let evaluation = installed.withEtcdDefaults ?? installed
    let choice = evaluation.assessment.failover.leaseChoice(within: limit)
    guard case .set(let timings, let components) = choice else { return evaluation }

    let replaced = components.flatMap(evaluation.assessment.cluster.invocations(of:))
      .compactMap { LeaderElection($0).timings }.min { $0.renewDeadline < $1.renewDeadline }
    var request = evaluation.request
    for component in components { request.settings.set(Remedy.flags(timings), of: component) }
    request.retiming.leases = .init(
      timings: timings, components: components, replaced: replaced)
    request.retiming.reasonForLongLease = evaluation.assessment.failover.reasonForLongLease(
      in: timings, of: components)
    request.retiming.tool = evaluation.assessment.cluster.managingTool
    request.retiming.mayRestartWithEtcdLeader =
      evaluation.assessment.failover.memberLossMayRestartLeader(with: timings)
    return PlanEvaluation(placement, request)
  }

  /// The shortest limit on the takeover time, if no timings meet the requested one.
  var shortestTakeover: ShortestTakeover? {
    guard let limit = request.takeoverLimit,
      case .impossible(let shortest) = assessment.failover.leaseChoice(within: limit)
    else { return nil }

    return shortest
  }

  /// The shortfall if no timings meet the limit on the takeover time.
  var takeoverShortfall: Shortfall? {
    guard let limit = request.takeoverLimit, let shortest = shortestTakeover else { return nil }

    let reason = "no safe timings fail over within \(GoDuration.format(limit)); \(shortest.reason)"
    return Shortfall(reason: reason, isCertain: true)
  }

  /// The evaluation in which both of etcd's timings are explicit, unless both are left to the installer.
  /// Generated files would otherwise fill them in with other values than the spec assumes.
  private var withInstalledEtcdTimings: PlanEvaluation {
    var request = request

    // Without generated files, etcd keeps timings that the plan must not mistake for the defaults.
    if request.installer == nil, request.changedCluster?.hasUnknownEtcdTimings == true {
      request.settings.set([(EtcdTiming.electionFlag, ComponentFlags.unknown)], of: .etcd)
      return PlanEvaluation(placement, request)
    }

    let isStated = request.settings.statesEtcdTimings
    guard request.installer != nil, isStated || request.hasSlowEtcdByDefault else { return self }

    let defaults = request.changedCluster?.defaultEtcdTiming ?? .etcd
    request.settings.set(request.settings.overriding(defaults.flags, of: .etcd), of: .etcd)
    return PlanEvaluation(placement, request)
  }

  /// The evaluation with etcd's own default timings in place of the installer's slower ones. It is `nil`
  /// if the input states the timings, or if the cluster already runs with the slower ones.
  private var withEtcdDefaults: PlanEvaluation? {
    let installerDefaults =
      (request.installer == .kubespray ? Installer.kubespray.defaults?.etcd : nil)
      ?? assessment.cluster.defaultEtcdTiming
    guard installerDefaults != .etcd, !request.settings.statesEtcdTimings,
      !request.hasSlowEtcdByDefault
    else { return nil }

    var request = request
    request.settings.set(EtcdTiming.Defaults.etcd.flags, of: .etcd)
    request.retiming.replacedElectionTimeout = installerDefaults.election
    return PlanEvaluation(placement, request)
  }
}

extension PlanRequest {
  /// Whether the plan is for an existing cluster whose installer has a longer election timeout than etcd.
  fileprivate var hasSlowEtcdByDefault: Bool {
    changedCluster.map { $0.defaultEtcdTiming != .etcd } ?? false
  }

  /// Returns the route that kubespray gives the controller manager and the scheduler, or `nil` unless
  /// the plan has files for it with `loadbalancer_apiserver`, and the version shows its release.
  func kubesprayPath(for placement: Placement) -> ControllerInstance.Path? {
    guard hasKubesprayBalancer(for: placement) else { return nil }
    return .ofKubespray(installing: kubernetesVersion.flatMap(KubernetesVersion.parse))
  }

  /// Returns whether the limit on the takeover time relies on a current release of kubespray.
  func assumesCurrentKubespray(for placement: Placement) -> Bool {
    takeoverLimit != nil && hasKubesprayBalancer(for: placement)
      && kubesprayPath(for: placement) == nil
  }

  private func hasKubesprayBalancer(for placement: Placement) -> Bool {
    installer == .kubespray && (virtualAddress != nil || endpoint != nil || placement.balancers > 0)
  }

  /// Returns a planned spec with the health check of the generated HAProxy config, if a takeover waits for
  /// it. A spec has no key for that.
  func addingGeneratedHealthCheck(to part: ClusterFragment) -> ClusterFragment {
    let usesEndpoint = part.connections.values.contains { $0.value == .endpoint }
    guard takeoverLimit != nil, usesEndpoint, tools.contains(.haproxy) else { return part }

    var part = part
    for index in part.balancers.indices where part.balancers[index].kind == .haproxy {
      part.balancers[index].check = RecommendedTimings.haproxyCheck(at: part.balancers[index].span)
    }
    return part
  }

  /// The request for stacked etcd in which each API server lists only its local member, so that no takeover
  /// waits for a dead one. It is `nil` if the request asks for just that.
  var withLocalEtcdMembers: PlanRequest? {
    guard layout != .stacked || endpoints != .local else { return nil }

    var request = self
    request.layout = .stacked
    request.endpoints = .local
    return request
  }
}
