internal import ClusterModel
internal import Syntax

/// Fills the table with what the documents state: a shared name or a shared address is one machine.
extension MachineTable {
  /// Collects the machines that documents list, and then those whose own files are in the input.
  init(_ documents: [Document]) {
    self.init()
    balancerHosts = BalancerHosts(documents)

    // The first list gives a machine its name, so whole-cluster documents go first.
    let yields = documents.wholesYieldToNodeList
    for isWhole in [!yields, yields] {
      for (number, document) in documents.enumerated() where document.part.isWhole == isWhole {
        addNodes(of: document, at: number, isPartial: yields && isWhole, among: documents)
      }
    }
    resolveFailureDomains()

    let found = DiscoveredMachine.all(in: documents)
    guard !found.isEmpty else { return }

    // Listed machines go first, so that a copied config cannot take their place.
    let ranks = found.map { discovered -> Int in
      if machine(matching: discovered) != nil { return 0 }
      guard discovered.controlPlane != nil else { return 3 }
      return discovered.isStated ? 1 : 2
    }
    let etcdHosts = documents.flatMap(\.part.etcdHosts)
    for index in found.indices.sorted(by: { ranks[$0] < ranks[$1] }) {
      add(found[index], etcdHosts: etcdHosts)
    }
  }

  // MARK: Lists

  /// Adds a document's nodes. With `isPartial`, the document is not treated as a complete list.
  private mutating func addNodes(
    of document: Document, at number: Int, isPartial: Bool, among documents: [Document]
  ) {
    let facts = document.part.nodes
    let isComplete = document.part.nodesStatedAt != nil && !isPartial
    let isFirstList = nodes.isEmpty
    for fact in facts where !fact.name.isEmpty {
      let known: Int? =
        if isFirstList {
          self[fact.name].flatMap { nodes[$0].name == fact.name ? $0 : nil }
        } else {
          machine(matching: fact, listedAt: number, among: documents)
        }
      let index = known ?? add(listed: fact, in: document, isControlPlane: true)
      if known != nil { merge(fact, into: index, precedence: document.part.precedence) }

      records[index].documents.append(number)
      if isComplete { records[index].isListed = true }
      if !isComplete, !document.part.isLive, !fact.hasPlaceholderName {
        records[index].hasOwnFiles = true
      }
    }
  }

  /// Returns the machine that another document lists under a node's name or address.
  private func machine(matching fact: NodeFact, listedAt number: Int, among documents: [Document])
    -> Int?
  {
    // The nodes of one document are distinct.
    if let named = self[fact.name],
      nodes[named].name == fact.name || !records[named].documents.contains(number)
    {
      return named
    }

    let part = documents[number].part
    return fact.addresses.compactMap { machine(identifiedBy: $0.value) }.first { index in
      guard !records[index].documents.contains(number),
        !part.nodes.contains(where: { $0.name == nodes[index].name })
      else { return false }

      // Two configs with different node names are for two machines, so one address was copied.
      let hasOtherNodeName =
        part.format.has(.namesOwnNode) && IPAddress.parse(fact.name) == nil && hasHostName(index)
        && records[index].documents.contains { documents[$0].part.format == part.format }
      return !hasOtherNodeName
    }
  }

  @discardableResult
  mutating func add(listed fact: NodeFact, in document: Document, isControlPlane: Bool) -> Int {
    let node = Node(
      name: fact.name, address: fact.address, otherAddresses: fact.otherAddresses,
      domains: fact.domains, isControlPlane: isControlPlane, span: fact.span)
    var record = Record(
      naming: document.naming(of: fact), fact: fact, precedence: document.part.precedence)
    record.hasOnlySSHAddress =
      document.part.format == .ansibleInventory && fact.addresses.count == 1
    return add(node, record)
  }

  private mutating func merge(_ fact: NodeFact, into index: Int, precedence: Precedence) {
    records[index].laterDomains += fact.domains.map {
      RankedValue(value: $0, precedence: precedence)
    }
    addHosts(fact.addresses + [Located(fact.name, fact.span)], to: index)
    addAlias(fact.name, of: index)
    mergeFact(fact, into: index)
  }

  /// Merges a node's facts. The first value wins, and a component runs only if every document lists it.
  mutating func mergeFact(_ fact: NodeFact?, into index: Int) {
    guard let fact else { return }

    var known = records[index].fact ?? fact
    known.group = known.group ?? fact.group
    known.components.formIntersection(fact.components)
    known.endpointPolicy = known.endpointPolicy ?? fact.endpointPolicy
    records[index].fact = known
  }

  /// Resolves the failure domains of the machines that several documents describe.
  mutating func resolveFailureDomains() {
    for index in nodes.indices where !records[index].laterDomains.isEmpty {
      let own = nodes[index].domains.map {
        RankedValue(value: $0, precedence: records[index].precedence)
      }
      let all = own + records[index].laterDomains
      records[index].laterDomains = []

      let domains = all.map(\.value.level).uniqued.compactMap { level in
        resolveDomain(all.filter { $0.value.level == level }, "\(level) of \(nodes[index].name)")
      }
      setDomains(domains, of: index)
    }
  }

