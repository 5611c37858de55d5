package import ClusterModel
internal import Syntax

/// Applies changes to a cluster, and models new machines on existing ones. Removals are deferred
/// until the result is built, so that indices stay valid.
struct TopologyEditor {
  let layout: MachineLayout
  /// Whether a moved machine keeps its addresses.
  var keepsAddresses = true
  var nodes: [Node]
  var members: [Member]
  var apiServers: [APIServer]
  var controllerManagers: [ControllerInstance]
  var schedulers: [ControllerInstance]
  var balancers: [LoadBalancer]
  /// The command lines of the controller managers and schedulers on new nodes.
  var addedInvocations: [Invocation] = []
  private var sharesEndpoint = false
  private var fixesStartupFailures = false
  private var usesLocalAPIServers = false
  private var removedNodes: Set<Int> = []
  private var removedMembers: Set<Int> = []
  private var removedBalancers: Set<Int> = []

  var cluster: Cluster { layout.cluster }

  init(_ layout: MachineLayout) {
    self.layout = layout
    let cluster = layout.cluster
    nodes = cluster.nodes
    members = cluster.etcd.members
    apiServers = cluster.apiServers
    controllerManagers = cluster.controllerManagers
    schedulers = cluster.schedulers
    balancers = cluster.balancers
  }

  /// Returns the cluster after the changes, or `nil` if one of them cannot be applied.
  static func result(
    of changes: [TopologyChange], _ layout: MachineLayout, keepsAddresses: Bool = true
  ) -> Cluster? {
    var editor = TopologyEditor(layout)
    editor.keepsAddresses = keepsAddresses
    // Change machines first, so that endpoint and backend lists include the new ones. A new node may be modeled on
    // one that gets an etcd member.
    func isEarly(_ change: TopologyChange) -> Bool {
      if case .addStackedMembers = change { true } else { change.machine != nil }
    }
    for change in changes where isEarly(change) && !editor.applyChange(change) { return nil }
    for change in changes where !isEarly(change) && !editor.applyChange(change) { return nil }
    return editor.strandsAPIServer ? nil : editor.result
  }

  /// Whether a remaining API server lists only etcd members that are removed.
  private var strandsAPIServer: Bool {
    apiServers.contains { server in
      let isRemoved = server.node.map(removedNodes.contains) == true
      let endpoints = server.servers.endpoints
      return !isRemoved && server.servers.isStated && !endpoints.isEmpty
        && endpoints.allSatisfy { $0.member.map(removedMembers.contains) == true }
    }
  }

  private mutating func applyChange(_ change: TopologyChange) -> Bool {
    switch change {
    case .start:
      fixesStartupFailures = true
      apiServers = apiServers.map(cluster.afterEtcdStarts)
      balancers = balancers.map { $0.withoutStartupFaults() }
    case .assumeDedicatedMachines: assignDedicatedMachines()
    case .addControlPlane(let name): return addControlPlane(toNode: name)
    case .addStackedMembers(let names): for name in names { addMember(onNode: name) }
    case .completeBackends: completeBackends()
    case .fixBalancers(let names, _):
      balancers = balancers.map { names.contains($0.name) ? $0.onceStarted() : $0 }
    case .announceByBGP: balancers = balancers.map { $0.layer2VIP == nil ? $0 : $0.usingBGP() }
    case .holdVIPOnEveryNode:
      guard let holder = cluster.soleVIPHolder else { return false }
      for index in nodes.indices where nodes[index].isControlPlane && index != holder.node {
        balancers.append(holder.replica(named: nodes[index].name, on: index, in: []))
      }
    case .listMembers: listMembers()
    case .useLocalAPIServers: usesLocalAPIServers = true
    case .leaseLocally: balancers = balancers.map { $0.usingLocalLease() }
    case .shareEndpoint: sharesEndpoint = true
    case .promote(let names):
      for index in members.indices where names.contains(members[index].name) { promote(index) }
    case .forget(let name):
      guard let index = members.firstIndex(where: { $0.name == name }) else { return false }
      removedMembers.insert(index)
    case .place(let machine, let target): placeMachine(machine.number, in: target, isMoved: false)
    case .move(let machine, _, let target): placeMachine(machine.number, in: target, isMoved: true)
    case .remove(let machine, _):
      // The dependency would lose a replica, and no change here can place another.
      let replicas = cluster.dependencies.flatMap(\.replicas)
      if replicas.contains(where: { $0.machine == machine.name }) { return false }
      remove(layout.machines[machine.number])
    case .add(let machine, let target): return add(machine, to: target)
    }
    return true
  }

