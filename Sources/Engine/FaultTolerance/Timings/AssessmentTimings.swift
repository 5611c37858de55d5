package import ClusterModel
internal import Syntax

extension Assessment {
  /// Returns the time from a failure to recovery, or `.unknown` if it is unknown or does not apply.
  package func timing(_ timing: Timing) -> FailoverTime {
    switch timing {
    case .controllerManagerTakeover: takeover(of: .controllerManager)
    case .schedulerTakeover: takeover(of: .scheduler)
    case .etcdElection: etcdElection
    case .etcdEndpointFailover: etcdEndpointFailover
    case .kubernetesEndpointRemoval: kubernetesEndpointRemoval
    case .balancerEjection: balancerEjection
    case .vipFailover: vipFailover
    case .nodeToEviction: nodeToEviction(defaultGrace: cluster.defaultNodeGracePeriod)
    case .clientReconnect: clientReconnect
    case .takeoverAfterHang: takeoverAfterHang
    }
  }

  /// The time for which etcd has no leader after its leader crashes.
  private var etcdElection: FailoverTime {
    // With fewer than three voting members, losing the leader loses quorum.
    let voterCount = cluster.etcd.voters.count
    guard cluster.etcd.isComplete, voterCount >= 3 else { return .unknown }

    // The calculation needs the same timings on every member. One whose timings etcd rejects is
    // missing from `etcdElections`.
    guard let memberTimings = cluster.etcdElections,
      memberTimings.count >= cluster.invocations(of: .etcd).count,
      let timing = commonValue(memberTimings), !timing.isAssumed
    else { return .unknown }

    return FailoverTime(
      earliestSeconds: timing.earliestSeconds,
      meanSeconds: timing.meanSeconds(survivors: voterCount - 1),
      latestSeconds: timing.latestSeconds)
  }

  /// The time until an API server switches etcd members. It notices a closed connection at once,
  /// and a silent one after a 30 s keepalive plus a 10 s timeout (apiserver
  /// storagebackend/factory/etcd3.go `keepaliveTime`, `keepaliveTimeout`).
  static let memberTimeout = FailoverTime(earliestSeconds: 0, latestSeconds: 40)

  /// The `memberTimeout`, if every API server is known to list another etcd member to switch to.
  private var etcdEndpointFailover: FailoverTime {
    let lists = cluster.apiServers.map(\.servers)
    guard cluster.isControlPlaneComplete, cluster.apiServersListMembers, !lists.isEmpty,
      lists.allSatisfy({ $0.members.count > 1 })
    else { return .unknown }
    for list in lists {
      if case .unknown = list.source { return .unknown }
    }
    return Self.memberTimeout
  }

  /// The time until a failed API server leaves the endpoints of the `kubernetes` Service.
  private var kubernetesEndpointRemoval: FailoverTime {
    let serverCount = cluster.apiServers.count
    // Only another API server can remove the endpoint, and the mean depends on their number.
    guard cluster.isControlPlaneComplete, serverCount > 1 else { return .unknown }
    let allUseLeases = cluster.invocations(of: .apiServer).allSatisfy { invocation in
      invocation.text("endpoint-reconciler-type", default: "lease").value == "lease"
    }
    guard allUseLeases else { return .unknown }

    // Once per interval, each API server renews its own lease and removes the expired ones
    // (pkg/controlplane/instance.go `DefaultEndpointReconcilerTTL`, `…Interval`).
    let leaseSeconds = 15.0
    let intervalSeconds = 10.0

    // On average the failure comes halfway between two renewals. The more peers there are, the
    // sooner one of them reconciles after the expiry.
    let meanRemainingLease = leaseSeconds - intervalSeconds / 2
    let meanWaitForPeer = intervalSeconds / Double(serverCount)
    return FailoverTime(
      earliestSeconds: leaseSeconds - intervalSeconds,
      meanSeconds: meanRemainingLease + meanWaitForPeer,
      latestSeconds: leaseSeconds + intervalSeconds)
  }

