internal import ClusterModel
internal import Syntax

/// Merges the nodes that documents list with the machines whose files were found.
struct NodeGatherer {
  private(set) var nodes: [Node] = []
  private(set) var machineNames: [String: String] = [:]
  private(set) var conflicts: [Conflict] = []
  private(set) var missingFacts: [MissingFact] = []
  /// The location of the complete node list, if any. A machine outside that list is a conflict.
  var completeListSpan: Span?
  /// The facts about each node, keyed by its name in `nodes`.
  private(set) var facts: [String: NodeFact] = [:]
  private var hosts = HostTable()
  /// The indices of the placeholder nodes that no machine has been matched to.
  private var unmatchedPlaceholders: [Int] = []
  /// The indices of the nodes that are listed by address, and were assumed to be a named machine.
  private var namedByGuess: Set<Int> = []
  /// The roles of the machines matched to each node.
  private var roles: [Int: Set<String>] = [:]
  /// The precedence of the first document that lists each node.
  private var precedences: [Precedence] = []
  /// The failure domains that later documents give each node.
  private var additionalDomains: [Int: [RankedValue<FailureDomain>]] = [:]

  init() {}

  /// Adds a document's nodes. Nodes within one document are distinct, and a node with the same name
  /// or address as one from another document is merged with it.
  mutating func add(_ document: Document) {
    let known = hosts
    let own = document.part.nodes.filter { !$0.name.isEmpty }
    let found = own.map { fact in
      nodes.isEmpty ? nil : known[fact.name] ?? fact.addresses.firstResult { known[$0.value] }
    }
    let isKnown = found.contains { $0 != nil }
    let taken = document.part.isLive ? placeholderMatches(for: document, own, found) : [:]
    if isKnown { recordReplacedNodes(taken, own) }
    if facts.isEmpty, own.count > 1 { facts.reserveCapacity(own.count) }
    for (number, fact) in own.enumerated() {
      if let place = taken[number] { identify(place, fact, isKnown: isKnown) }
      let index =
        found[number] ?? taken[number]
        ?? (hosts[fact.name].flatMap { nodes[$0].name == fact.name ? $0 : nil })
      if let index {
        merge(fact, into: index, precedence: document.part.precedence)
      } else {
        let lacksAddress = document.part.nodesStatedAt != nil && fact.addresses.isEmpty
        if fact.hasGeneratedName || lacksAddress { unmatchedPlaceholders.append(nodes.count) }
        nodes.append(
          Node(
            name: fact.name, address: fact.address, otherAddresses: fact.otherAddresses,
            domains: fact.domains, isControlPlane: true, span: fact.span))
        precedences.append(document.part.precedence)
      }
      indexHosts(index ?? nodes.count - 1)
      mergeFacts(fact, of: nodes[index ?? nodes.count - 1].name)
    }
  }

  /// Maps the indices of unmatched live nodes to declared placeholder nodes, preferring the same
  /// zone.
  ///
  /// If the declared and live counts are equal, any unmatched declared node qualifies. It has been
  /// replaced, or the config uses its own names and no address contradicts the match.
  private func placeholderMatches(
    for document: Document, _ own: [NodeFact], _ found: [Int?]
  ) -> [Int: Int] {
    var taken: [Int: Int] = [:]
    let areAll =
      document.part.nodesStatedAt != nil && nodes.count == own.count
      && precedences.allSatisfy { $0.format == .declared }
      && (found.contains { $0 != nil } || own.allSatisfy(\.addresses.isEmpty))
    var open = nodes.indices.filter {
      !found.contains($0) && (areAll || facts[nodes[$0].name]?.hasPlaceholderName == true)
    }
    for isInPlace in [true, false] where !open.isEmpty {
      for (number, fact) in own.enumerated() where found[number] == nil && taken[number] == nil {
        let words = Set(fact.domains.map(\.names))
        let first = open.firstIndex { node in
          !isInPlace || nodes[node].domains.contains { words.contains($0.names) }
        }
        if let first { taken[number] = open.remove(at: first) }
      }
    }
    return taken
  }

