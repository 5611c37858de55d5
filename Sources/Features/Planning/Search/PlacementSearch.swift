internal import ClusterModel

/// An exact branch-and-bound search for the best placement. It places etcd members, then
/// control-plane nodes without a member, then load balancers, and skips placements that only swap
/// interchangeable zones. Cost never falls from one stage to the next, so pruning by cost is safe
/// and a finished search proves its result optimal.
struct PlacementSearch {
  /// The number of multiplications that count as one step.
  private static let multiplicationsPerStep = 256

  /// The number of steps that a `PlanEvaluation` counts as.
  private static let stepsPerEvaluation = 2000

  let request: PlanRequest
  let groups: [Int]
  private let survivalTest: SurvivalTest
  private let goals: [Requirements.Survive]
  private var table: UnavailabilityTable
  private let changes: ChangeCount?
  private let stock: MachineStock?
  private var choice: ServerChoice?
  /// Placements with more changes than this are pruned.
  private var maxChanges = Int.max
  /// The allowed number of load balancers per zone, for the total being placed.
  private var balancersInZone = 0...0
  private(set) var best: PlanCandidate?
  /// The number of complete placements evaluated.
  private(set) var considered = 0
  /// Whether the search finished within its budget, which proves the result.
  private(set) var isComplete = true
  private let budget: SearchBudget

  init(_ request: PlanRequest, budget: SearchBudget, counting: Bool = true) {
    self.request = request
    self.budget = budget
    groups = ZoneGroups.groups(of: request)
    survivalTest = SurvivalTest(for: request)
    goals = request.countableGoals
    table = UnavailabilityTable(request, groups: groups)
    changes = counting ? ChangeCount(request) : nil
    stock = MachineStock(request, groups: groups)
    choice = ServerChoice(request, groups: groups, budget: budget)

    // Load balancers are placed last, so the search would otherwise try every placement of the other machines.
    if BalancerBound(request).rulesOutRequest { return }
    if choice == nil || !request.survive.contains(where: request.lacksDomains) { run() }
  }

  /// Runs the search. To minimize changes, it deepens `maxChanges` iteratively, which prunes most
  /// placements.
  private mutating func run() {
    guard let changes else { return search() }
    let first = PlacementSearch(request, budget: budget, counting: false)
    (considered, isComplete) = (first.considered, first.isComplete)
    // An infeasible request stays infeasible under a limit on changes.
    guard let known = first.best else { return }
    let enough = changes(known.placement.zones)
    for most in 0...enough where best == nil && isComplete {
      maxChanges = most
      search()
    }
  }

  private mutating func search() {
    let none = [ZoneLoad](repeating: ZoneLoad(), count: request.zones.count)
    let (fewest, most) = (request.minMembers, request.maxMembers)
    for members in fewest...max(fewest, most)
    where (members % 2 == 1 || members == request.existingEvenMemberCount) && isComplete {
      placeMembers(members, zone: 0, none)
    }
  }

  // MARK: Members

  private mutating func placeMembers(_ left: Int, zone: Int, _ loads: [ZoneLoad]) {
    guard step(), !isTooExpensive(loads), !needsTooManyChanges(loads, \.stacked, zone) else {
      return
    }
    guard zone < loads.count, left > 0 else {
      if left == 0 { placeNodesWithoutEtcd(loads) }
      return
    }
    let remainingCapacity = min(left, request.zones[zone].capacity ?? left)
    let isWitness = request.zones[zone].isWitness
    let (mayStack, mayStandAlone) = (
      request.layout != .external && !isWitness, request.layout != .stacked || isWitness
    )
    var next = loads
    for stacked in stride(from: mayStack ? remainingCapacity : 0, through: 0, by: -1) {
      for dedicatedMembers in stride(
        from: mayStandAlone ? remainingCapacity - stacked : 0, through: 0, by: -1)
      {
        next[zone].stacked = stacked
        next[zone].dedicatedMembers = dedicatedMembers
        if isCanonicalOrder(next, at: zone) {
          placeMembers(left - stacked - dedicatedMembers, zone: zone + 1, next)
        }
      }
    }
  }

  // MARK: Bare control-plane nodes

