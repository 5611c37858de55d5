import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// End-to-end tests of `plan`.
@Suite struct PlanTests {
  static let request = """
    apiVersion: haplan.dev/v1alpha1
    kind: PlanRequest
    metadata: {name: eu}
    spec:
      zones: [a, b, c]
      loadBalancers: {atLeast: 1, atMost: 3, perZone: 1}
      survive: [1 zone, 1 node + 1 load-balancer]
      costs: {node: 10, load-balancer: 3}
      assumptions:
        node: {unavailability: 0.004}
        zone: {unavailability: 0.0005}
        etcd-member: {unavailability: 0.001}
        api-server: {unavailability: 0.002}
        load-balancer: {unavailability: 0.003}
    """

  @Test func `a plan is printed as JSON`() throws {
    let result = try Haplan.run(["plan", "-", "-o", "json"], text: Self.request)
    let report = try result.json()
    #expect(result.status == 0)
    #expect(report["feasible"] as? Bool == true)
    #expect(report["optimal"] as? Bool == true)
    #expect(report["cost"] as? Int == 36)
    let unavailability = try #require(report["unavailability"] as? Double)
    #expect(abs(unavailability / 1.02234593080476e-4 - 1) < 1e-12)
    let placement = try #require(report["placement"] as? [[String: Any]])
    #expect(placement.map { $0["zone"] as? String } == ["a", "b", "c"])
    #expect(placement.map { $0["controlPlane"] as? Int } == [1, 1, 1])
    #expect(placement.map { $0["loadBalancers"] as? Int } == [1, 1, 0])
  }

  @Test func `flags override a request`() throws {
    let result = try Haplan.run(
      ["plan", "-", "-o", "json", "--availability", "99.99%"], text: Self.request)
    #expect(try result.json()["cost"] as? Int == 39)
  }

  /// The spec that a plan writes has no findings and meets the requirements.
  @Test(arguments: [
    ["--zones", "a,b,c", "--survive", "zone=1", "--load-balancers", "2"],
    ["--zones", "a,b,c,d,e", "--survive", "1 zone + 1 node"],
    ["--zones", "a,b", "--witness", "yes", "--survive", "zone=1", "--survive", "2 api-server"],
    ["--zones", "a,b,c,d,e", "--survive", "2 zones", "--topology", "external"],
    ["--zones", "x y,b", "--survive", "1 node", "--etcd-endpoints", "all"],
  ])
  func `a planned spec passes check and meets its requirements`(_ flags: [String]) throws {
    let plan = try Haplan.run(["plan"] + flags)
    #expect(plan.status == 0, "\(plan.stderr)")
    let check = try Haplan.run(
      ["check", "-o", "json", "--profile", "prod", "-"], text: plan.stdout)
    #expect(check.status == 0)
    let loud = try check.findings().filter { $0["severity"] as? String != "note" }
    #expect(loud.isEmpty, "\(loud)")
    #expect(try check.problems().isEmpty)
  }

