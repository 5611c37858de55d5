import ClusterModel
import Syntax
import TestSupport
import Testing

@testable import Planning

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

@Suite("Plans agree with an exhaustive search")
struct RandomRequestTests {
  /// A tenth of the requests, except in `bin/test --exhaustive`.
  static let count = getenv("HAPLAN_LONG_TESTS") == nil ? 40 : 400

  @Test("cost, machine count and unavailability match", .slow)
  func random() {
    var generator = SeededRandom(20_261_125)
    var feasible = 0
    let requests = (0..<Self.count).map { _ in Self.request(&generator) }
    for (number, request) in requests.enumerated().sliced {
      let naive = NaivePlanner(request: request).best()
      let plan = Plan(request)
      #expect(plan.isProven)
      #expect(plan.best?.cost == naive?.cost, "request \(number): \(request)")
      #expect(plan.best?.placement.nodes == naive?.nodes, "request \(number): \(request)")
      if let found = plan.best?.unavailability, let other = naive?.unavailability {
        #expect(abs(found - other) <= 1e-12 * max(found, other), "request \(number): \(request)")
        feasible += 1
      }
    }
    // The sample must include both feasible and infeasible requests.
    #expect(TestSupport.Sample.isPartial || feasible > Self.count / 4 && feasible < Self.count)
  }

  @Test("the fewest changes to an existing cluster match")
  func fewestChanges() throws {
    var generator = SeededRandom(20)
    var changed = 0
    let count = TestSupport.Sample.isQuick ? 6 : Self.count
    for number in 0..<count {
      var request = Self.request(&generator)
      request.unavailability = nil
      request.failureRates = nil
      let present = request.zones.map { _ in
        ZoneLoad(
          stacked: generator.below(2), dedicatedMembers: generator.below(2),
          balancers: generator.below(2))
      }
      request.present = Dictionary(
        zip(request.zones.map(\.name), present), uniquingKeysWith: { one, _ in one })
      request.minimizeChanges()
      let naive = NaivePlanner(request: request).fewestChanges(from: present)
      let plan = Plan(request)
      #expect(plan.isProven)
      #expect(plan.best?.changes == naive, "request \(number): \(request)")
      if let naive, naive > 0 { changed += 1 }
    }
    #expect(changed > count / 8)
  }

  static func request(_ random: inout SeededRandom) -> PlanRequest {
    var request = Sample.request(zones: 1 + random.below(3))
    request.maxMembers = [1, 3, 5][random.below(3)]
    request.maxNodes = 3 + random.below(3)
    request.layout = PlanRequest.EtcdLayout.allCases[random.below(3)]
    request.endpoints = EndpointPolicy.allCases[random.below(2)]
    request.balancers.atLeast = random.below(2)
    request.balancers.atMost = request.balancers.atLeast + random.below(2)
    for index in request.zones.indices {
      if random.below(4) == 0 { request.zones[index].capacity = 1 + random.below(3) }
      if random.below(4) == 0 {
        request.zones[index].costs["node"] = PlanCost(millionths: 2_500_000)
      }
      if index > 0, random.below(5) == 0 { request.zones[index].isWitness = true }
    }
    for _ in 0..<random.below(3) {
      let classes = ["zone", "node", "etcd-member", "load-balancer"]
      request.survive.append(
        .init(
          failures: (0...random.below(2)).map { _ in
            .init(className: classes[random.below(classes.count)], count: 1)
          }, service: .controlPlane, span: Sample.place))
    }
    if random.below(2) == 0 {
      request.failureRates = Sample.failureRates
      if random.below(3) == 0 {
        request.unavailability = [1e-2, 6e-3, 1e-3, 1e-4][random.below(4)]
      }
    }
    return request
  }
}
