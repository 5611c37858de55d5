internal import ClusterModel
internal import Syntax

/// The events in which a load balancer reacts to a failed API server, or never does.
extension Assessment {
  /// The events for a failed backend, and for the connections that stay open to it.
  var backendEvents: [TimelineEvent] {
    let checks = backendChecks
    if checks.isEmpty {
      // No known load balancer fails over between API servers, so a known path has no such events.
      // An unknown path may have a proxy that is not in the input, whose time is reported as unknown.
      let isPathKnown =
        !model.clientPath.knownBalancers(in: cluster).isEmpty || cluster.endpointNode != nil
      if isPathKnown { return [] }
    }

    let nodeTriggers = triggers(onLossOf: apiServerNodeElements)
    var events = healthCheckEvents(checks, nodeTriggers: nodeTriggers)

    // A node that loses power resets no connections, so clients have to time out by themselves.
    if !balancersKeepingConnections.isEmpty {
      let ping = TimelineEvent.Setting(text: "client-go's ping timeout", isDefault: true)
      events.append(
        TimelineEvent(
          .connectionsTimeOut, time: clientReconnect, setting: ping, reasonIfUnknown: "",
          triggers: nodeTriggers))
    }
    return events
  }

  /// The nodes that are known to run an API server.
  var apiServerNodeElements: [Element] {
    cluster.apiServers.compactMap(\.node).map { Element(.node, cluster.nodes[$0].name) }
  }

  /// Returns the events in which health checks remove a failed API server, or fail to notice it.
  ///
  /// - Parameters:
  ///   - checks: The health check of each backend; an entry is `nil` if it is unknown.
  ///   - nodeTriggers: The loss of each node that runs an API server.
  private func healthCheckEvents(_ checks: [HealthCheck?], nodeTriggers: [TimelineEvent.Trigger])
    -> [TimelineEvent]
  {
    let knownChecks = checks.compactMap(\.self)
    let checkKinds = Set(knownChecks.compactMap(\.kind.value))
    let servers = elements(of: .apiServer)

    // Without an active check, a failed API server is never removed for good.
    if checkKinds.contains(.none) {
      let cause = "it has no health check"
      return [backendKeptEvent(cause: cause, triggers: triggers(onLossOf: servers))]
    }
    if checkKinds.contains(.passive) {
      let cause = "nginx only counts failed connections, and retries after each fail_timeout"
      return [backendKeptEvent(cause: cause, triggers: triggers(onLossOf: servers))]
    }

    // An API server that has lost its only etcd member keeps its port open, so it passes a TCP or
    // TLS check. It is dropped only if its node is down too.
    let checksOnlyPort = checkKinds.contains(.tcp) || checkKinds.contains(.tls)
    let serversThatCanFailUnnoticed =
      checksOnlyPort ? cluster.apiServers.filter { $0.servers.members.count == 1 } : []

    var droppedTriggers = servers.map { server -> TimelineEvent.Trigger in
      let sameServer = serversThatCanFailUnnoticed.filter { $0.name == server.name }
      return (element: server, unless: sameServer.map(onlyListedMember))
    }
    // The loss of a node takes its member down too, which suppresses the server's trigger above.
    if !serversThatCanFailUnnoticed.isEmpty { droppedTriggers += nodeTriggers }

    let keptTriggers = serversThatCanFailUnnoticed.map { server -> TimelineEvent.Trigger in
      let ownNode = server.node.map { [Element(.node, cluster.nodes[$0].name)] } ?? []
      return (element: onlyListedMember(of: server), unless: ownNode)
    }

    return [
      backendDroppedEvent(checks: checks, triggers: droppedTriggers),
      backendKeptEvent(cause: "it only checks that the port is open", triggers: keptTriggers),
    ]
  }

  /// Returns the etcd member of an API server that lists exactly one.
  private func onlyListedMember(of server: APIServer) -> Element {
    Element(.etcdMember, cluster.etcd.members[server.servers.members[0]].name)
  }

  /// Returns the event in which the load balancers mark a failed API server down.
  private func backendDroppedEvent(checks: [HealthCheck?], triggers: [TimelineEvent.Trigger])
    -> TimelineEvent
  {
    let knownChecks = checks.compactMap(\.self)
    let descriptions = knownChecks.compactMap { check -> String? in
      guard let milliseconds = check.interval.value, let fall = check.fall.value else { return nil }
      let seconds = Int(milliseconds).decimals(per: 1000)
      return "\(Words.counted(fall, "failed check")), \(seconds) s apart"
    }
    let setting = TimelineEvent.Setting(
      text: Words.listed(descriptions.uniqued, "or"),
      isDefault: !knownChecks.contains(where: \.isTimingStated))
    let reason =
      checks.isEmpty
      ? "no load balancer was found; set `loadBalancers`"
      : "the input lacks its health check; \(TimelineEvent.sourcesHint)"

    var event = TimelineEvent(
      .backendDropped, time: balancerEjection, setting: setting, reasonIfUnknown: reason,
      triggers: triggers)
    event.needsBalancerConfig = event.time == .unknown
    return event
  }

  /// Returns the event in which a load balancer keeps routing to a failed API server. Its text gives
  /// the `cause`, and the health check that would notice the failure.
  private func backendKeptEvent(cause: String, triggers: [TimelineEvent.Trigger]) -> TimelineEvent {
    let kinds = failoverBalancers.map(\.kind)
    let betterCheck =
      if kinds.contains(.nginx) {
        "NGINX Plus's `health_check` or HAProxy's `option httpchk`"
      } else if kinds.contains(.haproxy) {
        "`check` and `option httpchk`"
      } else {
        "an HTTPS health check"
      }
    let certificateCaveat =
      cluster.anonymousAccess() == .open
      ? "" : ", but only with a client certificate, because anonymous requests can get a 401"

    return TimelineEvent(
      kind: .backendKept, time: .unbounded,
      setting: "\(cause); for a limit, probe /readyz with \(betterCheck)\(certificateCaveat)",
      isDefault: false, triggers: triggers)
  }
}
