internal import ClusterModel
internal import Syntax

/// One step in the control plane's reaction to a failure.
package struct TimelineEvent: Sendable {
  /// The kinds of event. The raw values appear in the JSON output.
  package enum Kind: String, CaseIterable, Sendable {
    case etcdElection = "etcd-election"
    case vipMoves = "vip-moves"
    case backendDropped = "backend-dropped"
    case backendKept = "backend-kept"
    case memberDropped = "etcd-member-dropped"
    case connectionsTimeOut = "connections-time-out"
    case controllerManagerTakeover = "controller-manager-takeover"
    case schedulerTakeover = "scheduler-takeover"
    case nodeNotReady = "node-not-ready"
    case podsEvicted = "pods-evicted"

    /// Whether requests can fail until the event.
    package var endsClientErrors: Bool {
      [
        .etcdElection, .vipMoves, .backendDropped, .backendKept, .memberDropped,
        .connectionsTimeOut,
      ].contains(self)
    }
  }

  /// An event happens if `element` goes down while none of `unless` is.
  package typealias Trigger = (element: Element, unless: [Element])

  package let kind: Kind
  /// The time from the failure to the event.
  package let time: FailoverTime
  /// The setting that determines the time, or else the reason why it is unknown or unbounded.
  package let setting: String
  /// Whether the setting is a default rather than in the input.
  package let isDefault: Bool
  package let triggers: [Trigger]
  /// Whether the time is unknown for lack of a load balancer's config.
  package var needsBalancerConfig = false
  /// Whether a healthy controller manager or scheduler may lose its lease before the event, and restart.
  package var mayRestartLeaders = false

  static let sourcesHint = "list its config under `sources`"
}

extension Assessment {
  /// Returns the events that follow a failure, earliest first; none unless the control plane stays up.
  package func timeline(afterFailing elements: [Element]) -> [TimelineEvent] {
    timelines(afterEach: [elements])[0]
  }

  /// Returns the `timeline` of each failure, at little more than the cost of one.
  package func timelines(afterEach failures: [[Element]]) -> [[TimelineEvent]] {
    let isSurvived = failures.map { afterFailing($0)[.controlPlane] == .works }
    guard isSurvived.contains(true) else { return failures.map { _ in [] } }

    let events = timelineEvents
    let states = elementsDown(afterEach: [Array(now?.gone ?? [])] + failures).map(Set.init)
    let before = states[0]
    return zip(isSurvived, states.dropFirst()).map { isSurvived, down in
      guard isSurvived else { return [] }
      return events.filter { event in
        event.triggers.contains {
          down.contains($0.element) && !before.contains($0.element)
            && down.isDisjoint(with: $0.unless)
        }
      }
    }
  }

  /// Every event that some failure can cause, earliest first, then those of unknown time, and unbounded ones last.
  package var timelineEvents: [TimelineEvent] {
    let events =
      [electionEvent, memberEvent] + vipEvents + backendEvents
      + Component.electing.map(takeoverEvent)
      + nodeEvents
    func rank(_ event: TimelineEvent) -> (Double, Int) {
      (
        event.time.latestSeconds ?? (event.time.isUnbounded ? .infinity : .greatestFiniteMagnitude),
        TimelineEvent.Kind.allCases.firstIndex(of: event.kind) ?? 0
      )
    }
    return events.filter { !$0.triggers.isEmpty }.sorted { rank($0) < rank($1) }
  }

  func triggers(_ elements: [Element]) -> [TimelineEvent.Trigger] {
    elements.map { ($0, []) }
  }

  /// Returns the values of a flag, and whether no instance sets it.
  private func setting(_ flag: String, of component: Component, default standard: String) -> (
    text: String, isDefault: Bool
  ) {
    let values = cluster.invocations(of: component).compactMap { $0.flag(flag)?.flag.text }.uniqued
    return ("--\(flag)=\(values.isEmpty ? standard : Words.listed(values, "or"))", values.isEmpty)
  }

  func event(
    _ kind: TimelineEvent.Kind, _ time: FailoverTime, _ setting: (text: String, isDefault: Bool),
    orElse reason: String,
    _ triggers: [TimelineEvent.Trigger]
  ) -> TimelineEvent {
    let isKnown = time.latestSeconds != nil
    return TimelineEvent(
      kind: kind, time: time, setting: isKnown ? setting.text : reason,
      isDefault: isKnown && setting.isDefault, triggers: triggers)
  }

  private var electionEvent: TimelineEvent {
    event(
      .etcdElection, timing(.etcdElection),
      setting(EtcdTiming.electionFlag, of: .etcd, default: "\(cluster.defaultEtcdTiming.election)"),
      orElse:
        "it needs the member list, and one valid --election-timeout and --heartbeat-interval for all members",
      triggers(cluster.etcd.voters.map { Element(.etcdMember, $0.name) }))
  }

  /// An API server spreads its requests over all of its members until it gives up on the connection.
  private var memberEvent: TimelineEvent {
    let shared = cluster.apiServers.filter { $0.servers.members.count > 1 }.flatMap(
      \.servers.members
    ).uniqued
    return TimelineEvent(
      kind: .memberDropped, time: Self.memberTimeout,
      setting: "about 10 s after a power loss under load; the etcd client's keepalive is fixed",
      isDefault: false,
      triggers: triggers(shared.map { Element(.etcdMember, cluster.etcd.members[$0].name) }),
      mayRestartLeaders: failover.memberLossMayRestartLeaders)
  }

