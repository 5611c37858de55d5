import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// End-to-end tests of `what-if`.
@Suite struct WhatIfTests {
  static let prod = Specs.spec(
    named: "prod", "controlPlane: {zones: {a: 1, b: 1, c: 1}, etcdEndpoints: local}",
    "etcd: stacked", "loadBalancers: {zones: {a: 1, b: 1}}")

  private func ask(_ words: String..., of text: String = prod) throws -> Haplan.Result {
    try Haplan.run(["what-if", "-"] + words, text: text)
  }

  private func clusters(_ result: Haplan.Result) throws -> [[String: Any]] {
    try #require(try result.json()["clusters"] as? [[String: Any]])
  }

  private func services(_ entry: Any?) throws -> [String: String] {
    let list = try #require((entry as? [String: Any])?["services"] as? [[String: String]])
    return Dictionary(
      list.map { ($0["name"] ?? "", $0["status"] ?? "") }, uniquingKeysWith: { first, _ in first })
  }

  @Test func `a failure is reported with its cause`() throws {
    let result = try ask("--fail", "zone=c", "--fail", "load-balancer:lb-1", "-o", "json")
    #expect(result.status == 0)
    let cluster = try #require(clusters(result).first)
    #expect(cluster["name"] as? String == "prod")
    #expect(cluster["failed"] as? [String] == ["zone:c", "load-balancer:lb-1"])
    let list = try #require(cluster["services"] as? [[String: String]])
    #expect(
      list.map { $0["name"] } == [
        "etcd-quorum", "api-write", "node-heartbeats", "scheduling", "reconciliation",
        "control-plane",
      ])
    #expect(list.allSatisfy { $0["status"] == "works" })
    #expect(list[0]["why"] == "2 of 3 etcd members up (master-1, master-2), quorum 2")
    #expect(list[1]["why"] == "2 of 3 etcd members up, quorum 2; master-1 is serving through lb-2")
    #expect(cluster["leftToLose"] as? [String: Int] == ["node": 0, "load-balancer": 0, "zone": 0])
  }

  /// m3 could be in either zone, so its state is uncertain.
  @Test func `a node with an unknown zone may have failed too`() throws {
    let spec = Specs.spec(
      named: "n",
      "controlPlane: {nodes: [{name: m1, domains: {zone: a}}, {name: m2, domains: {zone: b}}, {name: m3}]}",
      "etcd: stacked")
    let text = try ask("--fail", "zone=a", of: spec).stdout
    #expect(
      text.contains(
        "\n? the failure may also affect m3, which would take down etcd quorum: 1 of 3"),
      "\(text)")
    let sure = try ask("--fail", "node=m1", "-o", "json", of: spec)
    #expect(try clusters(sure)[0]["doubt"] == nil)
  }

  @Test func `failures accept commas, colons and maintenance`() throws {
    let commas = try ask("--fail", "zone=c,load-balancer=lb-1,lb-2", "-o", "json")
    #expect(
      try clusters(commas)[0]["failed"] as? [String] == [
        "zone:c", "load-balancer:lb-1", "load-balancer:lb-2",
      ])
    #expect(try services(clusters(commas)[0])["api-write"] == "down")
    #expect(try services(clusters(commas)[0])["scheduling"] == "works")
    let bare = try ask("--fail", "c,master-1", "-o", "json")
    #expect(try clusters(bare)[0]["failed"] as? [String] == ["zone:c", "node:master-1"])
    let drained = try ask("--maintain", "node=master-1", "--fail", "node:master-2", "-o", "json")
    #expect(try clusters(drained)[0]["failed"] as? [String] == ["node:master-1", "node:master-2"])
    #expect(try clusters(drained)[0]["maintained"] as? [String] == ["node:master-1"])
    #expect(try services(clusters(drained)[0])["etcd-quorum"] == "down")
    let text = try ask("--maintain", "master-1", "--fail", "scheduler=master-1").stdout
    #expect(text.hasPrefix("prod without scheduler master-1 with master-1 in maintenance\n"))
    #expect(
      text.replacing("\n", with: " ").contains(
        " Can still lose 1 more load balancer. One more node or zone failure can cause an outage. ")
    )
  }

  @Test func `partitions can be given by zone or node, with the clients' side`() throws {
    let zones = try ask("--partition", "a|b,c", "-o", "json")
    let sides = try #require(clusters(zones)[0]["sides"] as? [[String: Any]])
    #expect(sides.map { $0["names"] as? [String] } == [["a"], ["b", "c"]])
    #expect(try sides.map { try services($0)["api-write"] } == ["down", "works"])
    #expect(try clusters(zones)[0]["votersOnSeveralSides"] as? [String] == [])
    #expect(try clusters(zones)[0]["services"] == nil)
    let nodes = try ask("--partition", "master-1,master-2|master-3", "-o", "json")
    let cut = try #require(clusters(nodes)[0]["sides"] as? [[String: Any]])
    #expect(try cut.map { try services($0)["etcd-quorum"] } == ["works", "down"])
    let text = try ask("--partition", "a|c").stdout
    #expect(text.contains("\nAt most one side can write"))
    #expect(
      try ask("--partition", "a,b|c").stdout.contains("\nSide a, b: clients here can write\n"))
  }

  @Test func `every single failure and every pair is enumerated`() throws {
    let singles = try clusters(ask("--all-single", "-o", "json"))
    let list = try #require(singles[0]["scenarios"] as? [[String: Any]])
    // 3 nodes with 4 processes each, 2 load balancers on 2 machines, and 3 zones.
    #expect(list.count == 22)
    #expect(list.allSatisfy { ($0["stopped"] as? [String]) == [] })
    let pairs = try clusters(ask("--all-pairs", "-o", "json"))
    let both = try #require(pairs[0]["scenarios"] as? [[String: Any]])
    #expect(both.count == 22 * 21 / 2)
    let worst = both.filter { ($0["stopped"] as? [String])?.contains("etcd-quorum") == true }
    // Any two of the three locations, each lost through its zone, its node or its etcd member.
    #expect(worst.count == 3 * 9)
    #expect(try ask("--all-pairs").stdout.contains(/Both load balancers +down +API unreachable/))
  }

  @Test func `a sweep opens with the headline of check`() throws {
    let check = try Haplan.run(["check", "-"], text: Self.prod).stdout
    let headline = try #require(check.split(separator: "\n").first { $0.contains("prod: ") })
    for result in try [ask(), ask("--all-pairs"), ask("--maintain", "master-1")] {
      #expect(result.stdout.hasPrefix(headline + "\n\n  FAILURE"), "\(result.stdout)")
    }
  }

  @Test func `a sweep with too many scenarios is refused`() throws {
    let result = try ask(
      of: Specs.spec(named: "big", "controlPlane: {count: 201}", "etcd: stacked"))
    #expect(result.status == 2)
    #expect(result.stderr.contains("1005 single failures exceed the limit of 1000"))
  }

  @Test(arguments: ["", ", domains: {zone: [a, b]}"], ["front", "load-balancer=front"])
  func `a managed load balancer can be failed by name`(keys: String, name: String) throws {
    let spec = Specs.spec(
      named: "c", "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
      "loadBalancers: [{name: front, kind: cloud\(keys)}]")
    let states = try services(clusters(ask("--fail", name, "-o", "json", of: spec))[0])
    #expect(states["api-write"] == "down" && states["scheduling"] == "works")
  }

  @Test func `a machine that is down already is not among those that are left`() throws {
    let text = try Haplan.run(["what-if", "-o", "markdown", "examples/bad/live-dump"]).stdout
    #expect(text.contains("| cp-2 (unavailable now) | up | 2 of 3 etcd members left |"), "\(text)")
    #expect(text.contains("| plus cp-1 or cp-3 | **down** | 1 of 3 etcd members left"), "\(text)")
  }

  @Test func `a stacked member has the name of its machine`() throws {
    let text = try ask("--fail", "etcd-member=etcd-2").stdout
    #expect(text.hasPrefix("prod without the etcd member on master-2\n"))
    #expect(text.contains("The API server on master-2 stops serving"))
  }

  @Test(arguments: [
    (["--fail", "shelf"], "zones: a, b"), (["--fail", "zne=a"], "`zone`"),
    (["--fail", "node=master-9"], "did you mean `master-1`?"),
    (["--maintain", "zone=a"], "a node"),
    (["--partition", "a"], "two sides"), (["--partition", "a|"], "each side"),
    (["--partition", "a|q"], "failure domain named `q`"), (["--partition", "a|a,b"], "twice"),
    (["--partition", "a|b", "--all-single"], "--partition"),
    (["--all-single", "--all-pairs"], "cannot be used together"),
    (["-o", "csv", "--all-single"], "csv"),
  ])
  func `an unanswerable question exits 2`(_ words: [String], _ hint: String) throws {
    let result = try Haplan.run(["what-if", "-"] + words, text: Self.prod)
    #expect(result.status == 2)
    #expect(result.stdout.isEmpty)
    #expect(result.stderr.contains(hint), "\(result.stderr)")
  }

  @Test func `a failure applies to each cluster that has the element`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("one.yaml", Self.prod)
    try directory.write("two.yaml", Specs.twoMembers)
    let result = try Haplan.run(
      ["what-if", "--fail", "zone=a,node=master-2", "-o", "json", "one.yaml", "two.yaml"],
      cwd: directory.url)
    #expect(result.status == 0)
    let failed = try clusters(result).map { $0["failed"] as? [String] }
    #expect(failed == [["zone:a", "node:master-2"], ["node:master-2"]])
  }
}
