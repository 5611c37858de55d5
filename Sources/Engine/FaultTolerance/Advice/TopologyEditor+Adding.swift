internal import ClusterModel
internal import Syntax

extension TopologyEditor {
  /// Adds a machine. Returns `false` if there is no existing machine to use as a template.
  mutating func add(_ new: TopologyChange.Machine, to target: TopologyChange.Target?) -> Bool {
    guard layout.machines.indices.contains(new.number) else { return false }
    let model = layout.machines[new.number]
    switch new.kind {
    case .balancer:
      guard let first = model.balancers.first else { return false }
      addBalancer(named: new.name, like: first, on: nil, target)
    case .etcdMember: addMember(named: new.name, like: model, on: nil, target)
    case .controlPlaneNode: return addControlPlaneNode(named: new.name, like: model, target)
    }
    return true
  }

  private mutating func addBalancer(
    named name: String, like index: Int, on node: Int?, _ target: TopologyChange.Target?
  ) {
    let like = balancers[index]
    let places =
      node == nil ? places(target, like: like.domains, at: like.span) : []
    // A new load balancer does not inherit the backends that its model lacks.
    let listed = Set(like.listedBackends.compactMap(\.apiServer))
    let missing = listed.isEmpty ? [] : apiServers.indices.filter { !listed.contains($0) }
    balancers.append(
      missing.reduce(like.replica(named: name, on: node, in: places)) { $0.also(leadingTo: $1) })
  }

  private mutating func addMember(
    named name: String, like model: MachineLayout.Machine, on controlPlaneNode: Int?,
    _ target: TopologyChange.Target?
  ) {
    let span = cluster.etcd.anchor
    let old =
      (model.node.map { nodes[$0].domains } ?? []) + model.members.flatMap { members[$0].domains }
    var node = controlPlaneNode
    if node == nil {
      nodes.append(
        Node(name: name, address: nil, domains: [], isControlPlane: false, span: span))
      node = nodes.count - 1
    }
    let new = members.count
    let voters = Set(members.indices.filter { !members[$0].isLearner })
    let own = apiServers.map(keepsLocalMember)
    members.append(
      Member(
        name: name, isNameStated: model.members.first.map { members[$0].isNameStated } ?? false,
        clientURLs: [], peerURLs: [], node: node, isLearner: false,
        domains: controlPlaneNode == nil ? places(target, like: old, at: span) : [],
        span: span))
    // Servers that list all voting members get the new one, and so does its own node's if that
    // listed none.
    apiServers = zip(apiServers, own).map { server, isLocal in
      let listed = server.servers.members
      let isOwnNode = controlPlaneNode != nil && server.node == controlPlaneNode
      // With stacked etcd, the default changes from all members to the local one.
      if isOwnNode, server.servers.source == .assumed, cluster.etcd.topology?.value == .stacked {
        let local = EtcdEndpoint(text: Located(name, span), member: new)
        return APIServer(
          name: server.name, node: server.node, invocation: server.invocation,
          servers: server.servers.with([local]))
      }

      let isNewcomer = listed.isEmpty && isOwnNode
      return isNewcomer || voters.isSubset(of: listed) && !isLocal
        ? server.listing([new]) : server
    }
  }

  /// Makes a learner a voting member, and adds it to each list that has all of the others.
  mutating func promote(_ learner: Int) {
    let voters = members.indices.filter { !members[$0].isLearner }
    members[learner] = members[learner].with(isLearner: false)
    apiServers = apiServers.map { server in
      server.servers.members == voters && !keepsLocalMember(server)
        ? server.listing([learner]) : server
    }
  }

  /// Returns whether an API server keeps to its local member when etcd grows.
  private func keepsLocalMember(_ server: APIServer) -> Bool {
    guard server.listsOnlyLocalMember(of: members) else { return false }
    if members.count > 1 { return true }

    // The only member is also all members, so the way in which it is listed decides.
    return [.assumed, .policy(.local)].contains(server.servers.source)
      || server.servers.endpoints.contains { EndpointURL.parse($0.text.value)?.isLoopback == true }
  }

