internal import ClusterModel
internal import Syntax

/// The role of each machine, the failure domains that it is in, and the processes that it runs.
package struct MachineMap {
  /// The machine of each process that has a known one.
  package let hosts: [Element: Element]
  /// The role of each machine. A worker that only runs a dependency has none.
  package private(set) var kinds: [Element: ReviewGroup.Kind] = [:]
  /// The machines that each failure domain takes down with it.
  package private(set) var contents: [Element: [Element]] = [:]
  /// The machines that the input only counts, so that their names are generated.
  package private(set) var unnamed: Set<Element> = []

  package init(_ assessment: Assessment) {
    let cluster = assessment.cluster
    hosts = assessment.model.processHosts

    let members = Dictionary(grouping: cluster.etcdClusters.flatMap(\.members), by: \.node)
    for (index, node) in cluster.nodes.enumerated() {
      guard !cluster.isControlPlaneNode(index) else {
        add(node.name, .controlPlaneNode, in: node.domains, isUnnamed: node.isUnnamed)
        continue
      }
      let own = members[index] ?? []
      let isCounted = own.contains {
        !$0.isNameStated && $0.name == node.name && $0.clientURLs.isEmpty && node.address == nil
      }
      add(node.name, .etcdMachine, in: node.domains + own.flatMap(\.domains), isUnnamed: isCounted)
    }
    for (balancer, host) in zip(cluster.balancers, assessment.model.inventory.hosts)
    where host != nil {
      add(balancer.machineName, .balancer, in: balancer.domains, isUnnamed: balancer.isUnnamed)
    }
    for worker in cluster.dependencyHosts {
      add(worker.name, nil, in: worker.domains, isUnnamed: false)
    }
    contents = contents.mapValues(\.uniqued)
  }

  private mutating func add(
    _ name: String, _ kind: ReviewGroup.Kind?, in places: [FailureDomain], isUnnamed: Bool
  ) {
    let machine = Element(.machine, name)
    kinds[machine] = kinds[machine] ?? kind
    if isUnnamed { unnamed.insert(machine) }
    // Several names are redundant feeds, none of which takes the machine down alone.
    for place in places where place.names.count == 1 {
      contents[Element(.domain(place.level), place.names[0]), default: []].append(machine)
    }
  }

  /// Returns whether the loss of `outer` includes that of `inner`.
  package func contains(_ outer: Element, _ inner: Element) -> Bool {
    if outer.failureClass == inner.failureClass { return outer == inner }
    let lost = contents[outer] ?? [outer]
    return (contents[inner] ?? [hosts[inner] ?? inner]).allSatisfy(lost.contains)
  }

  /// Returns each distinct pair with one element from each list, unless the first contains the second.
  package func pairs(_ firsts: [Element], _ seconds: [Element]) -> [[Element]] {
    firsts.flatMap { first in seconds.filter { !contains(first, $0) }.map { [first, $0] } }
      .uniqued { Set($0) }
  }
}

extension SystemModel {
  /// The machine of each process that has a known one.
  var processHosts: [Element: Element] {
    var hosts: [Element: Element] = [:]
    func add(_ processes: [Int?], on nodes: [Int?]) {
      for case (let process?, let node?) in zip(processes, nodes) {
        hosts[events[process]] = Element(.machine, cluster.nodes[node].name)
      }
    }
    for (members, etcd) in zip(inventory.members, cluster.etcdClusters) {
      add(members, on: etcd.members.map(\.node))
    }
    add(inventory.apiServers, on: cluster.apiServers.map(\.node))
    add(inventory.controllerManagers, on: cluster.controllerManagers.map(\.node))
    add(inventory.schedulers, on: cluster.schedulers.map(\.node))
    add(inventory.balancers, on: cluster.balancers.map(\.node))
    for case (let process?, let host?) in zip(inventory.balancers, inventory.hosts) {
      hosts[events[process]] = events[host]
    }
    return hosts
  }
}
