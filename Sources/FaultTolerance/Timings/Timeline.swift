internal import ClusterModel
internal import Syntax

/// One step in the control plane's reaction to a failure.
package struct TimelineEvent: Sendable {
  /// The kinds of event. The raw values appear in the JSON output.
  package enum Kind: String, CaseIterable, Sendable {
    case etcdElection = "etcd-election"
    case vipMoves = "vip-moves"
    case backendDropped = "backend-dropped"
    case connectionsTimeOut = "connections-time-out"
    case controllerManagerTakeover = "controller-manager-takeover"
    case schedulerTakeover = "scheduler-takeover"
    case nodeNotReady = "node-not-ready"
    case podsEvicted = "pods-evicted"

    /// Whether new requests can fail until the event.
    package var endsClientErrors: Bool {
      [.etcdElection, .vipMoves, .backendDropped].contains(self)
    }
  }

  /// An event happens if `element` goes down while none of `unless` is.
  package typealias Trigger = (element: Element, unless: [Element])

  package let kind: Kind
  /// The time from the failure to the event.
  package let time: Takeover
  /// The setting that determines the time, or else the reason why it is unknown.
  package let setting: String
  /// Whether the setting is a default rather than in the input.
  package let isDefault: Bool
  package let triggers: [Trigger]
}

extension Assessment {
  /// Returns the events that follow a failure, earliest first; none unless the control plane stays up.
  package func timeline(afterFailing elements: [Element]) -> [TimelineEvent] {
    guard afterFailing(elements)[.controlPlane] == .works else { return [] }
    let before = Set(elementsDown(afterFailing: Array(now?.gone ?? [])))
    let down = Set(elementsDown(afterFailing: elements))
    return timelineEvents.filter { event in
      event.triggers.contains {
        down.contains($0.element) && !before.contains($0.element)
          && down.isDisjoint(with: $0.unless)
      }
    }
  }

  /// Every event that some failure can cause, earliest first, and those of unknown time last.
  package var timelineEvents: [TimelineEvent] {
    let events =
      [electionEvent] + vipEvents + backendEvents + Component.electing.map(takeoverEvent)
      + nodeEvents
    func rank(_ event: TimelineEvent) -> (Double, Int) {
      (
        event.time.latestSeconds ?? .infinity,
        TimelineEvent.Kind.allCases.firstIndex(of: event.kind) ?? 0
      )
    }
    return events.filter { !$0.triggers.isEmpty }.sorted { rank($0) < rank($1) }
  }

  private func triggers(_ elements: [Element]) -> [TimelineEvent.Trigger] {
    elements.map { ($0, []) }
  }

  /// Returns the values of a flag, and whether no instance sets it.
  private func setting(_ flag: String, of component: Component, default standard: String) -> (
    text: String, isDefault: Bool
  ) {
    let values = cluster.invocations(of: component).compactMap { $0.flag(flag)?.flag.text }.uniqued
    return ("--\(flag)=\(values.isEmpty ? standard : Words.listed(values, "or"))", values.isEmpty)
  }

