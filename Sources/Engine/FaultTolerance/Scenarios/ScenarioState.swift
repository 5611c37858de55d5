internal import ClusterModel
internal import Reliability

/// The state of a cluster after a specific set of failures.
struct ScenarioState {
  let model: SystemModel
  let states: FormulaStates
  /// The indices of the API servers that are not known to be down, provided that etcd has quorum.
  let serving: [Int]
  let failed: Set<Int>

  init(_ model: SystemModel, failed: Set<Int>) {
    self.model = model
    self.failed = failed
    let states = model.states(afterFailing: failed)
    self.states = states
    serving = model.serversDown.indices.filter { !states.holds(model.serversDown[$0]) }
  }

  var cluster: Cluster { model.cluster }

  func status(of service: Service) -> ServiceStatus {
    let status = model.status(of: service, in: states)
    guard status == .works,
      let doubt = model.clientPathDoubts.first(where: { states.holds($0.when) }),
      needsClientPath(service)
    else { return status }
    return .unknown(doubt.reason)
  }

  /// Returns whether a service depends on the clients' path to the API.
  private func needsClientPath(_ service: Service) -> Bool {
    switch service {
    case .etcdQuorum: false
    case .apiWrite, .controlPlane: true
    case .nodeHeartbeats: ClientPath.ofKubelets(in: cluster) == nil
    case .scheduling: !cluster.schedulers.contains { isActiveAlone($0, .scheduler) }
    case .reconciliation:
      !cluster.controllerManagers.contains { isActiveAlone($0, .controllerManager) }
    }
  }

  // MARK: etcd

  /// Returns the names of the voting members that are up. Position 0 is the main etcd cluster.
  func votersUp(of position: Int) -> [String] {
    let members = cluster.etcdClusters[position].members
    return members.indices.filter {
      !members[$0].isLearner && !states.holds(model.membersDown[position][$0])
    }.map { members[$0].name }
  }

  func hasQuorum(of position: Int) -> Bool {
    if position == 0, cluster.datastoreName != nil { return true }
    return votersUp(of: position).count >= cluster.etcdClusters[position].quorum
  }

  /// Returns whether an etcd cluster is certain to lack quorum, which takes the number of its members.
  func hasLostQuorum(of position: Int) -> Bool {
    cluster.etcdClusters[position].isComplete && !hasQuorum(of: position)
  }

  /// Returns the positions of the etcd clusters whose quorum a service needs.
  func requiredEtcdClusters(of service: Service) -> [Int] {
    if service == .etcdQuorum { return [0] }
    let further = service == .apiWrite ? [] : cluster.leaseOverrides
    return [0] + (model.requiredOverrides + further).map { $0 + 1 }
  }

  // MARK: Client path

  func isUp(balancer: Int) -> Bool { !states.holds(model.balancersDown[balancer]) }

  /// Returns the first serving API server that a path reaches, and the load balancer on the way.
  func firstWorkingRoute(through path: ClientPath) -> (server: Int, balancer: Int?)? {
    switch path {
    case .open(let known): return serving.first(where: known.contains).map { ($0, nil) }
    case .server(let server): return serving.contains(server) ? (server, nil) : nil
    case .unknown: return nil
    case .balancers(let balancers):
      for balancer in balancers where isUp(balancer: balancer) {
        if let server = model.backends[balancer].first(where: serving.contains) {
          return (server, balancer)
        }
      }
      return nil
    }
  }

  // MARK: Processes

  /// Returns a predicate such as "is down" that says why an API server is not serving, or `nil` if
  /// it is.
  func notServingReason(ofServer index: Int) -> String? {
    let server = cluster.apiServers[index]
    guard states.holds(model.serversDown[index]) else { return nil }
    if isDown(node: server.node) { return "is down" }
    if !cluster.starts(server.invocation) { return "rejects its flags" }
    if hasFailed(.apiServer, server.name) { return "has failed" }
    let lacking = model.lacksDependency(.apiServer, name: server.name, node: server.node)
    if model.formulas.isDown(lacking, failed: failed) { return "lacks a dependency" }
    return "lists no voting etcd member that is up"
  }

  /// Returns whether an API server's process is running, even if it cannot reach etcd.
  func isListening(server index: Int) -> Bool {
    let server = cluster.apiServers[index]
    return !isDown(node: server.node) && cluster.starts(server.invocation)
      && !hasFailed(.apiServer, server.name)
  }

  func isUp(_ elector: ControllerInstance, _ kind: FailureClass) -> Bool {
    let component: Component = kind == .scheduler ? .scheduler : .controllerManager
    let names = [elector.name] + (elector.node.map { [cluster.nodes[$0].name] } ?? [])
    return !isDown(node: elector.node) && !hasFailed(kind, elector.name)
      && cluster.starts(elector.invocation)
      && !lostDependencies.contains { $0.isNeeded(by: component, named: names) }
  }

  /// Returns whether an instance is up and can reach an API server.
  func isActive(_ elector: ControllerInstance, _ kind: FailureClass) -> Bool {
    guard isUp(elector, kind) else { return false }
    if let server = cluster.server(of: elector) { return serving.contains(server) }
    return elector.path == .endpoint && firstWorkingRoute(through: model.clientPath) != nil
      && !states.holds(model.leaseUnreachable)
  }

  /// Returns whether an instance is active without going through the endpoint.
  private func isActiveAlone(_ elector: ControllerInstance, _ kind: FailureClass) -> Bool {
    cluster.server(of: elector) != nil && isActive(elector, kind)
  }

  private func isDown(node: Int?) -> Bool { states.holds(model.down(node: node)) }

  private func hasFailed(_ kind: FailureClass, _ name: String) -> Bool {
    model.gone.contains(Element(kind, name))
      || failed.contains { model.events[$0] == Element(kind, name) }
  }
}
