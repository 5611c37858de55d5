package import ClusterModel
internal import Syntax

extension Assessment {
  /// From a failure to its end; nothing where it is not known, or cannot come about.
  package func timing(_ timing: Timing) -> Takeover {
    switch timing {
    case .controllerManagerTakeover: takeover(of: .controllerManager)
    case .schedulerTakeover: takeover(of: .scheduler)
    case .etcdElection: etcdElection
    case .etcdEndpointFailover: etcdEndpointFailover
    case .kubernetesEndpointRemoval: kubernetesEndpointRemoval
    // When a balancer looks is not among the facts that are read.
    case .balancerEjection: .unknown
    case .nodeToEviction: nodeToEviction
    case .clientReconnect: clientReconnect
    case .takeoverAfterHang: takeoverAfterHang
    }
  }

  /// With fewer than three voters the loss of the leader is the loss of quorum.
  private var etcdElection: Takeover {
    let voters = cluster.etcd.voters.count
    guard cluster.etcd.isComplete, voters >= 3 else { return .unknown }
    let timings = cluster.invocations(of: .etcd).map(EtcdTiming.init)
    guard
      let heartbeat = common(timings.map(\.heartbeat.value), orNone: EtcdTiming.standardHeartbeat),
      let election = common(timings.map(\.election.value), orNone: EtcdTiming.standardElection),
      let timing = ElectionTiming(
        heartbeatMilliseconds: heartbeat, electionMilliseconds: election)
    else { return .unknown }
    return Takeover(
      earliestSeconds: timing.earliestSeconds,
      meanSeconds: timing.meanSeconds(survivors: voters - 1), latestSeconds: timing.latestSeconds)
  }

  /// A closed connection is seen at once, a silent one when a ping stays without answer: 30 s and
  /// 10 s (apiserver storagebackend/factory/etcd3.go `keepaliveTime`, `keepaliveTimeout`).
  private var etcdEndpointFailover: Takeover {
    let lists = cluster.apiServers.map(\.servers)
    guard cluster.isControlPlaneComplete, !lists.isEmpty,
      lists.allSatisfy({ $0.members.count > 1 })
    else { return .unknown }
    for list in lists {
      if case .unknown = list.source { return .unknown }
    }
    return Takeover(earliestSeconds: 0, latestSeconds: 40)
  }

  /// An API server renews its lease of 15 s every 10 s, when it also drops those that have run out
  /// (pkg/controlplane/instance.go `DefaultEndpointReconcilerTTL`, `…Interval`).
  private var kubernetesEndpointRemoval: Takeover {
    let servers = cluster.apiServers.count
    guard cluster.isControlPlaneComplete, servers > 1 else { return .unknown }
    for invocation in cluster.invocations(of: .apiServer) {
      guard invocation.text("endpoint-reconciler-type", default: "lease").value == "lease" else {
        return .unknown
      }
    }
    // The lease has 10 s left on average; the first of the others looks after 10/n s.
    return Takeover(
      earliestSeconds: 5, meanSeconds: 10 + 10 / Double(servers), latestSeconds: 25)
  }

  /// A kubelet renews its lease every 10 s, the controller manager looks every monitor period, and
  /// pods tolerate an unreachable node for a while.
  private var nodeToEviction: Takeover {
    let managers = cluster.invocations(of: .controllerManager)
    let tolerations = cluster.invocations(of: .apiServer).map { invocation in
      invocation.value("default-unreachable-toleration-seconds", default: 300) {
        GoInt.parse($0).map { Double($0) }
      }.value
    }
    guard let grace = common(managers.map(graceSeconds)),
      let period = common(managers.map { Self.seconds($0, "node-monitor-period", 5) }),
      let toleration = common(tolerations), grace >= 10, toleration >= 0
    else { return .unknown }
    return Takeover(
      earliestSeconds: grace - 10 + toleration,
      meanSeconds: grace - 5 + period / 2 + toleration,
      latestSeconds: grace + period + toleration)
  }

  /// What all of these are; `nil` where one is not known or unlike the others.
  private func common<Value: Equatable>(_ values: [Value?], orNone standard: Value? = nil) -> Value?
  {
    guard let first = values.first else { return standard }
    return values.allSatisfy { $0 == first } ? first : nil
  }

  private func graceSeconds(_ invocation: Invocation) -> Double? {
    let flag = "node-monitor-grace-period"
    if cluster.standardGrace == nil, invocation.flag(flag) == nil { return nil }
    return Self.seconds(invocation, flag, Double(cluster.standardGrace ?? 0))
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
  /// After how many seconds without word of a node the controller manager takes it to be gone, unless a
  /// flag says it (pkg/controller/nodelifecycle/config/v1alpha1/defaults.go); `nil` without a version.
  package var standardGrace: Int64? {
    version.map { $0 >= KubernetesVersion(major: 1, minor: 32, patch: nil) ? 50 : 40 }
  }
}
