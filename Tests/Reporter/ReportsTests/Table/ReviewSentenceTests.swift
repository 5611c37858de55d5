import ClusterModel
import FaultTolerance
import Syntax
import Testing

@testable import OutputSupport
@testable import Reports

/// Tests that sentences and rows claim no more than is known.
@Suite struct ReviewSentenceTests {
  private func lines(_ cluster: Cluster) -> [String] {
    var report = TableReport(clusters: [Assessment(cluster)], files: [])
    report.isDetailed = true
    let bytes = TableText.render(report, on: Terminal(width: 200))
    return String(decoding: bytes, as: UTF8.self).split(separator: "\n").map { String($0) }
  }

  private func balancer(_ name: String, _ kind: LoadBalancer.Kind) -> LoadBalancerFact {
    var balancer = LoadBalancerFact(name: name, span: SampleCluster.span)
    balancer.kind = kind
    return balancer
  }

  @Test func `load balancers and worker proxies are listed separately`() {
    let cluster = SampleCluster.stacked(zones: [nil, nil, nil], balancers: [nil]) { part in
      part.balancers = [
        balancer("near", .nodeLocal), balancer("front", .haproxy), balancer("nlb", .cloud),
        balancer("plain", .other),
      ]
    }
    let lines = lines(cluster)
    #expect(
      lines.contains("    Load balancers  front (haproxy), nlb (cloud, assumed to be up), plain"))
    #expect(lines.contains("    Worker proxies  near (node-local)"))
  }

  /// master-3 could be in either zone, and losing that zone would then lose quorum.
  @Test func `zone survival is qualified when a machine has no zone`() {
    let lines = lines(SampleCluster.stacked(zones: ["a", "b", nil]))
    let row = lines.first { $0.hasPrefix("? zone a or b: loses 1 control-plane node") }
    #expect(row?.hasSubstring("unknown²") == true)
    #expect(lines.contains { $0.hasPrefix("  ² Up, unless a machine whose location is unknown") })
    #expect(
      lines.joined().hasSubstring("zone tolerance (master-3 has no zone)"))
  }

  /// Footnotes are numbered from 1, whichever ones apply.
  @Test func `footnotes are numbered in order of use`() {
    let lines = lines(SampleCluster.stacked(zones: [nil, nil, nil], balancers: [nil]))
    #expect(lines.contains { $0.hasPrefix("  ¹ Kubelets cannot reach the API") })
    #expect(lines.contains { $0.hasPrefix("x lb-1: no load balancer") && $0.hasSubstring("down¹") })
  }

  /// With nine nodes spread 3-3-3, losing a zone plus a node leaves 5 of 9, exactly the quorum.
  @Test func `a required failure shows the remaining redundancy`() {
    func row(_ zones: [String?], _ failures: [Requirements.Failures]) -> String? {
      let cluster = SampleCluster.stacked(zones: zones) { part in
        part.stated.requirements = Requirements(
          survive: [
            .init(failures: failures, service: .controlPlane, span: SampleCluster.span)
          ], duringMaintenance: nil, unavailability: nil, controllerTakeover: nil)
      }
      return lines(cluster).first { $0.hasPrefix("  any 1 zone plus ") }
    }
    let nine = ["a", "a", "a", "b", "b", "b", "c", "c", "c"]
    let one = [
      Requirements.Failures(className: "zone", count: 1), .init(className: "node", count: 1),
    ]
    #expect(row(nine, one)?.hasSubstring(": no redundancy left") == true)
    #expect(
      row(["a", "b", "c", "d", "e", "f", "g"], one)?.hasSubstring(
        ": can still lose 1 more control-plane node") == true)
    #expect(row(["a", "b", "c"], one)?.hasSuffix("down in some cases") == true)
  }
}
