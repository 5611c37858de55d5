import ClusterModel
import FaultTolerance
import Foundation
import Planning
import ProjectConfig
import Reports
import Rules
import TestSupport
import Testing

@testable import CheckPipeline
@testable import Diagrams

/// For random specs, `check` fails when it should, and the other commands agree with it.
@Suite struct CommandAgreementTests {
  private static let designs: [RandomDesign] = {
    let isLong = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] != nil
    return (0..<(isLong ? 3000 : 48)).map { seed in
      var random = SeededRandom(UInt64(seed))
      return RandomDesign(from: &random)
    }
  }()

  private func assess(_ spec: String) throws -> (Reading, Assessment) {
    let reading = RandomDesign.read(spec)
    try #require(reading.problems.isEmpty, "\(spec)")
    return (reading, Assessment(try #require(reading.clusters.first, "\(spec)")))
  }

  private func fails(_ design: RandomDesign, _ profile: Profile, on threshold: Severity) -> Bool {
    var options = Options()
    options.configuration = .none
    options.profile = profile
    return Checking.report(of: RandomDesign.read(design.spec, profile: profile), options: options)
      .findings
      .contains { $0.severity >= threshold }
  }

  /// Returns whether `check` lets a design depend on a zone: its requirement omits zones, or it has one zone and no requirement.
  private func mayDependOnZone(_ design: RandomDesign) -> Bool {
    design.requirement.map { $0 != "1 zone" } ?? (design.zones.count == 1)
  }

  private func missesRequirement(_ assessment: Assessment) -> Bool {
    (assessment.cluster.stated.requirements?.survive ?? []).contains {
      assessment.survives($0.failures, service: $0.service) != .survives
    }
  }

  @Test func `every x has a finding`() throws {
    var count = 0
    let designs = Self.designs.sampled(every: 5)
    for design in designs where try assess(design.spec).1.standing == .fatal {
      count += 1
      #expect(fails(design, .prod, on: .warning), "\(design.spec)")
      #expect(fails(design, .standard, on: .warning), "\(design.spec)")
      #expect(fails(design, .lab, on: .note), "\(design.spec)")
    }
    // Both outcomes must be common for the other tests to mean anything.
    #expect(count > designs.count / 5 && count < designs.count * 9 / 10)
  }

  @Test func `a worse design never turns a failing check into a passing one`() throws {
    for design in Self.designs.sampled.sliced {
      for threshold in [Severity.warning, .error] where fails(design, .prod, on: threshold) {
        for worse in design.worse {
          #expect(fails(worse, .prod, on: threshold), "\(threshold)\n\(design.spec)\(worse.spec)")
        }
      }
    }
  }

  @Test func `check, table, what-if and diagram agree`() throws {
    for design in Self.designs.sampled.sliced {
      let (reading, assessment) = try assess(design.spec)
      let outages = try (design.machines + design.zones).filter { name in
        var question = WhatIfQuestion()
        question.failures = [name]
        guard
          case .services(let outcomes, _)? = try question.report(of: reading).clusters.first?.answer
        else { return false }
        return outcomes.contains { $0.status == .down }
      }
      let points = assessment.singlePointsOfFailure(of: .controlPlane).certain.filter {
        [.machine, .domain("zone")].contains($0.failureClass)
      }
      #expect(Set(outages) == Set(points.map(\.name)), "\(design.spec)")
      let accepted = mayDependOnZone(design) ? design.zones : []
      #expect(
        outages.allSatisfy(accepted.contains) == (assessment.standing != .fatal), "\(design.spec)")
      let rows = ReviewGroup.machines(of: assessment.cluster).filter {
        $0.kind == .controlPlaneNode
      }
      #expect(rows.map(\.elements.count) == [design.nodes.count], "\(design.spec)")
      let diagram = String(
        decoding: DiagramMermaid.render(TableReporter.report(of: reading)), as: UTF8.self)
      #expect(diagram.contains(assessment.verdict), "\(design.spec)")
      let drawn = diagram.split(separator: "\n").count {
        $0.contains("  machine") && $0.contains("API server")
      }
      #expect(drawn == design.nodes.count, "\(design.spec)")
    }
  }

  @Test(.slow) func `improve and plan --fewest-changes agree with check on whether to change`()
    throws
  {
    for design in Self.designs {
      let (_, assessment) = try assess(design.spec)
      let points = assessment.singlePointsOfFailure(of: .controlPlane).certain
      // `check` warns of this if the spec's requirements leave zones out.
      let dependsOnOneOfItsZones =
        design.zones.count > 1 && points.contains { $0.failureClass == .domain("zone") }
      let mustChange =
        assessment.standing == .fatal || missesRequirement(assessment) || dependsOnOneOfItsZones
      switch Improving.answer(for: Assessment(assessment.cluster), surviving: []) {
      case .kept: #expect(!mustChange, "\(design.spec)")
      case .change(let improvement, let best, _):
        let after = Assessment(best.cluster)
        // Only `improve` also makes an even number of members odd.
        let isNeeded = mustChange || assessment.cluster.needsOddMemberCount(assessment.cluster.etcd)
        #expect(isNeeded && !missesRequirement(after), "\(design.spec)")
        #expect(improvement.goals.isRequirement || after.standing != .fatal, "\(design.spec)")
      case .impossible(let reason), .unknown(let reason): Issue.record("\(reason)\n\(design.spec)")
      }
      var goals = ClusterPlanRequest.Goals()
      goals.isFewestChanges = true
      var request = ClusterPlanRequest.request(for: assessment.cluster, goals: goals)
      request.minimizeChanges()
      let plan = Plan(request)
      #expect(plan.isProven && (plan.best?.changes != 0) == mustChange, "\(design.spec)")
      guard !mustChange else { continue }
      let (_, planned) = try assess(String(decoding: PlannedSpec.render(plan), as: UTF8.self))
      #expect(Self.counts(planned.cluster) == Self.counts(assessment.cluster), "\(design.spec)")
      #expect(planned.verdict == assessment.verdict, "\(design.spec)")
    }
  }

  @Test func `plan never shrinks a cluster without requirements`() throws {
    for design in Self.designs where design.requirement == nil {
      let cluster = try assess(design.spec).1.cluster
      let planned = try #require(
        Plan(ClusterPlanRequest.request(for: cluster)).cluster, "\(design.spec)")
      #expect(
        zip(Self.counts(planned), Self.counts(cluster)).allSatisfy { $0 >= $1 }, "\(design.spec)")
      #expect(Assessment(planned).standing != .fatal, "\(design.spec)")
    }
  }

  /// Returns the numbers of API servers, etcd members and load balancers of each kind.
  private static func counts(_ cluster: Cluster) -> [Int] {
    [cluster.apiServers.count, cluster.etcd.members.count]
      + LoadBalancer.Kind.allCases.map { kind in cluster.balancers.count { $0.kind == kind } }
  }
}
