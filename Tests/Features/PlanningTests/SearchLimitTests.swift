import ClusterModel
import Syntax
import TestSupport
import Testing

@testable import Planning

@Suite("A search that reaches its limit reports a partial result")
struct SearchLimitTests {
  /// Four zones that all differ, so that the search is long.
  static let request: PlanRequest = {
    var request = Sample.request(zones: 4, survive: [[("zone", 1)]])
    request.maxMembers = 5
    request.maxNodes = 9
    for index in request.zones.indices {
      request.zones[index].costs["node"] = PlanCost(millionths: Int64(1_000_000 + index))
    }
    request.balancers.atLeast = 1
    request.failureRates = Sample.failureRates
    request.unavailability = 1e-4
    return request
  }()

  @Test("a limit that is not reached does not affect the result")
  func unreached() {
    let plan = Plan(Self.request)
    #expect(plan.isProven && plan.best != nil && plan.costLowerBound == nil)
    let wider = Plan(Self.request, steps: 1 << 40)
    #expect(plan.best == wider.best && plan.considered == wider.considered)
  }

  /// At any step limit, a result satisfies the request and costs no less than the optimum or the
  /// bound. More steps never make it worse.
  @Test("the best placement so far is reported with its optimality gap", .slow)
  func lowered() throws {
    let best = try #require(Plan(Self.request).best)
    var last: PlanCandidate?
    var unproven = 0
    for steps in (0..<16).map({ 40 << $0 }) {
      let plan = Plan(Self.request, steps: steps)
      guard let found = plan.best else {
        #expect(!plan.isProven && last == nil)
        #expect(
          plan.reason
            == "the search stopped at its limit of \(steps) steps without finding a placement")
        continue
      }
      #expect(found.cost >= best.cost)
      if let last { #expect(!last.isBetter(than: found)) }
      last = found
      if plan.isProven {
        #expect(found == best && plan.costLowerBound == nil)
      } else {
        let least = try #require(plan.costLowerBound)
        #expect(least <= best.cost && least > .zero)
        unproven += 1
      }
    }
    #expect(last == best)
    #expect(unproven >= 3)
  }

  /// If the relaxed search does not finish, the simple bound still applies.
  @Test("the lower bound holds if only prices are known")
  func simpleBound() throws {
    let best = try #require(Plan(Self.request).best)
    let least = CostBound.least(Self.request, 1)
    // Three etcd members and one load balancer at the lowest price.
    #expect(least == PlanCost(millionths: 4_000_000))
    #expect(least <= best.cost)
  }

  @Test("progress is reported and never decreases")
  func progress() {
    var request = Self.request
    request.maxMembers = 7
    request.unavailability = 2e-6
    var told: [PlanProgress] = []
    let plan = Plan(request) { told.append($0) }
    #expect(plan.isProven && !told.isEmpty)
    #expect(told.map(\.considered) == told.map(\.considered).sorted())
    #expect(told.map(\.spent) == told.map(\.spent).sorted())
    #expect(told.allSatisfy { (0...1).contains($0.spent) })
  }
}
