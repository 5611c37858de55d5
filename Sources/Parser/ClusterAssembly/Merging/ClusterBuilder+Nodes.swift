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
      nodes[index].isNameInferred = !stated.contains(nodes[index].name)
      nodes[index].isUnnamed =
        machines.records[index].fact.map { $0.hasPlaceholderName && $0.group == nil } == true
        && !nodes[index].hasAddress
    }
    return nodes
  }

  /// Fills the table of machines: first from what the documents state, and then by guessing.
  mutating func gatherNodes() {
    machines = MachineTable(documents)
    machines.guesses.choices = choices
    machines.references = MachineReferences(in: documents)
    distributeListedDomains()
    machines.pairUnmatchedMachines(of: documents)
    if nodesStatedAt != nil, machines.records.first?.naming == .placeholder {
      for hosts in listsOfNodeHosts { machines.nameCountedNodes(after: hosts) }
    }
    conflicts += machines.conflicts
    placeByGroups()
  }

  /// Hands out again the failure domains that a description pairs with its nodes by their order, so that
  /// other merges try other orders. A first merge keeps them as they are.
  private mutating func distributeListedDomains() {
    let lists = documents.flatMap(\.part.stated.guesses).filter(\.value.isPairing).map(\.span)
    for list in lists {
      let domains = nodes.map(\.domains)
      let levels = Set(domains.joined().filter { list.overlaps($0.span) }.map(\.level))
      let listed = domains.map { $0.filter { levels.contains($0.level) } }
      let owners = nodes.indices.filter { !listed[$0].isEmpty }
      let places = owners.map { Guesses.Item(index: $0, name: "", traits: listed[$0].traits) }

      let items = owners.map { machines.item($0, ignoring: levels) }
      let chosen = machines.guesses.choosePartners(for: items, among: places)
      for (node, place) in zip(owners, chosen) where node != place.index {
        let stated = domains[node].filter { !levels.contains($0.level) }
        machines.setDomains(stated + listed[place.index], of: node)
      }
    }
  }

  /// Adds the failure domains that only Terraform knows, or else reports that they were not evaluated.
  mutating func adoptProvisionedPlacement() {
    let provisioners = documents.flatMap(\.provisioners).uniqued(by: \.document.part.anchor)
    for provisioner in provisioners {
      if machines.adoptPlacement(from: provisioner) {
        placementFiles.append(provisioner.document.file)
      }
    }

    if nodes.allSatisfy({ $0.domains.isEmpty }) {
      missingFacts += provisioners.flatMap(\.unreadPlacement)
    }
  }

  /// The lists that should each name every node: the backends and, for stacked etcd, its members and endpoints.
  private var listsOfNodeHosts: [[Located<String>]] {
    let backends = documents.flatMap(\.part.balancers).flatMap { $0.backends?.value ?? [] }
    let backendHosts = backends.map { Located($0.host, $0.text.span) }
    guard documents.firstResult(\.part.topology)?.value == .stacked else { return [backendHosts] }

    let endpoints = documents.flatMap(\.part.flagSets).flatMap {
      $0.flag("etcd-servers")?.list(in: nil) ?? []
    }
    return [
      backendHosts, documents.flatMap(\.part.members).compactMap(\.name),
      endpoints.map { $0.map(HostName.addressKey) },
    ]
  }

  /// Records a conflict if complete lists of control-plane nodes disagree. Linked documents of one
  /// tool form a single list.
  mutating func noteNodeConflicts() {
    guard documents.count(where: { $0.part.nodesStatedAt != nil }) > 1 else { return }
    let stating = nodeStatements()
    guard let first = stating.first else { return }
    func members(_ facts: [NodeFact]) -> Set<Int> {
      machines.indices(of: facts.filter { !$0.runsOnlyEtcd })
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
