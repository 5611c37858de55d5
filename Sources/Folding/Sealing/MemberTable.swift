internal import ClusterModel
internal import Syntax

/// One source's word on the members of etcd: a description's list, the `--initial-cluster` of one
/// command line, a member list of the running cluster.
struct MemberSource {
  let facts: [MemberFact]
  let span: Span
  let precedence: Precedence
  /// Whether it names all members; else only those that it knew of.
  let isComplete: Bool
  /// On what their number rests, where it names all.
  var basis = Basis.stated
  /// Whether it only follows from the nodes: a member beside each API server.
  var isByNodes = false
}

/// The members that all sources together name, each once. Members of one source are always
/// different; those of two are the same where they share a name, a node, an address with its port, or
/// a host that is nobody else's.
struct MemberTable {
  /// One member, with what all sources say of it.
  struct Entry {
    var fact: MemberFact
    /// The last source that named it.
    fileprivate var source: Int
    /// Whether the only sources that name it follow from the nodes.
    var isByNodes: Bool
    /// Whether no address of it is known.
    fileprivate var isBare: Bool
  }

  /// What a fact is told by.
  private struct Keys {
    let name: String?
    let node: Int?
    let endpoints: [EndpointKey]
    /// The hosts that it is reached at, its node's included.
    let hosts: [String]
    /// Whether no address of it is known: its node may have other names.
    let isBare: Bool

    var isEmpty: Bool { name == nil && hosts.isEmpty }
  }

  private(set) var entries: [Entry] = []
  /// By source: its members' places in `entries`, in its order.
  private(set) var members: [[Int]] = []
  private let nodes: [Node]
  private let nodeHosts: HostTable
  private var byName: [String: [Int]] = [:]
  private var byEndpoint: [EndpointKey: [Int]] = [:]
  private var byHost: [String: [Int]] = [:]
  private var byNode: [Int: [Int]] = [:]

  /// `hosts`: who of the nodes answers to a host.
  init(_ sources: [MemberSource], nodes: [Node], hosts: HostTable) {
    self.nodes = nodes
    nodeHosts = hosts
    for source in sources { add(source) }
  }

  /// Takes in one source more, which counts less than those before it.
  mutating func add(_ source: MemberSource) {
    let number = members.count
    let keys = source.facts.map(keys)
    var places: [Int?] = source.facts.indices.map { index in
      guard let entry = find(keys[index], number) else { return nil }
      merge(source.facts[index], keys[index], into: entry, number, source)
      return entry
    }
    // What has no address may be any member that the source has not named yet, in its order.
    var free = entries.indices.filter { entries[$0].source != number }[...]
    // So may be the pods that a running cluster names beside the addresses of as many members.
    let arePods =
      source.precedence.format == .observed && free.count >= source.facts.count
      && keys.allSatisfy { $0.isBare && $0.node == nil }
      && free.allSatisfy { entries[$0].fact.node == nil && entries[$0].fact.name == nil }
    for (index, fact) in source.facts.enumerated() where places[index] == nil {
      let isOpen = keys[index].isBare || free.first.map { entries[$0].isBare } ?? false
      if source.isComplete || arePods, isOpen, let entry = free.popFirst() {
        merge(fact, keys[index], into: entry, number, source)
        places[index] = entry
      } else if source.isComplete || fact.node != nil || !keys[index].isEmpty || entries.isEmpty {
        entries.append(
          Entry(
            fact: fact, source: number, isByNodes: source.isByNodes,
            isBare: keys[index].isBare))
        self.index(keys[index], at: entries.count - 1)
        places[index] = entries.count - 1
      }
    }
    members.append(places.compactMap(\.self))
  }

  /// The member that a fact is of, where it is known already.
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

  /// What the earlier source says counts; the later one fills in what is missing.
  private mutating func merge(
    _ fact: MemberFact, _ keys: Keys, into entry: Int, _ number: Int, _ source: MemberSource
  ) {
    var known = entries[entry].fact
    known.name = known.name ?? fact.name
    if known.clientURLs.isEmpty { known.clientURLs = fact.clientURLs }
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
    entries[entry].isBare = entries[entry].isBare && keys.isBare
    entries[entry].isByNodes = entries[entry].isByNodes && source.isByNodes
    index(keys, at: entry)
  }

  /// What a member is called.
  func name(of entry: Int) -> String {
    let fact = entries[entry].fact
    return fact.name?.value ?? fact.node?.value ?? fact.clientURLs.first?.value
      ?? fact.peerURLs.first?.value ?? "etcd-\(entry + 1)"
  }

  // MARK: Keys

  private func keys(of fact: MemberFact) -> Keys {
    let urls = (fact.peerURLs + fact.clientURLs).compactMap { EndpointURL.parse($0.value) }
    let endpoints = urls.filter { !$0.isLoopback }.map(EndpointKey.init)
    let node = fact.node.flatMap { nodeHosts[$0.value] }
    let addresses = node.map { nodes[$0].addresses } ?? []
    return Keys(
      name: fact.name?.value ?? (urls.isEmpty ? fact.node?.value : nil), node: node,
      endpoints: endpoints,
      hosts: endpoints.map(\.host) + addresses.map { HostName.key($0.value) },
      isBare: endpoints.isEmpty && node.map { nodes[$0].hasIP } != true)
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