  /// Adds an etcd member to an existing control-plane node.
  mutating func addMember(onNode name: String) {
    guard let index = nodes.firstIndex(where: { $0.isControlPlane && $0.name == name }),
      let model = layout.machines.first(where: { !$0.members.isEmpty })
    else { return }
    addMember(named: memberName(besides: name), like: model, on: index, nil)
  }

  /// Makes a worker a control-plane node, like the first one. Returns `false` if there is none.
  mutating func addControlPlane(toNode name: String) -> Bool {
    guard let index = nodes.firstIndex(where: { $0.name == name }),
      let model = layout.machines.first(where: \.type.runsAPIServer)
    else { return false }

    nodes[index].isControlPlane = true
    return addComponents(on: index, like: model)
  }

  private mutating func addControlPlaneNode(
    named name: String, like model: MachineLayout.Machine, _ target: TopologyChange.Target?
  ) -> Bool {
    guard let old = model.node else { return false }

    let span = nodes[old].span
    nodes.append(
      Node(
        name: name, address: nil,
        domains: places(target, like: nodes[old].domains, at: span),
        isControlPlane: true, span: span))
    return addComponents(on: nodes.count - 1, like: model)
  }

  /// Gives a node whatever runs on `model`, except a second etcd member.
  private mutating func addComponents(on index: Int, like model: MachineLayout.Machine) -> Bool {
    guard let old = model.node, let like = apiServers.first(where: { $0.node == old }) else {
      return false
    }
    let name = nodes[index].name
    let isLocal = keepsLocalMember(like)
    if members.contains(where: { $0.node == old }), !members.contains(where: { $0.node == index }) {
      addMember(named: memberName(besides: name), like: model, on: index, nil)
    }

    var endpoints = apiServers.first { $0.node == old }?.servers.endpoints ?? []
    if isLocal {
      let own = members.firstIndex { $0.node == index }
      endpoints = [EtcdEndpoint(text: Located("", nodes[old].span), member: own)]
    }
    apiServers.append(
      APIServer(
        name: name, node: index, invocation: like.invocation, servers: like.servers.with(endpoints))
    )
    func joined(_ electors: [ControllerInstance]) -> [ControllerInstance] {
      guard let first = electors.first(where: { $0.node == old }) ?? electors.first else {
        return []
      }
      return electors + [
        ControllerInstance(
          name: name, node: index, invocation: first.invocation, path: first.path,
          remoteAPIServer: first.remoteAPIServer)
      ]
    }
    controllerManagers = joined(controllerManagers)
    schedulers = joined(schedulers)
    addedInvocations += (controllerManagers + schedulers).filter { $0.node == index }.map(
      \.invocation)
    let server = apiServers.count - 1
    balancers = balancers.map { $0.also(leadingTo: server) }
    for balancer in model.balancers where balancers[balancer].node == old {
      addBalancer(named: balancerName(besides: name), like: balancer, on: index, nil)
    }
    return true
  }

  /// Returns a name for the load balancer on a new node in the style of the others, or else the node's.
  private func balancerName(besides node: String) -> String {
    let hosted = balancers.filter { $0.node != nil }
    let haveOwnNames = hosted.allSatisfy { balancer in
      !balancer.isUnnamed && balancer.node.map { nodes[$0].name } != balancer.name
    }
    guard cluster.listsBalancerOfEachNode, haveOwnNames else { return node }

    let taken = balancers.map(\.name) + nodes.map(\.name) + cluster.stated.workerNames
    return NameGenerator.host(after: hosted.map(\.name), isTaken: taken.contains) ?? node
  }

  /// Returns a name for a stacked member in the style of the others: its node's name, or a number.
  private func memberName(besides node: String) -> String {
    let isLikeNodes = members.allSatisfy { member in
      member.node.map { nodes[$0].name == member.name } ?? false
    }
    return isLikeNodes
      ? node
      : NameGenerator.next(after: members.map(\.name), isTaken: cluster.stated.workerNames.contains)
        ?? node
  }
}
