internal import ClusterModel
internal import Syntax

extension Assessment {
  /// Returns the events that follow a failure, earliest first; none unless the control plane stays up.
  package func timeline(afterFailing elements: [Element]) -> [TimelineEvent] {
    timelines(afterEach: [elements])[0]
  }

  /// Returns the `timeline` of each failure, at little more than the cost of one.
  package func timelines(afterEach failures: [[Element]]) -> [[TimelineEvent]] {
    let isSurvived = failures.map { afterFailing($0)[.controlPlane] == .works }
    guard isSurvived.contains(true) else { return failures.map { _ in [] } }

    let possibleEvents = conditionalTimelineEvents

    // Elements that are already down trigger nothing. One call finds them too, from the same model.
    let alreadyGone = Array(now?.gone ?? [])
    let downSets = elementsDown(afterEach: [alreadyGone] + failures).map(Set.init)
    let downBefore = downSets[0]
    let downAfterEachFailure = downSets.dropFirst()

    return zip(isSurvived, downAfterEachFailure).map { isSurvived, downAfter in
      guard isSurvived else { return [] }
      return possibleEvents.filter { $0.isTriggered(downBefore: downBefore, downAfter: downAfter) }
    }
  }

  /// Computes the value that `timelineEvents` caches.
  func findTimelineEvents() -> [TimelineEvent] {
    events { component in
      [Takeover(time: takeover(of: component), waits: effectiveWaits(of: component))]
    }
  }

  /// The `timelineEvents`, with a takeover and the events after it once for each combination of waits. A failure meets the
  /// conditions of exactly one.
  package var conditionalTimelineEvents: [TimelineEvent] { events(takeovers: takeoversByFailure) }

  /// The takeover of a component after the failures that meet some conditions.
  private struct Takeover {
    let time: FailoverTime
    let waits: TakeoverWaits
    var conditions: [TimelineEvent.Condition] = []
  }

  private func takeoversByFailure(of component: Component) -> [Takeover] {
    let model = failover
    let causes = WaitCauses(for: component, in: model).elements
    let combinations = Wait.allCases.filter(causes.keys.contains).reduce([Set<Wait>()]) {
      combinations, wait in
      combinations + combinations.map { $0.union([wait]) }
    }

    return combinations.map { waits in
      Takeover(
        time: takeover(of: component, waitingFor: waits),
        waits: effective(model.durations(of: waits, for: component), for: component),
        conditions: Wait.allCases.compactMap { wait in
          causes[wait].map { ($0, waits.contains(wait)) }
        })
    }
  }

  private func events(takeovers: (Component) -> [Takeover]) -> [TimelineEvent] {
    let ofControllerManager = takeovers(.controllerManager)

    var events = [electionEvent, memberEvent]
    events += vipEvents
    events += backendEvents
    events += ofControllerManager.map { takeoverEvent(.controllerManager, $0) }
    events += takeovers(.scheduler).map { takeoverEvent(.scheduler, $0) }
    events += nodeEvents(after: ofControllerManager)

    // An event without a trigger cannot happen in this cluster.
    let possibleEvents = events.filter { !$0.triggers.isEmpty }
    return possibleEvents.sorted { $0.sortKey < $1.sortKey }
  }

  /// Returns a trigger for each element, which applies while none of `exceptions` is down.
  func triggers(onLossOf elements: [Element], unlessDown exceptions: [Element] = [])
    -> [TimelineEvent.Trigger]
  {
    elements.map { (element: $0, unless: exceptions) }
  }

  /// Describes a flag as `--flag=value`, with every value that the component's instances give it. The
  /// value is `defaultValue` if none of them sets the flag.
  private func setting(ofFlag flag: String, of component: Component, default defaultValue: String)
    -> TimelineEvent.Setting
  {
    let values = cluster.invocations(of: component).compactMap { $0.flag(flag)?.flag.text }.uniqued
    if values.isEmpty {
      return TimelineEvent.Setting(text: "--\(flag)=\(defaultValue)", isDefault: true)
    }
    return TimelineEvent.Setting(text: "--\(flag)=\(Words.listed(values, "or"))", isDefault: false)
  }

  /// The election of a new etcd leader. Any voting member may be the one that was the leader.
  private var electionEvent: TimelineEvent {
    let electionTimeout = setting(
      ofFlag: EtcdTiming.electionFlag, of: .etcd, default: "\(cluster.defaultEtcdTiming.election)")
    let voters = cluster.etcd.voters.map { Element(.etcdMember, $0.name) }

    return TimelineEvent(
      .etcdElection, time: timing(.etcdElection), setting: electionTimeout,
      reasonIfUnknown:
        "it needs the member list, and one valid --election-timeout and --heartbeat-interval for all members",
      triggers: triggers(onLossOf: voters))
  }

  /// The event in which API servers stop using a failed etcd member. Until then, an API server that
  /// lists several members spreads its requests over all of them.
  private var memberEvent: TimelineEvent {
    let servers = cluster.apiServersListMembers ? cluster.apiServers : []
    let longLists = servers.map(\.servers.members).filter { $0.count > 1 }
    let memberIndices = longLists.flatMap(\.self).uniqued
    let members = memberIndices.map { Element(.etcdMember, cluster.etcd.members[$0].name) }

    return TimelineEvent(
      kind: .memberDropped, time: Self.memberTimeout,
      setting: "about 10 s after a power loss under load; the etcd client's keepalive is fixed",
      isDefault: false, triggers: triggers(onLossOf: members),
      mayRestartLeaders: failover.memberLossMayRestartLeaders)
  }

