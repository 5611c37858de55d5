internal import ClusterModel
internal import Syntax

/// The best placements of other sizes, topologies and load balancer counts, and the cost of each
/// requirement. Each entry is a separate search, and all share one step budget.
struct PlanComparison {
  /// The best placement of a kind such as `3 etcd members (stacked)`, or the reason there is none.
  typealias Alternative = (kind: String, candidate: Candidate?, shortfall: String)
  /// One requirement, the cheapest placement without it, and what it would add if it were the only one.
  typealias Price = (requirement: String, without: Candidate, alone: PlanCost?)

  /// The alternatives to the best placement: feasible ones from best to worst, then infeasible
  /// ones.
  private(set) var alternatives: [Alternative] = []
  private(set) var prices: [Price] = []

  /// The largest size compared. The etcd documentation recommends at most seven members.
  private static let maxMembers = 7
  /// Each search gets at most 1/`searchBudgetDivisor` of the budget, so that it cannot starve the others.
  private static let searchBudgetDivisor = 10
  /// The number of feasible alternatives to list, and of infeasible ones.
  private static let maxAlternatives = 3
  private static let undecidedReason = "undecided when the search reached its limit"

  private let budget: SearchBudget

  init(_ plan: Plan, progress: ((PlanProgress) -> Void)? = nil) {
    budget = SearchBudget(max(1, plan.steps / 2), progress: progress)
    guard let best = plan.best else { return }
    prices = prices(plan.request)
    alternatives = alternatives(to: best, plan.request)
  }

  private func search(_ request: PlanRequest) -> PlacementSearch {
    PlacementSearch(request, budget: budget.part(of: budget.all / Self.searchBudgetDivisor))
  }

  private func alternatives(to best: Candidate, _ request: PlanRequest) -> [Alternative] {
    let found = Self.requestVariants(besides: best, request).compactMap {
      kind, request -> Alternative? in
      let search = search(request)
      guard search.best?.placement != best.placement else { return nil }
      let why =
        search.best != nil ? "" : search.isComplete ? shortfall(request) : Self.undecidedReason
      return (kind, search.best, why)
    }
    let kept = found.filter { $0.candidate != nil }.sorted { left, right in
      guard let one = left.candidate, let two = right.candidate else { return false }
      return one.isBetter(than: two)
    }
    let failed = found.filter { $0.candidate == nil }.uniqued(by: {
      "\($0.kind.prefix { $0 != "(" })"
    })
    return Array(kept.prefix(Self.maxAlternatives) + failed.suffix(Self.maxAlternatives))
  }

  /// Returns variants of the request that fix the member count and topology, or the load balancer
  /// count.
  private static func requestVariants(
    besides best: Candidate, _ request: PlanRequest
  ) -> [(kind: String, request: PlanRequest)] {
    let topologies: [PlanRequest.EtcdLayout] =
      request.layout == .any ? [.stacked, .external] : [request.layout]
    let sizes = stride(from: 1, through: min(maxMembers, request.maxMembers), by: 2)
    let balancers = [best.placement.balancers - 1, best.placement.balancers + 1].filter {
      best.placement.balancers > 0 && $0 >= request.balancers.atLeast
        && $0 <= request.balancers.atMost
    }
    return sizes.flatMap { size in
      topologies.map { topology in
        var narrowed = request
        narrowed.minMembers = size
        narrowed.maxMembers = size
        narrowed.layout = topology
        return ("\(Words.counted(size, "etcd member")) (\(topology.rawValue))", narrowed)
      }
    }
      + balancers.map { count in
        var narrowed = request
        narrowed.balancers.atLeast = count
        narrowed.balancers.atMost = count
        return (count == 0 ? "no load balancer" : Words.counted(count, "load balancer"), narrowed)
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
    if request.unavailability != nil, request.assumptions != nil {
      var (relaxed, only) = (request, bare)
      relaxed.unavailability = nil
      only.unavailability = request.unavailability
      questions.append(("availability", relaxed, only))
    }
    func best(_ request: PlanRequest) -> Candidate? {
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
