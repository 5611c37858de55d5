import ClusterModel
import Foundation
import TestSupport
import Testing

@testable import FaultTolerance

/// Compares every fault tolerance figure with brute force, for small random clusters.
@Suite struct BruteForceTests {
  /// The number of clusters to check. HAPLAN_LONG_TESTS multiplies it by ten.
  static let rounds =
    ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] == nil ? Sample.rounds(1_000) : 10_000

  @Test(arguments: (0..<4).sampled) func `every figure matches brute force`(of quarter: Int) {
    for round in stride(from: quarter, to: Self.rounds, by: 4).sliced {
      var random = SeededRandom(UInt64(round))
      let sketch = Sketch(from: &random)
      let assessment = Assessment(cluster(sketch.spec))
      let classes = Simulator(sketch: sketch).classes
      #expect(assessment.classes.map(\.name) == classes.map(\.name), "cluster \(round)")
      var singlePoints = [[String]](repeating: [], count: Service.allCases.count)
      for (name, elements) in classes {
        let force = BruteForce(sketch, className: name, elements: elements)
        for (index, service) in Service.allCases.enumerated() {
          compare(assessment, service, force, index, "cluster \(round), \(service), \(name)")
          singlePoints[index] += force.singlePoints(of: index)
        }
      }
      for (index, service) in Service.allCases.enumerated() {
        let found = assessment.singlePointsOfFailure(of: service)
        let works = assessment.status(of: service) == .works
        #expect(found.isComplete == works)
        let areFatal =
          works
          ? found.certain.map(\.label) == singlePoints[index]
          : found.certain.allSatisfy { assessment.afterFailing([$0])[service] == .down }
        #expect(areFatal, "cluster \(round), \(service)")
      }
    }
  }

  /// Machines that were only observed, or are assumed to be complete, give the same figures as
  /// declared ones.
  @Test(.slow) func `observed and assumed machines match declared ones`() {
    var count = 0
    for round in (0..<(Self.rounds / 2)).sliced {
      var random = SeededRandom(UInt64(round))
      let sketch = Sketch(from: &random)
      // Addresses of unlisted machines would count as additional machines.
      let isClosed =
        sketch.balancers.allSatisfy { $0.backends?.allSatisfy { $0 >= 0 } ?? true }
        && sketch.lists.allSatisfy { !$0.isEmpty }
      guard isClosed, sketch.masters > 1, sketch.members.count > 1 else { continue }
      count += 1
      let seen = cluster("seen: [nodes, members]\n" + sketch.spec)
      #expect(seen.controlPlaneBasis == .seen && seen.etcd.basis == .seen, "cluster \(round)")
      let assumed = cluster(
        "partial: [nodes]\n" + sketch.spec, assuming: AssumedMachines(count: sketch.masters))
      #expect(assumed.controlPlaneBasis == .assumed, "cluster \(round)")
      for assessment in [Assessment(seen), Assessment(assumed)] {
        for (name, elements) in Simulator(sketch: sketch).classes {
          let force = BruteForce(sketch, className: name, elements: elements)
          for (index, service) in Service.allCases.enumerated() {
            compare(
              assessment, service, force, index,
              "cluster \(round), \(assessment.cluster.controlPlaneBasis), \(service), \(name)")
          }
        }
      }
    }
    #expect(Sample.isPartial || count > Self.rounds / 10)
  }

  /// Covers simultaneous failures of two types, with and without a drained node.
  @Test func `combined failures match brute force`() {
    var count = 0
    for round in (0..<(Self.rounds / 3)).sliced {
      var random = SeededRandom(UInt64(round))
      let sketch = Sketch(from: &random)
      let assessment = Assessment(cluster(sketch.spec))
      let simulator = Simulator(sketch: sketch)
      let classes = simulator.classes
      let first = classes[random.number(0...(classes.count - 1))]
      let second = classes[random.number(0...(classes.count - 1))]
      guard first.name != second.name else { continue }
      count += 1
      let counts = (random.number(0...2), random.number(0...2))
      let failures = [
        Requirements.Failures(className: first.name, count: counts.0),
        Requirements.Failures(className: second.name, count: counts.1),
      ]
      let sets = simulator.sets(of: first, counts.0).flatMap { left in
        simulator.sets(of: second, counts.1).map { left.failing($0.failed) }
      }
      for (index, service) in Service.allCases.enumerated() {
        let answer = assessment.survives(failures, service: service)
        check(answer, simulator, sets, service: index, "cluster \(round), \(service), \(failures)")
      }
    }
    Sample.expectCases(count, atLeast: Self.rounds / 10)
  }

  /// An unknown result is valid if names are missing, provided that no known failure causes an
  /// outage.
  private func check(
    _ answer: Assessment.Survival, _ simulator: Simulator, _ sets: [Simulator], service: Int,
    _ place: String
  ) {
    let now = simulator.services[service]
    let stops = sets.contains { $0.services[service] == false }
    switch answer {
    case .survives: #expect(now == true && !stops, "\(place)")
    case .unknown: #expect(now == nil || now == true && !stops, "\(place)")
    case .fails(let witness):
      #expect(now == false || stops, "\(place)")
      var after = simulator
      for element in witness {
        after.failed[element.failureClass.name, default: []].insert(element.name)
      }
      #expect(after.services[service] == false, "\(place), \(witness)")
    }
  }

  private func compare(
    _ assessment: Assessment, _ service: Service, _ force: BruteForce, _ index: Int, _ place: String
  ) {
    let status = force.status(of: index).map { $0 ? "works" : "down" } ?? "unknown"
    #expect(assessment.status(of: service).name == status, "\(place)")
    let row = assessment.tolerance(of: service, against: FailureClass(force.className))
    #expect(row?.total == force.elements.count, "\(place)")
    let figures = row?.figures.map {
      BruteForce.Figures(
        guaranteed: $0.guaranteed, bestCase: $0.bestCase, weakestCut: $0.weakestCut?.map(\.label),
        cuts: Int($0.cuts) ?? -1)
    }
    #expect(figures == force.figures(of: index), "\(place)")
  }
}