  /// Records a conflict for declared nodes that live nodes have replaced.
  private mutating func recordReplacedNodes(_ taken: [Int: Int], _ own: [NodeFact]) {
    let gone = taken.values.filter { facts[nodes[$0].name]?.hasPlaceholderName != true }.sorted()
    guard let first = gone.first else { return }
    let new = taken.keys.sorted().map { own[$0].name }
    conflicts.append(
      Conflict(
        fact: "control-plane nodes", first: Located(own.map(\.name), own[0].span),
        second: Located(nodes.map(\.name), nodes[first].span),
        onlyHere: gone.map { nodes[$0].name }, onlyThere: new))
  }

  /// Renames a placeholder or replaced node after its live machine, and keeps the old name as an
  /// alias. `isKnown` is set if the config and the live cluster agree on some other node.
  private mutating func identify(_ index: Int, _ fact: NodeFact, isKnown: Bool) {
    let node = nodes[index]
    guard var known = facts[node.name], known.hasPlaceholderName || isKnown else {
      let message =
        "\(fact.name) is assumed to be \(node.name); confirm with `kubectl get nodes -o wide`"
      missingFacts.append(
        MissingFact(about: "node:\(node.name)", fact: "address", message: message, span: fact.span))
      return
    }
    (known.hasGeneratedName, known.hasPlaceholderName) = (false, false)
    facts[node.name] = nil
    facts[fact.name] = known
    unmatchedPlaceholders.removeAll { $0 == index }
    if fact.addresses.isEmpty { unmatchedPlaceholders.append(index) }
    nodes[index].name = fact.name
    nodes[index].address = fact.address
    nodes[index].otherAddresses = fact.otherAddresses + [Located(node.name, node.span)]
  }

  /// Returns whether a node has the machine's name or address.
  func hasMatchingNode(_ machine: DiscoveredMachine) -> Bool { node(of: machine) != nil }

  private func node(of machine: DiscoveredMachine) -> Int? {
    hosts[machine.name].flatMap {
      nodes[$0].name == machine.name || canMatch($0, to: machine) ? $0 : nil
    }
      ?? (machine.hints.map(\.value) + [machine.member].compactMap(\.self))
      .compactMap { hosts[$0] }.first { canMatch($0, to: machine) }
  }

  /// Returns whether a machine with another name may be this node. Two machines that run the same
  /// component are distinct even if they give the same address.
  private func canMatch(_ node: Int, to machine: DiscoveredMachine) -> Bool {
    roles[node]?.isDisjoint(with: machine.roles) ?? true
  }

  /// Matches a machine to a node by name or address, or else to a placeholder node. An unmatched
  /// machine is added if it runs the control plane.
  mutating func add(_ machine: DiscoveredMachine) {
    let addresses = machine.hints.filter { $0.value != machine.name }
    let index: Int
    if let known = node(of: machine) {
      index = known
      if nodes[index].name != machine.name { machineNames[machine.name] = nodes[index].name }
      nodes[index].addAddresses(at: addresses)
      unmatchedPlaceholders.removeAll { $0 == index }
    } else if let span = machine.controlPlane {
      index = assignUnmatched(machine.name, addresses, span)
    } else {
      return
    }
    if nodes[index].domains.isEmpty { nodes[index].domains = machine.fact?.domains ?? [] }
    indexHosts(index)
    roles[index, default: []].formUnion(machine.roles)
    guard let fact = machine.fact else { return }
    mergeFacts(fact, of: machineNames[machine.name] ?? machine.name)
    let levels = nodes[index].domains.map(\.level)
    nodes[index].domains += fact.domains.filter { !levels.contains($0.level) }
  }

  /// Merges a node's facts. The first value wins, and a component runs only if every document lists
  /// it.
  private mutating func mergeFacts(_ fact: NodeFact, of name: String) {
    guard var known = facts[name] else {
      facts[name] = fact
      return
    }
    known.group = known.group ?? fact.group
    known.components.formIntersection(fact.components)
    known.endpointPolicy = known.endpointPolicy ?? fact.endpointPolicy
    facts[name] = known
  }

  /// Assigns an unmatched machine to a node that is only counted or has no address, or adds a node.
  private mutating func assignUnmatched(
    _ name: String, _ addresses: [Located<String>], _ span: Span
  ) -> Int {
    guard let place = unmatchedPlaceholders.first else {
      return assignToListedAddress(name, addresses, span)
        ?? mergeAdditionalDomains(name, addresses, span)
    }
    unmatchedPlaceholders.removeFirst()
    let node = nodes[place]
    if facts[node.name]?.hasGeneratedName == true {
      nodes[place].name = name
      nodes[place].address = addresses.first
      nodes[place].otherAddresses = addresses.dropFirst() + [Located(node.name, node.span)]
      facts[name] = facts.removeValue(forKey: node.name)
    } else {
      nodes[place].addAddresses(at: addresses + [Located(name, span)])
      machineNames[name] = node.name
      missingFacts.append(
        MissingFact(
          about: "node:\(node.name)", fact: "address",
          message: "\(name) is assumed to be \(node.name), whose address is unknown",
          span: node.span))
    }
    return place
  }

