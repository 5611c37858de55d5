internal import ClusterModel
internal import Syntax

/// The guesses about which machines are the same. They run after everything stated has been matched, and pair
/// only machines that no stated fact tells apart.
extension MachineTable {
  /// Pairs the machines that match nothing with the listed ones that nothing matches.
  mutating func pairUnmatchedMachines(of documents: [Document]) {
    guard documents.count > 1 else { return }

    for number in documents.indices where !documents[number].part.nodes.isEmpty {
      pairNodes(listedAt: number, of: documents)
    }
    resolveFailureDomains()

    let completeList = documents.firstResult(\.part.nodesStatedAt)
    pairMachinesWithFiles(hasCompleteList: completeList != nil)
    if let completeList { noteUnlistedMachines(missingFrom: completeList) }
  }

  /// Returns a machine as one side of a pairing. Its name is a trait, unless haplan made that up.
  func item(_ index: Int) -> Guesses.Item { item(index, ignoring: []) }

  /// Returns a machine as one side of a pairing that decides its failure domains of these types.
  func item(_ index: Int, ignoring levels: Set<String>) -> Guesses.Item {
    let node = nodes[index]
    guard records[index].naming != .placeholder else {
      return Guesses.Item(index: index, name: node.name, traits: node.domains.traits)
    }

    var item = Guesses.Item(index: index, name: node.name, traits: node.name)
    if let fact = records[index].fact, references?.mention(node) == false {
      let domains = node.domains.filter { !levels.contains($0.level) }
      let components = fact.components.map(\.program).sorted()
      item.anonymousTraits =
        "\(node.isControlPlane) \(components) \(String(describing: fact.endpointPolicy?.value)) \(domains.traits)"
    }
    return item
  }

  // MARK: Lists

  /// Pairs the nodes that only one list has with those that a config only counts, preferably in the same zone.
  ///
  /// If a running cluster has as many nodes as the config, any unmatched node of the config qualifies. It
  /// has been replaced, or the config uses labels of its own.
  private mutating func pairNodes(listedAt number: Int, of documents: [Document]) {
    let part = documents[number].part
    guard part.isLive || part.nodesStatedAt != nil else { return }

    let own = nodes.indices.filter { records[$0].documents.contains(number) }
    let isDeclared = nodes.indices.map { index in
      records[index].documents.first.map { $0 != number && !documents[$0].part.isLive } == true
        && (records[index].isListed || records[index].naming == .placeholder)
    }
    let unmatched = own.filter {
      records[$0].documents.first == number && records[$0].naming != .placeholder
    }
    let isAnyMatched = unmatched.count < own.count
    let haveSameCount =
      part.isLive && part.nodesStatedAt != nil && isDeclared.count { $0 } == own.count
      && nodes.indices.allSatisfy { !isDeclared[$0] || records[$0].precedence.format == .declared }
      && (isAnyMatched || part.nodes.allSatisfy(\.addresses.isEmpty))
    let open = nodes.indices.filter { index in
      guard isDeclared[index], !own.contains(index) else { return false }
      let isCountedBySpec = documents[records[index].documents[0]].part.format == .haplan
      return haveSameCount
        || records[index].naming == .placeholder && (part.isLive || isCountedBySpec)
    }
    guard let first = unmatched.first, !open.isEmpty else { return }

    let named = open.filter { records[$0].naming != .placeholder }
    let hasDomains = unmatched.allSatisfy { !nodes[$0].domains.isEmpty }
    // A node that has its own failure domains takes nothing from a counted one.
    let candidates = open.map {
      hasDomains && named.isEmpty ? Guesses.Item(index: $0, name: nodes[$0].name) : item($0)
    }
    let pairs = guesses.pair(
      unmatched.map(item), with: candidates, at: nodes[first].span,
      isAlwaysStated: !named.isEmpty && !isAnyMatched,
      isLikely: { [nodes] in nodes[$0].sharesDomain(with: nodes[$1]) })
    if isAnyMatched { noteReplacedNodes(pairs, running: own, declared: isDeclared) }

    for (node, declared) in pairs {
      let keepsLabel = records[declared].naming != .placeholder && !isAnyMatched
      // The only counted node in a zone must be the node that runs there.
      let isOnlyChoice =
        records[declared].naming == .placeholder
        && open.filter { nodes[$0].sharesDomain(with: nodes[node]) } == [declared]
      records[declared].laterDomains += nodes[node].domains.map {
        RankedValue(value: $0, precedence: records[node].precedence)
      }
      merge(node, into: declared, takingName: !keepsLabel, isGuess: !isOnlyChoice)
      guard !keepsLabel else { continue }
      records[declared].fact?.hasGeneratedName = false
      records[declared].fact?.hasPlaceholderName = false
    }
    removeMerged(pairs)
  }