  /// Returns the time until a failed node is NotReady.
  ///
  /// - Parameter defaultGrace: The default `--node-monitor-grace-period` in seconds, if it is known.
  func nodeToNotReady(defaultGrace: Int64?) -> FailoverTime {
    // A kubelet renews its lease at this interval, in seconds.
    let renewInterval = 10.0

    // Any controller manager may be the leader, so all must have the same settings.
    let managers = cluster.invocations(of: .controllerManager)
    let hasDefaults = cluster.isKnownToHaveDefaultFlags(.controllerManager)
    let gracePeriods =
      hasDefaults
      ? [defaultGrace.map(Double.init)]
      : managers.map { graceSeconds(of: $0, default: defaultGrace) }
    // A grace period below the renewal interval runs out even on a healthy node.
    guard let grace = commonValue(gracePeriods), grace >= renewInterval else { return .unknown }
    let defaultPeriod = 5.0
    let monitorPeriods = managers.map {
      Self.seconds(ofFlag: "node-monitor-period", in: $0, default: defaultPeriod)
    }
    guard let monitorPeriod = hasDefaults ? defaultPeriod : commonValue(monitorPeriods) else {
      return .unknown
    }

    // The grace period starts at the last renewal, up to one interval before the failure. The
    // controller manager notices its end at the next check, up to one monitor period later.
    return FailoverTime(
      earliestSeconds: grace - renewInterval,
      meanSeconds: grace - renewInterval / 2 + monitorPeriod / 2,
      latestSeconds: grace + monitorPeriod)
  }

  /// The seconds for which pods tolerate an unreachable node by default; `nil` if unknown.
  var tolerationSeconds: Double? {
    let flag = "default-unreachable-toleration-seconds"
    let tolerations = cluster.invocations(of: .apiServer).map { invocation -> Double? in
      let toleration = invocation.value(flag, default: 300) { text in
        GoInt.parse(text).map { Double($0) }
      }
      return toleration.value
    }

    // Any API server may admit a pod and add the toleration, so all must have the same value.
    guard let seconds = commonValue(tolerations), seconds >= 0 else { return nil }
    return seconds
  }

  /// Returns the time until a failed node's pods are evicted, which is when their toleration runs out.
  func nodeToEviction(defaultGrace: Int64?) -> FailoverTime {
    guard let toleration = tolerationSeconds else { return .unknown }
    return nodeToNotReady(defaultGrace: defaultGrace).delayed(by: toleration...toleration)
  }

  /// Returns the value that all share, or `nil` if one is unknown or differs.
  private func commonValue<Value: Equatable>(_ values: [Value?]) -> Value? {
    guard let first = values.first else { return nil }
    return values.allSatisfy { $0 == first } ? first : nil
  }

  /// Returns a controller manager's `--node-monitor-grace-period` in seconds, or `nil` if it is unknown.
  private func graceSeconds(of invocation: Invocation, default defaultSeconds: Int64?) -> Double? {
    let flag = "node-monitor-grace-period"
    if defaultSeconds == nil, invocation.flag(flag) == nil { return nil }

    // Without a default the flag is set, so the zero is never used.
    return Self.seconds(ofFlag: flag, in: invocation, default: Double(defaultSeconds ?? 0))
  }

  /// Returns the value of a Go duration flag in seconds, or `nil` if it is unknown or invalid.
  private static func seconds(
    ofFlag flag: String, in invocation: Invocation, default defaultSeconds: Double
  ) -> Double? {
    let seconds = invocation.value(flag, default: defaultSeconds) { text -> Double? in
      guard let nanoseconds = GoDuration.parse(text) else { return nil }
      return Double(nanoseconds) / Double(LeaseTimings.second)
    }
    return seconds.value
  }
}

extension Cluster {
  /// The installer whose defaults apply to the components. It is `nil` if the input has a unit or a
  /// pod, which shows every flag that its installer has set.
  private var installerWithDefaults: ManagingTool? {
    flagSets.contains(where: \.isInstalledConfig) ? nil : managingTool
  }

  /// Returns the defaults that apply to a component in this input, if they differ from the values that
  /// the installer sets. A unit or a pod shows every flag, so an installer's values are then not assumed.
  package func defaultsUnlikeInstaller(of component: Component) -> [(key: String, value: String)] {
    switch component {
    case .etcd:
      let timingOfInstaller = etcdDefaultsOfInstaller ?? EtcdTiming.Defaults.etcd
      let timingInThisInput = defaultEtcdTiming
      return timingInThisInput == timingOfInstaller ? [] : timingInThisInput.flags

    case .controllerManager:
      // kubespray is the only installer that is known to set a grace period.
      let hasUnitOrPod = installerWithDefaults == nil
      guard managingTool == .kubespray, hasUnitOrPod, let graceSeconds = defaultNodeGracePeriod
      else { return [] }
      return [("node-monitor-grace-period", "\(graceSeconds)s")]

    default:
      return []
    }
  }

  /// The default `--node-monitor-grace-period` in seconds; `nil` if the version is unknown
  /// (pkg/controller/nodelifecycle/config/v1alpha1/defaults.go).
  package var defaultNodeGracePeriod: Int64? {
    // kubespray sets the flag itself, whatever the version.
    if installerWithDefaults == .kubespray { return 40 }

    // Kubernetes 1.32 raised the default.
    guard let version else { return nil }
    return version >= KubernetesVersion(major: 1, minor: 32, patch: nil) ? 50 : 40
  }
}
