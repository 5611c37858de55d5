internal import ClusterModel
internal import Syntax

/// A reason why a standby cannot read the lease at once.
enum Wait: CaseIterable {
  /// The failure takes an etcd member, which may be etcd's leader.
  case etcdElection
  /// It takes a member that an API server lists among others, and keeps using for a while.
  case deadMember
  /// It takes an API server or a load balancer that the standby may be connected to.
  case loadBalancer
  /// It takes an API server, which may be the one that assigns the lease.
  case coordinator
}

/// The elements whose loss makes a standby of one component wait.
struct WaitCauses {
  private let cluster: Cluster
  private let component: Component
  /// A wait that no failure causes has no entry.
  private(set) var elements: [Wait: Set<Element>] = [:]
  /// The waits that the loss of a control-plane node causes, if the input shows none of the replicas.
  private var ofUnseenNode: Set<Wait> = []

  init(for component: Component, in model: FailoverModel) {
    cluster = model.cluster
    self.component = component

    // Unless etcd is known to be external, a member whose machine is unknown may run on any control-plane node.
    let isExternal = cluster.placement(of: cluster.etcd) == .external
    let hasUnplacedMembers =
      !cluster.etcd.isComplete || cluster.etcd.voters.contains { $0.node == nil }
    let possibleHosts =
      !isExternal && hasUnplacedMembers
      ? cluster.controlPlaneNodes.map { Element(.node, $0.name) } : []

    add(
      .etcdElection,
      causedBy: cluster.etcd.voters.map { Element(.etcdMember, $0.name) } + possibleHosts)
    if model.listsSeveralMembers {
      add(
        .deadMember,
        causedBy: cluster.membersInLongLists.map { Element(.etcdMember, $0.name) } + possibleHosts)
    }
    if model.componentsUsingEndpoint.contains(component) {
      let balancers = cluster.balancers.map { Element(.loadBalancer, $0.name) }
      add(
        .loadBalancer, causedBy: cluster.apiServers.map { Element(.apiServer, $0.name) } + balancers
      )
    }
    if !isExternal {
      ofUnseenNode = model.listsSeveralMembers ? [.etcdElection, .deadMember] : [.etcdElection]
    }
    if model.coordinatedComponents.contains(component) {
      add(.coordinator, causedBy: cluster.apiServers.map { Element(.apiServer, $0.name) })
      ofUnseenNode.insert(.coordinator)
    }
  }

  private mutating func add(_ wait: Wait, causedBy causes: [Element]) {
    if !causes.isEmpty { elements[wait] = Set(causes) }
  }

  /// Returns the waits after a failure that takes these elements down.
  func waits(afterLossOf down: [Element]) -> Set<Wait> {
    Set(elements.filter { _, causes in down.contains(where: causes.contains) }.keys)
  }

  // MARK: Single failures

  /// The distinct waits after the loss of one process, machine or failure domain that takes a replica.
  var afterSingleFailures: [Set<Wait>] {
    let replicaNodes = (component == .scheduler ? cluster.schedulers : cluster.controllerManagers)
      .compactMap(\.node)
    if replicaNodes.isEmpty { return [ofUnseenNode] }

    let machines = cluster.machinesWithElements
    let replicas = replicaNodes.map { machines[$0] }
    let afterMachineLoss = replicas.map { waits(afterLossOf: $0.elements) }
    // No failure domain can add to that, as is usual with stacked etcd.
    let everyWait = Set(elements.keys).union([.etcdElection])
    if afterMachineLoss.contains(everyWait) { return [everyWait] }

    let afterDomainLoss = cluster.levels.flatMap {
      waits(afterLossOfDomainsAt: $0, replicas: replicas, among: machines)
    }
    return (afterMachineLoss + afterDomainLoss).uniqued
  }

  /// Returns the waits after the loss of each failure domain of one type that leaves a standby and a quorum.
  private func waits(
    afterLossOfDomainsAt level: String, replicas: [Machine], among machines: [Machine]
  ) -> [Set<Wait>] {
    let replicaDomains = replicas.map { $0.soleDomain(at: level) }
    let holdsEveryReplica =
      cluster.isControlPlaneComplete && replicaDomains[0] != nil && Set(replicaDomains).count == 1
    if holdsEveryReplica { return [] }

    let machinesByDomain = Dictionary(grouping: machines) { $0.soleDomain(at: level) }
    let stated = replicaDomains.compactMap(\.self).uniqued.compactMap { name -> Set<Wait>? in
      let lost = machinesByDomain[name] ?? []
      let votersLeft = cluster.etcd.voters.count - lost.map(\.voterCount).reduce(0, +)
      let losesQuorum =
        cluster.etcd.isComplete && !cluster.etcd.voters.isEmpty && votersLeft < cluster.etcd.quorum
      return losesQuorum ? nil : waits(afterLossOf: lost.flatMap(\.elements))
    }

    // A machine without a domain of this type may share one with the other side. That counts for the election, but
    // the much longer wait for a dead member needs a statement.
    let members = machines.filter { $0.voterCount > 0 }
    let hasUnplaced = members.isEmpty || (replicas + members).contains { !$0.isPlaced(at: level) }
    let hasPlaced = (replicas + members).contains { $0.isPlaced(at: level) }
    guard hasUnplaced, hasPlaced else { return stated }
    return stated + replicas.map { waits(afterLossOf: $0.elements).union([.etcdElection]) }
  }
}

/// A machine with the elements that its loss takes down.
private struct Machine {
  var domains: [FailureDomain]
  var elements: [Element]
  var voterCount = 0

  func isPlaced(at level: String) -> Bool { domains.contains { $0.level == level } }

  /// Returns the failure domain whose loss takes the machine down. Redundant feeds fail only together.
  func soleDomain(at level: String) -> String? {
    domains.first { $0.level == level && $0.names.count == 1 }?.names.first
  }
}

extension Cluster {
  /// The nodes in their order, followed by the etcd members and load balancers that are on none of them.
  fileprivate var machinesWithElements: [Machine] {
    var machines = nodes.indices.map {
      Machine(domains: places([], on: $0), elements: [Element(.node, nodes[$0].name)])
    }

    /// Returns the index of the machine that runs an element, which is new unless that is a node.
    func place(_ element: Element, on node: Int?, in domains: [FailureDomain]) -> Int {
      if node == nil { machines.append(Machine(domains: [], elements: [])) }
      let index = node ?? machines.count - 1
      machines[index].elements.append(element)
      machines[index].domains += domains
      return index
    }
    for member in etcd.voters {
      let index = place(Element(.etcdMember, member.name), on: member.node, in: member.domains)
      machines[index].voterCount += 1
    }
    for server in apiServers {
      _ = place(Element(.apiServer, server.name), on: server.node, in: [])
    }
    for balancer in balancers {
      _ = place(Element(.loadBalancer, balancer.name), on: balancer.node, in: balancer.domains)
    }
    return machines
  }

  /// The voting members that an API server lists among others. If no list shows which, they are all assumed to be.
  fileprivate var membersInLongLists: [Member] {
    var listed: Set<Int> = []
    for list in etcdServerLists where listed.count < etcd.members.count {
      if list.endpoints.contains(where: \.isUnresolved) { return etcd.voters }
      if list.members.count > 1 { listed.formUnion(list.members) }
    }
    return listed.isEmpty ? etcd.voters : listed.sorted().map { etcd.members[$0] }
  }
}
