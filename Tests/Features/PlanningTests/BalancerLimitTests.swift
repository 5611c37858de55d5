import ClusterModel
import Testing

@testable import Planning

/// A request that allows too few load balancers is refused without a search.
@Suite struct BalancerLimitTests {
  private typealias Goal = [(String, Int)]

  private func request(zones: Int, balancers: ClosedRange<Int>, survive: Goal...) -> PlanRequest {
    var request = Sample.request(zones: zones, survive: survive)
    request.placeBalancers(balancers)
    return request
  }

  private func isRefusedWithoutSearch(_ request: PlanRequest) -> Bool {
    let budget = SearchBudget(1)
    let search = PlacementSearch(request, budget: budget)
    return search.best == nil && search.isComplete && budget.left == budget.all
  }

  /// `fewest` is the smallest number that leaves a load balancer in the worst case.
  @Test(arguments: [
    (5, [("zone", 1)], 2), (5, [("zone", 2)], 3), (1, [("machine", 2)], 3),
    (3, [("load-balancer", 1)], 2), (3, [("zone", 1), ("machine", 1)], 3),
    // With four in three zones, one zone has two.
    (3, [("zone", 1), ("load-balancer", 2)], 5),
  ])
  func `one load balancer too few is refused, and the right number is planned`(
    zones: Int, goal: [(String, Int)], fewest: Int
  ) {
    #expect(isRefusedWithoutSearch(request(zones: zones, balancers: 1...fewest - 1, survive: goal)))

    var enough = request(zones: zones, balancers: 1...fewest, survive: goal)
    enough.layout = .stacked
    #expect(Plan(enough).best?.placement.balancers == fewest)
  }

  @Test(arguments: [(1, 2), (2, 3)])
  func `a plan without load balancers has none to lose, and names the number to add`(
    lostZones: Int, needed: Int
  ) {
    var request = request(zones: 5, balancers: 0...1, survive: [("zone", lostZones)])
    request.layout = .stacked
    let plan = Plan(request)

    #expect(plan.best?.placement.balancers == 0)
    #expect(plan.clientAccessNote?.text.hasSuffix("--load-balancers \(needed)") == true)
  }

  @Test(arguments: [(3, false), (4, true)])
  func `the load balancers must fit in the zones`(count: Int, isRefused: Bool) {
    var request = request(zones: 3, balancers: count...count)
    request.balancers.perZone = 1
    #expect(isRefusedWithoutSearch(request) == isRefused)
  }

  @Test func `the reason names the load balancer`() {
    let limit = "the limit of 1 load balancer is too low for the requirement "
    let oneGoal = request(zones: 5, balancers: 1...1, survive: [("zone", 1)])
    #expect(Plan(oneGoal).reason == limit + #""1 zone"; it is possible with 2 load balancers"#)

    let twoGoals = request(zones: 5, balancers: 1...1, survive: [("machine", 1)], [("zone", 1)])
    #expect(Plan(twoGoals).reason == limit + #""1 machine"; it is possible with 2 load balancers"#)
  }

  @Test func `the reason does not blame load balancers for too few zones or machines`() {
    let oneZone = request(zones: 1, balancers: 1...1, survive: [("zone", 1)])
    #expect(Plan(oneZone, steps: 10_000).reason?.hasPrefix("a cluster in 1 zone cannot") == true)

    var twoMachines = request(zones: 3, balancers: 2...2, survive: [("zone", 1)])
    twoMachines.maxNodes = 2
    #expect(Plan(twoMachines).reason?.contains("load balancer") == false)
  }
}
