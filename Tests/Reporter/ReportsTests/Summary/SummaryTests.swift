import ClusterAssembly
import ClusterModel
import FaultTolerance
import FormatRegistry
import FormatSupport
import SpecFormats
import Syntax
import Testing

@testable import OutputSupport
@testable import Reports

@Suite struct SummaryTests {
  @Test(arguments: [
    (
      "controlPlane: {count: 3}\netcd: stacked",
      "etcd and the API servers survive the loss of any 1 machine"
    ),
    (
      "controlPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked",
      "etcd and the API servers survive the loss of any 1 machine or any 1 zone"
    ),
    (
      "controlPlane: {zones: {a: 2, b: 1}}\netcd: stacked",
      "etcd and the API servers survive the loss of any 1 machine, but not of zone a"
    ),
    (
      "controlPlane: {zones: {a: 3, b: 3}}\netcd: stacked",
      "etcd and the API servers survive the loss of any 2 machines, but not of zone a or b"
    ),
    (
      "controlPlane: {nodes: [{name: m1, domains: {feed: f1}}, {name: m2, domains: {feed: f1}}, "
        + "{name: m3, domains: {feed: f2}}, {name: m4, domains: {feed: f2}}]}\netcd: stacked",
      "etcd and the API servers survive the loss of any 1 machine, but not of feed f1 or f2"
    ),
    (
      "controlPlane: {nodes: [{name: m1, domains: {zone: a, rack: r1}}, "
        + "{name: m2, domains: {zone: b, rack: r1}}, {name: m3, domains: {zone: c, rack: r2}}]}\n"
        + "etcd: stacked",
      "etcd and the API servers survive the loss of any 1 machine or any 1 zone, but not of rack r1"
    ),
    (
      "controlPlane: {nodes: [{name: m1, domains: {zone: a, region: r}}, "
        + "{name: m2, domains: {zone: b, region: r}}, {name: m3, domains: {zone: c, region: r}}]}\n"
        + "etcd: stacked",
      "etcd and the API servers survive the loss of any 1 machine or any 1 zone"
    ),
    (
      "controlPlane: {count: 5}\netcd: stacked",
      "etcd and the API servers survive the loss of any 2 machines"
    ),
    (
      "controlPlane: {count: 1}\netcd: stacked",
      "not highly available: the only control-plane node is a single point of failure"
    ),
    (
      "controlPlane: {count: 2}\netcd: stacked",
      "not highly available: each of the 2 control-plane nodes is a single point of failure"
    ),
    (
      "controlPlane: {count: 3}\netcd: stacked\nloadBalancers: [{name: lb-1}]",
      "not highly available: lb-1 is a single point of failure"
    ),
    (
      "controlPlane: {count: 3, etcdEndpoints: local}\n"
        + "etcd: {topology: stacked, members: [{node: master-1, learner: true}]}",
      "down: etcd has no quorum"
    ),
    (
      "controlPlane: {nodes: [{name: m1, domains: {zone: a}}, {name: m2}, "
        + "{name: m3, domains: {zone: c}}]}\netcd: stacked",
      "etcd and the API servers survive the loss of any 1 machine"
    ),
  ]) func `each spec gets its headline`(spec: String, verdict: String) {
    #expect(Assessment(cluster(spec)).verdict == verdict)
  }

  private func block(_ spec: String) -> String {
    Assessment(cluster(spec)).summary.text(name: "test", on: Terminal()).joined(separator: "\n")
  }

  @Test func `a healthy, fully described cluster is a single line`() {
    let spec = "controlPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\n"
    #expect(
      block(spec + "loadBalancers: [{name: nlb, kind: cloud}]")
        == "  test: survives the loss of any 1 machine or any 1 zone")
  }

  @Test func `a cluster without a load balancer is not marked healthy`() {
    let text = block("controlPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked")
    #expect(text.hasPrefix("? test: etcd and the API servers survive"))
    #expect(text.hasSubstring("Unknown  the load balancer"))
    #expect(text.hasSubstring("loadBalancers:"))
  }

  @Test func `machines without a zone are named`() {
    let nodes = "[{name: m1, domains: {zone: a}}, {name: m2}, {name: m3, domains: {zone: c}}]"
    let summary = Assessment(cluster("controlPlane: {nodes: \(nodes)}\netcd: stacked")).summary
    #expect(summary.unknown.map(\.text).contains("zone tolerance (m2 has no zone)"))
  }

  @Test func `a single point of failure has a fix`() {
    let summary = Assessment(cluster("controlPlane: {count: 2}\netcd: stacked")).summary
    #expect(summary.mark == "x ")
    #expect(summary.fix?.hasPrefix("add ") == true)
  }

  /// Returns the cluster for a spec, given the lines below `spec:`.
  private func cluster(_ spec: String) -> Cluster {
    let lines = spec.split(separator: "\n", omittingEmptySubsequences: false).map { "  " + $0 }
    let file = SourceFile(
      id: FileID(0), path: "test.yaml",
      text: "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nmetadata: {name: test}\nspec:\n"
        + lines.joined(separator: "\n") + "\n")
    return Cluster(merging: HaplanFormat.read(FormatInput(file)).parts, name: "test") { _ in file }
  }
}
