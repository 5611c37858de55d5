internal import ClusterModel
internal import Syntax

/// What a cluster is made of, machine by machine, with where each stands at one level.
struct Estate {
  struct Machine {
    let type: MachineType
    let name: String
    let span: Span
    /// Index of the node; `nil` where the machine is known by what stands on it alone.
    let node: Int?
    /// Members of the main etcd on it.
    let members: [Int]
    /// Balancers on it that clients go through.
    let balancers: [Int]
    /// Index among `places`; `nil`: nobody says.
    let place: Int?
  }

  let cluster: Cluster
  /// `nil`: places do not matter.
  let level: String?
  /// Names at the level; several are redundant feeds, which fall when all have fallen.
  let places: [[String]]
  /// The types that there are, and those that can be added.
  private(set) var types: [MachineType] = []
  private(set) var addable: Set<MachineType> = []
  private(set) var machines: [Machine] = []
  /// Members that count and are not there.
  let gone: [Int]
  /// The balancers that clients go through, where all of them can fail.
  private let door: [Int]
  private let backends: [[Int]]

  /// Whether clients need a balancer that can fail: a setting gives every master what one alone has.
  var needsBalancer: Bool { !door.isEmpty && cluster.loneHolder == nil }

  init(_ cluster: Cluster, level: String?) {
    self.cluster = cluster
    self.level = level
    door = Self.door(of: cluster)
    backends = door.map { cluster.apiServers(behind: cluster.balancers[$0]) }
    gone = cluster.etcd.members.indices.filter { !cluster.etcd.members[$0].isThere }
    places = level.map { Self.places(of: cluster, at: $0) } ?? [[""]]
    addMachines()
    addable = usualTypes
    types = Set(machines.map(\.type)).union(addable).sorted {
      $0.rank.lexicographicallyPrecedes($1.rank)
    }
  }

  /// The usual machine of each kind that the cluster has.
  private var usualTypes: Set<MachineType> {
    var types: Set<MachineType> = []
    let masters = machines.filter { $0.type.kind == .master && $0.type.serves }
    if !masters.isEmpty {
      // What runs on every master runs on a new one too.
      types.insert(
        MachineType(
          kind: .master, votes: masters.contains { $0.type.votes }, serves: true,
          balances: masters.allSatisfy { $0.type.balances }))
    }
    if machines.contains(where: { $0.type.kind == .etcdMember }) {
      types.insert(MachineType(kind: .etcdMember, votes: true))
    }
    if machines.contains(where: { $0.type.balances }) {
      types.insert(MachineType(kind: .balancer, balances: true))
    }
    return types
  }

  /// Masters without a member of etcd, by name, where others have one; those first in whose place the
  /// fewest members stand.
  var idleMasters: [String] {
    let masters = machines.filter { $0.type.kind == .master && $0.type.serves }
    guard masters.contains(where: \.type.votes) else { return [] }
    func members(beside machine: Machine) -> Int {
      machines.count { $0.type.votes && $0.place == machine.place }
    }
    let idle = masters.filter(\.members.isEmpty).map { (count: members(beside: $0), name: $0.name) }
    return idle.sorted {
      $0.count == $1.count ? Element.precedes($0.name, $1.name) : $0.count < $1.count
    }.map(\.name)
  }

  /// How many machines of each type stand in each place.
  func loads() -> [[Int]] {
    types.map { type in
      places.indices.map { place in
        machines.count { $0.type == type && $0.place == place }
      }
    }
  }

  /// Machines of a type in a place, the last first: those go before the others.
  func machines(of type: MachineType, in place: Int?) -> [Int] {
    machines.indices.reversed().filter {
      machines[$0].type == type && machines[$0].place == place
    }
  }

  /// A machine that a new one of this type is like.
  func model(of type: MachineType) -> Int? {
    let exact = machines.firstIndex { $0.type == type }
    return exact
      ?? machines.firstIndex { machine in
        machine.type.kind == type.kind && machine.type.serves == type.serves
      } ?? machines.firstIndex { type.balances && $0.type.balances }
  }

  // MARK: Gathering

  private static func places(of cluster: Cluster, at level: String) -> [[String]] {
    let all =
      cluster.nodes.flatMap(\.domains) + cluster.etcd.members.flatMap(\.domains)
      + cluster.balancers.flatMap(\.domains) + cluster.stated.furtherPlaces
    let named = all.filter { $0.level == level }.map { $0.names.sorted(by: Element.precedes) }
    return Set(named.joined()).sorted(by: Element.precedes).map { [$0] }
      + named.filter { $0.count > 1 }.uniqued
  }

