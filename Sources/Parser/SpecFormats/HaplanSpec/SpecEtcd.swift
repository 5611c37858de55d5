internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension ClusterSpecReader {
  /// Reads the `etcd` key, whose value is a topology name or a mapping.
  mutating func readEtcd(_ node: DataNode, key: DataNode) {
    part.etcdAnchor = key.span
    if node.kind == .scalar {
      guard let topology = EtcdCluster.Topology(rawValue: node.text) else { return }
      part.topology = Located(topology, node.valueSpan)
      if topology == .stacked { part.memberList = .onEachNode }
      return
    }
    guard node.kind == .mapping else { return }

    part.topology = node.choice("topology")
    let (members, statedAt) = readMembers(node, etcdName: "etcd", topology: part.topology?.value)
    part.members = members
    if let statedAt {
      part.memberList = .complete(statedAt)
    } else {
      // Without a list or count, stacked etcd has one member per node. Any other has an unknown
      // number.
      part.memberList = part.topology?.value == .stacked ? .onEachNode : .partial
    }

    readFlags(of: node, component: .etcd, machines: .all)
    for item in node["overrides"]?.children ?? [] { readOverride(item) }
    checkUnique(part.overrides.map { Located($0.name, $0.span) }, "etcd override")
  }

  /// Reads one item of `overrides`: a separate etcd cluster for some resources, such as events.
  private mutating func readOverride(_ item: DataNode) {
    guard let name = item.located("name") else { return }
    var fact = OverrideFact(name: name.value, span: name.span)
    fact.resources = item["resources"]?.texts ?? []
    fact.topology = item.choice("topology")
    let (members, statedAt) = readMembers(
      item, etcdName: name.value, topology: fact.topology?.value)
    fact.members = members
    if let statedAt { fact.memberList = .complete(statedAt) }
    part.overrides.append(fact)
  }

  /// Reads members given as a list, a count or counts per zone. `statedAt` is `nil` if there is
  /// none of these. `etcdName` is `etcd` or the name of an override, for use in messages.
  private mutating func readMembers(
    _ node: DataNode, etcdName: String, topology: EtcdCluster.Topology?
  ) -> (members: [MemberFact], statedAt: Span?) {
    let key = etcdName == "etcd" ? "etcd" : "etcd override \(etcdName)"
    if let list = node.entry("members"), list.value.kind == .sequence {
      var members: [MemberFact] = []
      for item in list.value.items.prefix(ClusterSchema.maxListCount) {
        if let member = readMember(item, topology: topology) { members.append(member) }
      }
      members = members.distinguishedByPort

      checkCountsMatchList(in: node, key, beside: ("members", members.count, list.key.span))
      checkExternalNames(members, topology: topology)
      if topology == .stacked { checkStackedMemberCount(members.count, list.key.span) }
      return (members, list.key.span)
    }

    guard let (slots, statedAt) = expandCount(in: node, section: key) else { return ([], nil) }
    if topology == .stacked { checkStackedMemberCount(slots.count, statedAt) }
    let members = slots.map { slot in
      var fact = MemberFact(span: slot.span)
      fact.domains = slot.domains
      return fact
    }
    return (members, statedAt)
  }

  /// Reads one item of `members`: a name, an address, a URL or a mapping.
  private mutating func readMember(
    _ item: DataNode, topology: EtcdCluster.Topology?
  ) -> MemberFact? {
    guard item.kind == .mapping else {
      return item.located.map { HostReference($0).member }
    }

    let name = item.located("name")
    var fact = MemberFact(name: name, at: name?.span ?? item.span)
    fact.clientURLs = item["clientURL"]?.oneOrMore ?? []
    fact.peerURLs = item["peerURL"]?.oneOrMore ?? []

    // `address` is a shorthand, so it does not override an explicit name or URL.
    if let address = item.located("address").map(HostReference.init) {
      fact.name = fact.name ?? address.name
      if address.isPeerURL, fact.peerURLs.isEmpty { fact.peerURLs = [address.text] }
      if !address.isPeerURL, fact.clientURLs.isEmpty { fact.clientURLs = [address.text] }
    }

    fact.node = item.located("node")
    fact.isLearner = item["learner"]?.bool() ?? false
    fact.isStarted = item["started"]?.bool() ?? true
    // Flags belong to a machine. Without `node`, the member's name is also that of its machine.
    if let machine = fact.node ?? fact.name {
      readFlags(of: item, component: .etcd, machines: .named(machine.value))
    }
    fact.domains = readDomains(item["domains"])

    if topology == .stacked, let node = fact.node { checkStackedMemberNode(node) }
    return fact
  }

  /// Reports the `node` of a stacked member if it is not among the known control-plane nodes.
  private func checkStackedMemberNode(_ node: Located<String>) {
    let isListed = part.nodes.contains { $0.name == node.value }
    if isListed || part.nodes.isEmpty { return }
    facts.report(
      "the stacked member is on node `\(node.value)`, which is not listed in controlPlane",
      node.span)
  }

  /// Reports more stacked members than control-plane nodes.
  private mutating func checkStackedMemberCount(_ count: Int, _ span: Span) {
    guard let nodesSpan = part.nodesStatedAt, count > part.nodes.count else { return }
    let nodes = Words.counted(part.nodes.count, "control-plane node")
    facts.report(
      "\(count) stacked etcd members do not fit on \(nodes)", span,
      related: [.init("the nodes are defined here", nodesSpan)])
  }

  /// Reports an external member that is named like a control-plane node, because its machine is
  /// ambiguous.
  private mutating func checkExternalNames(
    _ members: [MemberFact], topology: EtcdCluster.Topology?
  ) {
    guard topology == .external else { return }
    for member in members where member.node == nil {
      guard let name = member.name, let node = part.nodes.first(where: { $0.name == name.value })
      else { continue }
      facts.report(
        "external etcd member `\(name.value)` has the same name as a control-plane node; "
          + "set `node` to the machine it runs on", name.span,
        related: [.init("the node is defined here", node.span)])
    }
  }
}
