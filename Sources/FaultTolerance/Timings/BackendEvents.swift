internal import ClusterModel
internal import Syntax

/// The events in which a load balancer reacts to a failed API server, or never does.
extension Assessment {
  var backendEvents: [TimelineEvent] {
    let checks = backendChecks
    // Without a proxy, clients reach only the API server of the VIP's holder.
    guard
      !checks.isEmpty
        || model.clientPath.knownBalancers(in: cluster).isEmpty && cluster.endpointNode == nil
    else { return [] }
    let nodes = triggers(
      cluster.apiServers.compactMap(\.node).map { Element(.node, cluster.nodes[$0].name) })
    let hang = event(
      .connectionsTimeOut, clientReconnect, ("client-go's ping timeout", true), orElse: "", nodes)
    return dropEvents(checks, nodes: nodes) + (balancersKeepingConnections.isEmpty ? [] : [hang])
  }

  private func dropEvents(_ checks: [HealthCheck?], nodes: [TimelineEvent.Trigger])
    -> [TimelineEvent]
  {
    let known = checks.compactMap(\.self)
    let kinds = Set(known.compactMap(\.kind.value))
    let servers = triggers(elements(of: .apiServer))
    if kinds.contains(.none) { return [kept("it has no health check", servers)] }
    if kinds.contains(.passive) {
      return [
        kept("nginx only counts failed connections, and retries after each fail_timeout", servers)
      ]
    }
    let values = known.compactMap { check in
      check.interval.value.flatMap { interval in
        check.fall.value.map {
          "\(Words.counted($0, "failed check")), \(Int(interval).decimals(per: 1000)) s apart"
        }
      }
    }
    // An API server that has lost its only etcd member keeps its port open.
    let exposed =
      kinds.isDisjoint(with: [.tcp, .tls])
      ? [] : cluster.apiServers.filter { $0.servers.members.count == 1 }
    func member(of server: APIServer) -> Element {
      Element(.etcdMember, cluster.etcd.members[server.servers.members[0]].name)
    }
    let closed: [TimelineEvent.Trigger] = servers.map { server in
      (server.element, exposed.filter { $0.name == server.element.name }.map(member))
    }
    var dropped = event(
      .backendDropped, balancerEjection,
      (Words.listed(values.uniqued, "or"), !known.contains(where: \.isTimingStated)),
      orElse: checks.isEmpty
        ? "no load balancer was found; set `loadBalancers`"
        : "the input lacks its health check; \(TimelineEvent.sourcesHint)",
      closed + (exposed.isEmpty ? [] : nodes))
    dropped.needsBalancerConfig = dropped.time == .unknown
    let open: [TimelineEvent.Trigger] = exposed.map { server in
      (member(of: server), server.node.map { [Element(.node, cluster.nodes[$0].name)] } ?? [])
    }
    return [dropped, kept("it only checks that the port is open", open)]
  }

  private func kept(_ cause: String, _ triggers: [TimelineEvent.Trigger]) -> TimelineEvent {
    let kinds = failoverBalancers.map(\.kind)
    let setting =
      if kinds.contains(.nginx) {
        "NGINX Plus's `health_check` or HAProxy's `option httpchk`"
      } else if kinds.contains(.haproxy) {
        "`check` and `option httpchk`"
      } else {
        "an HTTPS health check"
      }
    let credentials =
      cluster.anonymousAccess() == .open
      ? "" : ", but only with a client certificate, because anonymous requests can get a 401"
    return TimelineEvent(
      kind: .backendKept, time: .unbounded,
      setting: "\(cause); for a limit, probe /readyz with \(setting)\(credentials)",
      isDefault: false, triggers: triggers)
  }
}
