import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import TestSupport
import Testing

/// Properties of `check` as a gate, over seeded random specs.
@Suite struct GatePropertyTests {
  /// A spec, reduced to the zone of each machine.
  private struct Design {
    var nodes: [String]
    /// Empty for stacked etcd.
    var members: [String]
    var balancers: [String]
    let requirements: String

    init(_ random: inout SeededRandom) {
      let zones = Array(["a", "b", "c", "d"].prefix(random.pick([1, 2, 3, 3, 4])))
      func machines(_ counts: [Int]) -> [String] {
        let isSpread = random.chance(0.6)
        return (0..<random.pick(counts)).map {
          isSpread ? zones[$0 % zones.count] : random.pick(zones)
        }
      }
      nodes = machines([1, 2, 3, 3, 3, 5])
      members = machines([0, 0, 0, 1, 3, 3, 5])
      balancers = machines([0, 1, 2, 2, 3])
      requirements = random.pick(["", "", "1 machine", "1 zone", "2 nodes", "1 zone + 1 node"])
    }

    var text: String {
      func list(_ prefix: String, _ zones: [String], _ more: String = "") -> String {
        zones.enumerated().map { "{name: \(prefix)\($0), \(more)domains: {zone: \($1)}}" }
          .joined(separator: ", ")
      }
      let etcd =
        members.isEmpty ? "stacked" : "{topology: external, members: [\(list("e", members))]}"
      let front = "  loadBalancers: [\(list("lb", balancers, "kind: haproxy, vip: 10.0.0.9, "))]\n"
      return """
        apiVersion: haplan.dev/v1alpha1
        kind: Cluster
        metadata: {name: c}
        spec:
          profile: prod
          controlPlane: {nodes: [\(list("m", nodes))]}
          etcd: \(etcd)
          requirements: {survive: [\(requirements)]}

        """ + (balancers.isEmpty ? "" : front)
    }

    /// Designs that are no more tolerant than this one: two zones merged, or a replica removed.
    var worse: [Design] {
      var merged = self
      func merging(_ zones: [String]) -> [String] { zones.map { $0 == "b" ? "a" : $0 } }
      (merged.nodes, merged.members) = (merging(nodes), merging(members))
      merged.balancers = merging(balancers)
      var smaller = self
      if balancers.count > 1 { smaller.balancers.removeLast() }
      if !members.isEmpty, nodes.count > 1 { smaller.nodes.removeLast() }
      return [merged, smaller]
    }
  }

  /// Returns the highest severity, after checking that an `x` has a warning or an error.
  private func worstFinding(of design: Design) throws -> Severity {
    let (_, reading, report) = try CheckedDirectory.check([("cluster.yaml", design.text)])
    #expect(report.problems.problems.isEmpty, "\(design.text)")
    let worst = report.findings.map(\.severity).max() ?? .note
    let isFatal = try Assessment(#require(reading.clusters.first)).standing == .fatal
    #expect(!isFatal || worst >= .warning, "\(design.text)")
    #expect(isFatal || !report.findings.contains { $0.rule == "single-point-of-failure" })
    return worst
  }

  @Test(arguments: (0..<60 as Range<UInt64>).sampled.sliced)
  func `an x has a finding, and a worse design never passes where a better one fails`(seed: UInt64)
    throws
  {
    var random = SeededRandom(seed)
    let design = Design(&random)
    let severity = try worstFinding(of: design)
    for worse in design.worse {
      // A cluster in one zone is taken to be there by design. `diff` catches the move.
      let cluster = try #require(
        CheckedDirectory.check([("cluster.yaml", worse.text)]).1.clusters.first)
      if [.assumed, .singleDomain].contains(Assessment(cluster).domainRisk(at: "zone")) {
        continue
      }
      #expect(try worstFinding(of: worse) >= severity, "\(design.text)\n\(worse.text)")
    }
  }
}
