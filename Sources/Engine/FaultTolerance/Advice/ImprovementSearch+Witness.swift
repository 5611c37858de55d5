internal import ClusterModel

extension ImprovementSearch {
  /// Returns whether the option still meets the goals with only etcd in its new failure domains.
  func needsWitnessAlone(_ option: Improvement.Option) -> Bool {
    let new = Set(
      option.changes.filter(\.requiresWork).compactMap(\.target).filter(\.isNew).map(\.name))
    guard let level = layout.level, !new.isEmpty else { return false }
    func isNew(_ domain: FailureDomain) -> Bool {
      domain.level == level && !new.isDisjoint(with: domain.names)
    }
    let cluster = option.cluster
    let witnesses = Set(
      cluster.nodes.indices.filter { cluster.nodes[$0].domains.contains(where: isNew) })
    let servers = cluster.apiServers.indices.filter { index in
      cluster.apiServers[index].node.map { witnesses.contains($0) } ?? false
    }
    let hosts = Set(cluster.dependencies.flatMap(\.replicas).compactMap(\.machine))
    guard !servers.isEmpty, !witnesses.contains(where: { hosts.contains(cluster.nodes[$0].name) })
    else { return false }
    // A witness runs nothing else, so the new domains have no load balancer either.
    let balancers = cluster.balancers.filter { balancer in
      !cluster.places(balancer.domains, on: balancer.node).contains(where: isNew)
    }
    let numbers = Renumbering(count: cluster.apiServers.count, without: Set(servers))
    func left(_ electors: [ControllerInstance]) -> [ControllerInstance] {
      electors.filter { $0.node.map { !witnesses.contains($0) } ?? true }
    }
    let nodes = Renumbering(count: cluster.nodes.count, without: [])
    let changed = cluster.with(
      apiServers: cluster.apiServers.indices.filter { !servers.contains($0) }
        .map { cluster.apiServers[$0] },
      controllerManagers: left(cluster.controllerManagers), schedulers: left(cluster.schedulers),
      balancers: balancers.map { $0.renumbered(nodes: nodes, apiServers: numbers) })
    // Without any load balancer, the model would stop covering client access.
    return balancers.isEmpty == cluster.balancers.isEmpty
      && verifier.evaluate(changed) { $0.keeps(goals) } == .verified
  }
}