  private mutating func resolveDomain(_ stated: [RankedValue<FailureDomain>], _ fact: String)
    -> FailureDomain?
  {
    let (domain, differing) = stated.resolvedValue { Set($0.names) == Set($1.names) }
    if let differing {
      let texts = [differing.0, differing.1].map {
        Located($0.names.joined(separator: ", "), $0.span)
      }
      conflicts.append(Conflict(fact: fact, first: texts[0], second: texts[1], changesCount: false))
    }
    return domain
  }

  // MARK: Files

  /// Returns the machine that has the name or an address of a machine's files.
  func machine(matching found: DiscoveredMachine) -> Int? {
    if let named = self[found.name], nodes[named].name == found.name { return named }

    // Two machines that run the same component are distinct, even if one has a copy of the other's config.
    return found.hosts.compactMap(machine(identifiedBy:)).first {
      records[$0].roles.isDisjoint(with: found.roles)
    }
  }

  /// Adds a machine's files to that machine. A new machine is added if it runs etcd or the control plane.
  private mutating func add(_ found: DiscoveredMachine, etcdHosts: [NodeFact]) {
    guard let index = machine(matching: found) ?? addNew(found, etcdHosts: etcdHosts) else {
      return balancerMachines.add(found.otherAddresses.map(\.value), of: found.name)
    }

    addAlias(found.name, of: index)
    addHosts(found.hints, to: index)
    let unclaimed = found.otherAddresses.filter {
      self[$0.value] == nil && identifiesMachine($0.value)
        && !nodes[index].isInSameSubnet(of: $0.value)
    }
    addHosts(unclaimed, to: index, asPrimary: false)
    addDomains(found.fact?.domains ?? [], to: index)
    mergeFact(found.fact, into: index)
    records[index].documents += found.documents
    records[index].roles.formUnion(found.roles)
    records[index].hasOwnFiles = true
  }

  private mutating func addNew(_ found: DiscoveredMachine, etcdHosts: [NodeFact]) -> Int? {
    if let span = found.controlPlane {
      let node = Node(name: found.name, address: nil, domains: [], isControlPlane: true, span: span)
      return add(node, Record(naming: found.naming))
    }

    // If a node already has an etcd config, another one with its address is a copy, not another machine.
    let isCopy = found.hosts.compactMap(machine(identifiedBy:)).contains {
      nodes[$0].isControlPlane
    }
    guard let span = found.etcd, !isCopy else { return nil }

    let listed = found.hosts.firstResult { host in
      etcdHosts.first { HostTable($0.hosts).contains(host) && self[$0.name] == nil }
    }
    let node = Node(
      name: listed?.name ?? found.name, address: listed?.address,
      otherAddresses: listed?.otherAddresses ?? [], domains: listed?.domains ?? [],
      isControlPlane: false, span: listed?.span ?? span)
    return add(node, Record(naming: listed == nil ? found.naming : .label))
  }

  /// Returns the machine of an external etcd member, and adds it if it is new. `listed` is an inventory's
  /// entry for it.
  mutating func etcdMachine(named name: String, listed: NodeFact?, at span: Span) -> Int {
    if let index = nodes.firstIndex(where: { $0.name == name }) { return index }

    let node = Node(
      name: name, address: listed?.address, otherAddresses: listed?.otherAddresses ?? [],
      domains: listed?.domains ?? [], isControlPlane: false, span: listed?.span ?? span)
    return add(node, Record(naming: .label))
  }
}

extension Document {
  /// Returns the origin of the name under which the document lists a machine.
  func naming(of fact: NodeFact) -> MachineTable.Naming {
    if fact.hasPlaceholderName || fact.hasGeneratedName { return .placeholder }

    // Without `ansible_host`, Ansible connects to the host's name.
    let isConnectedTo = part.format == .ansibleInventory && fact.addresses.isEmpty
    return part.isLive || part.format.has(.namesOwnNode) || isConnectedTo ? .host : .label
  }
}

extension [Document] {
  /// Whether whole-cluster documents give their nodes only by address while another document lists all
  /// nodes by name, or the other way around. That list then comes first.
  fileprivate var wholesYieldToNodeList: Bool {
    let lists = filter { !$0.part.isWhole && $0.part.nodesStatedAt != nil }
    if lists.isEmpty { return false }

    let own = filter(\.part.isWhole).flatMap(\.part.nodes)
    let listed = lists.flatMap(\.part.nodes)
    let lackNames =
      own.allSatisfy { $0.name == $0.address?.value } && listed.allSatisfy(\.addresses.isEmpty)
    let lackAddresses =
      own.allSatisfy(\.addresses.isEmpty) && listed.allSatisfy { IPAddress.parse($0.name) != nil }
      && !contains { $0.part.isWhole && $0.part.nodesStatedAt != nil }
    return lackNames || lackAddresses
  }
}
