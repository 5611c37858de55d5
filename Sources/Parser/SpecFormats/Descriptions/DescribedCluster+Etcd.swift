internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Decides where the etcd members run.
extension DescribedCluster {
  /// Returns the listed members that are really witnesses, and removes a list that has no others. With
  /// stacked etcd, a machine that has only the etcd role is an additional member, not the only one.
  mutating func takeEtcdOnlyMachines() -> [MachineRow] {
    guard topology?.value == .stacked, let members = lists[.members], let nodes = lists[.nodes]
    else { return [] }

    // Members that are counted only in sites without a node cannot be the stacked ones.
    let areInOtherSites = members.machines.allSatisfy { member in
      nodes.machines.allSatisfy { $0.domains.differ(from: member.domains) }
    }
    if areInOtherSites, !members.namesMachines, !nodes.machines.isEmpty {
      lists[.members] = nil
      return members.machines
    }

    // Otherwise this applies only to one list with roles: `nodes: [{role: master}, {role: etcd}]`.
    let areInSameList = members.span == nodes.span
    guard areInSameList else { return [] }

    let separateMachines = members.machines.filter { member in
      member.label != nil && nodes.machines.firstIndex(ofSame: member) == nil
    }
    if separateMachines.count == members.machines.count { lists[.members] = nil }
    return separateMachines
  }

  /// Completes the list of etcd members with the witnesses (extra members that break ties), and
  /// with the `learner: true` or `etcd: false` of each node. Stacked etcd normally has no such
  /// list, so one is built if needed. If a member count is ambiguous, the list is left as it is.
  mutating func settleMembers(witnesses: [MachineRow]) {
    let nodes = lists[.nodes]?.machines ?? []
    let isStacked = topology?.value == .stacked
    areMembersOnNodes = isStacked && lists[.members] == nil

    let areMembersNamed = lists[.members]?.namesMachines == true
    if !areMembersNamed {
      // These are the exceptions to one voting member on each node.
      let hasExceptions =
        !witnesses.isEmpty || nodes.contains { $0.isLearner != nil || $0.lacksEtcd != nil }
      if isStacked, hasExceptions, let nodeList = lists[.nodes] {
        guard let members = stackedMembers(on: nodeList, witnessCount: witnesses.count) else {
          return
        }
        lists[.members] = members
      } else {
        // Without failure domains, nothing shows whether a number of members includes the witness.
        let areCountedByDomain = lists[.members]?.coversOneDomain == true
        guard areCountedByDomain, !witnesses.contains(where: \.domains.isEmpty) else { return }
      }
    }

    guard var members = lists[.members]?.machines else { return }
    applyEtcdFields(of: nodes, to: &members)
    addWitnesses(witnesses, to: &members, besides: nodes)
    lists[.members]?.machines = members
  }

  /// Returns one member for each node that runs etcd, or `nil` if a stated number of members disagrees.
  private func stackedMembers(on nodes: Description.MachineList, witnessCount: Int)
    -> Description.MachineList?
  {
    var members: [MachineRow] = []
    for (index, node) in nodes.machines.enumerated() where node.lacksEtcd == nil {
      members.append(MachineRow(name: node.label, node: index, span: node.span))
    }

    if let counted = lists[.members]?.machines, !members.isEmpty {
      // The stated number may or may not include the witnesses.
      let surplus = counted.count - members.count
      guard surplus == 0 || surplus == witnessCount else { return nil }
      // Keep the location of that number, so that it is not reported as unread.
      members[0].evidence = counted.flatMap(\.evidence)
    }
    return .init(role: .members, key: nodes.key, span: nodes.span, machines: members)
  }

  /// Passes a node's `learner: true` to its member. If it has no member, its `etcd: false` counts as read.
  private mutating func applyEtcdFields(of nodes: [MachineRow], to members: inout [MachineRow]) {
    for (nodeIndex, node) in nodes.enumerated() {
      if let memberIndex = members.firstIndex(where: { $0.node == nodeIndex }) {
        members[memberIndex].isLearner = members[memberIndex].isLearner ?? node.isLearner
      } else if let span = node.lacksEtcd {
        lists[.nodes]?.machines[nodeIndex].evidence.append(span)
      }
    }
  }

