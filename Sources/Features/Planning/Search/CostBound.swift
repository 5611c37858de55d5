internal import ClusterModel

/// A lower bound on the cost of a feasible placement, for a search that did not finish.
enum CostBound {
  /// Returns the optimal cost without the availability requirement, which is the slow part of a
  /// search. If that search does not finish either, falls back to `minimumMachineCost`.
  static func least(_ request: PlanRequest, _ steps: Int) -> PlanCost {
    var relaxed = request
    relaxed.unavailability = nil
    relaxed.failureRates = nil
    if request.failureRates != nil || request.unavailability != nil {
      let search = PlacementSearch(relaxed, budget: SearchBudget(steps))
      if search.isComplete, let best = search.best { return best.cost }
    }
    return minimumMachineCost(request)
  }

  /// Returns the cost of the fewest etcd members and load balancers at the lowest prices. Surviving
  /// n failures takes 2n + 1 members.
  private static func minimumMachineCost(_ request: PlanRequest) -> PlanCost {
    func cheapest(_ failureClass: FailureClass) -> PlanCost {
      request.zones.map { request.cost(of: failureClass, in: $0) }.min() ?? .zero
    }
    let lost = request.survive.map { entry in
      entry.failures.reduce(0) { sum, failure in
        switch failure.failureClass {
        case .node, .machine, .etcdMember, .domain: sum + failure.count
        case .apiServer, .controllerManager, .scheduler, .loadBalancer, .dependency: sum
        }
      }
    }
    let members = 2 * (lost.max() ?? 0) + 1
    return cheapest(.node) * members + cheapest(.loadBalancer) * request.balancers.atLeast
  }
}
