/// A target distribution of machines over failure domains.
struct Spread {
  /// The machine counts by type and failure domain. Existing domains precede new ones.
  let loads: [[Int]]
  /// The cost, compared lexicographically. Lower is better.
  let rank: [Int]
}

/// Enumerates the distributions that take a given number of moves, additions and removals, and that
/// pass `SpreadTest`. Equivalent failure domains are filled in order to skip symmetric results.
struct SpreadSearch {
  /// The most search steps, including partial distributions.
  static let maxSteps = 400_000
  /// The most new failure domains.
  static let maxNewDomains = 7

  /// Everything that a search depends on. It has no names, so clusters of one shape share the results.
  struct Shape: Hashable {
    let types: [MachineType]
    let addableTypes: Set<MachineType>
    /// For each failure domain, whether it has redundant feeds.
    let hasRedundantFeeds: [Bool]
    let mayAddDomains: Bool
    let initialLoads: [[Int]]
    /// The number of machines of each type whose failure domain is unknown.
    let unplacedCounts: [Int]
    let test: SpreadTest
  }

  private let shape: Shape
  /// Whether the search finished within its step limit.
  private(set) var isComplete = true
  private var steps = 0
  /// The results of `spreads`, by its arguments. Each combination of settings asks for them again.
  private var known: [[Int]: [Spread]] = [:]
  /// By machine type: the needs to which no later type contributes.
  private let decidedNeeds: [[SpreadTest.Need]]

  // The state of the current search.
  private var loads: [[Int]] = []
  private var groups: [Int] = []
  private var gone = 0
  /// By machine type: the number of changes that the later types need in any case.
  private var reserved: [Int] = []
  private var found: [Spread] = []

  init(_ layout: MachineLayout, _ test: SpreadTest, mayAddDomains: Bool) {
    shape = Shape(
      types: layout.types, addableTypes: layout.addableTypes,
      hasRedundantFeeds: layout.places.map { $0.count > 1 },
      mayAddDomains: mayAddDomains && layout.level != nil, initialLoads: layout.loads(),
      unplacedCounts: layout.types.map { type in
        layout.machines.count { $0.type == type && $0.place == nil }
      }, test: test)
    decidedNeeds = layout.types.indices.map { type in
      SpreadTest.Need.allCases.filter { need in
        type == layout.types.lastIndex { Self.counts($0, for: need) } ?? 0
      }
    }
  }

  private var oldDomainCount: Int { shape.hasRedundantFeeds.count }

  private static func counts(_ type: MachineType, for need: SpreadTest.Need) -> Bool {
    switch need {
    case .runsVotingMember: type.runsVotingMember
    case .runsAPIServer: type.runsAPIServer
    case .runsLoadBalancer: type.runsLoadBalancer
    }
  }

  /// Returns the distributions with exactly `changes` changes, best first. `gone` is the number of
  /// missing etcd members.
  mutating func spreads(changes: Int, gone: Int) -> [Spread] {
    if let spreads = known[[changes, gone]] { return spreads }
    let start = steps
    let query = SharedAnswers.SpreadQuery(shape: shape, changes: changes, gone: gone)
    // A shared result costs its steps too, so that no answer depends on the cluster that asks first.
    if let shared = SharedAnswers.spreads(for: query), start + shared.steps < Self.maxSteps {
      steps += shared.steps
      found = shared.spreads
    } else {
      search(changes: changes, gone: gone)
      if isComplete { SharedAnswers.share(found, steps: steps - start, for: query) }
    }
    known[[changes, gone]] = found
    return found
  }

  private mutating func search(changes: Int, gone: Int) {
    let further =
      shape.mayAddDomains
      ? min(Self.maxNewDomains, changes + shape.unplacedCounts.reduce(0, +)) : 0
    loads = shape.initialLoads.map { $0 + Array(repeating: 0, count: further) }
    groups = equivalenceGroups(further)
    self.gone = gone
    reserveChanges(upTo: changes)
    found = []
    place(type: 0, place: 0, come: 0, go: 0, left: changes)
    found.sort { $0.rank.lexicographicallyPrecedes($1.rank) }
  }