  private func event(
    _ kind: TimelineEvent.Kind, _ time: Takeover, _ setting: (text: String, isDefault: Bool),
    orElse reason: String = "its settings are unknown or differ",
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
      setting(EtcdTiming.electionFlag, of: .etcd, default: "\(EtcdTiming.defaultElectionTimeout)"),
      triggers(cluster.etcd.voters.map { Element(.etcdMember, $0.name) }))
  }

  private var vipEvents: [TimelineEvent] {
    let holders = vipHolders.map { holder in
      let host =
        holder.node.map { Element(.node, cluster.nodes[$0].name) }
        ?? Element(.machine, holder.machineName)
      return (host: host, process: Element(.loadBalancer, holder.name))
    }
    let (adverts, leases) = (
      vipInstances.map(\.advertInterval), vipHolders.compactMap(\.kubeVIP?.lease)
    )
    let values =
      adverts.compactMap(\.value).map { "advert_int \(Int($0).decimals(per: 1000))" }
      + leases.compactMap(\.value).map { "vip_leaseduration \($0)" }
    let setting = (
      text: Words.listed(values.uniqued, "or"),
      isDefault: !(adverts + leases).contains(where: \.isStated)
    )
    let reason = "the input lacks the timings of keepalived or kube-vip"
    let script =
      vipInstances.isEmpty
      ? setting : ("the track script's interval and fall, and " + setting.text, false)
    return [
      event(.vipMoves, vipFailover, setting, orElse: reason, triggers(holders.map(\.host))),
      event(
        .vipMoves, vipFailoverAfterProxy, script, orElse: reason,
        holders.map { ($0.process, holders.map(\.host)) }),
    ]
  }

  private var backendEvents: [TimelineEvent] {
    let servers = triggers(elements(of: .apiServer))
    let checks = backendChecks
    // Without a proxy, clients reach only the API server of the VIP's holder.
    guard
      !checks.isEmpty
        || model.clientPath.knownBalancers(in: cluster).isEmpty && cluster.endpointNode == nil
    else { return [] }
    let known = checks.compactMap(\.self)
    let values = known.compactMap { check in
      check.interval.value.flatMap { interval in
        check.fall.value.map {
          "\(Words.counted($0, "failed check")), \(Int(interval).decimals(per: 1000)) s apart"
        }
      }
    }
    let reason =
      checks.isEmpty
      ? "no load balancer was found"
      : known.contains { $0.kind.value == HealthCheck.Kind.none }
        ? "it has no health check" : "the input lacks its health check"
    let dropped = event(
      .backendDropped, balancerEjection,
      (Words.listed(values.uniqued, "or"), !known.contains(where: \.isTimingStated)),
      orElse: reason, servers)
    guard !balancersKeepingConnections.isEmpty else { return [dropped] }
    let nodes = triggers(
      cluster.apiServers.compactMap(\.node).map { Element(.node, cluster.nodes[$0].name) })
    return [
      dropped,
      event(.connectionsTimeOut, clientReconnect, ("client-go's ping timeout", true), nodes),
    ]
  }

  private func takeoverEvent(_ component: Component) -> TimelineEvent {
    event(
      component == .scheduler ? .schedulerTakeover : .controllerManagerTakeover,
      takeover(of: component),
      setting(LeaderElection.Timing.lease.flag, of: component, default: "15s"),
      triggers(elements(of: component.failureClass)))
  }

  /// Without a version, the times cover the default grace periods before and since Kubernetes 1.32.
  private var nodeEvents: [TimelineEvent] {
    let graces: [Int64] = cluster.defaultNodeGracePeriod.map { [$0] } ?? [40, 50]
    let nodes = triggers(
      cluster.nodes.indices.filter(cluster.isControlPlaneNode).map {
        Element(.node, cluster.nodes[$0].name)
      }
        + workers.filter { worker in
          cluster.dependencies.contains {
            $0.kind == .webhook && $0.replicas.contains { $0.machine == worker.name }
          }
        })
    return [
      event(
        .nodeNotReady, .covering(graces.map { nodeToNotReady(defaultGrace: $0) }),
        setting(
          "node-monitor-grace-period", of: .controllerManager,
          default: graces.map { "\($0)s" }.joined(separator: " or ")), nodes),
      event(
        .podsEvicted, .covering(graces.map { nodeToEviction(defaultGrace: $0) }),
        setting("default-unreachable-toleration-seconds", of: .apiServer, default: "300"), nodes),
    ]
  }
}

extension [TimelineEvent] {
  /// The time for which new requests can fail if every event happens; `nil` if none makes them fail.
  package var clientErrors: Takeover? {
    let times = filter(\.kind.endsClientErrors).map(\.time)
    guard !times.isEmpty else { return nil }
    var errors = Takeover.covering(times)
    errors.earliestSeconds =
      errors.latestSeconds == nil ? nil : times.compactMap(\.earliestSeconds).max()
    return errors
  }
}