  /// What clients go through once the endpoint is no single machine's.
  private static func door(of cluster: Cluster) -> [Int] {
    var stated = cluster.stated
    stated.isEndpointShared = true
    let shared = cluster.with(stated: stated, endpointNode: { _ in nil })
    guard case .balancers(let balancers) = FrontDoor(of: shared) else { return [] }
    let canAllFail = balancers.allSatisfy {
      Inventory.canFail(cluster.balancers[$0], cluster.stated.assumptions)
    }
    return canAllFail ? balancers : []
  }

  private mutating func addMachines() {
    for index in cluster.nodes.indices { add(node: index) }
    let members = cluster.etcd.members
    for index in members.indices where members[index].node == nil && members[index].isThere {
      let member = members[index]
      machines.append(
        Machine(
          type: MachineType(kind: .etcdMember, votes: !member.isLearner),
          name: member.name, span: span(member.domains) ?? member.span, node: nil,
          members: [index], balancers: [], place: place(member.domains)))
    }
    var programs: Set<LoadBalancer.Program> = []
    for index in door where cluster.balancers[index].node == nil {
      let balancer = cluster.balancers[index]
      if let program = balancer.program, !programs.insert(program).inserted { continue }
      let together = door.filter { other in
        other == index
          || balancer.program != nil && cluster.balancers[other].program == balancer.program
      }
      machines.append(
        Machine(
          type: MachineType(
            kind: .balancer, balances: true, wiring: isUsual(balancer: index) ? 0 : index + 1),
          name: balancer.program?.name ?? balancer.name,
          span: span(balancer.domains) ?? balancer.span, node: nil, members: [],
          balancers: together, place: place(balancer.domains)))
    }
  }

  private mutating func add(node index: Int) {
    let node = cluster.nodes[index]
    let members = cluster.etcd.members.indices.filter {
      cluster.etcd.members[$0].node == index && cluster.etcd.members[$0].isThere
    }
    let servers = cluster.apiServers.indices.filter { cluster.apiServers[$0].node == index }
    let balancers = door.filter { cluster.balancers[$0].node == index }
    guard node.isControlPlane || !members.isEmpty || !balancers.isEmpty else { return }
    let domains = node.domains + members.flatMap { cluster.etcd.members[$0].domains }
    let isUsual = servers.allSatisfy(isUsual(server:)) && balancers.allSatisfy(isUsual(balancer:))
    machines.append(
      Machine(
        type: MachineType(
          kind: node.isControlPlane ? .master : members.isEmpty ? .balancer : .etcdMember,
          votes: members.contains { !cluster.etcd.members[$0].isLearner },
          serves: !servers.isEmpty, balances: !balancers.isEmpty, wiring: isUsual ? 0 : index + 1),
        name: node.name, span: group(of: node) ?? span(domains) ?? node.span, node: index,
        members: members, balancers: balancers, place: place(domains)))
  }

  /// The object of kOps that makes it: a subnet, which names the zone, is others' too.
  private func group(of node: Node) -> Span? {
    cluster.machineGroups.first { $0.format == .kops && $0.name.value == node.name }?.name.span
  }

  /// It starts, stands behind every balancer, and lists its own member or all of them.
  private func isUsual(server: Int) -> Bool {
    let members = cluster.etcd.members
    let listed = cluster.apiServers[server].servers.members
    let own = members.indices.filter {
      members[$0].node != nil && members[$0].node == cluster.apiServers[server].node
    }
    return cluster.starts(cluster.apiServers[server].invocation)
      && backends.allSatisfy { $0.contains(server) }
      && (listed == own || listed.count == members.count)
  }

  private func isUsual(balancer: Int) -> Bool {
    cluster.apiServers(behind: cluster.balancers[balancer]).count == cluster.apiServers.count
  }

  private func span(_ domains: [DomainPlace]) -> Span? {
    level.flatMap { level in domains.first { $0.level == level }?.span }
  }

  private func place(_ domains: [DomainPlace]) -> Int? {
    guard let level else { return 0 }
    guard let names = domains.first(where: { $0.level == level })?.names else { return nil }
    return places.firstIndex(of: names.sorted(by: Element.precedes))
  }
}
