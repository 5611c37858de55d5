/// Determines which services of a `Sketch` are up after failures. It applies the documented rules
/// directly instead of building a formula.
struct Simulator {
  let sketch: Sketch
  /// The names of the failed elements, by type.
  var failed: [String: Set<String>] = [:]

  func hasFailed(_ className: String, _ name: String) -> Bool {
    failed[className]?.contains(name) ?? false
  }

  /// The component types and the names of their elements, sorted by name.
  var classes: [(name: String, elements: [String])] {
    let masters = sketch.machines.prefix(sketch.masters).map(\.name)
    let balancers = sketch.balancers.filter(canFailAlone)
    let hosts = balancers.filter { isSelfHosted($0) && $0.machine == nil }.map(\.name)
    let machines = sketch.machines.map(\.name)
    var classes: [(String, [String])] = [
      ("node", machines),
      ("etcd-member", (sketch.members + sketch.overrides.flatMap(\.self)).map(\.name)),
      ("api-server", masters), ("controller-manager", masters), ("scheduler", masters),
      ("load-balancer", balancers.map(\.name)), ("machine", machines + hosts),
    ]
    for level in sketch.levels {
      let names = sketch.places.filter { $0.level == level }.flatMap(\.names)
      classes.append((level, Array(Set(names))))
    }
    return classes.filter { !$0.1.isEmpty }.map { (name: $0.0, elements: $0.1.sorted()) }
  }

  /// Returns a simulator for each set of `count` failures of one type.
  func sets(of elements: (name: String, elements: [String]), _ count: Int) -> [Simulator] {
    let names = elements.elements
    let count = min(count, names.count)
    return (0..<(1 << names.count)).filter { $0.nonzeroBitCount == count }.map { set in
      failing([elements.name: Set(names.indices.filter { set >> $0 & 1 == 1 }.map { names[$0] })])
    }
  }

  /// Returns a copy with additional failures.
  func failing(_ more: [String: Set<String>]) -> Simulator {
    Simulator(sketch: sketch, failed: failed.merging(more) { $0.union($1) })
  }

  private func isSelfHosted(_ balancer: Sketch.Balancer) -> Bool {
    !["cloud", "dns", "node-local"].contains(balancer.kind)
  }

  private func canFail(_ balancer: Sketch.Balancer) -> Bool {
    isSelfHosted(balancer) || !balancer.places.isEmpty
  }

  /// A managed load balancer that spans its failure domains fails only with them.
  private func canFailAlone(_ balancer: Sketch.Balancer) -> Bool {
    isSelfHosted(balancer) || balancer.places.contains { $0.names.count == 1 }
  }

  private func isInFailedDomain(_ places: [Sketch.Place]) -> Bool {
    for place in places where place.names.allSatisfy({ hasFailed(place.level, $0) }) {
      return true
    }
    return false
  }

  func isUp(machine index: Int) -> Bool {
    let machine = sketch.machines[index]
    if hasFailed("node", machine.name) || hasFailed("machine", machine.name) { return false }
    return !isInFailedDomain(machine.places)
  }

  func isUp(_ member: Sketch.Voter) -> Bool {
    if hasFailed("etcd-member", member.name) || isInFailedDomain(member.places) { return false }
    return isUp(machine: member.machine)
  }

  func hasQuorum(_ members: [Sketch.Voter]) -> Bool {
    let voters = members.filter { !$0.isLearner }
    return voters.filter(isUp).count * 2 > voters.count
  }

  func serves(_ server: Int) -> Bool {
    guard isUp(machine: server), !hasFailed("api-server", sketch.machines[server].name) else {
      return false
    }
    guard hasQuorum(sketch.members) else { return false }
    if sketch.version != "v1.32.4" {
      for other in sketch.overrides where !hasQuorum(other) { return false }
    }
    for index in sketch.lists[server] {
      let member = sketch.members[index]
      if !member.isLearner && isUp(member) { return true }
    }
    return false
  }

  func isUp(_ balancer: Sketch.Balancer) -> Bool {
    guard canFail(balancer) else { return true }
    if hasFailed("load-balancer", balancer.name) || isInFailedDomain(balancer.places) {
      return false
    }
    if let machine = balancer.machine { return isUp(machine: machine) }
    return !(isSelfHosted(balancer) && hasFailed("machine", balancer.name))
  }

  private func leads(_ balancer: Sketch.Balancer) -> Bool {
    guard isUp(balancer) else { return false }
    // The kernel delivers packets for a local address to a local socket.
    if balancer.isBareVIP, let machine = balancer.machine { return serves(machine) }
    let backends = balancer.backends ?? Array(0..<sketch.masters)
    return backends.contains { $0 >= 0 && serves($0) }
  }

