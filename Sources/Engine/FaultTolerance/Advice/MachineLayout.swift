internal import ClusterModel
internal import Syntax

/// The machines of a cluster, with their failure domains at one level.
struct MachineLayout {
  struct Machine {
    let type: MachineType
    let name: String
    let span: Span
    /// The index of the node; `nil` if only the member or load balancer on the machine is known.
    let node: Int?
    /// The indices of the main etcd cluster's members on the machine.
    let members: [Int]
    /// The indices of the client-facing load balancers on the machine.
    let balancers: [Int]
    /// The index into `places`; `nil` if the failure domain is unknown.
    let place: Int?
  }

  let cluster: Cluster
  /// See `Cluster.faultyEtcdLists`.
  let faultyLists: Set<Span>
  /// The cluster whose wiring decides which machines are interchangeable. Its indices are the same.
  private let corrected: Cluster
  /// The failure domain level; `nil` if failure domains do not matter.
  let level: String?
  /// The failure domains at the level. An entry with several names has redundant feeds, and fails
  /// only when all of them do.
  let places: [[String]]
  /// The machine types that exist or can be added.
  private(set) var types: [MachineType] = []
  private(set) var addableTypes: Set<MachineType> = []
  private(set) var machines: [Machine] = []
  /// The indices of the members that count toward quorum size but are missing.
  let gone: [Int]
  /// The client-facing load balancers; empty if any of them cannot fail.
  private let clientBalancers: [Int]
  private let backends: [[Int]]
  let usedNames: UsedNames?

  /// Whether clients depend on a load balancer that can fail. A lone VIP holder does not count,
  /// because a config change extends it to every control-plane node.
  var needsBalancer: Bool { !clientBalancers.isEmpty && cluster.soleVIPHolder == nil }

  init(_ cluster: Cluster, level: String?, usedNames: UsedNames? = nil) {
    self.usedNames = usedNames
    self.cluster = cluster
    self.level = level
    faultyLists = cluster.faultyEtcdLists
    corrected = cluster.corrected ?? cluster
    clientBalancers = Self.clientBalancers(of: cluster, at: level)
    backends = clientBalancers.map { cluster.apiServers(behind: cluster.balancers[$0]) }
    gone = cluster.etcd.members.indices.filter { !cluster.etcd.members[$0].canVote }
    places = level.map { Self.places(of: cluster, at: $0) } ?? [[""]]
    addMachines()
    addableTypes = standardTypes
    types = Set(machines.map(\.type)).union(addableTypes).sorted {
      $0.rank.lexicographicallyPrecedes($1.rank)
    }
  }

  /// The standard machine type for each kind that the cluster has.
  private var standardTypes: Set<MachineType> {
    var types: Set<MachineType> = []
    let servers = machines.filter { $0.type.kind == .controlPlaneNode && $0.type.runsAPIServer }
    if !servers.isEmpty {
      // A new control-plane node runs whatever all existing ones run.
      types.insert(
        MachineType(
          kind: .controlPlaneNode, runsVotingMember: servers.contains { $0.type.runsVotingMember },
          runsAPIServer: true,
          runsLoadBalancer: servers.allSatisfy { $0.type.runsLoadBalancer }))
    }
    if machines.contains(where: { $0.type.kind == .etcdMember }) {
      types.insert(MachineType(kind: .etcdMember, runsVotingMember: true))
    }
    if machines.contains(where: { $0.type.runsLoadBalancer }) {
      types.insert(MachineType(kind: .balancer, runsLoadBalancer: true))
    }
    return types
  }

  /// The control-plane nodes without an etcd member in a stacked cluster, starting with those whose
  /// failure domain has the fewest members.
  var nodesWithoutEtcdMember: [String] {
    let servers = machines.filter { $0.type.kind == .controlPlaneNode && $0.type.runsAPIServer }
    guard servers.contains(where: \.type.runsVotingMember) else { return [] }
    func members(beside machine: Machine) -> Int {
      machines.count { $0.type.runsVotingMember && $0.place == machine.place }
    }
    let idle = servers.filter(\.members.isEmpty).map { (count: members(beside: $0), name: $0.name) }
    return idle.sorted {
      $0.count == $1.count ? Element.precedes($0.name, $1.name) : $0.count < $1.count
    }.map(\.name)
  }

