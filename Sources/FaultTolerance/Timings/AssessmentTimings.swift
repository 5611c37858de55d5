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

  /// The etcd leader election time. With fewer than three voting members, losing the leader loses
  /// quorum.
  private var etcdElection: FailoverTime {
    let voters = cluster.etcd.voters.count
    let members = cluster.invocations(of: .etcd)
    guard cluster.etcd.isComplete, voters >= 3, let elections = cluster.etcdElections,
      elections.count >= members.count, let timing = commonValue(elections), !timing.isAssumed
    else { return .unknown }

    return FailoverTime(
      earliestSeconds: timing.earliestSeconds,
      meanSeconds: timing.meanSeconds(survivors: voters - 1), latestSeconds: timing.latestSeconds)
  }

  /// The time until an API server switches etcd members. It notices a closed connection at once,
  /// and a silent one after a 30 s keepalive plus a 10 s timeout (apiserver
  /// storagebackend/factory/etcd3.go `keepaliveTime`, `keepaliveTimeout`).
  static let memberTimeout = FailoverTime(earliestSeconds: 0, latestSeconds: 40)

  private var etcdEndpointFailover: FailoverTime {
    let lists = cluster.apiServers.map(\.servers)
    guard cluster.isControlPlaneComplete, !lists.isEmpty,
      lists.allSatisfy({ $0.members.count > 1 })
    else { return .unknown }
    for list in lists {
      if case .unknown = list.source { return .unknown }
    }
    return Self.memberTimeout
  }

  /// The time until a failed API server leaves the `kubernetes` Service. Each server renews its 15
  /// s lease every 10 s, and removes expired ones at the same time (pkg/controlplane/instance.go
  /// `DefaultEndpointReconcilerTTL`, `…Interval`).
  private var kubernetesEndpointRemoval: FailoverTime {
    let servers = cluster.apiServers.count
    guard cluster.isControlPlaneComplete, servers > 1 else { return .unknown }
    for invocation in cluster.invocations(of: .apiServer) {
      guard invocation.text("endpoint-reconciler-type", default: "lease").value == "lease" else {
        return .unknown
      }
    }
    // On average the lease has 10 s left, and the first peer reconciles 10/n s after it expires.
    return FailoverTime(
      earliestSeconds: 5, meanSeconds: 10 + 10 / Double(servers), latestSeconds: 25)
  }

  /// Returns the time until a failed node is NotReady. A kubelet renews its lease every 10 s, and the
  /// controller manager checks once per monitor period.
  func nodeToNotReady(defaultGrace: Int64?) -> FailoverTime {
    let managers = cluster.invocations(of: .controllerManager)
    guard let grace = commonValue(managers.map { graceSeconds($0, defaultGrace) }),
      let period = commonValue(managers.map { Self.seconds($0, "node-monitor-period", 5) }),
      grace >= 10
    else { return .unknown }
    return FailoverTime(
      earliestSeconds: grace - 10, meanSeconds: grace - 5 + period / 2,
      latestSeconds: grace + period)
  }

  /// The seconds for which pods tolerate an unreachable node by default; `nil` if unknown.
  var tolerationSeconds: Double? {
    let tolerations = cluster.invocations(of: .apiServer).map { invocation in
      invocation.value("default-unreachable-toleration-seconds", default: 300) {
        GoInt.parse($0).map { Double($0) }
      }.value
    }
    return commonValue(tolerations).flatMap { $0 >= 0 ? $0 : nil }
  }

  /// Returns the time until a failed node's pods are evicted, which is when their toleration runs out.
  func nodeToEviction(defaultGrace: Int64?) -> FailoverTime {
    tolerationSeconds.map { nodeToNotReady(defaultGrace: defaultGrace).delayed(by: $0...$0) }
      ?? .unknown
  }

  /// Returns the value that all share, or `nil` if one is unknown or differs.
  private func commonValue<Value: Equatable>(_ values: [Value?]) -> Value? {
    guard let first = values.first else { return nil }
    return values.allSatisfy { $0 == first } ? first : nil
  }

  private func graceSeconds(_ invocation: Invocation, _ standard: Int64?) -> Double? {
    let flag = "node-monitor-grace-period"
    if standard == nil, invocation.flag(flag) == nil { return nil }
    return Self.seconds(invocation, flag, Double(standard ?? 0))
  }

  private static func seconds(
    _ invocation: Invocation, _ flag: String, _ standard: Double
  ) -> Double? {
    invocation.value(flag, default: standard) { text in
      (try? GoDuration.parse(text).get()).map { Double($0) / Double(LeaseTimings.second) }
    }.value
  }
}

extension Cluster {
  /// The installer whose defaults apply to the components. A unit or a pod shows every flag that
  /// its installer has set.
  private var installerWithDefaults: ManagingTool? {
    flagSets.contains(where: \.isInstalledConfig) ? nil : managingTool
  }

  /// Returns the defaults of a component that its units or pods keep, although the installer has others.
  package func defaultsUnlikeInstaller(of component: Component) -> [(key: String, value: String)] {
    switch component {
    case .etcd where defaultEtcdTiming != etcdDefaultsOfInstaller ?? .etcd:
      defaultEtcdTiming.flags
    case .controllerManager where managingTool == .kubespray && installerWithDefaults == nil:
      defaultNodeGracePeriod.map { [("node-monitor-grace-period", "\($0)s")] } ?? []
    default: []
    }
  }

  /// The default `--node-monitor-grace-period` in seconds; `nil` if the version is unknown
  /// (pkg/controller/nodelifecycle/config/v1alpha1/defaults.go).
  package var defaultNodeGracePeriod: Int64? {
    if installerWithDefaults == .kubespray { return 40 }
    return version.map { $0 >= KubernetesVersion(major: 1, minor: 32, patch: nil) ? 50 : 40 }
  }
}