  // MARK: Moving

  private mutating func placeMachine(
    _ number: Int, in target: TopologyChange.Target, isMoved: Bool
  ) {
    let machine = layout.machines[number]
    let keeps = keepsAddresses || !isMoved
    if let node = machine.node {
      let old = nodes[node].domains + machine.members.flatMap { members[$0].domains }
      nodes[node] = nodes[node].standing(
        in: places(target, like: old, at: machine.span, isMoved: true), keepsAddresses: keeps)
    }
    for index in machine.members {
      let own = places(target, like: members[index].domains, at: machine.span, isMoved: true)
      members[index] = members[index].standing(
        on: members[index].node, in: machine.node == nil ? own : [], keepsAddresses: keeps)
    }
    guard machine.node == nil else { return }
    for index in machine.balancers {
      balancers[index] = balancers[index].standing(
        in: places(target, like: balancers[index].domains, at: machine.span, isMoved: true))
    }
  }

  /// Returns the failure domains of a machine in `target`. It shares the wider domains of its
  /// neighbors there. Its narrower domains are its own: unused ones from the input, or else new ones.
  func places(
    _ target: TopologyChange.Target?, like old: [FailureDomain], at span: Span,
    isMoved: Bool = false
  ) -> [FailureDomain] {
    guard let target, let level = layout.level else { return [] }
    let own = FailureDomain(level: level, names: [target.name], span: span)
    let order = cluster.levelsWidestFirst
    let position = order.firstIndex(of: level) ?? 0
    let others = cluster.levels.filter { other in
      other != level && old.contains { $0.level == other }
    }
    if others.isEmpty { return [own] }
    let used = nodes.map(\.domains) + members.map(\.domains) + balancers.map(\.domains)
    let all = used + cluster.stated.additionalDomains
    let neighbors = all.filter { $0.contains { $0.level == level && $0.names == [target.name] } }
    return [own]
      + others.compactMap { other in
        func domains(in places: [[FailureDomain]]) -> [FailureDomain] {
          places.joined().filter { $0.level == other }
        }
        // A power feed serves any rack, so redundant feeds stay, and so does a machine's own.
        if DomainType(other).has(.crossing), let feed = domains(in: [old]).first {
          let users = domains(in: used).count { !Set($0.names).isDisjoint(with: feed.names) }
          if feed.names.count > 1 || isMoved && users == 1 { return feed }
        }
        // A new rack is in the zone that the machine is already in.
        if (order.firstIndex(of: other) ?? 0) < position {
          return domains(in: neighbors + [old]).first
        }
        let taken = Set(domains(in: used).flatMap(\.names))
        let names = domains(in: all).flatMap(\.names).uniqued
        let nearby = domains(in: neighbors)
        // A new rack continues the names in its own zone.
        let local = nearby.flatMap(\.names).uniqued.nextDomainNames(1, level: other)
        let isFree = !nearby.isEmpty && !names.contains(local[0])
        return nearby.first { taken.isDisjoint(with: $0.names) }
          ?? FailureDomain(
            level: other, names: isFree ? local : names.nextDomainNames(1, level: other), span: span
          )
      }
  }

  // MARK: Settings

  private mutating func assignDedicatedMachines() {
    for index in members.indices where members[index].hasUnknownMachine {
      let member = members[index]
      nodes.append(
        Node(
          name: member.name, address: nil, domains: [], isControlPlane: false, span: member.span))
      members[index] = member.standing(on: nodes.count - 1, in: member.domains)
    }
  }

  private mutating func completeBackends() {
    balancers = balancers.map { balancer in
      guard case .stated(let backends, _) = balancer.backends else { return balancer }
      let listed = Set(backends.compactMap(\.apiServer))
      return apiServers.indices.filter { !listed.contains($0) }
        .reduce(balancer) { $0.also(leadingTo: $1) }
    }
  }

