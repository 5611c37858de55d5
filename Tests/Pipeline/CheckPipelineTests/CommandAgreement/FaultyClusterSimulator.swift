/// Simulates each machine and process to determine which services are up after a set of failures.
/// It shares no code with haplan.
struct FaultyClusterSimulator {
  let plant: FaultyCluster
  /// The failed elements, as `class:name`.
  var failed: Set<String> = []

  /// The elements that can fail, by type.
  var classes: [String: [String]] {
    let masters = plant.masters.map(\.name)
    // A member that never started can still fail, with no effect.
    let ghost = plant.hasGhost ? ["ghost"] : []
    // An etcd-only machine is named after its member.
    let stores = plant.stores.isEmpty ? [] : plant.voters.map(\.name) + ghost
    let balancers = plant.balancers.map(\.machine.name)
    let balancerMachines = plant.knowsBalancers ? plant.balancers.map(\.machine) : []
    let zones = plant.masters + plant.stores + balancerMachines
    var classes = [
      "node": masters + stores, "api-server": masters, "scheduler": masters,
      "controller-manager": masters, "machine": masters + stores + balancers,
      "etcd-member": plant.voters.map(\.name) + ghost, "zone": Array(Set(zones.compactMap(\.zone))),
    ]
    if plant.knowsBalancers { classes["load-balancer"] = balancers }
    return classes.filter { !$0.value.isEmpty }.mapValues { $0.sorted() }
  }

  private func has(_ className: String, _ name: String) -> Bool {
    failed.contains("\(className):\(name)")
  }

  private func isUp(_ machine: FaultyCluster.Machine, as name: String? = nil) -> Bool {
    let name = name ?? machine.name
    return !has("node", name) && !has("machine", name)
      && !(machine.zone.map { has("zone", $0) } ?? false)
  }

  private func starts(_ program: String, on master: Int?) -> Bool {
    !plant.settings.contains { setting in
      setting.program == program && setting.fault != nil
        && (setting.master == nil || setting.master == master)
    }
  }

  // MARK: etcd

  private func isUp(_ voter: FaultyCluster.Voter) -> Bool {
    starts("etcd", on: nil) && !has("etcd-member", voter.name)
      && isUp(plant.host(of: voter), as: plant.stores.isEmpty ? nil : voter.name)
  }

  var hasQuorum: Bool {
    let voters = plant.voters.filter { !$0.isLearner }
    let counted = voters.count + (plant.hasGhost ? 1 : 0)
    return voters.count(where: isUp) > counted / 2
  }

  // MARK: API servers

  /// Returns whether the node's API server serves the clients that reach it.
  private func serves(_ master: Int) -> Bool {
    let machine = plant.masters[master]
    guard isUp(machine), starts("apiServer", on: master), !has("api-server", machine.name) else {
      return false
    }
    return hasQuorum
      && plant.lists[master].contains { !plant.voters[$0].isLearner && isUp(plant.voters[$0]) }
  }

  // MARK: Load balancers

  /// Returns whether an API server allows anonymous requests.
  private func isOpen(_ master: Int) -> Bool {
    !plant.settings.contains { setting in
      setting.flags.contains { $0.name == "anonymous-auth" && $0.value == "false" }
        && (setting.master == nil || setting.master == master)
    }
  }

  private func runsProxy(_ balancer: FaultyCluster.Balancer) -> Bool {
    isUp(balancer) && !has("load-balancer", balancer.machine.name)
  }

  /// A load balancer's zone is known only if the files name that load balancer.
  private func isUp(_ balancer: FaultyCluster.Balancer) -> Bool {
    var machine = balancer.machine
    if !plant.knowsBalancers { machine.zone = nil }
    return isUp(machine)
  }

  private func leads(_ balancer: FaultyCluster.Balancer) -> Bool {
    runsProxy(balancer)
      && balancer.backends.contains { serves($0) && balancer.check.passes(isOpen: isOpen($0)) }
  }

  /// The VIP holder: the running instance with the highest priority. The first one wins a tie.
  private var holder: FaultyCluster.Balancer? {
    let racing = plant.balancers.compactMap { balancer -> (FaultyCluster.Balancer, Int)? in
      guard isUp(balancer) else { return nil }
      if runsProxy(balancer) { return (balancer, balancer.priority) }
      switch balancer.watch {
      case .nothing: return (balancer, balancer.priority)
      case .proxy(0): return nil
      case .proxy(let cost): return (balancer, balancer.priority - cost)
      }
    }
    let top = racing.map(\.1).max()
    return racing.first { $0.1 == top }?.0
  }

  private var isEndpointUp: Bool {
    if let endpoint = plant.endpoint { return serves(endpoint) }
    let isShut =
      !plant.balancers.isEmpty
      && plant.balancers.allSatisfy { balancer in
        !balancer.backends.contains { balancer.check.passes(isOpen: isOpen($0)) }
      }
    if isShut { return false }
    guard plant.knowsBalancers, !plant.balancers.isEmpty else {
      return knownServers.contains(where: serves)
    }
    if plant.knowsKeepalived, plant.balancers.count > 1 { return holder.map(leads) ?? false }
    return plant.balancers.contains(where: leads)
  }

  /// The API servers that the known load balancers route to. If the list of load balancers may be
  /// incomplete, any others are assumed to have the same backends.
  private var knownServers: [Int] {
    let all = Array(plant.masters.indices)
    let known = plant.balancers.map { balancer in
      balancer.backends.filter { balancer.check.passes(isOpen: isOpen($0)) }
    }
    let areAll = plant.balancers.contains { Set($0.backends).count == all.count }
    return areAll || known.allSatisfy(\.isEmpty) ? all : Array(Set(known.joined()))
  }

  /// Returns whether every known working load balancer has failed while others may exist. In that
  /// case it is unknown whether clients can reach the API.
  func hasLostAllKnownLoadBalancers(since before: FaultyClusterSimulator) -> Bool {
    !plant.knowsBalancers && plant.endpoint == nil
      && plant.balancers.contains(where: before.leads) && !plant.balancers.contains(where: leads)
  }

  // MARK: Services

  private func works(_ program: String, _ className: String) -> Bool {
    plant.masters.indices.contains { master in
      isUp(plant.masters[master]) && starts(program, on: master)
        && !has(className, plant.masters[master].name) && serves(master)
    }
  }

  /// The state of each service, in report order: etcd, writes, nodes, scheduling, reconciliation,
  /// and the whole control plane.
  var services: [Bool] {
    let parts = [
      hasQuorum, isEndpointUp, isEndpointUp, works("scheduler", "scheduler"),
      works("controllerManager", "controller-manager"),
    ]
    return parts + [parts.allSatisfy { $0 }]
  }

  // MARK: Sets of failures

  /// Returns the guaranteed and best-case number of failures of one type that each service
  /// survives, or `nil` for a service that is already down.
  func figures(of className: String, _ names: [String]) -> [(guaranteed: Int, bestCase: Int)?] {
    let now = services
    var least = [Int](repeating: names.count + 1, count: now.count)
    var most = [Int](repeating: 0, count: now.count)
    for set in 0..<(1 << names.count) {
      var after = self
      for index in names.indices where set >> index & 1 == 1 {
        after.failed.insert("\(className):\(names[index])")
      }
      for (service, works) in after.services.enumerated() {
        if works {
          most[service] = max(most[service], set.nonzeroBitCount)
        } else {
          least[service] = min(least[service], set.nonzeroBitCount)
        }
      }
    }
    return now.indices.map { now[$0] ? (least[$0] - 1, most[$0]) : nil }
  }
}
