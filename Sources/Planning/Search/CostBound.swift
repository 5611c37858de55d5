internal import ClusterModel

/// What every placement that keeps a request costs at least, where the best could not be proven.
enum CostBound {
  /// The best without the availability, which is the requirement that makes searches long; where that
  /// takes too long as well, the fewest members and balancers at the lowest price.
  static func least(_ request: PlanRequest, _ steps: Int) -> PlanCost {
    var relaxed = request
    relaxed.unavailability = nil
    relaxed.assumptions = nil
    if request.assumptions != nil || request.unavailability != nil {
      let search = PlacementSearch(relaxed, budget: SearchBudget(steps))
      if search.isComplete, let best = search.best { return best.cost }
    }
    return simple(request)
  }

  /// Members alone, in one zone of their own each: what survives so many failures needs twice as many
  /// members and one.
  private static func simple(_ request: PlanRequest) -> PlanCost {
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