  /// The other hosts that run an etcd member, if control-plane nodes run one too. A spec lists no
  /// workers, so its other members are on machines that are not meant to be nodes.
  var workersWithEtcdMember: [String] {
    let isStacked = machines.contains { $0.type.runsAPIServer && $0.type.runsVotingMember }
    guard isStacked, cluster.spec(stating: cluster.etcd.statedAt) == nil else { return [] }
    return machines.filter { $0.type.kind == .etcdMember && $0.node != nil }.map(\.name)
  }

  /// Returns the number of machines by type and failure domain.
  func loads() -> [[Int]] {
    types.map { type in
      places.indices.map { place in
        machines.count { $0.type == type && $0.place == place }
      }
    }
  }

  /// Returns the machines of a type in a failure domain, last first, which is the order of removal.
  func machines(of type: MachineType, in place: Int?) -> [Int] {
    machines.indices.reversed().filter {
      machines[$0].type == type && machines[$0].place == place
    }
  }

  /// Moves the machines that have flags of their own to the end, so that a removal does not discard those.
  func withSettingsLast(_ numbers: [Int]) -> [Int] {
    let configured = Set(
      cluster.flagSets.filter { $0.style != .derived && !$0.flags.isEmpty }.compactMap(
        \.machines.name))
    let hasSettings = { (number: Int) in configured.contains(machines[number].name) }
    return numbers.filter { !hasSettings($0) } + numbers.filter(hasSettings)
  }

  /// Returns a removal for each machine of the same kind whose etcd member fewer API servers list,
  /// starting with the least used and, among those, the last.
  func removals(ofMachinesUsedLessThan machine: TopologyChange.Machine) -> [TopologyChange] {
    let users = machines.map { machine in
      cluster.apiServers.count { $0.servers.members.contains(where: machine.members.contains) }
    }
    let peers = machines.indices.reversed().filter {
      machines[$0].type.kind == machine.kind && !machines[$0].members.isEmpty
        && users[$0] < users[machine.number]
    }
    return peers.sorted { users[$0] < users[$1] }.map {
      .remove(self.machine($0), from: domain(of: $0))
    }
  }

  /// Returns an existing machine as a change refers to it.
  func machine(_ number: Int) -> TopologyChange.Machine {
    let machine = machines[number]
    return .init(kind: machine.type.kind, name: machine.name, span: machine.span, number: number)
  }

  /// Returns the name of a machine's failure domain, if it has one at this level.
  func domain(of number: Int) -> String? {
    guard level != nil, let place = machines[number].place else { return nil }
    return places[place].joined(separator: "+")
  }

  /// Returns an existing machine to use as the template for a new one of this type.
  func model(of type: MachineType) -> Int? {
    let exact = machines.firstIndex { $0.type == type }
    return exact
      ?? machines.firstIndex { machine in
        machine.type.kind == type.kind && machine.type.runsAPIServer == type.runsAPIServer
      } ?? machines.firstIndex { type.runsLoadBalancer && $0.type.runsLoadBalancer }
  }

  /// Returns whether the input uses a name, for a machine or for anything else.
  func isUsed(name: String) -> Bool {
    cluster.stated.workerNames.contains(name) || usedNames?.contains(name, in: cluster) == true
  }

  // MARK: Gathering

  private static func places(of cluster: Cluster, at level: String) -> [[String]] {
    let named = cluster.allDomains.filter { $0.level == level }.map {
      $0.names.sorted(by: Element.precedes)
    }
    return Set(named.joined()).sorted(by: Element.precedes).map { [$0] }
      + named.filter { $0.count > 1 }.uniqued
  }

  /// Returns the load balancers that clients would use if the endpoint were not a single machine.
  private static func clientBalancers(of cluster: Cluster, at level: String?) -> [Int] {
    var stated = cluster.stated
    stated.isEndpointShared = true
    let shared = cluster.with(stated: stated, endpointNode: { _ in nil })
    guard case .balancers(let balancers) = ClientPath(of: shared) else { return [] }
    let canAllFail = balancers.map { cluster.balancers[$0] }.allSatisfy { balancer in
      // A managed load balancer in several failure domains is not a machine to add or move.
      let isSpread =
        balancer.kind == .cloud
        && balancer.domains.contains { $0.level == level && $0.names.count > 1 }
      return !isSpread && ElementCatalog.canFail(balancer, cluster.stated.failureRates)
    }
    return canAllFail ? balancers : []
  }

