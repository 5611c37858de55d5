import ClusterModel
import FaultTolerance
import Foundation
import InputLoading
import ProjectConfig
import Reports
import Rules
import Syntax
import TestSupport
import Testing

@testable import CheckPipeline

/// Checks that the verdict, table, what-if and findings agree with a simulator, for random control
/// planes with faulty load balancers, flags and etcd members.
@Suite struct AgreementTests {
  /// The number of clusters to check. HAPLAN_LONG_TESTS selects the full set.
  static let rounds =
    ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] == nil ? Sample.rounds(200) : 10_000

  @Test(arguments: (0..<4).sampled) func `every result matches the simulator`(of quarter: Int)
    throws
  {
    for round in stride(from: quarter, to: Self.rounds, by: 4).sliced {
      var random = SeededRandom(UInt64(round))
      let plant = FaultyCluster(from: &random)
      let reading = Self.read(plant.files)
      #expect(reading.problems.isEmpty, "plant \(round)")
      let cluster = try #require(reading.clusters.first)
      #expect(reading.clusters.count == 1, "plant \(round)")
      var options = Options()
      options.profile = .standard
      let report = Checking.report(of: reading, options: options)
      let simulator = FaultyClusterSimulator(plant: plant)
      compareTable(Assessment(cluster), simulator, "plant \(round)")
      compareVerdict(report, simulator, "plant \(round)")
      compareFailures(Assessment(cluster), simulator, &random, "plant \(round)")
      compareFindings(report, plant, "plant \(round)")
    }
  }

  private static func read(_ files: [String: String]) -> Reading {
    var list = InputList()
    for (index, file) in files.sorted(by: { $0.key < $1.key }).enumerated() {
      let source = SourceFile(
        id: FileID(UInt32(index)), path: file.key, bytes: Array(file.value.utf8))
      list.inputs.append(.init(file: source, origin: .scanned(directory: "plant")))
    }
    var options = Options()
    options.configuration = .none
    return Reading.read(
      list, options: options, texts: files.mapValues { Array($0.utf8) }, isClosed: true)
  }

  private func compareTable(
    _ assessment: Assessment, _ simulator: FaultyClusterSimulator, _ place: String
  ) {
    for (index, service) in Service.allCases.enumerated() {
      let status = simulator.services[index] ? "works" : "down"
      #expect(assessment.status(of: service).name == status, "\(place), \(service)")
    }
    for (name, elements) in simulator.classes {
      let figures = simulator.figures(of: name, elements)
      for (index, service) in Service.allCases.enumerated() {
        let row = assessment.tolerance(of: service, against: FailureClass(name))
        let found = row?.figures.map { "\($0.guaranteed) to \($0.bestCase)" }
        let expected = figures[index].map { "\($0.guaranteed) to \($0.bestCase)" }
        #expect(found == expected, "\(place), \(service) against \(name)")
      }
    }
  }

  private func compareVerdict(
    _ report: CheckReport, _ simulator: FaultyClusterSimulator, _ place: String
  ) {
    let verdict = report.clusters[0].verdict
    let assumed = report.clusters[0].summary.assumed

    // A verdict that assumes there are no other load balancers must hold for those that were found.
    var plant = simulator.plant
    if assumed.contains(.balancersFound(plant.balancers.count)) { plant.knowsBalancers = true }
    let simulator = FaultyClusterSimulator(plant: plant)

    let figures = simulator.figures(of: "machine", simulator.classes["machine"] ?? [])[5]
    let expected =
      switch figures?.guaranteed {
      case nil: "down: "
      case 0: "not highly available: "
      case 1: " the loss of any 1 machine"
      case let count?: " the loss of any \(count) machines"
      }
    #expect(verdict.hasSubstring(expected), "\(place): \(verdict)")
  }

  /// Compares the outcome of up to three simultaneous failures of any type.
  private func compareFailures(
    _ assessment: Assessment, _ simulator: FaultyClusterSimulator, _ random: inout SeededRandom,
    _ place: String
  ) {
    let all = simulator.classes.sorted { $0.key < $1.key }.flatMap { name, elements in
      elements.map { Element(FailureClass(name), $0) }
    }
    for _ in 0..<4 {
      let failed = (0..<random.number(1...3)).compactMap { _ in all.randomElement(using: &random) }
      var after = simulator
      after.failed = Set(failed.map(\.label))
      let outcomes = assessment.outcomes(afterFailing: failed)
      let isOpen = after.hasLostAllKnownLoadBalancers(since: simulator)
      for (index, outcome) in outcomes.enumerated() {
        let needsEndpoint = [.apiWrite, .nodeHeartbeats, .controlPlane].contains(outcome.service)
        let status = !after.services[index] ? "down" : isOpen && needsEndpoint ? "unknown" : "works"
        #expect(
          outcome.status.name == status,
          "\(place), \(outcome.service) without \(after.failed.sorted()): \(outcome.why)")
      }
    }
  }

  private func compareFindings(_ report: CheckReport, _ plant: FaultyCluster, _ place: String) {
    let found = Set(report.findings.map(\.rule))
    let expected = Set(plant.settings.compactMap(\.fault))
    let refusing: Set<String> = [
      "flag-value-invalid", "flag-unknown", "flag-not-in-version", "feature-gate-refused",
      "leader-elect-lease-not-greater-than-renew", "etcd-election-heartbeat-ratio",
      "leader-elect-renew-not-greater-than-jittered-retry",
    ]
    #expect(found.intersection(refusing) == expected, "\(place)")
    let checks = plant.balancers.map(\.check)
    #expect(
      found.contains("lb-health-check-plain-http") == checks.contains(.plainRequest), "\(place)")
    if checks.contains(.head) || checks.contains(.root) {
      #expect(found.contains("lb-health-check-refused"), "\(place)")
    }
    #expect(found.contains("etcd-stale-member") == plant.hasGhost, "\(place)")
    let isBypassed = plant.endpoint != nil && plant.masters.count > 1
    #expect(found.contains("control-plane-endpoint-is-a-node") == isBypassed, "\(place)")
    let watchesNothing = plant.knowsKeepalived && plant.balancers.contains { $0.watch == .nothing }
    #expect(found.contains("keepalived-script-missing") == watchesNothing, "\(place)")
  }
}
