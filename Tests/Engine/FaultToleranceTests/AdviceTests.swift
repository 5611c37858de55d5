import ClusterModel
import TestSupport
import Testing

@testable import FaultTolerance

/// Tests fault tolerance over a subset of machines, and the minimum number of members.
@Suite struct AdviceTests {
  @Test func `tolerance over a subset of machines matches brute force`() {
    var compared = 0
    for round in (0..<Sample.rounds(200)).sliced {
      var random = SeededRandom(UInt64(round + 7_000))
      let sketch = Sketch(from: &random)
      let assessment = Assessment(cluster(sketch.spec))
      let names = sketch.machines.map(\.name).sorted().filter { _ in random.chance(0.6) }
      guard !names.isEmpty else { continue }
      let elements = names.map { Element(.node, $0) }
      let force = BruteForce(sketch, className: "node", elements: names)
      let failing = random.chance(0.5) ? [elements[0]] : []
      for (index, service) in Service.allCases.enumerated() {
        let found = assessment.figures(of: service, among: elements).map {
          BruteForce.Figures(
            guaranteed: $0.guaranteed, bestCase: $0.bestCase,
            weakestCut: $0.weakestCut?.map(\.label),
            cuts: Int($0.cuts) ?? -1)
        }
        #expect(found == force.figures(of: index), "cluster \(round), \(service)")
        compared += found == nil ? 0 : 1
        let left = assessment.left(of: service, among: elements, afterFailing: failing)
        #expect(left == Self.left(sketch, names, failing, index), "cluster \(round), \(service)")
      }
    }
    Sample.expectCases(compared, atLeast: 301)
  }

  /// Computes the expected result by trying every set of the remaining machines.
  private static func left(
    _ sketch: Sketch, _ names: [String], _ failing: [Element], _ service: Int
  ) -> Int? {
    let gone = Set(failing.map(\.name))
    let rest = names.filter { !gone.contains($0) }
    let simulator = Simulator(sketch: sketch)
    guard simulator.services[service] == true else { return nil }
    let stopping = (0..<(1 << rest.count)).filter { set in
      let more = Set(rest.indices.filter { set >> $0 & 1 == 1 }.map { rest[$0] })
      return simulator.failing(["node": gone.union(more)]).services[service] == false
    }
    guard let least = stopping.map(\.nonzeroBitCount).min(), least > 0 else { return nil }
    return least - 1
  }

  /// Schedulers that all connect to one API server need a config change, not another machine.
  @Test func `schedulers pinned to one API server need no extra machine`() throws {
    let assessment = Assessment(
      cluster(
        """
        controlPlane:
          nodes:
          - {name: m1, address: 10.0.0.1}
          - {name: m2, address: 10.0.0.2}
          - {name: m3, address: 10.0.0.3}
          scheduler: {flags: {master: "https://10.0.0.1:6443"}}
        etcd: stacked
        """))
    #expect(assessment.tolerance(of: .scheduling, against: .node)?.figures?.guaranteed == 0)
    let best = try #require(assessment.improvement?.best)
    #expect(best.changes == [.useLocalAPIServers])
  }

  /// `Improvement` skips the search in racks if the goals need another zone, which must lose no option.
  @Test(.slow) func `a search in racks cannot make two zones enough`() throws {
    var compared = 0
    for round in (0..<Sample.rounds(40)).sliced {
      var random = SeededRandom(UInt64(round))
      let nodes = (0..<random.pick([3, 4, 5])).map { index in
        "{name: m\(index), domains: {zone: z\(index % 2), rack: r\(random.number(1...2))}}"
      }
      let assessment = Assessment(
        cluster("controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}\netcd: stacked"))
      let goals = try #require(assessment.implicitGoals)
      guard goals.level(in: assessment.cluster) == "rack" else { continue }

      let unlimited = Improvement(
        searching: assessment.cluster, goals, verifier: assessment.verifier)
      #expect(unlimited.best == nil, "\(nodes)")

      let best = try #require(assessment.improvement?.best, "\(nodes)")
      #expect(Assessment(best.cluster).keeps(goals), "\(nodes)")
      compared += 1
    }
    Sample.expectCases(compared, atLeast: 20)
  }
}
