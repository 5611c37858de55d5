internal import ClusterModel
internal import Syntax

/// One list of etcd members, from a spec, an `--initial-cluster` flag or a running cluster.
struct MemberSource {
  let facts: [MemberFact]
  let span: Span
  let precedence: Precedence
  /// Whether the list is complete.
  var isComplete: Bool
  /// The evidence for the count, if the list is complete.
  var basis = Basis.stated
  /// Whether the list is derived from the nodes, with one member per API server.
  var isDerivedFromNodes = false
  /// Whether the list comes from `--initial-cluster`.
  var isBootstrapList = false
}

/// Merges the members of all sources.
///
/// Members of one source are always distinct. Members of different sources are the same if they
/// share a name, a node, a host and port, or a host that no other member has.
struct MemberTable {
  /// One member, with the facts from all sources.
  struct Entry {
    var fact: MemberFact
    /// The last source that named it.
    fileprivate var source: Int
    /// Whether only sources derived from the nodes list the member.
    var isDerivedFromNodes: Bool
    /// Whether the member has no known address.
    fileprivate var lacksAddress: Bool
  }

  /// The keys by which a member is matched.
  private struct Keys {
    let name: String?
    let node: Int?
    let endpoints: [EndpointKey]
    /// The hosts of the member and of its node.
    let hosts: [String]
    /// Whether the member has no known address, so that it may match under another name.
    let lacksAddress: Bool

    var isEmpty: Bool { name == nil && hosts.isEmpty }
  }

  private(set) var entries: [Entry] = []
  /// The indices into `entries` of each source's members, in source order.
  private(set) var members: [[Int]] = []
  private(set) var guesses = Guesses()
  private let machines: MachineTable
  private var byName: [String: [Int]] = [:]
  private var byEndpoint: [EndpointKey: [Int]] = [:]
  private var byHost: [String: [Int]] = [:]
  private var byNode: [Int: [Int]] = [:]

  init(_ sources: [MemberSource], machines: MachineTable) {
    self.machines = machines
    guesses.choices = machines.guesses.choices
    for source in sources { add(source) }
  }

  /// Adds a source with lower precedence than the earlier ones.
  mutating func add(_ source: MemberSource) {
    let number = members.count
    let keys = source.facts.map(keys)
    var places: [Int?] = source.facts.indices.map { index in
      guard
        let entry = find(keys[index], number) ?? findOnLoopback(source.facts[index], source, number)
      else { return nil }
      merge(source.facts[index], keys[index], into: entry, number, source)
      return entry
    }
    for (index, entry) in guessEntries(for: source, keys: keys, matched: places) {
      merge(source.facts[index], keys[index], into: entry, number, source)
      places[index] = entry
    }
    for (index, fact) in source.facts.enumerated() where places[index] == nil {
      if source.isComplete || fact.node != nil || !keys[index].isEmpty || entries.isEmpty {
        entries.append(
          Entry(
            fact: fact, source: number, isDerivedFromNodes: source.isDerivedFromNodes,
            lacksAddress: keys[index].lacksAddress))
        self.index(keys[index], at: entries.count - 1)
        places[index] = entries.count - 1
      }
    }
    members.append(places.compactMap(\.self))
  }

  /// Pairs a source's unmatched members with the entries that it has not matched, if either side lacks an
  /// address to compare.
  private mutating func guessEntries(for source: MemberSource, keys: [Keys], matched: [Int?])
    -> [(item: Int, candidate: Int)]
  {
    let free = entries.indices.filter { entries[$0].source != members.count }
    // A list of live pods is not complete, but at least as many members may be known only by address.
    let arePods =
      source.precedence.format == .observed && free.count >= source.facts.count
      && keys.allSatisfy { $0.lacksAddress && $0.node == nil }
      && free.allSatisfy { entries[$0].fact.node == nil && entries[$0].fact.name == nil }
    guard source.isComplete || arePods else { return [] }

    let unmatched = matched.indices.filter { matched[$0] == nil }
    let lackAddresses = unmatched.allSatisfy { keys[$0].lacksAddress }
    let open = free.filter { lackAddresses || entries[$0].lacksAddress }
    let candidates = open.isEmpty ? free : open
    let items = unmatched.filter { !open.isEmpty || keys[$0].lacksAddress }

    func item(_ index: Int, _ fact: MemberFact) -> Guesses.Item {
      let name = (fact.name ?? fact.node)?.value ?? fact.hosts.first ?? "etcd-\(index + 1)"
      return Guesses.Item(index: index, name: name, traits: fact.traits)
    }
    return guesses.pair(
      items.map { item($0, source.facts[$0]) }, with: candidates.map { item($0, entries[$0].fact) },
      at: source.span)
  }

