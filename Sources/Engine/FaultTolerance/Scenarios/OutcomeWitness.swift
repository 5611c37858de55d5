package import ClusterModel
internal import Reliability
internal import Syntax

/// The explanations of why each service is up or down.
extension ScenarioState {
  /// The most names that a sentence lists.
  private static let maxListedNames = 5

  func outcome(of service: Service) -> Outcome {
    let status = status(of: service)
    let causes = dependencies(stopping: service)
    guard causes.isEmpty else {
      return Outcome(
        service: service, status: status, reasons: causes.outageReasons, recovery: causes.recovery)
    }
    let reasons: [Outcome.Reason] =
      switch status {
      case .unknown(let reason): [.cause(reason)]
      case .works: upExplanation(service)
      case .down: downExplanation(service)
      }
    let hasEtcd = status.reason == nil && cluster.datastoreName == nil && cluster.etcd.isComplete
    return Outcome(
      service: service, status: status, reasons: reasons,
      votersUp: hasEtcd ? votersUp(of: 0).count : nil)
  }

  // MARK: Services that are up

  private func upExplanation(_ service: Service) -> [Outcome.Reason] {
    let path: [String?]
    switch service {
    case .etcdQuorum: return [quorum(of: [0], isNamed: true)]
    case .controlPlane: return [.services("all services are up")]
    case .apiWrite:
      path = [servingExplanation(through: model.clientPath), failingShare(of: service)]
    case .nodeHeartbeats:
      path = [servingExplanation(through: model.kubeletClientPath), failingShare(of: service)]
    case .scheduling: path = [activeInstanceExplanation(cluster.schedulers, .scheduler)]
    case .reconciliation:
      path = [activeInstanceExplanation(cluster.controllerManagers, .controllerManager)]
    }
    return [quorum(of: requiredEtcdClusters(of: .apiWrite), isNamed: false)]
      + path.compactMap { $0.map { .cause($0) } }
  }

  private func servingExplanation(through path: ClientPath) -> String? {
    guard let firstWorkingRoute = firstWorkingRoute(through: path) else { return nil }
    let name = cluster.apiServers[firstWorkingRoute.server].name
    if firstWorkingRoute.balancer.map({ cluster.isBareVIP(cluster.balancers[$0]) }) == true {
      return "\(name) is serving and can hold the VIP"
    }
    return "\(name) is serving"
      + (firstWorkingRoute.balancer.map { " through \(title(ofBalancer: $0))" } ?? "")
  }

  private func failingShare(of service: Service) -> String? {
    misrouting(of: service).first.map { "some requests fail: \($0.clause)" }
  }

  private func activeInstanceExplanation(_ electors: [ControllerInstance], _ kind: FailureClass)
    -> String?
  {
    guard let elector = electors.first(where: { isActive($0, kind) }) else { return nil }
    let server = cluster.server(of: elector).map { cluster.apiServers[$0].name }
    let path =
      server.map { $0 == elector.name ? "its own API server" : "the API server on \($0)" }
      ?? "an API server through the endpoint"
    return "the \(Words.noun(of: kind)) on \(elector.name) reaches \(path)"
  }

  // MARK: Services that are down

  private func downExplanation(_ service: Service) -> [Outcome.Reason] {
    if service == .controlPlane { return downServicesExplanation }
    if let lost = requiredEtcdClusters(of: service).first(where: hasLostQuorum) {
      return [quorum(of: [lost], isNamed: true)]
    }
    return switch service {
    case .nodeHeartbeats: unreachableExplanation(model.kubeletClientPath)
    case .scheduling: [.cause(noActiveInstanceExplanation(cluster.schedulers, .scheduler))]
    case .reconciliation:
      [.cause(noActiveInstanceExplanation(cluster.controllerManagers, .controllerManager))]
    case .etcdQuorum, .apiWrite, .controlPlane: unreachableExplanation(model.clientPath)
    }
  }

