internal import ClusterModel

/// The best stacked and external placements, and the cost of each
/// requirement. Each entry is a separate search, and all share one step budget.
struct PlanComparison {
  /// The best placement with one etcd topology, or the reason there is none.
  typealias Alternative = (kind: String, candidate: PlanCandidate?, shortfall: String)
  /// One requirement, the cheapest placement without it, and what it would add if it were the only one.
  typealias Price = (requirement: String, without: PlanCandidate, alone: PlanCost?)

  private(set) var alternatives: [Alternative] = []
  private(set) var prices: [Price] = []

  /// Each search gets at most 1/`searchBudgetDivisor` of the budget, so that it cannot starve the others.
  private static let searchBudgetDivisor = 10
  private static let undecidedReason = "was undecided when the search reached its limit"

  private let budget: SearchBudget

  /// Unless it `isThorough`, the comparison has no prices, and gives up on an alternative much sooner.
  init(_ plan: Plan, isThorough: Bool, progress: ((PlanProgress) -> Void)?) {
    budget = SearchBudget(max(1, plan.steps / (isThorough ? 2 : 20)), progress: progress)
    guard let best = plan.best else { return }
    if isThorough { prices = prices(plan.request) }
    alternatives = alternatives(to: best, plan.request)
  }

  private func search(_ request: PlanRequest) -> PlacementSearch {
    PlacementSearch(request, budget: budget.part(of: budget.all / Self.searchBudgetDivisor))
  }

  private func alternatives(to best: PlanCandidate, _ request: PlanRequest) -> [Alternative] {
    [PlanRequest.EtcdLayout.stacked, .external].map { layout in
      if layout == .stacked ? best.placement.isFullyStacked : best.placement.stacked == 0 {
        return (layout.rawValue, best, "")
      }
      var narrowed = request
      narrowed.layout = layout
      let search = search(narrowed)
      guard search.isComplete else { return (layout.rawValue, nil, Self.undecidedReason) }
      return (layout.rawValue, search.best, search.best == nil ? shortfall(narrowed) : "")
    }
  }

  /// Describes the first requirement that cannot be met even on its own.
  private func shortfall(_ request: PlanRequest) -> String {
    var unconstrained = request
    unconstrained.survive = []
    unconstrained.unavailability = nil
    var questions = [(unconstrained, "does not fit within the limits")]
    for entry in request.survive {
      var single = unconstrained
      single.survive = [entry]
      questions.append(
        (single, "cannot meet the requirement \"\(entry.failures.described)\""))
    }
    if request.unavailability != nil {
      var single = request
      single.survive = []
      questions.append((single, "cannot reach the required availability"))
    }
    for (question, answer) in questions {
      let search = search(question)
      if search.best == nil { return search.isComplete ? answer : Self.undecidedReason }
    }
    return "can meet each requirement, but not all of them together"
  }

  private func prices(_ request: PlanRequest) -> [Price] {
    var bare = request
    (bare.survive, bare.unavailability) = ([], nil)
    var questions = request.survive.enumerated().map { index, entry in
      var (relaxed, only) = (request, bare)
      relaxed.survive.remove(at: index)
      only.survive = [entry]
      return (entry.failures.described, relaxed, only)
    }
    if request.unavailability != nil, request.failureRates != nil {
      var (relaxed, only) = (request, bare)
      relaxed.unavailability = nil
      only.unavailability = request.unavailability
      questions.append(("availability", relaxed, only))
    }
    func best(_ request: PlanRequest) -> PlanCandidate? {
      let search = search(request)
      return search.isComplete ? search.best : nil
    }
    let base = questions.count > 1 ? best(bare) : nil
    return questions.compactMap { requirement, relaxed, only in
      let alone = base.flatMap { base in
        best(only).map { PlanCost(millionths: $0.cost.millionths - base.cost.millionths) }
      }
      return best(relaxed).map { (requirement, $0, alone) }
    }
  }
}