  private mutating func addMachines() {
    for index in cluster.nodes.indices { add(node: index) }
    let members = cluster.etcd.members
    for index in members.indices where members[index].node == nil && members[index].canVote {
      let member = members[index]
      machines.append(
        Machine(
          type: MachineType(kind: .etcdMember, runsVotingMember: !member.isLearner),
          name: member.name, span: span(member.domains) ?? member.span, node: nil,
          members: [index], balancers: [], place: place(member.domains)))
    }
    var programs: Set<LoadBalancer.Program> = []
    for index in clientBalancers where cluster.balancers[index].node == nil {
      let balancer = cluster.balancers[index]
      if let program = balancer.program, !programs.insert(program).inserted { continue }
      let together = clientBalancers.filter { other in
        other == index
          || balancer.program != nil && cluster.balancers[other].program == balancer.program
      }
      machines.append(
        Machine(
          type: MachineType(
            kind: .balancer, runsLoadBalancer: true,
            wiring: hasStandardWiring(balancer: index) ? 0 : index + 1),
          name: balancer.program?.name ?? balancer.name,
          span: span(balancer.domains) ?? balancer.span, node: nil, members: [],
          balancers: together, place: place(balancer.domains)))
    }
  }

  private mutating func add(node index: Int) {
    let node = cluster.nodes[index]
    let members = cluster.etcd.members.indices.filter {
      cluster.etcd.members[$0].node == index && cluster.etcd.members[$0].canVote
    }
    let servers = cluster.apiServers.indices.filter { cluster.apiServers[$0].node == index }
    let balancers = clientBalancers.filter { cluster.balancers[$0].node == index }
    guard node.isControlPlane || !members.isEmpty || !balancers.isEmpty else { return }
    let domains = node.domains + members.flatMap { cluster.etcd.members[$0].domains }
    let hasStandardWiring =
      servers.allSatisfy(hasStandardWiring(server:))
      && balancers.allSatisfy(hasStandardWiring(balancer:))
    let kind: TopologyChange.Kind =
      if node.isControlPlane {
        .controlPlaneNode
      } else if members.isEmpty {
        .balancer
      } else {
        .etcdMember
      }
    machines.append(
      Machine(
        type: MachineType(
          kind: kind,
          runsVotingMember: members.contains { !cluster.etcd.members[$0].isLearner },
          runsAPIServer: !servers.isEmpty, runsLoadBalancer: !balancers.isEmpty,
          wiring: hasStandardWiring ? 0 : index + 1),
        name: node.name, span: group(of: node) ?? span(domains) ?? node.span, node: index,
        members: members, balancers: balancers, place: place(domains)))
  }

  /// Returns the location of the node's kOps InstanceGroup. The subnet that names the zone is
  /// shared with other nodes, so it is a poor location for a change.
  private func group(of node: Node) -> Span? {
    cluster.machineGroups.first { $0.format == .kops && $0.name.value == node.name }?.name.span
  }

  /// Returns whether an API server is behind every load balancer, and lists either its local member or
  /// all members.
  private func hasStandardWiring(server: Int) -> Bool {
    let members = cluster.etcd.members
    let apiServer = corrected.apiServers[server]
    let listsNoneOrAll = [0, members.count].contains(apiServer.servers.members.count)
    return (listsNoneOrAll || apiServer.listsOnlyLocalMember(of: members))
      && backends.allSatisfy { $0.contains(server) }
  }

  private func hasStandardWiring(balancer: Int) -> Bool {
    cluster.apiServers(behind: cluster.balancers[balancer]).count == cluster.apiServers.count
  }

  private func span(_ domains: [FailureDomain]) -> Span? {
    domains.first { $0.level == level }?.span
  }

  private func place(_ domains: [FailureDomain]) -> Int? {
    guard let level else { return 0 }
    guard let names = domains.first(where: { $0.level == level })?.names else { return nil }
    return places.firstIndex(of: names.sorted(by: Element.precedes))
  }
}