  /// Whether clients can reach the API, or `nil` if it is unknown which load balancer they use.
  var isEndpointUp: Bool? {
    guard (0..<sketch.masters).contains(where: serves) else { return false }
    if case .machine(let index) = sketch.endpoint {
      // If no node or controller uses the endpoint, the cluster's own clients reach any API server.
      let isExternal =
        sketch.balancers.contains { $0.kind == "node-local" } && !sketch.schedulersUseEndpoint
        && !sketch.managersUseEndpoint
      return isExternal ? (0..<sketch.masters).contains(where: serves) : serves(index)
    }
    if sketch.balancers.isEmpty { return (0..<sketch.masters).contains(where: serves) }
    var shared = sketch.balancers.filter { $0.kind != "node-local" }
    if shared.isEmpty { shared = sketch.balancers }
    let vips = Set(shared.compactMap(\.vip))
    if case .host(let host) = sketch.endpoint, vips.contains(host) {
      return shared.contains { $0.vip == host && leads($0) }
    }
    // Nothing holds an endpoint that is next to the VIP of every self-hosted load balancer.
    let haveVIPs = shared.allSatisfy {
      $0.vip != nil && !["cloud", "dns", "node-local"].contains($0.kind)
    }
    if case .host = sketch.endpoint, haveVIPs { return nil }
    return vips.count > 1 ? nil : shared.contains(where: leads)
  }

  private func elects(_ className: String, usesEndpoint: Bool) -> Bool? {
    let running = (0..<sketch.masters).filter {
      isUp(machine: $0) && !hasFailed(className, sketch.machines[$0].name)
    }
    if running.isEmpty { return false }
    return usesEndpoint ? isEndpointUp : running.contains(where: serves)
  }

  /// Whether each service is up, in service order; `nil` means unknown.
  var services: [Bool?] {
    let local = sketch.balancers.filter { $0.kind == "node-local" }
    let parts = [
      hasQuorum(sketch.members), isEndpointUp,
      local.isEmpty ? isEndpointUp : local.contains(where: leads),
      elects("scheduler", usesEndpoint: sketch.schedulersUseEndpoint),
      elects("controller-manager", usesEndpoint: sketch.managersUseEndpoint),
    ]
    if parts.contains(false) { return parts + [false] }
    return parts + [parts.contains { $0 == nil } ? nil : true]
  }

  /// Whether a running node that may hold the VIP has lost its API server. A spec does not say whether
  /// the VIP then leaves.
  private var mayKeepVIP: Bool {
    let holders = sketch.balancers.filter(\.isBareVIP).compactMap(\.machine)
    return holders.count > 1
      && holders.contains { server in
        let listed = sketch.lists[server].map { sketch.members[$0] }
        let hasLostEtcd =
          listed.map(\.machine) == [server] && hasFailed("etcd-member", listed[0].name)
        return Simulator(sketch: sketch).serves(server) && isUp(machine: server)
          && (hasFailed("api-server", sketch.machines[server].name) || hasLostEtcd)
      }
  }

  /// Whether a proxy has lost all of its backends, and shares the clients' VIP with one that has others. A spec does
  /// not say whether keepalived notices that.
  private var mayKeepVIPWithoutBackend: Bool {
    if case .machine = sketch.endpoint { return false }

    var proxies = sketch.balancers.filter { $0.vip != nil && isSelfHosted($0) && !$0.isBareVIP }
    if case .host(let host) = sketch.endpoint, sketch.balancers.contains(where: { $0.vip == host })
    {
      proxies = proxies.filter { $0.vip == host }
    }
    func servers(behind proxy: Sketch.Balancer) -> Set<Int> {
      Set(proxy.backends?.filter { $0 >= 0 } ?? Array(0..<sketch.masters))
    }

    return proxies.contains { proxy in
      let own = servers(behind: proxy)
      return !own.isEmpty && !own.contains(where: serves)
        && proxies.contains { $0.vip == proxy.vip && !servers(behind: $0).isSubset(of: own) }
    }
  }

  /// The services in one scenario. Those that need the VIP are unknown while a machine may keep it.
  var outcomes: [Bool?] {
    let needsVIP = [
      false, true, !sketch.balancers.contains { $0.kind == "node-local" },
      sketch.schedulersUseEndpoint, sketch.managersUseEndpoint, true,
    ]
    let isInDoubt = mayKeepVIP || mayKeepVIPWithoutBackend
    return zip(services, needsVIP).map { $0 == true && $1 && isInDoubt ? nil : $0 }
  }
}