  /// Records a conflict for the named nodes of the config that running nodes have replaced.
  private mutating func noteReplacedNodes(
    _ pairs: [(item: Int, candidate: Int)], running: [Int], declared: [Bool]
  ) {
    let gone = pairs.map(\.candidate).filter { records[$0].naming != .placeholder }.sorted()
    guard let first = gone.first else { return }

    let listed = nodes.indices.filter { declared[$0] }
    conflicts.append(
      Conflict(
        fact: "control-plane nodes",
        first: Located(running.map { nodes[$0].name }, nodes[pairs[0].item].span),
        second: Located(listed.map { nodes[$0].name }, nodes[first].span),
        onlyHere: gone.map { nodes[$0].name }, onlyThere: pairs.map { nodes[$0.item].name }))
  }

  // MARK: Files

  /// The control-plane nodes that have files of their own, but that no complete list has.
  private var unlistedMachines: [Int] {
    nodes.indices.filter {
      nodes[$0].isControlPlane && records[$0].hasOwnFiles && !records[$0].isListed
    }
  }

  /// Pairs the unlisted machines with the listed ones that have no files. The number in a name such as
  /// `master2` suggests a position in a list of addresses.
  private mutating func pairMachinesWithFiles(hasCompleteList: Bool) {
    let withoutFiles = nodes.indices.filter { nodes[$0].isControlPlane && !records[$0].hasOwnFiles }
    let unaddressed = withoutFiles.filter { index in
      records[index].fact?.hasGeneratedName == true
        || records[index].isListed && records[index].fact?.addresses.isEmpty == true
          && !nodes[index].hasIP
    }
    // If the list names other machines as their files do, a name that it lacks is another machine's.
    let namesAgree = nodes.indices.contains { index in
      records[index].isListed && records[index].hasOwnFiles && records[index].naming != .placeholder
        && !nodes[index].isNamedByAddress
    }
    let hasNames = unaddressed.allSatisfy { records[$0].naming != .placeholder }
    let areHostNames = unaddressed.allSatisfy(hasHostName)
    let unmatched = unlistedMachines.filter { index in
      let isComparable = records[index].naming == .host ? namesAgree || areHostNames : namesAgree
      return !(hasNames && isComparable && hasOwnName(index))
    }
    pair(unmatched, withListed: unaddressed)

    guard hasCompleteList else { return }
    let unnamed = nodes.indices.filter {
      records[$0].isListed && nodes[$0].isNamedByAddress && nodes[$0].guessedHosts.isEmpty
    }
    pair(
      unlistedMachines.filter {
        !nodes[$0].hasAddress || !nodes[$0].hasIP && !nodes[$0].isNamedByAddress
      },
      withListed: unnamed.filter { !records[$0].hasOwnFiles }
        + unnamed.filter { records[$0].hasOwnFiles },
      isLikely: { [nodes] in nodes[$0].name.trailingNumber == $1 + 1 })
  }

  /// Returns whether a machine is known by a name of its own, rather than by an address or a file's name.
  private func hasOwnName(_ index: Int) -> Bool {
    let name = nodes[index].name
    return !nodes[index].isNamedByAddress
      && (records[index].naming == .host || PathClassifier.hasMachineNumber(name))
  }