  @Test func `an infeasible request exits 1 with a remedy`() throws {
    let result = try Haplan.run(["plan", "--zones", "a,b", "--survive", "zone=1"])
    #expect(result.status == 1 && result.stdout.isEmpty)
    #expect(result.stderr.contains("2 zones cannot survive the loss of either"))
    #expect(result.stderr.contains("possible with a third zone that runs one etcd member"))
    let alone = try Haplan.run(["plan", "--zones", "a", "--survive", "zone=1"])
    #expect(alone.status == 1)
    #expect(alone.stderr.contains("1 zone cannot survive the loss of that zone"))
    let report = try Haplan.run(["plan", "--zones", "a,b", "--survive", "zone=1", "-o", "json"])
    #expect(report.status == 1)
    #expect(try report.json()["feasible"] as? Bool == false)
    #expect(
      try report.json()["placement"] as? [[String: Any]] == nil
        || (try report.json()["placement"] as? [Any])?.isEmpty == true)
  }

  @Test func `plan uses a cluster's own requirements`() throws {
    let spec = """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      metadata: {name: two}
      spec:
        controlPlane: {zones: {a: 2, b: 1}}
        etcd: stacked
        requirements: {survive: [1 zone]}
      """
    let result = try Haplan.run(["plan", "-", "-o", "text"], text: spec)
    #expect(result.status == 1)
    #expect(
      result.stdout.hasPrefix(
        "x two: not possible\n\n    Reason  a cluster in 2 zones cannot survive"))
  }

  /// Machines that are already in the right zones stay and keep their names.
  @Test func `a plan lists the changes from the existing cluster`() throws {
    let directory = try TemporaryDirectory()
    let nodes = [("alpha", "a"), ("beta", "a"), ("gamma", "b")].map {
      "{name: \($0), domains: {zone: \($1)}}"
    }
    try directory.write(
      "ring.yaml",
      Specs.spec(
        named: "ring", "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}", "etcd: stacked")
    )
    let words = ["plan", "--from", "ring.yaml", "--zones", "a,b,c", "--survive", "zone=1"]
    let result = try Haplan.run(words + ["-o", "json"], cwd: directory.url)
    #expect(result.status == 0, "\(result.stderr)")
    let way = try #require(try result.json()["migration"] as? [String: Any])
    let steps = try #require(way["steps"] as? [[String: Any]])
    let changes = steps.map { "\($0["action"] ?? "") \($0["target"] ?? "")" }.filter { step in
      ["promote", "remove-m", "add-api", "remove-a"].contains { step.hasPrefix($0) }
    }
    #expect(
      changes == [
        "promote etcd-4", "add-api-server master-1", "remove-api-server beta",
        "remove-member etcd-2",
      ])
    let text = try Haplan.run(words + ["-o", "text"], cwd: directory.url)
    #expect(
      text.stdout.hasPrefix("? ring: ")
        && text.stdout.ranges(of: "  control plane, etcd\n").count == 3)
    #expect(
      text.stdout.contains("Go or no-go")
        && text.stdout.contains(/master-1 \(new\) +c +control plane, etcd/))
    #expect(try Haplan.run(words, cwd: directory.url).stdout.hasPrefix("apiVersion: haplan.dev"))
  }

  /// Only one of the five unevenly spread members moves.
  @Test func `a plan changes the existing cluster as little as possible`() throws {
    let directory = try TemporaryDirectory()
    let members = ["a", "a", "a", "b", "c"].enumerated().map {
      "{name: e\($0 + 1), domains: {zone: \($1)}}"
    }
    try directory.write(
      "prod.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {zones: {a: 1, b: 1, c: 1}, etcdEndpoints: all}",
        "etcd: {topology: external, members: [\(members.joined(separator: ", "))]}"))
    let words = ["plan", "--from", "prod.yaml", "--survive", "1 zone"]
    let text = try Haplan.run(words + ["--fewest-changes", "-o", "text"], cwd: directory.url)
    #expect(text.status == 0, "\(text.stderr)")
    #expect(text.stdout.ranges(of: "  etcd\n").count == 5)
    #expect(
      text.stdout.contains("fewest changes without a new zone: 1 machine moved"), "\(text.stdout)")
    let cheapest = try Haplan.run(words + ["-o", "text"], cwd: directory.url).stdout
    #expect(cheapest.ranges(of: "  etcd\n").count == 3)
    #expect(try Haplan.run(["plan", "--zones", "a", "--fewest-changes"]).status == 2)
  }

  /// A drained node counts as one more failure, which the planned spec states only once.
  @Test func `a plan meets a requirement during maintenance`() throws {
    let spec = """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      metadata: {name: prod}
      spec:
        controlPlane: {zones: {a: 1, b: 1, c: 1}}
        etcd: stacked
        requirements: {duringMaintenance: {node: 1}, survive: [1 node + 1 node]}
      """
    let plan = try Haplan.run(["plan", "-"], text: spec)
    #expect(plan.status == 0 && plan.stdout.contains("      - {node: 2}\n"), "\(plan.stdout)")
    let check = try Haplan.run(["check", "-o", "json", "-"], text: plan.stdout)
    #expect(check.status == 0)
    #expect(try check.problems().isEmpty)
    let text = try Haplan.run(["plan", "-", "-o", "text"], text: spec)
    #expect(text.stdout.ranges(of: "  control plane, etcd\n").count == 5)
  }

  @Test func `a request without requirements gets a notice`() throws {
    let text = try Haplan.run(["plan", "--zones", "a", "-o", "text"])
    #expect(text.stdout.contains(/Assumed +the cluster must survive/))
    let kept = try Haplan.run(["plan", "--zones", "a", "-o", "text", "--survive", "1 node"])
    #expect(!kept.stdout.contains(/Assumed +the cluster must survive/))
  }

  /// Two load balancers in one zone are a common setup.
  @Test(arguments: [["2", "1 node"], ["1..2", "1 load-balancer"]])
  func `load balancers share a zone if there is no other`(_ words: [String]) throws {
    let result = try Haplan.run([
      "plan", "--zones", "a", "--load-balancers", words[0], "--survive", words[1], "-o", "json",
    ])
    let placement = try #require(try result.json()["placement"] as? [[String: Any]])
    #expect(placement.map { $0["loadBalancers"] as? Int } == [2])
    let spread = try Haplan.run(["plan", "--zones", "a,b,c", "--load-balancers", "4", "-o", "json"])
    let zones = try #require(try spread.json()["placement"] as? [[String: Any]])
    #expect(zones.map { $0["loadBalancers"] as? Int } == [2, 1, 1])
  }

  @Test func `a per-zone load balancer limit is named as the obstacle`() throws {
    let request = """
      apiVersion: haplan.dev/v1alpha1
      kind: PlanRequest
      spec: {zones: [a], loadBalancers: {atLeast: 2, perZone: 1}}
      """
    let result = try Haplan.run(["plan", "-"], text: request)
    #expect(result.status == 1)
    #expect(
      result.stderr.hasSuffix("; it is possible with 2 load balancers per zone\n"),
      "\(result.stderr)")
  }

  @Test(
    .slow,
    arguments: [
      ["--zones", "a,b", "--survive", "lots"], ["--zones", "a,a"], ["--topology", "round"],
      ["--zones", "a", "--survive", "1 zoned"], ["--zones", "a", "--cost", "node=-1"],
      ["--zones", "a", "--availability", "often"], [],
      ["--zones", "a", "--load-balancers", "3..1"], ["--witness", "a"], ["/no/such/file"],
      ["--zones", "a,b,c", "--survive", "zone=1", "--members", "9, nodes: 2"],
      ["--zones", "a", "--assume", "node=7"], ["--zones", "a", "--cost", "rack=1"],
      ["--zones", "a", "--load-balancers", "2}"], ["--zones", "a", "--nodes", "0"],
    ])
  func `an invalid request is a problem`(_ flags: [String]) throws {
    let result = try Haplan.run(["plan"] + flags)
    #expect(result.status == 2, "\(result.stdout)")
    #expect(result.stdout.isEmpty)
    #expect(!result.stderr.isEmpty)
  }

  @Test(arguments: [
    ("any zone", "1 zone"), ("one master and 1 zone", "1 node + 1 zone"),
    ("any 2 masters", "2 nodes"), ("two voters", "2 etcd-member"),
  ]) func `failures can be written in everyday wording`(_ spoken: String, _ written: String) throws
  {
    let zones = ["plan", "--zones", "a,b,c", "-o", "json", "--survive"]
    let first = try Haplan.run(zones + [spoken])
    #expect(try first.status == 0 && first.json()["placement"] != nil)
    #expect(first.stdout == (try Haplan.run(zones + [written])).stdout)
  }

  @Test func `without zones, plan uses as many as needed and reports that`() throws {
    let result = try Haplan.run(["plan", "--survive", "1 zone", "-o", "text"])
    #expect(result.status == 0)
    #expect(
      result.stdout.replacing(/\s+/, with: " ").contains(
        "survive the loss of any 1 machine or any 1 zone"))
    #expect(result.stderr == "haplan: assumed zones a, b, c; pass --zones to use your own\n")
  }

  @Test func `zones can be given as a count`() throws {
    let plan = ["plan", "--survive", "1 zone", "--zones"]
    let counted = try Haplan.run(plan + ["3"]).stdout
    #expect(["a", "b", "c"].allSatisfy { counted.contains("zone: \($0)") })
    #expect(try counted == Haplan.run(plan + ["a,b,c"]).stdout)
  }

  @Test func `zones are used if they add no cost`() throws {
    let result = try Haplan.run(
      ["plan", "--zones", "a,b,c", "--survive", "2 nodes", "--load-balancers", "2", "-o", "json"])
    let placement = try #require(try result.json()["placement"] as? [[String: Any]])
    #expect(placement.map { $0["controlPlane"] as? Int } == [2, 2, 1])
    #expect(placement.map { $0["loadBalancers"] as? Int } == [1, 1, 0])
  }
}
