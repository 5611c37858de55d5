import ChangeGate
import CheckPipeline
import ClusterModel
import FaultTolerance
import OutputSupport
import Reports
import TestSupport
import Testing

/// `diff` and `table --check` notice a certain outage although a fact is missing, and blame no change
/// that only supplies one.
@Suite struct CertainLossLawTests {
  /// A cluster whose etcd has an unknown number of members.
  struct Design: Sendable, CustomTestStringConvertible {
    var nodes = "count: 3"
    var etcd = "external"
    var loadBalancers: String? = "count: 2, vip: 10.7.0.9"

    var testDescription: String { "\(nodes) | \(etcd) | \(loadBalancers ?? "no load balancer")" }

    func read() throws -> LawCase {
      let front = loadBalancers.map { "loadBalancers: {\($0)}\n" } ?? ""
      return try LawCase(
        testDescription, spec: "name: shop\ncontrolPlane: {\(nodes)}\netcd: \(etcd)\n\(front)")
    }
  }

  private static let nodes = [
    "count: 1", "count: 2", "count: 3", "zones: {a: 1, b: 1, c: 1}", "zones: {a: 3}",
  ]
  private static let loadBalancers = [nil, "count: 1, vip: 10.7.0.9", "count: 2, vip: 10.7.0.9"]
  private static let designs = nodes.flatMap { nodes in
    loadBalancers.map { Design(nodes: nodes, loadBalancers: $0) }
  }

  private func isFatal(_ item: LawCase) throws -> Bool {
    try Assessment(#require(item.cluster)).standing == .fatal
  }

  /// Returns whether `table --check` fails for a Markdown page and for a JSON report of `base`.
  private func areTablesStale(of base: LawCase, after head: LawCase) -> [Bool] {
    let old = TableReporter.report(of: base.reading)
    let new = TableReporter.report(of: head.reading)
    return [TableMarkdown.render(old), TableJSON.form(old.files).render(old)].map {
      !TableCheck.differences(in: String(decoding: $0, as: UTF8.self), new).stale.isEmpty
    }
  }

  @Test func `a change that makes the headline an x fails both gates`() throws {
    let items = try Self.designs.map { (design: $0, item: try $0.read()) }
    var count = 0
    for base in try items.filter({ try !isFatal($0.item) }) {
      for head in try items.filter({ try isFatal($0.item) }) {
        let statesSameFacts =
          (base.design.loadBalancers == nil) == (head.design.loadBalancers == nil)
          && base.design.nodes.hasPrefix("zones") == head.design.nodes.hasPrefix("zones")
        guard statesSameFacts, !Sample.hasEnough(count / 3) else { continue }

        count += 1
        let comment: Comment = "\(base.item.name) → \(head.item.name)"
        #expect(head.item.isWorse(than: base.item), comment)
        #expect(areTablesStale(of: base.item, after: head.item) == [true, true], comment)
      }
    }
    Sample.expectCases(count, atLeast: 12)
  }

  @Test(arguments: designs.sampled(every: 4))
  func `an unchanged cluster passes both gates`(design: Design) throws {
    let (base, head) = try (design.read(), design.read())
    #expect(!head.isWorse(than: base))
    #expect(areTablesStale(of: base, after: head) == [false, false])
  }

  private static let counted = "{topology: external, count: 3}"

  @Test(arguments: [
    // The change supplies the size of etcd, or the zone of the only node.
    (Design(loadBalancers: "count: 1"), Design(etcd: counted, loadBalancers: "count: 1"), false),
    (Design(nodes: "count: 1"), Design(nodes: "zones: {a: 1}"), false),
    // It removes a spare node, or the weakness itself.
    (Design(), Design(nodes: "count: 2"), false),
    (Design(nodes: "count: 1"), Design(), false),
    // It moves every node into one zone.
    (Design(nodes: "zones: {a: 1, b: 1, c: 1}"), Design(nodes: "zones: {a: 3}"), true),
    // It supplies a fact, but also removes nodes.
    (Design(), Design(nodes: "count: 1", etcd: counted), true),
  ])
  func `diff blames only the change that causes the loss`(base: Design, head: Design, isWorse: Bool)
    throws
  {
    #expect(try head.read().isWorse(than: base.read()) == isWorse)
  }

  @Test func `a component that does not start hides no certain loss`() throws {
    let stopped = ", scheduler: {flags: {leader-elect-lease-duration: 5s}}"
    let base = try Design(nodes: "count: 3" + stopped).read()
    #expect(try Design(nodes: "count: 1").read().isWorse(than: base))
    #expect(try !Design(nodes: "count: 3").read().isWorse(than: base))
  }

  /// Only the backends show the nodes, and nothing shows the size of etcd.
  @Test(arguments: [(1, true), (3, false), (4, false)])
  func `a cut to one backend is a loss at any size of etcd`(count: Int, isWorse: Bool) throws {
    func read(backends: Int) throws -> LawCase {
      let kubeadm = """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        controlPlaneEndpoint: 10.0.0.100:6443
        etcd: {external: {endpoints: ['http://etcd.shop.test:2379']}}

        """
      let haproxy = SampleFile.haproxy((1...backends).map { "m\($0)" })
      return try LawCase("backends", [("kubeadm.yaml", kubeadm), ("lb1/haproxy.cfg", haproxy)])
    }
    #expect(try read(backends: count).isWorse(than: read(backends: 3)) == isWorse)
  }

  @Test(arguments: [(2, true), (4, false)])
  func `a table with an unknown verdict is stale if replicas are gone`(count: Int, isStale: Bool)
    throws
  {
    let head = try Design(nodes: "count: \(count)").read()
    #expect(try areTablesStale(of: Design().read(), after: head) == [isStale, isStale])
  }

  @Test func `a table stays current if a supplied fact reveals an old weakness`() throws {
    let nodes = "nodes: [{name: a, address: 10.7.0.1}, {name: b, address: 10.7.0.2}]"
    let base = try Design(nodes: nodes, loadBalancers: nil).read()
    let head = try Design(nodes: nodes + ", endpoint: '10.7.0.1:6443'", loadBalancers: nil).read()
    #expect(try isFatal(head))
    #expect(areTablesStale(of: base, after: head) == [false, false])
  }
}