  /// Returns the existing entry that matches the keys, if any.
  private func find(_ keys: Keys, _ number: Int) -> Int? {
    if entries.isEmpty { return nil }
    func free(_ places: [Int]?) -> [Int] { (places ?? []).filter { entries[$0].source != number } }
    if let name = keys.name, let entry = free(byName[name]).first { return entry }
    if let node = keys.node, let entry = free(byNode[node]).first { return entry }
    for key in keys.endpoints {
      if let entry = free(byEndpoint[key]).first { return entry }
    }
    for host in keys.hosts {
      let found = free(byHost[host])
      if found.count == 1 { return found.first }
    }
    return nil
  }

  /// Returns the entry for a member that was queried on loopback, which identifies no machine. It has the
  /// same ID, or else a client URL that only this member of a complete list has.
  private func findOnLoopback(_ fact: MemberFact, _ source: MemberSource, _ number: Int) -> Int? {
    guard source.isComplete, let id = fact.id else { return nil }
    return entries.firstIndex { entry in
      guard entry.lacksAddress, entry.source != number else { return false }
      if let known = entry.fact.id { return known == id }
      let url = entry.fact.clientURLs.first?.value
      return source.facts.filter { $0.clientURLs.contains { $0.value == url } }.map(\.id) == [id]
    }
  }

  /// Fills in an entry's missing values. The earlier source takes precedence.
  private mutating func merge(
    _ fact: MemberFact, _ keys: Keys, into entry: Int, _ number: Int, _ source: MemberSource
  ) {
    var known = entries[entry].fact
    known.name = known.name ?? fact.name
    if known.clientURLs.isEmpty { known.clientURLs = fact.clientURLs }
    // Other machines cannot use the loopback URL at which a member was queried.
    if entries[entry].lacksAddress, !keys.lacksAddress, known.id != nil, known.id == fact.id {
      known.clientURLs = (fact.clientURLs + known.clientURLs).uniqued(by: \.value)
    }
    if known.peerURLs.isEmpty { known.peerURLs = fact.peerURLs }
    if known.listenURLs.isEmpty { known.listenURLs = fact.listenURLs }
    known.node = known.node ?? fact.node
    known.isLearner = known.isLearner || fact.isLearner
    known.isStarted = known.isStarted && fact.isStarted
    known.id = known.id ?? fact.id
    let levels = Set(known.domains.map(\.level))
    known.domains += fact.domains.filter { !levels.contains($0.level) }
    entries[entry].fact = known
    entries[entry].source = number
    entries[entry].lacksAddress = entries[entry].lacksAddress && keys.lacksAddress
    entries[entry].isDerivedFromNodes =
      entries[entry].isDerivedFromNodes && source.isDerivedFromNodes
    index(keys, at: entry)
  }

  /// Returns the display name of an entry.
  func name(of entry: Int) -> String {
    let fact = entries[entry].fact
    return fact.name?.value ?? fact.node?.value ?? fact.clientURLs.first?.value
      ?? fact.peerURLs.first?.value ?? "etcd-\(entry + 1)"
  }

  // MARK: Keys

  private func keys(of fact: MemberFact) -> Keys {
    let urls = (fact.peerURLs + fact.clientURLs).compactMap { EndpointURL.parse($0.value) }
    let endpoints = urls.filter { !$0.isLoopback }.map(EndpointKey.init)
    let node = fact.node.flatMap { machines[$0.value] }
    let addresses = node.map { machines.nodes[$0].addresses } ?? []
    // Two sources may refer to one machine by its name and by its address.
    let owners =
      (endpoints.compactMap { machines.machine(identifiedBy: $0.host) } + [node].compactMap(\.self))
      .map { HostName.key(machines.nodes[$0].name) }
    return Keys(
      name: fact.name?.value ?? (urls.isEmpty ? fact.node?.value : nil), node: node,
      endpoints: endpoints,
      hosts: endpoints.map(\.host) + addresses.map { HostName.key($0.value) } + owners,
      lacksAddress: endpoints.isEmpty && node.map { machines.nodes[$0].hasIP } != true)
  }

  private mutating func index(_ keys: Keys, at entry: Int) {
    if let name = keys.name { Self.add(entry, to: &byName[name, default: []]) }
    if let node = keys.node { Self.add(entry, to: &byNode[node, default: []]) }
    for key in keys.endpoints { Self.add(entry, to: &byEndpoint[key, default: []]) }
    for host in keys.hosts { Self.add(entry, to: &byHost[host, default: []]) }
  }

  private static func add(_ entry: Int, to places: inout [Int]) {
    if places.last != entry, !places.contains(entry) { places.append(entry) }
  }
}
