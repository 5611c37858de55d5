import ClusterModel
import Foundation
import Syntax
import TestSupport
import Testing

@testable import FaultTolerance

/// Checks that suggested changes meet the requirements and are as few as an exhaustive search
/// finds.
@Suite struct ImprovementTests {
  static let count = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] == nil ? 100 : 1_000
  /// The depth limit. A deeper exhaustive search takes too long.
  static let mostChanges = 3

  private struct Goal {
    let failures: ImprovementOracle.Failures
    let entry: [Requirements.Failures]
  }

  private static let goals: [Goal] = [
    .init(failures: .init(zones: 1), entry: [.init(className: "zone", count: 1)]),
    .init(failures: .init(nodes: 1), entry: [.init(className: "node", count: 1)]),
    .init(failures: .init(machines: 1), entry: [.init(className: "machine", count: 1)]),
    .init(failures: .init(nodes: 2), entry: [.init(className: "node", count: 2)]),
    .init(
      failures: .init(zones: 1, nodes: 1),
      entry: [.init(className: "zone", count: 1), .init(className: "node", count: 1)]),
    .init(failures: .init(balancers: 1), entry: [.init(className: "load-balancer", count: 1)]),
  ]

  @Test(.slow) func `the number of changes matches an exhaustive search`() throws {
    var random = SeededRandom(20)
    let cases = (0..<Self.count).map { round in
      let start = Self.sketch(&random)
      return (round, start, Self.goals[random.number(0...(start.hasBalancers ? 5 : 4))])
    }

    var (changed, compared) = (0, 0)
    for (round, start, goal) in cases.sliced {
      let assessment = Assessment(cluster(Self.spec(start)))
      let asked = Requirements.Survive(
        failures: goal.entry, service: .controlPlane, span: Span(FileID(0), 0, 0))
      let spare = start.machinesToSpare
      let hadZone = start.survives(.init(zones: 1))
      func isKept(_ cluster: ImprovementOracle) -> Bool {
        cluster.survives(goal.failures) && cluster.machinesToSpare >= spare
          && (!hadZone || cluster.survives(.init(zones: 1)))
      }
      let fewest = start.fewestChanges(Self.mostChanges, until: isKept)
      let about = "\(round): \(Self.spec(start)) shall survive \(goal.entry.described)"
      guard let goals = assessment.goals(asking: [asked]) else {
        #expect(fewest == 0, "\(about)")
        continue
      }
      let best = Improvement(assessment, goals).best
      if let fewest {
        #expect(best?.count == fewest, "\(about): \(best?.changes ?? [])")
        compared += 1
      } else {
        #expect(best.map { $0.count > Self.mostChanges } ?? true, "\(about)")
      }
      guard let best else { continue }
      #expect(isKept(Self.applied(best.changes, to: start)), "\(about): \(best.changes)")
      changed += 1
    }
    #expect(
      Sample.isPartial || changed > Self.count / 3 && compared > Self.count / 4,
      "\(changed), \(compared)")
  }

  /// Returns a cluster with one to three zones and at most three machines of each kind per zone.
  private static func sketch(_ random: inout SeededRandom) -> ImprovementOracle {
    let isStacked = random.chance(0.6)
    let hasBalancers = random.chance(0.5)
    let zones = random.number(1...3)
    func counts(_ isWanted: Bool) -> [Int] {
      var counts = Array(repeating: 0, count: ImprovementOracle.zones.count)
      guard isWanted else { return counts }
      for _ in 0..<random.number(1...4) { counts[random.number(0...(zones - 1))] += 1 }
      return counts
    }
    return ImprovementOracle(
      counts: [counts(true), counts(!isStacked), counts(hasBalancers)], isStacked: isStacked,
      hasBalancers: hasBalancers)
  }

  private static func spec(_ sketch: ImprovementOracle) -> String {
    func zones(_ kind: ImprovementOracle.Kind) -> String {
      let counts = zip(ImprovementOracle.zones, sketch.counts[kind.rawValue]).filter { $1 > 0 }
      return "{" + counts.map { "\($0): \($1)" }.joined(separator: ", ") + "}"
    }
    let etcd = sketch.isStacked ? "stacked" : "{topology: external, zones: \(zones(.member))}"
    let balancers =
      sketch.hasBalancers
      ? "\nloadBalancers: {kind: haproxy, vip: 10.0.0.9, zones: \(zones(.balancer))}" : ""
    return "controlPlane: {zones: \(zones(.controlPlaneNode)), etcdEndpoints: "
      + "\(sketch.isStacked ? "local" : "all")}\netcd: \(etcd)\(balancers)"
  }

  /// Applies the suggested changes to the machine counts.
  private static func applied(
    _ changes: [TopologyChange], to start: ImprovementOracle
  ) -> ImprovementOracle {
    var result = start
    func index(_ zone: String?) -> Int? {
      zone.flatMap { ImprovementOracle.zones.firstIndex(of: $0) }
    }
    for change in changes {
      let kind =
        switch change.machine?.kind {
        case .controlPlaneNode, nil: 0
        case .etcdMember: 1
        case .balancer: 2
        }
      if let to = index(change.target?.name) { result.counts[kind][to] += 1 }
      switch change {
      case .move(_, let from, _):
        if let from = index(from) { result.counts[kind][from] -= 1 }
      case .remove(_, let from):
        if let from = index(from) { result.counts[kind][from] -= 1 }
      default: break
      }
    }
    return result
  }

  // MARK: Advice text

  private func advice(_ spec: String, surviving asked: [String: Int] = [:]) -> String? {
    let assessment = Assessment(cluster(spec))
    let goals = assessment.goals(
      asking: [
        .init(
          failures: asked.map { .init(className: $0.key, count: $0.value) }, service: .controlPlane,
          span: Span(FileID(0), 0, 0))
      ])
    let improvement =
      asked.isEmpty
      ? assessment.improvement : goals.map { Improvement(assessment, $0) }
    return improvement.map { found in
      found.best.map { ImprovementWording(found, $0).advice } ?? "none"
    }
  }

  @Test(
    arguments: [
      (
        "controlPlane: {zones: {a: 2, b: 1}}\netcd: stacked",
        "move a control-plane node from zone a to a third zone"
      ),
      (
        "controlPlane: {zones: {a: 2, b: 1, c: 1}}\netcd: stacked",
        "remove a control-plane node from zone a"
      ),
      (
        "controlPlane: {count: 3}\netcd: stacked\nloadBalancers: [{name: l, vip: 10.0.0.9}]",
        "add another load balancer"
      ),
      ("controlPlane: {count: 1}\netcd: stacked", "add 2 control-plane nodes"),
      (
        "controlPlane: {count: 2}\netcd: stacked\n"
          + "loadBalancers: [{name: l, kind: haproxy, vip: 10.0.0.9}]",
        "add a third control-plane node and another load balancer"
      ),
      (
        "controlPlane: {zones: {a: 1, b: 1, c: 1}, etcdEndpoints: all}\n"
          + "etcd: {topology: external, zones: {a: 2, b: 1}}",
        "move an etcd member from zone a to zone c"
      ),
      (
        "controlPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\n"
          + "loadBalancers: [{name: l, kind: haproxy, vip: 10.0.0.9, domains: {zone: a}}]",
        "add a load balancer in zone b"
      ),
      (
        "controlPlane: {nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}, "
          + "{name: m3, address: 10.0.0.3}]}\netcd: stacked\n"
          + "loadBalancers: [{name: l, kind: cloud, backends: [\"10.0.0.1:6443\"]}]",
        "list every API server as a backend of every load balancer"
      ),
      (
        "controlPlane: {endpoint: \"10.0.0.1:6443\", nodes: [{name: m1, address: 10.0.0.1}, "
          + "{name: m2, address: 10.0.0.2}, {name: m3, address: 10.0.0.3}]}\netcd: stacked",
        "set up kube-vip or another load balancer, and point the endpoint at it instead of one machine"
      ),
      (
        "controlPlane: {count: 3}\netcd: {topology: external, members: [e1, e2, e3, "
          + "{name: e4, started: false}]}",
        "remove the missing member e4 from etcd"
      ),
      (
        "controlPlane: {zones: {a: 2, b: 1}}\netcd: stacked\nloadBalancers: {zones: {a: 2}}",
        "move a control-plane node from zone a to a third zone and a load balancer from zone a to zone b"
      ),
      ("controlPlane: {zones: {a: 3}}\netcd: stacked", nil),
      (
        "controlPlane: {zones: {a: 3}}\netcd: stacked\nrequirements: {survive: [1 zone]}",
        "move a control-plane node from zone a to a second zone and another to a third zone"
      ),
      ("controlPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked", nil),
      ("controlPlane: {count: 3}\netcd: stacked", nil),
    ] as [(String, String?)])
  func `the advice describes the smallest change`(spec: String, advice: String?) {
    #expect(self.advice(spec) == advice)
  }

  /// If no zones are specified, the advice gives the number of zones to span.
  @Test func `advice without zone names gives a zone count`() {
    #expect(
      advice(
        "controlPlane: {count: 3}\netcd: stacked\nloadBalancers: {count: 2}", surviving: ["zone": 1]
      )
        == "spread the 3 control-plane nodes across 3 zones (1-1-1) and the 2 load balancers across 2 zones (1-1)"
    )
    #expect(
      advice("controlPlane: {count: 2}\netcd: stacked", surviving: ["zone": 1])
        == "add a control-plane node in zone c and spread the 2 control-plane nodes across 2 zones (1-1)"
    )
  }

  @Test func `an alternative without new zones is offered`() throws {
    let assessment = Assessment(cluster("controlPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked"))
    let asked = Requirements.Survive(
      failures: [.init(className: "zone", count: 1), .init(className: "node", count: 1)],
      service: .controlPlane, span: Span(FileID(0), 0, 0))
    let goals = try #require(assessment.goals(asking: [asked]))
    let improvement = Improvement(assessment, goals)
    let best = try #require(improvement.best)
    func votersPerZone(_ option: Improvement.Option) -> [Int] {
      let cluster = option.cluster
      return cluster.etcd.voters.grouped { cluster.places($0.domains, on: $0.node).map(\.names) }
        .map(\.count)
    }
    #expect(best.count == 2 && best.addsDomains && votersPerZone(best) == [1, 1, 1, 1, 1])
    let next = try #require(improvement.next)
    #expect(next.count == 6 && !next.addsDomains && votersPerZone(next) == [3, 3, 3])
  }

  /// Two sites are not enough, but a single etcd member in a third site is.
  @Test func `a tiebreaker member is enough`() throws {
    let assessment = Assessment(
      cluster(
        "controlPlane: {zones: {a: 2, b: 1}}\netcd: stacked\n"
          + "requirements: {survive: [1 zone]}"))
    let improvement = try #require(assessment.improvement)
    let best = try #require(improvement.best)
    #expect(
      improvement.hasTooFewDomains && improvement.goals.isRequirement && improvement.isProvenMinimal
    )
    #expect(improvement.needsWitnessAlone(best))
    #expect(
      ImprovementWording.shortage(in: improvement)
        == "two zones are not enough, however many etcd members they have")
  }

  /// An edited cluster must be assessed like a spec that describes the same layout.
  @Test(arguments: [
    ("{a: 2, b: 1}", "{a: 1}", "zone", "{a: 1, b: 1, c: 1}", "{a: 1, b: 1}"),
    ("{a: 2, b: 1, c: 1}", "{a: 1, b: 1}", "zone", "{a: 1, b: 1, c: 1}", "{a: 1, b: 1}"),
    ("{a: 1, b: 1}", "{a: 1, b: 1}", "node", "{a: 2, b: 1}", "{a: 1, b: 1}"),
  ])
  func `an edited cluster matches the equivalent spec`(
    zones: String, balancers: String, asked: String, then: String, balancersThen: String
  ) throws {
    for endpoints in ["local", "all"] {
      func assessment(_ zones: String, _ balancers: String) -> Assessment {
        Assessment(
          cluster(
            "controlPlane: {zones: \(zones), etcdEndpoints: \(endpoints)}\netcd: stacked\n"
              + "loadBalancers: {zones: \(balancers)}"))
      }
      let before = assessment(zones, balancers)
      let goals = try #require(
        before.goals(
          asking: [
            .init(
              failures: [.init(className: asked, count: 1)], service: .controlPlane,
              span: Span(FileID(0), 0, 0))
          ]))
      let best = try #require(Improvement(before, goals).best)
      let (edited, described) = (Assessment(best.cluster), assessment(then, balancersThen))
      for service in Service.allCases {
        let rows = edited.tolerance(of: service), others = described.tolerance(of: service)
        #expect(rows.map(\.failureClass) == others.map(\.failureClass))
        #expect(rows.map(\.total) == others.map(\.total), "\(best.changes), \(service)")
        #expect(
          rows.map { $0.figures?.guaranteed } == others.map { $0.figures?.guaranteed },
          "\(best.changes), \(service)")
        #expect(rows.map { $0.figures?.cuts } == others.map { $0.figures?.cuts })
      }
    }
  }
}
