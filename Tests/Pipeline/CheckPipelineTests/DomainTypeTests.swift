import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import PipelineTestSupport
import Reports
import Syntax
import TestSupport
import Testing

/// The order, the names and the nouns of failure domains.
@Suite struct DomainTypeTests {
  /// Reads three stacked nodes in these domains.
  static func cluster(_ domains: [String], _ more: String = "") throws -> Cluster {
    let nodes = domains.enumerated().map { "  - {name: m\($0), domains: {\($1)}}\n" }.joined()
    let text = "etcd: stacked\nload_balancer: {type: nlb}\n\(more)\nmasters:\n\(nodes)"
    return try #require(try TestRepository([("cluster.yaml", text)]).read().clusters.first)
  }

  @Test(arguments: ["zone", "rack", "room", "hypervisor"].sampled(every: 3))
  func `a single load balancer has a failure domain of any type`(level: String) throws {
    let nodes = ["a", "b", "c"].map { "  - {name: m\($0), \(level): \($0)}\n" }.joined()
    let loadBalancer = "load_balancer: {hostname: proxy1, ip: 10.0.0.5, \(level): b}\n"
    let text = "etcd: stacked\n\(loadBalancer)masters:\n\(nodes)"
    let cluster = try #require(try TestRepository([("cluster.yaml", text)]).read().clusters.first)
    #expect(cluster.balancers.flatMap(\.domains).map { [$0.level] + $0.names } == [[level, "b"]])
    #expect(cluster.stated.unreadKeys.isEmpty)

    // It stays there when a second one is added, so the user has nothing to confirm.
    let runner = CommandRunner(repository: try TestRepository([("cluster.yaml", text)]))
    let steps = runner.run(try #require(runner.check.improveCommand)).topologyChanges.flatMap(
      \.steps)
    #expect(steps.contains { $0.hasPrefix("add a load balancer") })
    #expect(!steps.contains { $0.contains("proxy1") })
  }

  @Test(arguments: [
    (["site: a, rack: r1", "site: b, rack: r2", "site: c, rack: r3"], "site"),
    (["site: a, rack: r1", "site: a, rack: r2", "site: b, rack: r3"], "site"),
    (["site: a, rack: r1", "site: a, rack: r2", "site: a, rack: r3"], "rack"),
    (["site: a, zone: z1", "site: a, zone: z2", "site: b, zone: z3"], "site"),
    (["site: a, zone: z1", "site: b, zone: z2", "site: c, zone: z3"], "zone"),
    (["zone: a, rack: r1", "zone: a, rack: r2", "zone: a, rack: r3"], "zone"),
    (["room: a, hypervisor: h1", "room: b, hypervisor: h2", "room: c, hypervisor: h3"], "room"),
  ])
  func `the widest type with several domains leads`(domains: [String], main: String) throws {
    #expect(try Self.cluster(domains).mainLevel == main)
  }

  @Test(arguments: [
    ("site", "zone", ["site", "zone"]), ("zone", "site", ["zone", "site"]),
    ("zone", "region", ["region", "zone"]), ("zone", "rack", ["zone", "rack"]),
  ])
  func `the type with fewer domains is wider, unless their ranks differ`(
    fewer: String, more: String, expected: [String]
  ) throws {
    let domains = zip(["a", "a", "b"], ["x", "y", "z"]).map { "\(more): \($1), \(fewer): \($0)" }
    #expect(try Self.cluster(domains).levelsWidestFirst == expected)
  }

  @Test func `a rack's name is local to its site`() throws {
    let cluster = try Self.cluster(["site: a, rack: r1", "site: b, rack: r1", "site: c, rack: r2"])
    #expect(
      Assessment(cluster).elements(of: .domain("rack")).map(\.name) == ["a-r1", "b-r1", "r2"])
  }

  @Test func `a repeated rack name without a site is unknown`() throws {
    let cluster = try Self.cluster(["site: a, rack: r1", "site: b, rack: r1", "rack: r1"])
    #expect(cluster.nodes[2].domains.isEmpty)
  }

  @Test func `names that differ in case are one domain, and the summary says so`() throws {
    let cluster = try Self.cluster(["rack: r1", "rack: R1", "rack: r2"])
    #expect(Assessment(cluster).verdict.hasSuffix("but not of rack r1"))
    #expect(
      cluster.stated.guesses.map(\.value) == [.sameDomain(level: "rack", first: "r1", second: "R1")]
    )
  }

  @Test(
    arguments: [
      ("AZs", ["zone"], "zone"), ("dc", ["datacenter"], "datacenter"),
      ("dc", ["dc", "datacenter"], "dc"),
      ("zone", ["rack", "site"], "site"), ("zone", ["site", "zone"], "zone"),
      ("zone", ["rack"], nil),
      ("host", ["hypervisor"], "hypervisor"), ("PDU", ["power"], "power"), ("site", ["zone"], nil),
    ] as [(String, [String], String?)])
  func `a requirement may use any word for a type`(word: String, types: [String], meant: String?) {
    #expect(DomainType.meant(by: word, among: types) == meant)
  }

  @Test func `no word states two types by accident`() {
    let shared = DomainType.known.flatMap(\.synonyms).filter {
      DomainType.stated(by: $0).count != 1
    }
    #expect(Set(shared) == ["location"])
  }
}