  /// Finds the fewest changes for each run of last types whose needs no earlier type helps to meet,
  /// such as dedicated load balancers. The earlier types cannot spend those changes.
  private mutating func reserveChanges(upTo limit: Int) {
    reserved = Array(repeating: 0, count: shape.types.count)
    for first in shape.types.indices.dropFirst().reversed() {
      let isHelped = decidedNeeds[first...].joined().contains { need in
        shape.types[..<first].contains { Self.counts($0, for: need) }
      }
      if isHelped { continue }
      found = []
      let fewest = (0...limit).first { changes in
        place(type: first, place: 0, come: 0, go: 0, left: changes)
        return !found.isEmpty
      }
      for type in 0..<first { reserved[type] = fewest ?? limit + 1 }
    }
  }

  /// Returns the equivalence group of each failure domain.
  private func equivalenceGroups(_ further: Int) -> [Int] {
    var numbers: [[Int]: Int] = [:]
    let old = shape.hasRedundantFeeds.indices.map { place in
      // A location with redundant feeds is equivalent to no other.
      let own = shape.hasRedundantFeeds[place] ? [place] : []
      let key = shape.initialLoads.map { $0[place] } + own
      let number = numbers[key] ?? numbers.count
      numbers[key] = number
      return number
    }
    return old + Array(repeating: -1, count: further)
  }

  private mutating func place(type: Int, place index: Int, come: Int, go: Int, left: Int) {
    steps += 1
    guard steps < Self.maxSteps else {
      isComplete = false
      return
    }
    guard type < shape.types.count else {
      if left == 0 { found.append(Spread(loads: loads, rank: rank)) }
      return
    }
    guard index < groups.count else { return finishType(type, come: come, go: go, left: left) }
    let old = index < oldDomainCount ? shape.initialLoads[type][index] : 0
    // Machines are never added to a location with redundant feeds.
    let isOpen = index >= oldDomainCount || !shape.hasRedundantFeeds[index]
    let most = isOpen ? old + left + shape.unplacedCounts[type] : old
    for load in stride(from: most, through: max(0, old - left), by: -1) {
      let (more, less) = (come + max(0, load - old), go + max(0, old - load))
      guard max(more - shape.unplacedCounts[type], less) <= left - reserved[type] else { continue }
      loads[type][index] = load
      if isInOrder(type, index) {
        place(type: type, place: index + 1, come: more, go: less, left: left)
      }
    }
    loads[type][index] = old
  }

  /// Completes one machine type. An arrival in one domain and a departure from another are one
  /// move.
  private mutating func finishType(_ type: Int, come: Int, go: Int, left: Int) {
    let added = come - shape.unplacedCounts[type]
    let changes = added >= 0 ? max(added, go) : go - added
    guard changes <= left, added <= go || shape.addableTypes.contains(shape.types[type]) else {
      return
    }
    if type == shape.types.count - 1, changes < left { return }
    for need in decidedNeeds[type] {
      guard shape.test.holds(need, counts(for: need), gone: gone) else { return }
    }
    place(type: type + 1, place: 0, come: 0, go: 0, left: left - changes)
  }

  private func counts(for need: SpreadTest.Need) -> [Int] {
    var counts = Array(repeating: 0, count: groups.count)
    for (type, loads) in zip(shape.types, loads) where Self.counts(type, for: need) {
      for place in counts.indices { counts[place] += loads[place] }
    }
    return counts
  }

  /// Returns whether a domain holds no more machines than the previous one in its group.
  private func isInOrder(_ type: Int, _ place: Int) -> Bool {
    guard let before = groups[..<place].lastIndex(of: groups[place]) else { return true }
    for type in 0...type where loads[type][before] != loads[type][place] {
      return loads[type][before] > loads[type][place]
    }
    return true
  }

  /// The cost, in order of priority: new domains, machines in them, total machines, effort, the
  /// most voting members in one domain, crowding among the machines that had no domain, and a
  /// preference for earlier domains.
  private var rank: [Int] {
    var rank = [Int](repeating: 0, count: 6 + loads.count * groups.count)
    for place in groups.indices {
      var (machines, voters) = (0, 0)
      for (index, type) in shape.types.enumerated() {
        let load = loads[index][place]
        let before = place < oldDomainCount ? shape.initialLoads[index][place] : 0
        machines += load
        if type.runsVotingMember { voters += load }
        rank[3] += abs(load - before) * type.weight
        if shape.unplacedCounts[index] > 0 { rank[5] += load * load }
        rank[6 + index * groups.count + place] = -load
      }
      if place >= oldDomainCount, machines > 0 {
        rank[0] += 1
        rank[1] += machines
      }
      rank[2] += machines
      rank[4] = max(rank[4], voters)
    }
    return rank
  }
}