  /// The list of services that are down, with the cause for the first.
  private var downServicesExplanation: [Outcome.Reason] {
    let parts = Service.allCases.filter { $0 != .controlPlane && status(of: $0) == .down }
    guard let first = parts.first else { return [.cause("the control plane is down")] }
    let list =
      parts.count == Service.allCases.count - 1
      ? "all services are down" : "down: " + parts.map(\.spoken).joined(separator: ", ")
    return [.services(list)] + downExplanation(first)
  }

  private func unreachableExplanation(_ path: ClientPath) -> [Outcome.Reason] {
    guard !serving.isEmpty, let obstacle = obstacle(on: path) else {
      return [.cause(noServerExplanation)]
    }
    // If a fact is missing, the remaining API servers are not known to be up.
    guard case .when? = model.failing[.apiWrite] else { return [.cause(obstacle)] }

    let healthy = serving.map { cluster.apiServers[$0].name }
    let servers = "\(names(healthy)) \(healthy.count == 1 ? "is" : "are") up but unreachable"
    return [.cause(obstacle), .cause(servers)]
  }

  /// Returns what keeps clients from the serving API servers, or `nil` if the path is unknown.
  private func obstacle(on path: ClientPath) -> String? {
    if states.holds(model.leaseUnreachable), firstWorkingRoute(through: path) != nil {
      return "if the failed node held the VIP, no other kube-vip can reach the lease"
    }
    if let holder = model.holdersWithoutBackend.first(where: { states.holds($0.condition) }) {
      return
        "\(cluster.balancers[holder.balancer].machineName) keeps the VIP, although none of its backends is serving"
    }
    let rejected = cluster.serversRejectedByClients
    if serving.allSatisfy(rejected.contains) {
      return
        "clients reject the certificate on \(names(serving.map { cluster.apiServers[$0].name }))"
    }
    switch path {
    case .unknown(_, through: let balancers):
      return balancers.isEmpty ? nil : noBalancerExplanation(balancers)
    case .open(let known):
      let list = names(known.map { cluster.apiServers[$0].name })
      return "the known load balancers route only to \(list)"
    case .server(let server):
      let name = cluster.apiServers[server].name
      let subject = cluster.endpointNode == nil ? "kubelets connect" : "the endpoint points"
      return "\(subject) only to \(name), which \(notServingReason(ofServer: server) ?? "is up")"
    case .balancers(let balancers):
      if balancers.allSatisfy({ cluster.balancers[$0].bypassedListener != nil }) {
        return "clients bypass the proxy, and the VIP stays on a node whose API server is down"
      }
      if balancers.allSatisfy({ cluster.isBareVIP(cluster.balancers[$0]) }),
        balancers.contains(where: { isUp(balancer: $0) && !model.backends[$0].isEmpty })
      {
        if firstWorkingRoute(through: path) == nil {
          return "no node that can hold the VIP has a working API server"
        }
        return keptVIPExplanation(balancers)
      }
      if firstWorkingRoute(through: path) != nil, let stranded = balancerWithStrandedVIP(balancers)
      {
        return "VIP \(stranded.address) stays on \(stranded.name), where no proxy is listening"
      }
      let up = balancers.filter(isUp(balancer:))
      if up.isEmpty { return noBalancerExplanation(balancers) }
      let list = names(up.map(title(ofBalancer:)))
      if up.allSatisfy({ cluster.balancers[$0].mismatch != nil }) {
        return "connections through \(list) fail"
      }
      let isChecked = up.contains { index in
        model.backends[index].isEmpty && cluster.balancers[index].routesToAPIServer
      }
      return isChecked
        ? "the health checks on \(list) mark every API server down"
        : "no backend of \(list) is serving"
    }
  }

  private func keptVIPExplanation(_ balancers: [Int]) -> String {
    let cause = balancers.firstResult { index -> VIPRelease.Cause? in
      if case .kept(let cause) = cluster.vipRelease(of: cluster.balancers[index]) {
        cause.value
      } else {
        nil
      }
    }
    return switch cause {
    case .leaseThroughService:
      "if that node holds the VIP, kube-vip keeps it, because it renews its lease through "
        + "another API server; set KUBERNETES_SERVICE_HOST to the node's own address"
    case .uncheckedRoute:
      "kube-vip keeps announcing the VIP from that node, so the connections that are routed there fail"
    case .talosLease: "if that node holds the VIP, Talos keeps it while the API server's pod exists"
    case nil: "keepalived keeps the VIP on a node whose API server is down"
    }
  }