  /// Assigns a machine without an address to a node that a complete list gives only by its address. The
  /// number in a name such as `master2` selects the position in that list.
  private mutating func assignToListedAddress(
    _ name: String, _ aliases: [Located<String>], _ span: Span
  ) -> Int? {
    func isAddress(_ host: String) -> Bool { IPAddress.parse(host) != nil }
    guard completeListSpan != nil, !([name] + aliases.map(\.value)).contains(where: isAddress)
    else { return nil }

    let free = nodes.indices.filter { isAddress(nodes[$0].name) && !namedByGuess.contains($0) }
    let number = name.split { !$0.isNumber }.last.flatMap { Int($0) }
    guard
      let index = free.first(where: { $0 + 1 == number }) ?? free.first(where: { roles[$0] == nil })
        ?? free.first
    else { return nil }

    namedByGuess.insert(index)
    let address = nodes[index].name
    nodes[index].otherAddresses += aliases + [Located(name, span)]
    machineNames[name] = address
    missingFacts.append(
      MissingFact(
        about: "node:\(address)", fact: "address",
        message: "the address of \(name), which is assumed to be \(address)", span: span))
    return index
  }

  private mutating func mergeAdditionalDomains(
    _ name: String, _ addresses: [Located<String>], _ span: Span
  ) -> Int {
    if let completeListSpan {
      let known = nodes.filter(\.isControlPlane).map(\.name)
      conflicts.append(
        Conflict(
          fact: "control-plane nodes", first: Located(known + [name], span),
          second: Located(known, completeListSpan), onlyHere: [], onlyThere: [name]))
    }
    nodes.append(
      Node(
        name: name, address: addresses.first, otherAddresses: Array(addresses.dropFirst()),
        domains: [], isControlPlane: true, span: span))
    return nodes.count - 1
  }

  private mutating func merge(_ fact: NodeFact, into index: Int, precedence: Precedence) {
    if !fact.domains.isEmpty {
      additionalDomains[index, default: []] += fact.domains.map {
        RankedValue(value: $0, precedence: precedence)
      }
    }
    nodes[index].addAddresses(at: fact.addresses + [Located(fact.name, fact.span)])
  }

  /// Resolves the failure domains of nodes that several documents describe.
  mutating func resolveFailureDomains() {
    if additionalDomains.isEmpty { return }
    for (index, words) in additionalDomains.sorted(by: { $0.key < $1.key }) {
      let node = nodes[index]
      let all = node.domains.map { RankedValue(value: $0, precedence: precedences[index]) } + words
      nodes[index].domains = all.map(\.value.level).uniqued.compactMap { level in
        resolveValue(all.filter { $0.value.level == level }, "\(level) of \(node.name)")
      }
    }
  }

  private mutating func resolveValue(
    _ words: [RankedValue<FailureDomain>], _ fact: String
  ) -> FailureDomain? {
    let (place, differing) = words.resolvedValue { Set($0.names) == Set($1.names) }
    if let differing {
      let texts = [differing.0, differing.1].map {
        Located($0.names.joined(separator: ", "), $0.span)
      }
      conflicts.append(
        Conflict(fact: fact, first: texts[0], second: texts[1], changesCount: false))
    }
    return place
  }

  private mutating func indexHosts(_ index: Int) {
    hosts.add(nodes[index].name, at: index)
    if let address = nodes[index].address { hosts.add(address.value, at: index) }
    for address in nodes[index].otherAddresses { hosts.add(address.value, at: index) }
  }
}

extension Node {
  /// Adds addresses to the node.
  mutating func addAddresses(at more: [Located<String>]) {
    var known = Set(addresses.map(\.value) + [name])
    var new = more.filter { known.insert($0.value).inserted }
    if address == nil, !new.isEmpty { address = new.removeFirst() }
    otherAddresses += new
  }
}
