internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Decides where the etcd members run.
extension DescribedCluster {
  /// With stacked etcd, a machine that has only the etcd role is a witness, not the only member.
  mutating func takeEtcdOnlyMachines() -> [MachineRow] {
    guard topology?.value == .stacked, let members = lists[.members], let nodes = lists[.nodes],
      members.span == nodes.span,
      members.machines.allSatisfy({
        $0.label != nil && nodes.machines.firstIndex(ofSame: $0) == nil
      })
    else { return [] }
    lists[.members] = nil
    return members.machines
  }

  /// Adds the witnesses, and applies what control-plane nodes say about their own members.
  mutating func settleMembers(witnesses: [MachineRow]) {
    let nodes = lists[.nodes]?.machines ?? []
    let isStacked = topology?.value == .stacked
    let hasExceptions =
      !witnesses.isEmpty || nodes.contains { $0.isLearner != nil || $0.lacksEtcd != nil }
    areMembersOnNodes = isStacked && lists[.members] == nil
    if isStacked, hasExceptions, let list = lists[.nodes],
      lists[.members]?.machines.first?.label == nil
    {
      var members = nodes.indices.filter { nodes[$0].lacksEtcd == nil }.map {
        MachineRow(name: nodes[$0].label, node: $0, span: nodes[$0].span)
      }
      // A number of members may include the witnesses. Any other number leaves the exceptions unread.
      if let counted = lists[.members]?.machines, !members.isEmpty {
        guard [0, witnesses.count].contains(counted.count - members.count) else { return }
        members[0].evidence = counted.flatMap(\.evidence)
      }
      lists[.members] = .init(role: .members, key: list.key, span: list.span, machines: members)
    } else if lists[.members]?.machines.first?.label == nil,
      witnesses.contains(where: \.domains.isEmpty) || lists[.members]?.coversOneDomain != true
    {
      // Nothing shows whether a number of external members includes the witness.
      return
    }
    guard var members = lists[.members]?.machines else { return }
    for (index, node) in nodes.enumerated() {
      if let own = members.firstIndex(where: { $0.node == index }) {
        members[own].isLearner = members[own].isLearner ?? node.isLearner
      } else if let span = node.lacksEtcd {
        lists[.nodes]?.machines[index].evidence.append(span)
      }
    }
    for (index, var witness) in witnesses.enumerated()
    where nodes.firstIndex(ofSame: witness) == nil {
      if let known = members.firstIndex(ofSame: witness) {
        witness.origins = []
        members[known].absorb(witness)
      } else {
        let start = Int(witness.span.start)
        if witness.label == nil {
          witness.name = Located("witness-\(index + 1)", Span(witness.span.file, start, start))
        }
        members.append(witness)
      }
      if isStacked { topology = nil }
    }
    lists[.members]?.machines = members
  }

  mutating func settleTopology(witnesses: [MachineRow]) {
    // `etcd_nodes: 0` counts the dedicated machines, so etcd runs on the control-plane nodes.
    if let list = lists[.members], list.machines.isEmpty, uncounted.isEmpty,
      topology?.value != .external
    {
      lists[.members] = nil
      topology = topology ?? Located(.stacked, list.span)
    }
    let (nodes, members) = (lists[.nodes]?.machines ?? [], lists[.members]?.machines ?? [])
    let shared = members.count { nodes.firstIndex(ofSame: $0) != nil }
    if let topology {
      guard topology.value == .stacked, let list = lists[.members], let known = lists[.nodes],
        members.count > nodes.count + witnesses.count
      else { return }
      return problems.append(
        InputProblem(
          "\(members.count) stacked etcd members do not fit on "
            + Words.counted(nodes.count, "control-plane node"), list.span,
          related: [.init("the nodes are defined here", known.span)]))
    }
    guard let list = lists[.members] else {
      guard let span = lists[.nodes]?.span, description.spec["datastore"] == nil else {
        return
      }
      // Endpoints on other machines show that etcd is external.
      let hosts = settings.filter { $0.flag.name == "etcd-servers" }
        .flatMap { $0.flag.list(in: nil) ?? [] }
        .filter { EndpointURL.parse($0.value)?.isLoopback == false }
      let isExternal =
        !hosts.isEmpty
        && !hosts.contains { nodes.firstIndex(ofSame: .init(address: $0, span: $0.span)) != nil }
      return assume(isExternal ? .external : .stacked, at: span)
    }
    if shared == members.count {
      topology = Located(.stacked, list.span)
    } else if shared == 0 {
      assume(.external, at: list.span)
    }
  }

  private mutating func assume(_ value: EtcdCluster.Topology, at span: Span) {
    topology = Located(value, span)
    // One list with roles leaves no doubt.
    guard lists[.members]?.span != lists[.nodes]?.span else { return }
    guesses.append(Located(.etcdTopology(value), span))
  }
}