  /// Adds each witness that is not a control-plane node, or merges it with the member that it repeats.
  private mutating func addWitnesses(
    _ witnesses: [MachineRow], to members: inout [MachineRow], besides nodes: [MachineRow]
  ) {
    for (index, var witness) in witnesses.enumerated()
    where nodes.firstIndex(ofSame: witness) == nil {
      if let memberIndex = members.firstIndex(ofSame: witness) {
        // Only the entry in the list of members is edited if the machine is removed.
        witness.origins = []
        members[memberIndex].absorb(witness)
      } else {
        if witness.label == nil {
          // A generated name is not in the file, so its span is empty.
          let start = Int(witness.span.start)
          witness.name = Located("witness-\(index + 1)", Span(witness.span.file, start, start))
        }
        members.append(witness)
      }

      // With a member on its own machine, etcd is neither stacked nor external.
      if topology?.value == .stacked { topology = nil }
    }
  }

  /// Checks a stated etcd topology against the machines, or infers one from them.
  mutating func settleTopology(witnesses: [MachineRow]) {
    // `etcd_nodes: 0` says that etcd has no machines of its own, so it runs on the control-plane nodes.
    // An empty list proves nothing if retired machines may have been left out of it.
    if let list = lists[.members], list.machines.isEmpty, uncounted.isEmpty,
      topology?.value != .external
    {
      lists[.members] = nil
      topology = topology ?? Located(.stacked, list.span)
    }

    if let topology {
      if topology.value == .stacked { checkMembersFitOnNodes(witnessCount: witnesses.count) }
    } else if let members = lists[.members] {
      inferTopology(from: members)
    } else {
      inferTopologyFromEndpoints()
    }
  }

  private mutating func checkMembersFitOnNodes(witnessCount: Int) {
    guard let members = lists[.members], let nodes = lists[.nodes],
      members.machines.count > nodes.machines.count + witnessCount
    else { return }

    problems.append(
      InputProblem(
        "\(members.machines.count) stacked etcd members do not fit on "
          + Words.counted(nodes.machines.count, "control-plane node"), members.span,
        related: [.init("the nodes are defined here", nodes.span)]))
  }

  /// Infers stacked etcd if every member is on a control-plane node, and external etcd if none is. Members
  /// that are only counted are stacked if the API servers reach them on a loopback address.
  private mutating func inferTopology(from members: Description.MachineList) {
    let nodes = lists[.nodes]?.machines ?? []
    let countOnNodes = members.machines.count { nodes.firstIndex(ofSame: $0) != nil }
    if countOnNodes == members.machines.count {
      topology = Located(.stacked, members.span)
    } else if countOnNodes == 0 {
      let isCountOfNodes = !members.namesMachines && members.machines.count == nodes.count
      let usesLoopback =
        !etcdEndpoints.isEmpty
        && etcdEndpoints.allSatisfy { EndpointURL.parse($0.value)?.isLoopback == true }
      assume(isCountOfNodes && usesLoopback ? .stacked : .external, at: members.span)
    }
  }

  private var etcdEndpoints: [Located<String>] {
    settings.filter { $0.flag.name == "etcd-servers" }.flatMap { $0.flag.list(in: nil) ?? [] }
  }

  /// Assumes stacked etcd, unless `--etcd-servers` lists remote hosts and none is a control-plane node.
  private mutating func inferTopologyFromEndpoints() {
    // A spec's `datastore` replaces etcd.
    guard let nodes = lists[.nodes], description.spec["datastore"] == nil,
      description.datastore == nil
    else { return }

    let remoteEndpoints = etcdEndpoints.filter { EndpointURL.parse($0.value)?.isLoopback == false }
    let listsNode = remoteEndpoints.contains { endpoint in
      nodes.machines.firstIndex(ofSame: MachineRow(address: endpoint, span: endpoint.span)) != nil
    }
    let isExternal = !remoteEndpoints.isEmpty && !listsNode
    assume(isExternal ? .external : .stacked, at: nodes.span)
  }

  /// Sets the topology, and records it as a guess unless one list gives each machine its role.
  private mutating func assume(_ value: EtcdCluster.Topology, at span: Span) {
    topology = Located(value, span)

    let areInSameList = lists[.members]?.span == lists[.nodes]?.span
    guard !areInSameList else { return }
    guesses.append(Located(.etcdTopology(value), span))
  }
}