  private var vipEvents: [TimelineEvent] {
    let isOnAnyNode = entryPoint.mayBeOnAnyNode
    let nodes = isOnAnyNode ? cluster.apiServers.compactMap(\.node) : []
    let hosts =
      nodes.map { Element(.node, cluster.nodes[$0].name) }
      + vipHolders.map { Element($0.node == nil ? .machine : .node, cluster.machine(of: $0)) }
    let servers =
      isOnAnyNode
      ? Array(cluster.apiServers.indices)
      : vipHolders.filter(cluster.isBareVIP).flatMap(cluster.apiServers(reachedThrough:))
    let processes =
      vipHolders.map { Element(.loadBalancer, $0.name) }
      + servers.map { Element(.apiServer, cluster.apiServers[$0].name) }
    let (adverts, leases) = (
      vipInstances.map(\.advertInterval), vipHolders.compactMap(\.kubeVIP?.lease)
    )
    let values =
      adverts.compactMap(\.value).map { "advert_int \(Int($0).decimals(per: 1000))" }
      + leases.compactMap(\.value).map { "vip_leaseduration \($0)" }
    let setting = (
      text: hasTalosVIP ? "Talos's 60 s lease in etcd" : Words.listed(values.uniqued, "or"),
      isDefault: !(adverts + leases).contains(where: \.isStated)
    )
    let reason =
      "the input lacks the timings of keepalived or kube-vip; \(TimelineEvent.sourcesHint)"
    let script =
      vipInstances.isEmpty
      ? setting : ("the track script's interval and fall, and " + setting.text, false)
    var afterHost = event(
      .vipMoves, vipFailover, setting, orElse: reason, triggers(hosts))
    afterHost.needsBalancerConfig = afterHost.time == .unknown
    return [
      afterHost,
      event(
        .vipMoves, vipFailoverAfterProxy, script,
        orElse: afterHost.needsBalancerConfig
          ? reason : "it needs a `track_script` with a known `interval` and `fall`",
        processes.map { ($0, hosts) }),
    ]
  }

  private func takeoverEvent(_ component: Component) -> TimelineEvent {
    let time = takeover(of: component)
    var lease = setting(LeaderElection.Timing.lease.flag, of: component, default: "15s")
    let waits = effectiveWaits(of: component)
    let causes = [
      waits.etcdElection > 0 ? "any etcd election" : nil,
      waits.includesDeadMember ? "\(Stall.deadMemberSeconds) s for a dead etcd member" : nil,
      waits.loadBalancer > 0 ? "reconnecting through the load balancer" : nil,
    ].compactMap(\.self)
    if !causes.isEmpty { lease.text = "\(Words.listed(causes)), plus \(lease.text)" }

    return event(
      component == .scheduler ? .schedulerTakeover : .controllerManagerTakeover, time, lease,
      orElse: reasonForUnknownTakeover(of: component),
      triggers(elements(of: component.failureClass)))
  }

  private func reasonForUnknownTakeover(of component: Component) -> String {
    if cluster.invocations(of: component).contains(where: {
      LeaderElection($0).elect.value == false
    }) {
      return "leader election is off"
    }
    if lacksOnlyEtcdTimings(forTakeoverOf: component) {
      return "it needs the values of etcd's --election-timeout and --heartbeat-interval"
    }
    return "it needs valid values of --leader-elect-lease-duration and --leader-elect-retry-period"
  }

  /// Without a version, the times cover the default grace periods before and since Kubernetes 1.32.
  private var nodeEvents: [TimelineEvent] {
    let graces: [Int64] = cluster.defaultNodeGracePeriod.map { [$0] } ?? [40, 50]
    let nodes =
      cluster.nodes.indices.filter(cluster.isControlPlaneNode).map {
        Element(.node, cluster.nodes[$0].name)
      }
    let others = workers.filter { worker in
      cluster.dependencies.contains {
        $0.kind == .webhook && $0.replicas.contains { $0.machine == worker.name }
      }
    }
    let grace = setting(
      "node-monitor-grace-period", of: .controllerManager,
      default: graces.map { "\($0)s" }.joined(separator: " or "))
    let toleration = setting(
      "default-unreachable-toleration-seconds", of: .apiServer, default: "300")
    func events(after delay: Double?, _ triggers: [TimelineEvent.Trigger]) -> [TimelineEvent] {
      func time(_ base: (Int64?) -> FailoverTime) -> FailoverTime {
        delay.map { FailoverTime.covering(graces.map(base)).delayed(by: 0...max(0, $0)) }
          ?? .unknown
      }
      let reason = "it needs the takeover time and one --node-monitor-grace-period for all nodes"
      return [
        event(
          .nodeNotReady, time(nodeToNotReady),
          ((delay == 0 ? "" : "any takeover, plus ") + grace.text, grace.isDefault), orElse: reason,
          triggers),
        event(.podsEvicted, time(nodeToEviction), toleration, orElse: reason, triggers),
      ]
    }
    // If the node ran the leading controller manager, the next leader starts the grace period anew.
    return events(after: takeover(of: .controllerManager).latestSeconds, triggers(nodes))
      + events(after: 0, others.map { ($0, nodes) })
  }
}

extension [TimelineEvent] {
  /// The time for which requests can fail if every event happens; `nil` if none makes them fail.
  package var clientErrors: FailoverTime? {
    let times = filter(\.kind.endsClientErrors).map(\.time)
    guard !times.isEmpty else { return nil }
    if times.contains(.unbounded) { return .unbounded }
    var errors = FailoverTime.covering(times)
    errors.earliestSeconds =
      errors.latestSeconds == nil ? nil : times.compactMap(\.earliestSeconds).max()
    return errors
  }
}
