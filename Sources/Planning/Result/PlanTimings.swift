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
}

extension PlanEvaluation {
  /// The evaluation with the timings that meet the request's limit on the takeover time, if any do.
  var retimed: PlanEvaluation {
    guard let limit = request.takeoverLimit else { return self }

    // The files for kubespray always have etcd's timings, and those for k3s and RKE2 only if needed.
    let installed = withInstalledEtcdTimings
    let isMet = installed.assessment.leaseChoice(within: limit) == .keep
    if isMet, request.installer != .kubespray { return installed }

    let evaluation = installed.withEtcdDefaults ?? installed
    guard case .set(let timings, let components) = evaluation.assessment.leaseChoice(within: limit)
    else { return evaluation }

    let replaced = components.flatMap(evaluation.assessment.cluster.invocations(of:))
      .compactMap { LeaderElection($0).timings }.min { $0.renewDeadline < $1.renewDeadline }
    var request = evaluation.request
    for component in components { request.settings.set(Remedy.flags(timings), of: component) }
    request.retiming.leases = .init(
      timings: timings, components: components, replaced: replaced)
    return PlanEvaluation(placement, request)
  }

  /// The shortfall if no timings meet the limit on the takeover time.
  var takeoverShortfall: Shortfall? {
    guard let limit = request.takeoverLimit,
      case .impossible(let shortest) = assessment.leaseChoice(within: limit)
    else { return nil }

    let reason = "no safe timings fail over within \(GoDuration.format(limit)); \(shortest.reason)"
    return Shortfall(reason: reason, isCertain: true)
  }

  /// The evaluation in which both of etcd's timings are explicit, unless both are left to the installer.
  /// Generated files would otherwise fill them in with other values than the spec assumes.
  private var withInstalledEtcdTimings: PlanEvaluation {
    let isStated = request.settings.statesEtcdTimings
    guard request.installer != nil, isStated || request.hasSlowEtcdByDefault else { return self }

    let defaults = request.changedCluster?.defaultEtcdTiming ?? Self.etcdDefaults
    var request = request
    request.settings.set(request.settings.overriding(Self.flags(defaults), of: .etcd), of: .etcd)
    return PlanEvaluation(placement, request)
  }

  /// The evaluation with etcd's own default timings in place of the installer's slower ones. It is `nil`
  /// if the input states the timings, or if the cluster already runs with the slower ones.
  private var withEtcdDefaults: PlanEvaluation? {
    let installerDefaults =
      request.installer == .kubespray
      ? assessment.cluster.etcdTiming(setBy: .kubespray) : assessment.cluster.defaultEtcdTiming
    guard installerDefaults != Self.etcdDefaults, !request.settings.statesEtcdTimings,
      !request.hasSlowEtcdByDefault
    else { return nil }

    var request = request
    request.settings.set(Self.flags(Self.etcdDefaults), of: .etcd)
    request.retiming.replacedElectionTimeout = installerDefaults.election
    return PlanEvaluation(placement, request)
  }

  fileprivate static let etcdDefaults = (
    heartbeat: EtcdTiming.defaultHeartbeat, election: EtcdTiming.defaultElectionTimeout
  )

  private static func flags(_ timings: (heartbeat: Int64, election: Int64)) -> [(String, String)] {
    [
      (EtcdTiming.heartbeatFlag, String(timings.heartbeat)),
      (EtcdTiming.electionFlag, String(timings.election)),
    ]
  }
}

extension PlanRequest {
  /// Whether the plan is for an existing cluster whose installer has a longer election timeout than etcd.
  fileprivate var hasSlowEtcdByDefault: Bool {
    changedCluster.map { $0.defaultEtcdTiming != PlanEvaluation.etcdDefaults } ?? false
  }
}