  func noBalancerExplanation(_ balancers: [Int]) -> String {
    balancers.count == 1 && cluster.balancers[balancers[0]].isUnnamed
      ? "\(title(ofBalancer: balancers[0])) is down"
      : "no load balancer is up (\(names(balancers.map(title(ofBalancer:)))) down)"
  }

  private func title(ofBalancer index: Int) -> String {
    cluster.title(of: cluster.balancers[index])
  }

  /// Returns the load balancer that keeps the VIP although its proxy is down.
  private func balancerWithStrandedVIP(_ balancers: [Int]) -> (name: String, address: String)? {
    let down = balancers.filter { !isUp(balancer: $0) }
    return (down + balancers).firstResult { index in
      let balancer = cluster.balancers[index]
      return cluster.vrrpCandidate(of: balancer).flatMap {
        $0.instance.onProxyFailure == .releases ? nil : (balancer.name, $0.address)
      }
    }
  }

  private var noServerExplanation: String {
    guard !cluster.apiServers.isEmpty else { return "there is no API server" }
    let reasons = cluster.apiServers.indices.map { index in
      "\(cluster.apiServers[index].name) \(notServingReason(ofServer: index) ?? "is up")"
    }
    return "no API server is serving: \(names(reasons))"
  }

  private func noActiveInstanceExplanation(_ electors: [ControllerInstance], _ kind: FailureClass)
    -> String
  {
    guard !electors.isEmpty else { return "there is no \(Words.noun(of: kind))" }
    guard electors.contains(where: { cluster.starts($0.invocation) }) else {
      return "the \(Words.noun(of: kind)) rejects its flags on every node"
    }
    let up = electors.filter { isUp($0, kind) }
    guard !up.isEmpty else { return "no \(Words.noun(of: kind)) is up" }
    return
      "the \(Words.noun(of: kind)) on \(names(up.map(\.name))) cannot reach a working API server"
  }

  // MARK: Words

  /// Returns the state of some etcd clusters, with or without the names of their members.
  private func quorum(of positions: [Int], isNamed: Bool) -> Outcome.Reason {
    let count = positions.map { quorum(at: $0, isNamed: false) }.joined(separator: ", ")
    if positions.first == 0, cluster.datastoreName != nil { return .cause(count) }
    let named = isNamed ? positions.map { quorum(at: $0, isNamed: true) } : [count]
    return .quorum(count, named: named.joined(separator: ", "))
  }

  /// Describes the state of an etcd cluster: `2 of 3 etcd members up (e1, e2), quorum 2`.
  private func quorum(at position: Int, isNamed: Bool) -> String {
    if position == 0, let store = cluster.datastoreName { return "\(store) is assumed to be up" }
    let etcd = cluster.etcdClusters[position]
    let aliases = position == 0 ? cluster.memberAliases : [:]
    let up = votersUp(of: position).map { aliases[$0] ?? $0 }
    let voters = etcd.voters.count
    let members = Words.counted(
      voters, voters < etcd.members.count ? "voting member" : "etcd member")
    let title = etcd.name.map { " of \($0)" } ?? ""
    let list = isNamed && !up.isEmpty ? " (\(names(up)))" : ""
    return "\(up.count) of \(members)\(title) up\(list), quorum \(etcd.quorum)"
  }

  private func names(_ list: [String]) -> String {
    // Naming one more is as short as counting it.
    let count = Self.maxListedNames
    return Words.truncated(list, after: list.count == count + 1 ? list.count : count)
  }
}

extension Cluster {
  /// Maps the generated names of etcd members to the names of their nodes.
  package var memberAliases: [String: String] {
    var aliases: [String: String] = [:]
    for member in etcd.members where !member.isNameStated && member.name.hasPrefix("etcd-") {
      guard let node = member.node.map({ nodes[$0] }),
        etcd.members.count(where: { $0.node == member.node }) == 1
      else { continue }
      aliases[member.name] = node.name
    }
    return aliases
  }
}