  /// Returns the event in which a standby controller manager or scheduler becomes the leader.
  private func takeoverEvent(_ component: Component, _ takeover: Takeover) -> TimelineEvent {
    var leaseSetting = setting(
      ofFlag: LeaderElection.Timing.lease.flag, of: component, default: "15s")

    // The lease alone does not explain the time if the standby has to wait before it can read it.
    let waits = takeover.waits
    var delays: [String] = []
    if waits.etcdElection > 0 { delays.append("any etcd election") }
    if waits.includesDeadMember {
      delays.append("\(Stall.deadMemberSeconds) s for a dead etcd member")
    }
    if waits.loadBalancer > 0 { delays.append("reconnecting through the load balancer") }
    if !waits.coordinatorTimings.isEmpty {
      delays.append("the API servers' --\(LeaderElection.Timing.lease.flag(of: .apiServer))")
    }
    if !delays.isEmpty { leaseSetting.text = "\(Words.listed(delays)), plus \(leaseSetting.text)" }

    var event = TimelineEvent(
      component == .scheduler ? .schedulerTakeover : .controllerManagerTakeover,
      time: takeover.time, setting: leaseSetting,
      reasonIfUnknown: reasonForUnknownTakeover(of: component),
      triggers: triggers(onLossOf: elements(of: component.failureClass)))
    event.conditions = takeover.conditions
    return event
  }

  /// Returns the explanation to show if the takeover time of a component is unknown.
  private func reasonForUnknownTakeover(of component: Component) -> String {
    let isElectionOff = cluster.invocations(of: component).contains { invocation in
      LeaderElection(invocation).elect.value == false
    }
    if isElectionOff { return "leader election is off" }

    if lacksOnlyEtcdTimings(forTakeoverOf: component) {
      return "it needs the values of etcd's --election-timeout and --heartbeat-interval"
    }
    return "it needs valid values of --leader-elect-lease-duration and --leader-elect-retry-period"
  }

  /// The events that follow the loss of a control-plane node, or of a worker that runs a webhook.
  private func nodeEvents(after takeovers: [Takeover]) -> [TimelineEvent] {
    let nodeIndices = cluster.nodes.indices.filter(cluster.isControlPlaneNode)
    let controlPlaneNodes = nodeIndices.map { Element(.node, cluster.nodes[$0].name) }
    let webhookWorkers = workers.filter(runsWebhook)

    // If the node ran the leading controller manager, the next leader starts the grace period anew.
    let afterNodeLoss = takeovers.flatMap { takeover in
      let events = notReadyAndEvictionEvents(
        takeoverSeconds: takeover.time.latestSeconds,
        triggers: triggers(onLossOf: controlPlaneNodes))
      return events.map { event in
        var event = event
        event.conditions = takeover.conditions
        return event
      }
    }

    // A worker's loss causes no takeover. If a control-plane node is down too, the events above apply.
    let afterWorkerLoss = notReadyAndEvictionEvents(
      takeoverSeconds: 0,
      triggers: triggers(onLossOf: webhookWorkers, unlessDown: controlPlaneNodes))
    return afterNodeLoss + afterWorkerLoss
  }

  /// Returns whether a worker runs a replica of an admission webhook.
  private func runsWebhook(_ worker: Element) -> Bool {
    cluster.dependencies.contains { dependency in
      dependency.kind == .webhook && dependency.replicas.contains { $0.machine == worker.name }
    }
  }

  /// Returns the events in which a failed node becomes NotReady, and in which its pods are evicted.
  ///
  /// - Parameters:
  ///   - takeoverSeconds: The longest time until a controller manager leads; `nil` if it is unknown.
  ///   - triggers: The failures that cause both events.
  private func notReadyAndEvictionEvents(
    takeoverSeconds: Double?, triggers: [TimelineEvent.Trigger]
  ) -> [TimelineEvent] {
    // Without a version, the times cover the default grace periods before and since Kubernetes 1.32.
    let defaultGraces: [Int64] = cluster.defaultNodeGracePeriod.map { [$0] } ?? [40, 50]

    var notReadyTime = FailoverTime.unknown
    var evictionTime = FailoverTime.unknown
    if let takeoverSeconds {
      // There is no delay if the leader ran on another node.
      let delay = 0...max(0, takeoverSeconds)
      notReadyTime = FailoverTime.covering(defaultGraces.map(nodeToNotReady)).delayed(by: delay)
      evictionTime = FailoverTime.covering(defaultGraces.map(nodeToEviction)).delayed(by: delay)
    }

    var graceSetting = setting(
      ofFlag: "node-monitor-grace-period", of: .controllerManager,
      default: defaultGraces.map { "\($0)s" }.joined(separator: " or "))
    if takeoverSeconds != 0 { graceSetting.text = "any takeover, plus " + graceSetting.text }
    let tolerationSetting = setting(
      ofFlag: "default-unreachable-toleration-seconds", of: .apiServer, default: "300")

    let reason = "it needs the takeover time and one --node-monitor-grace-period for all nodes"
    return [
      TimelineEvent(
        .nodeNotReady, time: notReadyTime, setting: graceSetting, reasonIfUnknown: reason,
        triggers: triggers),
      TimelineEvent(
        .podsEvicted, time: evictionTime, setting: tolerationSetting, reasonIfUnknown: reason,
        triggers: triggers),
    ]
  }
}