  private mutating func pair(
    _ unlisted: [Int], withListed listed: [Int], isLikely: (Int, Int) -> Bool = { _, _ in false }
  ) {
    guard let first = unlisted.first else { return }

    let areGenerated = listed.allSatisfy { records[$0].fact?.hasGeneratedName == true }
    let pairs = guesses.pair(
      unlisted.map(item), with: listed.map(item), at: nodes[first].span,
      isAlwaysStated: !areGenerated,
      isLikely: isLikely)
    for (machine, node) in pairs {
      addDomains(nodes[machine].domains, to: node)
      merge(
        machine, into: node, takingName: records[node].fact?.hasGeneratedName == true, isGuess: true
      )
    }
    removeMerged(pairs)
  }

  /// Records a conflict for each machine that runs the control plane although a complete list lacks it.
  private mutating func noteUnlistedMachines(missingFrom list: Span) {
    for index in unlistedMachines where !records[index].roles.isEmpty {
      let (name, known) = (nodes[index].name, nodes[..<index].filter(\.isControlPlane).map(\.name))
      conflicts.append(
        Conflict(
          fact: "control-plane nodes", first: Located(known + [name], nodes[index].span),
          second: Located(known, list), onlyHere: [], onlyThere: [name]))
    }
  }

  // MARK: Merging

  /// Gives a listed machine the hosts and the files of another, which `removeMerged` then removes. The hosts
  /// that do not belong to the remaining name are marked as guessed.
  private mutating func merge(_ other: Int, into index: Int, takingName: Bool, isGuess: Bool) {
    let (old, new) = (nodes[index], nodes[other])
    // The name has to be free before it can pass to the listed machine.
    rename(other, to: "", keepsAlias: false)
    if takingName {
      removeAddresses(of: index)
      rename(index, to: new.name)
      records[index].naming = records[other].naming
      addHosts(new.addresses, to: index)
      addHosts([Located(old.name, old.span)], to: index, isGuess: isGuess, asPrimary: false)
    } else {
      addHosts(new.addresses + [Located(new.name, new.span)], to: index, isGuess: isGuess)
      addAlias(new.name, of: index)
    }

    mergeFact(records[other].fact, into: index)
    records[index].documents += records[other].documents
    records[index].roles.formUnion(records[other].roles)
    records[index].hasOwnFiles = records[index].hasOwnFiles || records[other].hasOwnFiles
  }

  private mutating func removeMerged(_ pairs: [(item: Int, candidate: Int)]) {
    remove(
      Set(pairs.map(\.item)), successors: Dictionary(pairs.map { ($0, $1) }) { first, _ in first })
  }

  // MARK: Generated names

  /// Names the counted nodes after the hosts that refer to them, if only some of those look like generated
  /// names. Otherwise the hosts `master-0` to `master-2` would leave a `master-3` that does not exist.
  mutating func nameCountedNodes(after references: [Located<String>]) {
    let counted = nodes.indices.filter { records[$0].naming == .placeholder }
    let hosts = references.uniqued { HostName.shortName($0.value) }
    let matching = hosts.count { self[$0.value].map(counted.contains) == true }
    guard counted.count == nodes.count, hosts.count == counted.count,
      (1..<hosts.count).contains(matching),
      hosts.allSatisfy({ IPAddress.parse($0.value) == nil })
    else { return }

    let items = hosts.indices.map {
      Guesses.Item(index: $0, name: hosts[$0].value, traits: hosts[$0].value)
    }
    let pairs = guesses.pair(
      items, with: counted.map(item), at: hosts[0].span,
      assumption: { names, _ in .countedInOrder(names) })
    for (_, node) in pairs { rename(node, to: "", keepsAlias: false) }
    for (host, node) in pairs {
      rename(node, to: HostName.shortName(hosts[host].value), keepsAlias: false)
      records[node].naming = .host
      records[node].fact?.hasPlaceholderName = false
    }
  }
}

extension String {
  fileprivate var trailingNumber: Int? { split { !$0.isNumber }.last.flatMap { Int($0) } }
}