  /// Corrects the faulty lists. If there are none, it extends those that have only the local member.
  private mutating func listMembers() {
    let faulty = layout.faultyLists
    apiServers = apiServers.map { server in
      if faulty.isEmpty { return server.listing(Array(members.indices)) }
      return server.hasList(among: faulty) ? server.listingExactly(members) : server
    }
  }

  // MARK: Removing

  private mutating func remove(_ machine: MachineLayout.Machine) {
    if let node = machine.node { removedNodes.insert(node) }
    removedMembers.formUnion(machine.members)
    removedBalancers.formUnion(machine.balancers)
  }

  private var result: Cluster {
    let nodeNumbers = Renumbering(count: nodes.count, without: removedNodes)
    let memberNumbers = Renumbering(count: members.count, without: removedMembers)
    let isGone = { (node: Int?) in node.map { removedNodes.contains($0) } ?? false }
    let goneServers = Set(apiServers.indices.filter { isGone(apiServers[$0].node) })
    let serverNumbers = Renumbering(count: apiServers.count, without: goneServers)
    func left(_ electors: [ControllerInstance]) -> [ControllerInstance] {
      electors.filter { !isGone($0.node) }.map { elector in
        ControllerInstance(
          name: elector.name, node: nodeNumbers[elector.node], invocation: elector.invocation,
          path: elector.path,
          remoteAPIServer: usesLocalAPIServers ? nil : serverNumbers[elector.remoteAPIServer])
      }
    }
    func left(_ members: [Member], without gone: Set<Int>) -> [Member] {
      members.indices.filter { !gone.contains($0) }.map { index in
        let (member, node) = (members[index], nodeNumbers[members[index].node])
        return node == member.node ? member : member.standing(on: node, in: member.domains)
      }
    }
    let servers = apiServers.indices.filter { !goneServers.contains($0) }.map { index in
      let server = apiServers[index]
      var endpoints = server.servers.endpoints
      endpoints.removeAll { $0.member.map(removedMembers.contains) == true }
      for index in endpoints.indices {
        endpoints[index].member = memberNumbers[endpoints[index].member]
      }
      return APIServer(
        name: server.name, node: nodeNumbers[server.node], invocation: server.invocation,
        servers: server.servers.with(endpoints))
    }
    var stated = cluster.stated
    if sharesEndpoint { stated.isEndpointShared = true }
    if sharesEndpoint, stated.hasKubeletsOnOneMachine { stated.kubeletPath = nil }
    return cluster.with(
      nodes: nodes.indices.filter { !removedNodes.contains($0) }.map { nodes[$0] },
      etcd: cluster.etcd.with(left(members, without: removedMembers)),
      overrides: cluster.overrides.map { other in
        // An etcd cluster that runs next to the main one grows with it.
        let isBeside = Set(other.members.map(\.node)) == Set(cluster.etcd.members.map(\.node))
        let added = isBeside ? members[cluster.etcd.members.count...] : []
        return other.with(left(other.members + added, without: []))
      },
      apiServers: servers, controllerManagers: left(controllerManagers),
      schedulers: left(schedulers),
      balancers: balancers.indices.filter { index in
        !removedBalancers.contains(index) && !isGone(balancers[index].node)
      }.map { balancers[$0].renumbered(nodes: nodeNumbers, apiServers: serverNumbers) },
      invocations: cluster.invocations + addedInvocations,
      levels: layout.level.map { level in
        cluster.levels.contains(level) ? cluster.levels : cluster.levels + [level]
      }, refused: fixesStartupFailures ? [] : nil, stated: stated,
      // A stale member is the reason why the member lists differ.
      conflicts: removedMembers.isDisjoint(with: layout.gone)
        ? nil : cluster.conflicts.filter { !["etcd", "etcd members"].contains($0.fact) },
      endpointNode: { sharesEndpoint ? nil : nodeNumbers[$0] })
  }
}

extension APIServer {
  /// Whether a change has added an etcd member that the server's explicit list does not have yet.
  package var listsNewMember: Bool {
    servers.isStated && servers.endpoints.contains { $0.text.value.isEmpty }
  }
}
