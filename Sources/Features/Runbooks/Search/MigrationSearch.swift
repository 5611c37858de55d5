/// Searches all safe orders. Every move makes one unit of progress, so the states form layers and
/// all paths to the goal have the same length.
struct MigrationSearch {
  /// A state and the best known path to it.
  private struct Entry {
    let state: MigrationState
    /// The cost of this state alone, which is the same on every path.
    let stateCost: MigrationCost
    var cost: MigrationCost
    var parent: Int
  }

  private let space: MigrationStateSpace
  private let symmetry: MigrationSymmetry
  private let domains: DomainSurvival
  /// Whether every order was evaluated.
  private(set) var isProven = true

  /// The largest layer that is searched exhaustively. It is enough to replace seven members across
  /// three zones.
  static let maxStates = 3_000
  /// The number of lowest-cost states kept from a larger layer.
  static let beamWidth = 300

  init(_ space: MigrationStateSpace) {
    self.space = space
    symmetry = MigrationSymmetry(space.problem)
    domains = DomainSurvival(space.problem)
  }

  /// Returns the best order, or `nil` if no order is safe.
  mutating func run() -> [Migration.Step]? {
    for margin in stride(from: space.margin(space.start), through: 0, by: -1) {
      if let steps = search(margin) { return steps }
    }
    return nil
  }

  private mutating func search(_ lowest: Int) -> [Migration.Step]? {
    let start = symmetry.canonical(space.start)
    var layers = [
      [Entry(state: start, stateCost: MigrationCost(), cost: MigrationCost(), parent: -1)]
    ]
    while let layer = layers.last, !layer.isEmpty {
      if let end = layer.firstIndex(where: { space.isGoal($0.state) }) {
        return steps(through: layers, to: end)
      }
      layers.append(next(after: layer, lowest))
    }
    return nil
  }

  private mutating func next(after layer: [Entry], _ lowest: Int) -> [Entry] {
    var entries: [Entry] = []
    var places: [MigrationState: Int] = [:]
    for (index, entry) in layer.enumerated() {
      for (_, reached) in space.moves(from: entry.state) where space.margin(reached) >= lowest {
        let state = symmetry.canonical(reached)
        if let place = places[state] {
          let cost = entry.cost + entries[place].stateCost
          if cost < entries[place].cost {
            entries[place].cost = cost
            entries[place].parent = index
          }
        } else {
          places[state] = entries.count
          let stateCost = cost(of: state)
          entries.append(
            Entry(state: state, stateCost: stateCost, cost: entry.cost + stateCost, parent: index))
        }
      }
    }
    guard entries.count > Self.maxStates else { return entries }
    isProven = false
    let order = entries.indices.sorted { (entries[$0].cost, $0) < (entries[$1].cost, $1) }
    return order.prefix(Self.beamWidth).map { entries[$0] }
  }

  private func cost(of state: MigrationState) -> MigrationCost {
    let live = space.liveVoters(state)
    var cost = MigrationCost()
    cost.margins = MigrationCost.weight(of: space.margin(state))
    for level in domains.levels {
      if let survived = domains.survived(level, voters: state.voters, live: live) {
        cost.domains += MigrationCost.weight(of: survived)
      }
    }
    let serving = space.serving(state)
    var listed: UInt32 = 0
    for server in state.servers.bits {
      let list = space.list(of: server, state)
      cost.danglingEndpoints += (list & ~live).nonzeroBitCount
      if serving.hasBit(server) { listed |= list & live }
    }
    if state.servers != 0 {
      cost.servers = MigrationCost.weight(
        of: min(serving.nonzeroBitCount, listed.nonzeroBitCount) - 1)
    }
    cost.learners = space.promotable(state).nonzeroBitCount
    return cost
  }

  /// Reconstructs the best path. At each state, it takes the first move that leads to a state
  /// equivalent to the next one.
  private func steps(through layers: [[Entry]], to end: Int) -> [Migration.Step]? {
    var path: [MigrationState] = []
    var index = end
    for layer in layers.reversed() {
      path.append(layer[index].state)
      index = layer[index].parent
    }
    var state = space.start
    var steps: [Migration.Step] = []
    for wanted in path.reversed().dropFirst() {
      let next = space.moves(from: state).first { symmetry.canonical($0.state) == wanted }
      guard let next else { return nil }
      steps.append(.init(move: next.move, before: state, after: next.state))
      state = next.state
    }
    return steps
  }
}
