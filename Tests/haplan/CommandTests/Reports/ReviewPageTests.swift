import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The requirements, footnotes and labels of review pages, and the summary of a fleet.
@Suite struct ReviewPageTests {
  private static func zoned(_ name: String, _ zones: String, _ more: String) -> String {
    Specs.spec(
      named: name, "controlPlane: {zones: {\(zones)}, etcdEndpoints: local}", "etcd: stacked",
      "loadBalancers: {zones: {a: 1, b: 1}}", more)
  }

  private static let healthy = zoned("web", "a: 1, b: 1, c: 1", "profile: prod")
  private static let demanding = zoned(
    "shop", "a: 1, b: 1, c: 1",
    "requirements: {survive: [1 zone, 2 nodes, 1 rack], controllerTakeover: 20s}")

  private func table(_ format: String, _ spec: String) throws -> String {
    try Haplan.run(["table", "-v", "-o", format, "-"], text: spec).stdout
  }

  @Test(.slow, arguments: ["text", "markdown", "html"])
  func `requirements come before the assumptions and the scenarios`(_ format: String) throws {
    let page = try table(format, Self.demanding)
    let places = try ["Survive 1 zone", "not proven", "Assumed", "takes over after"].map {
      try #require(page.firstRange(of: $0)).lowerBound
    }
    #expect(places == places.sorted())
  }

  @Test func `each requirement has a status`() throws {
    let report = try Haplan.run(["table", "-o", "json", "-"], text: Self.demanding).json()
    let cluster = try #require((report["clusters"] as? [[String: Any]])?.first)
    let statuses = (cluster["requirements"] as? [[String: Any]])?.map { $0["status"] as? String }
    #expect(statuses == ["met", "not-met", "not-proven", "not-met"])
    let summary = try #require(cluster["summary"] as? [String: Any])
    #expect(summary["headline"] as? String == cluster["verdict"] as? String)
  }

  @Test func `a healthy cluster gets no advice`() throws {
    let page = try table("markdown", Self.healthy)
    #expect(!page.contains("Fix") && !page.contains("3-3-3"))
  }

  @Test func `footnotes are in reading order and NotReady needs a working controller`() throws {
    let page = try table("markdown", Self.healthy)
    #expect(page.filter("¹²³⁴".contains).hasPrefix("¹"))
    #expect(page.contains("\n| both load balancers | down | up | down² |\n"))
    #expect(page.contains("\n| any 2 control-plane nodes | down | down | down |\n"))
    #expect(page.firstMatch(of: /\n² [^\n]*NotReady/) != nil)
    #expect(try !table("markdown", Specs.sound).contains("marks the nodes NotReady"))
  }

  @Test func `an unknown appears once on a page`() throws {
    let page = try table("markdown", Specs.sound)
    for phrase in ["the load balancer, which", "domains: {zone: ZONE}"] {
      #expect(page.ranges(of: phrase).count == 1, "\(phrase)")
    }
    #expect(!page.contains("**Next:**"))
  }

  @Test func `the summary has one row per cluster, worst first`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "a/dev.yaml", Specs.spec(named: "dev", "controlPlane: {count: 1}", "etcd: stacked"))
    try directory.write("a/web.yaml", Self.healthy)
    try directory.write("b/open.yaml", Specs.sound)
    try directory.write("b/shop.yaml", Self.demanding)
    try directory.write("c/pay.yaml", Self.zoned("pay", "a: 2, b: 1", "profile: prod"))
    let paths = ["c/pay.yaml", "b/shop.yaml", "a/dev.yaml", "b/open.yaml", "a/web.yaml"]
    func run(_ words: String...) throws -> Haplan.Result {
      try Haplan.run(
        ["table", "--summary"] + words + ["a", "b", "c"], env: ["COLUMNS": "400"],
        cwd: directory.url)
    }
    for (format, header) in [("text", 1), ("markdown", 2), ("csv", 1)] {
      let rows = try run("-o", format).stdout.split(whereSeparator: \.isNewline).dropFirst(header)
      #expect(
        rows.count == paths.count && zip(rows, paths).allSatisfy { $0.contains($1) }, "\(rows)")
    }
    let clusters = try run("-o", "json").json()["clusters"] as? [[String: Any]]
    #expect(clusters?.compactMap { $0["path"] as? String } == paths)
    #expect(try run("-o", "text").stdout.contains("2 not met, 1 not proven, 1 met"))
    #expect(try run("-o", "openpsa").status == 2)
    #expect(try run("--check", "a/dev.yaml").status == 2)
  }

  @Test(arguments: [[], ["--narrow"]] as [[String]])
  func `long labels wrap and lose no character`(_ flags: [String]) throws {
    let nodes = (1...3).map {
      "{name: production-control-plane-node-\($0), domains: "
        + "{zone: frankfurt\($0)datacenterwest, hypervisor: esx-cluster-host-\($0)}}"
    }
    let spec = Specs.spec(
      named: "long", "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}", "etcd: stacked")
    let svg = try Haplan.run(["diagram", "-o", "svg", "-"] + flags, text: spec).stdout
    let text = svg.matches(of: />([^<]*)<\/text>/).map(\.1).joined()
    #expect(!text.contains("…"))
    #expect(text.contains("production-control-plane-node-2") && text.contains("2datacenterwest"))
    #expect(text.contains("esx-cluster-host-2") || !flags.isEmpty)
  }
}
