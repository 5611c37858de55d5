internal import ClusterModel
internal import Syntax

extension ElementCatalog {
  /// The events of one machine, with its failure domains.
  private struct MachineEvents {
    var places: [FailureDomain]
    var events: [Int]
  }

  /// Each dependency whose machines are apart in the order doubles the size of a diagram. Beyond this
  /// number, those machines therefore come last, in the order of their dependencies.
  private static let maxHostsByDomain = 16

  /// Returns the variable order for decision diagrams: by failure domain from the widest level
  /// down, and then by machine. Keeping related events adjacent keeps the diagrams small.
  func order(of cluster: Cluster) -> [Int] {
    let levels = cluster.levels
    let controlPlaneMachines = machineEvents(of: cluster)
    let workerMachines = cluster.dependencyHosts.compactMap { host -> MachineEvents? in
      guard let event = workers[host.name] else { return nil }
      return MachineEvents(places: host.domains, events: [event])
    }

    let machines: [MachineEvents]
    if workerMachines.count > Self.maxHostsByDomain {
      machines = Self.sortedByDomain(controlPlaneMachines, levels: levels) + workerMachines
    } else {
      machines = Self.sortedByDomain(controlPlaneMachines + workerMachines, levels: levels)
    }

    var order: [Int] = []
    for machine in machines {
      order += domainEvents(of: machine.places, levels: levels)
      order += machine.events
    }

    // A failure domain stays ahead of its first machine, and events without a machine come last.
    return (order + events.indices).uniqued
  }

  /// Returns the machines sorted by the names of their failure domains, in the order of `levels`.
  /// Machines in the same domains keep their order.
  private static func sortedByDomain(_ machines: [MachineEvents], levels: [String])
    -> [MachineEvents]
  {
    // Each path has one name for each level, such as ["zone-a", "rack-1"].
    let domainPaths = machines.map { machine in
      levels.map { level in
        let place = machine.places.first { $0.level == level }
        return place?.names.first ?? ""
      }
    }

    let sortedIndices = machines.indices.sorted { left, right in
      if domainPaths[left] == domainPaths[right] { return left < right }
      return domainPaths[left].lexicographicallyPrecedes(domainPaths[right])
    }
    return sortedIndices.map { machines[$0] }
  }

  /// Returns the events of these failure domains, in the order of `levels`.
  private func domainEvents(of places: [FailureDomain], levels: [String]) -> [Int] {
    var domainEvents: [Int] = []
    for level in levels {
      for place in places where place.level == level {
        domainEvents += place.names.compactMap { domains[level]?[$0] }
      }
    }
    return domainEvents
  }

  /// Groups the events of the control plane by node. Each event that is on no node follows in a
  /// group of its own.
  private func machineEvents(of cluster: Cluster) -> [MachineEvents] {
    var nodeGroups = zip(cluster.nodes, nodes).map { node, event in
      MachineEvents(places: node.domains, events: [event])
    }
    var otherGroups: [MachineEvents] = []

    func add(_ event: Int, on node: Int?, ownDomains: [FailureDomain] = []) {
      if let node {
        nodeGroups[node].events.append(event)
        nodeGroups[node].places += ownDomains
      } else {
        otherGroups.append(MachineEvents(places: ownDomains, events: [event]))
      }
    }

    for (etcd, memberEvents) in zip(cluster.etcdClusters, members) {
      for (member, event) in zip(etcd.members, memberEvents) {
        add(event, on: member.node, ownDomains: member.domains)
      }
    }
    for (server, event) in zip(cluster.apiServers, apiServers) { add(event, on: server.node) }

    let instances = cluster.controllerManagers + cluster.schedulers
    for (instance, event) in zip(instances, controllerManagers + schedulers) {
      add(event, on: instance.node)
    }

    for (index, balancer) in cluster.balancers.enumerated() {
      if let processEvent = balancers[index] {
        add(processEvent, on: balancer.node, ownDomains: balancer.domains)
      }
      if let machineEvent = hosts[index] {
        add(machineEvent, on: balancer.node, ownDomains: balancer.domains)
      }
    }
    return nodeGroups + otherGroups
  }
}