  private mutating func placeNodesWithoutEtcd(_ loads: [ZoneLoad]) {
    guard survive(loads, [.quorum]), stock?.keepsRoles(loads, of: \.dedicatedMembers) != false
    else { return }
    if let limit = request.unavailability, table.lostQuorum(loads) > limit { return }
    let stacked = loads.reduce(0) { $0 + $1.stacked }
    let members = loads.reduce(0) { $0 + $1.members }
    // Mixing them with stacked nodes requires API servers to list all etcd members.
    let isAllowed = stacked == 0 || (request.layout == .any && request.endpoints == .all)
    let most = isAllowed ? request.maxNodes - members : 0
    guard most >= (stacked == 0 ? 1 : 0), canMeetAvailability(loads, most) else { return }
    for count in (stacked == 0 ? 1 : 0)...most where isComplete {
      if isTooExpensive(loads, further: lowestUnitCost(.node) * count, nodes: count) { break }
      place(count, zone: 0, loads, at: \.nodesWithoutEtcd) { search, loads in
        search.tryBalancerCounts(loads)
      }
    }
  }

  /// Returns whether the availability is reachable in the best case: `most` additional API servers
  /// in every zone, and load balancers that never fail.
  private mutating func canMeetAvailability(_ loads: [ZoneLoad], _ most: Int) -> Bool {
    guard let limit = request.unavailability else { return true }
    var loads = loads
    for zone in loads.indices where !request.zones[zone].isWitness {
      loads[zone].nodesWithoutEtcd += most
    }
    return table.unavailability(loads) <= limit
  }

  private func lowestUnitCost(_ failureClass: FailureClass) -> PlanCost {
    let zones = request.zones.filter { !$0.isWitness }
    return zones.map { request.cost(of: failureClass, in: $0) }.min() ?? .zero
  }

  // MARK: Load balancers

  /// Evaluates a placement of nodes and members with each allowed number of load balancers.
  private mutating func tryBalancerCounts(_ loads: [ZoneLoad]) {
    guard meetsRequestWithoutBalancers(loads) else { return }

    let limits = request.balancers
    guard limits.atLeast <= limits.atMost else { return }
    for count in limits.atLeast...limits.atMost where isComplete {
      if isTooExpensive(loads, further: lowestUnitCost(.loadBalancer) * count) { break }
      balancersInZone = request.inZone(ofBalancers: count)
      place(count, zone: 0, loads, at: \.balancers) { search, loads in search.evaluate(loads) }
    }
  }

  /// Returns whether the nodes and members are good enough. Load balancers can only add failures.
  private mutating func meetsRequestWithoutBalancers(_ loads: [ZoneLoad]) -> Bool {
    guard loads.reduce(0, { $0 + $1.nodes }) <= request.maxNodes,
      loads.reduce(0, { $0 + $1.controlPlane }) >= request.minControlPlaneNodes,
      stock?.keepsRoles(loads, of: \.controlPlane) != false,
      survive(loads, [.servers, .schedulers, .managers])
    else { return false }
    guard let limit = request.unavailability else { return true }
    return table.unavailability(loads) <= limit
  }

  /// Enumerates every distribution of `left` machines of one kind over the non-witness zones.
  private mutating func place(
    _ left: Int, zone: Int, _ loads: [ZoneLoad], at kind: WritableKeyPath<ZoneLoad, Int>,
    then next: (inout PlacementSearch, [ZoneLoad]) -> Void
  ) {
    guard step(), !isTooExpensive(loads), !needsTooManyChanges(loads, kind, zone) else { return }
    guard zone < loads.count else {
      if left == 0 { next(&self, loads) }
      return
    }
    let fewest =
      kind == \.balancers && !request.zones[zone].isWitness ? balancersInZone.lowerBound : 0
    for count in stride(
      from: min(left, remainingCapacity(kind, zone, loads)), through: fewest, by: -1)
    {
      var further = loads
      further[zone][keyPath: kind] = count
      if isCanonicalOrder(further, at: zone) {
        place(left - count, zone: zone + 1, further, at: kind, then: next)
      }
    }
  }

  private func remainingCapacity(
    _ kind: WritableKeyPath<ZoneLoad, Int>, _ zone: Int, _ loads: [ZoneLoad]
  ) -> Int {
    guard !request.zones[zone].isWitness else { return 0 }
    if kind == \.balancers { return balancersInZone.upperBound }
    return (request.zones[zone].capacity ?? request.maxNodes) - loads[zone].nodes
  }

