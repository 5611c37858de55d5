internal import Algorithms
internal import ClusterModel

/// Runs the searches for a request. For a server list, these settle which failure-domain types the plan
/// can cover, and which running machines have to move for that.
struct ServerSearch {
  /// The request with the goals and the machines that `best` has.
  private(set) var request: PlanRequest
  private(set) var best: PlanCandidate?
  private(set) var considered = 0
  /// Whether every search finished.
  private(set) var isComplete = true

  /// The most running machines that one plan moves, which bounds the number of searches.
  private static let maxMoves = 4

  init(_ given: PlanRequest, budget: SearchBudget) {
    request = given
    guard var found = search(given, budget: budget) else { return }
    // Without stated goals, each type becomes one if it can. With them, it is covered if that is free.
    let isDefault = !given.assumed.isEmpty && given.required.isEmpty
    var goals = given.survive
    var uncovered: [String] = []
    for level in given.servers?.levels ?? []
    where !goals.contains(where: { $0.failures.contains { $0.className == level } }) {
      var wider = isDefault ? given : found.request
      wider.survive = goals + [given.goal(losingOne: level)]
      if !isDefault { wider.maxNodes = found.best.placement.nodes }
      if let next = search(wider, budget: budget.part(of: budget.all / 10)),
        isDefault || next.best.cost == found.best.cost && next.request.zones == found.request.zones
      {
        found = next
        goals = wider.survive
      } else {
        uncovered.append(level)
      }
    }
    best = found.best
    request.zones = found.request.zones
    guard isDefault, given.servers != nil else { return }
    request.survive = goals
    request.assumed = goals
    request.servers?.uncoveredLevels = uncovered
  }

  /// Returns the best plan that gives up the fewest running machines, or has the fewest changes in all.
  private mutating func search(_ request: PlanRequest, budget: SearchBudget) -> (
    request: PlanRequest, best: PlanCandidate
  )? {
    if request.survive.contains(where: request.lacksDomains) { return nil }
    let running = request.servers?.running ?? []
    var found: (request: PlanRequest, best: PlanCandidate)?
    for count in 0...running.count {
      if let found, !request.minimizesChanges || count >= found.best.changes { break }
      guard count <= Self.maxMoves, budget.left > 0 else {
        isComplete = false
        break
      }
      for moved in Array(running.reversed()).combinations(ofCount: count) {
        var without = request
        for zone in without.zones.indices where count > 0 {
          without.zones[zone].machines.removeAll { moved.contains($0.name) }
        }
        let search = PlacementSearch(without, budget: budget)
        considered += search.considered
        isComplete = isComplete && search.isComplete
        guard var best = search.best else { continue }
        if let names = best.placement.servers, request.minimizesChanges {
          best.changes = max(count, names.joined().count { !running.contains($0) })
        }
        if found.map({ best.isBetter(than: $0.best) }) ?? true { found = (without, best) }
      }
    }
    return found
  }
}
