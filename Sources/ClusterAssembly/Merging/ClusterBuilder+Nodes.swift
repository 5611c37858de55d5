internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// The nodes, with marks on those that the input does not name.
  var nodesMarkingUnnamed: [Node] {
    // kind derives the names of its containers in the same way as haplan.
    if documents.indices.contains(where: { documents[$0].part.format == .kind }) { return nodes }
    // Only a running cluster can show that a node is named after its address.
    var stated = Set<String>(minimumCapacity: nodes.count)
    for document in documents {
      for fact in document.part.nodes
      where !fact.hasGeneratedName && !fact.hasPlaceholderName
        && (document.part.isLive || IPAddress.parse(fact.name) == nil)
      {
        stated.insert(fact.name)
      }
    }
    var nodes = nodes
    for index in nodes.indices {
      let name = nodes[index].name
      nodes[index].isNameInferred = !stated.contains(name)
      nodes[index].isUnnamed =
        nodes[index].address == nil && nodes[index].otherAddresses.isEmpty
        && nodeFacts[name].map { $0.hasPlaceholderName && $0.group == nil } == true
        && IPAddress.parse(name) == nil
    }
    return nodes
  }

  /// Collects the control-plane nodes: first those that documents list, then the machines whose own
  /// files run control-plane components.
  mutating func gatherNodes() {
    var gatherer = NodeGatherer()
    // The node names in whole-cluster documents take precedence.
    let unnamed = unnamedNodes
    for document in documents where document.part.isWhole && unnamed.isEmpty {
      gatherer.add(document)
    }
    for document in documents where !document.part.isWhole { gatherer.add(document) }
    gatherer.resolveFailureDomains()
    let machines = DiscoveredMachine.all(in: documents) + unnamed
    gatherer.completeListSpan = nodesStatedAt
    // Match by name or address first, so that other machines cannot take these nodes.
    if !machines.isEmpty {
      let known = machines.filter(gatherer.hasMatchingNode)
      let others = machines.filter { !gatherer.hasMatchingNode($0) }
      let (stated, told) = (others.filter(\.isStated), others.filter { !$0.isStated })
      for machine in known + stated + told { gatherer.add(machine) }
    }
    nodes = gatherer.nodes
    missingFacts += gatherer.missingFacts
    nodeFacts = gatherer.facts
    addEtcdMachines(machines, documents.flatMap { $0.part.etcdHosts })
    machineNames = gatherer.machineNames
    conflicts += gatherer.conflicts
    placeByGroups()
  }

  /// The nodes that whole-cluster documents give only by address, if another document lists all
  /// nodes by name, or the other way around. They are matched to that list later.
  private var unnamedNodes: [DiscoveredMachine] {
    let lists = documents.filter { !$0.part.isWhole && $0.part.nodesStatedAt != nil }
    if lists.isEmpty { return [] }
    let own = documents.filter(\.part.isWhole).flatMap(\.part.nodes)
    let listed = lists.flatMap(\.part.nodes)
    let lackNames =
      own.allSatisfy { $0.name == $0.address?.value } && listed.allSatisfy(\.addresses.isEmpty)
    let lackAddresses =
      own.allSatisfy(\.addresses.isEmpty) && listed.allSatisfy { IPAddress.parse($0.name) != nil }
      && !documents.contains { $0.part.isWhole && $0.part.nodesStatedAt != nil }
    guard lackNames || lackAddresses else { return [] }
    return own.map { node in
      var machine = DiscoveredMachine(name: node.name)
      machine.controlPlane = node.span
      machine.fact = node
      return machine
    }
  }

  /// Adds the machines that run only etcd, under their declared names if they have any.
  private mutating func addEtcdMachines(_ machines: [DiscoveredMachine], _ known: [NodeFact]) {
    let ownMachines = machines.filter { $0.controlPlane == nil && $0.etcd != nil }
    if ownMachines.isEmpty { return }
    var hosts = hosts()
    let first = nodes.count
    for machine in ownMachines {
      let words = [machine.name] + machine.hints.map(\.value)
      // Two etcd machines with the same address are distinct, and one has a copy of the other's
      // config.
      guard words.allSatisfy({ hosts[$0].map { $0 >= first } ?? true }), let span = machine.etcd
      else { continue }
      let fact = known.first { fact in
        words.contains(fact.name) || fact.addresses.contains { words.contains($0.value) }
      }
      let name = fact?.name ?? machine.name
      if name != machine.name { machineNames[machine.name] = name }
      let addresses = (fact?.addresses ?? []) + machine.hints.filter { $0.value != machine.name }
      nodes.append(
        Node(
          name: name, address: addresses.first, otherAddresses: Array(addresses.dropFirst()),
          domains: fact?.domains ?? [], isControlPlane: false, span: fact?.span ?? span))
      if let fact = machine.fact { nodeFacts[name] = fact }
      for word in words + addresses.map(\.value) + [name] { hosts.add(word, at: nodes.count - 1) }
    }
  }

  /// Records a conflict if complete lists of control-plane nodes disagree. Linked documents of one
  /// tool form a single list.
  mutating func noteNodeConflicts() {
    guard documents.count(where: { $0.part.nodesStatedAt != nil }) > 1 else { return }
    let stating = nodeStatements()
    guard let first = stating.first else { return }
    let hosts = hosts()
    func members(_ facts: [NodeFact]) -> Set<Int> {
      Set(
        facts.filter { !$0.runsOnlyEtcd }.compactMap {
          hosts[$0.name] ?? $0.addresses.firstResult { hosts[$0.value] }
        })
    }
    let indices = members(first.facts)
    for other in stating.dropFirst() {
      let others = members(other.facts)
      guard others != indices else { continue }
      conflicts.append(
        Conflict(
          fact: "control-plane nodes", first: Located(first.facts.map(\.name), first.span),
          second: Located(other.facts.map(\.name), other.span),
          onlyHere: others.subtracting(indices).sorted().map { nodes[$0].name },
          onlyThere: indices.subtracting(others).sorted().map { nodes[$0].name }))
    }
  }

  private func nodeStatements() -> [(facts: [NodeFact], span: Span)] {
    var statements: [(facts: [NodeFact], span: Span)] = []
    var tied: [FormatName: Int] = [:]
    for document in documents {
      guard let span = document.part.nodesStatedAt else { continue }
      let isTied = !document.part.identities.isEmpty || !document.part.refersTo.isEmpty
      if isTied, let index = tied[document.part.format] {
        statements[index].facts += document.part.nodes
        continue
      }
      if isTied { tied[document.part.format] = statements.count }
      statements.append((document.part.nodes, span))
    }
    return statements
  }
}