  private mutating func evaluate(_ loads: [ZoneLoad]) {
    considered += 1
    guard survive(loads, [.balancers]), stock?.keepsRoles(loads, of: \.balancers) != false else {
      return
    }
    let unavailability = request.failureRates == nil ? 0 : table.unavailability(loads)
    if let limit = request.unavailability, unavailability > limit { return }
    let placement = Placement(zones: stock?.arranged(sorted(loads)) ?? sorted(loads))
    var candidate = PlanCandidate(
      placement: placement, cost: placement.cost(in: request), unavailability: unavailability,
      changes: changes.map { $0(placement.zones) } ?? 0, newMachines: stock?.shortage(loads) ?? 0)
    guard best.map(candidate.isBetter) ?? true else { return }
    if choice != nil {
      guard let chosen = choice?.placement(for: placement.zones) else {
        return isComplete = budget.left > 0
      }
      candidate.placement = chosen
    }
    if request.needsExactDowntime {
      // The table omits what the cluster keeps, so its figure is only a lower bound.
      _ = budget.take(Self.stepsPerEvaluation, considered: considered, best: best)
      let exact = PlanEvaluation.best(candidate.placement, request).unavailability ?? unavailability
      if let limit = request.unavailability, exact > limit { return }
      candidate.unavailability = exact
    }
    if best.map(candidate.isBetter) ?? true { best = candidate }
  }

  /// Counts a step, and returns `false` if the budget is exhausted.
  private mutating func step() -> Bool {
    guard isComplete else { return false }
    // A step takes longer with many zones, which only a server list can have.
    let work =
      (stock == nil ? 1 : 1 + groups.count / 4) + table.takeMultiplicationCount()
      / Self.multiplicationsPerStep
    isComplete = budget.take(work, considered: considered, best: best)
    return isComplete
  }

  // MARK: Bounds and symmetry

  private func survive(_ loads: [ZoneLoad], _ needs: Set<SurvivalTest.Need>) -> Bool {
    goals.allSatisfy { survivalTest.survives($0, loads, needs: needs) }
  }

  /// Returns whether a placement costs more than the best so far, or the same with more machines, or needs
  /// more new machines than allowed.
  private func isTooExpensive(
    _ loads: [ZoneLoad], further: PlanCost = .zero, nodes: Int = 0
  ) -> Bool {
    if let most = request.maxNewMachines, let stock, stock.shortage(loads) > most { return true }
    guard let best, changes == nil else { return false }
    let placement = Placement(zones: loads)
    let cost = placement.cost(in: request) + further
    return cost > best.cost
      || (cost == best.cost && placement.nodes + nodes > best.placement.nodes)
  }

  /// Returns whether a partial placement already needs too many changes.
  private func needsTooManyChanges(
    _ loads: [ZoneLoad], _ kind: KeyPath<ZoneLoad, Int>, _ zones: Int
  ) -> Bool {
    changes.map { $0.least(loads, settling: kind, zones: zones) > maxChanges } ?? false
  }

  /// Returns whether a zone holds no more than the previous zone in its group. Any other order is
  /// the same placement with zones swapped.
  private func isCanonicalOrder(_ loads: [ZoneLoad], at zone: Int) -> Bool {
    func counts(_ load: ZoneLoad) -> (Int, Int, Int, Int) {
      (load.stacked, load.dedicatedMembers, load.nodesWithoutEtcd, load.balancers)
    }
    guard let before = groups[..<zone].lastIndex(of: groups[zone]) else { return true }
    return counts(loads[before]) >= counts(loads[zone])
  }

  /// Returns the equivalent placement in which the earlier zones of each group are the fullest.
  private func sorted(_ loads: [ZoneLoad]) -> [ZoneLoad] {
    var result = loads
    for group in Set(groups) {
      let zones = groups.indices.filter { groups[$0] == group }
      let ranked = zones.map { loads[$0] }.sorted { left, right in
        (left.controlPlane, left.members, left.balancers)
          > (right.controlPlane, right.members, right.balancers)
      }
      for (zone, load) in zip(zones, ranked) { result[zone] = load }
    }
    return result
  }
}
