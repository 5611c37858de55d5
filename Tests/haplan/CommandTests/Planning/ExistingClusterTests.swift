import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Commands respect the topology and the names of an existing cluster.
@Suite struct ExistingClusterTests {
  private static let stretched = Specs.spec(
    named: "stretch", "failureDomains: [site]",
    "controlPlane: {nodes: ["
      + ["n1": "north", "n2": "north", "s1": "south", "s2": "south"].sorted { $0.key < $1.key }
      .map { "{name: \($0), domains: {site: \($1)}}, " }.joined()
      + "{name: arbiter, runs: [etcd], domains: {site: cloud}}]}", "etcd: stacked",
    "loadBalancers: [{name: north, kind: haproxy, vip: 10.0.0.4, domains: {site: north}}, "
      + "{name: edge, kind: haproxy, vip: 10.0.0.4, domains: {site: south}}]")

  @Test func `plan reads an inventory that has YAML files beside it`() throws {
    let directory = try TemporaryDirectory()
    let hosts = (1...3).map { "cp\($0) ansible_host=10.5.0.\($0)\n" }.joined()
    try directory.write("hosts.ini", "[k8s_control_plane]\n" + hosts)
    try directory.write("other.yaml", "a: 1\n")
    let result = try Haplan.run(["plan", "hosts.ini"], cwd: directory.url)
    #expect(result.status == 0 && result.stdout.contains("kind: Cluster"), "\(result.stderr)")
  }

  private static let oneRack = Specs.spec(
    named: "metal",
    "controlPlane: {nodes: ["
      + (1...3).map { "{name: cp\($0), domains: {rack: r1}}" }.joined(separator: ", ") + "]}",
    "etcd: stacked",
    "loadBalancers: ["
      + (1...2).map { "{name: lb\($0), kind: haproxy, vip: 10.0.0.4, domains: {rack: r1}}" }
      .joined(separator: ", ") + "]")

  /// Runs a command on `cluster.yaml`. The output is returned with its line wrapping undone.
  private func run(_ spec: String, _ words: String...) throws -> (
    result: Haplan.Result, text: String
  ) {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", spec)
    let result = try Haplan.run(words + ["cluster.yaml"], cwd: directory.url)
    let text = (result.stdout + result.stderr).split(whereSeparator: \.isWhitespace)
    return (result, text.joined(separator: " "))
  }

  @Test func `what-if accepts any unique name`() throws {
    #expect(
      try run(Self.stretched, "what-if", "--fail", "south").text.contains("without site south"))
    #expect(try run(Self.stretched, "what-if", "--fail", "site=cloud,edge").result.status == 0)
    let ambiguous = try run(Self.stretched, "what-if", "--fail", "north")
    #expect(ambiguous.result.status == 2)
    #expect(ambiguous.text.contains("site=north") && ambiguous.text.contains("machine=north"))
  }

  @Test func `a contested partition says first that one side can write`() throws {
    let text = try run(Self.stretched, "what-if", "--partition", "site=north|south").text
    #expect(
      text.hasPrefix("stretch, partitioned into site=north | south At most one side can write"))
    #expect(!text.contains("clients here can write"))
  }

  @Test func `plan keeps a witness, and migrates nothing`() throws {
    let text = try run(Self.stretched, "plan", "-o", "text", "--fewest-changes", "--from").text
    #expect(
      text.ranges(of: "control plane, etcd").count == 4 && text.contains("Changes none"), "\(text)")
    #expect(text.contains("no changes needed") && text.contains("Nothing to do"), "\(text)")
  }

  @Test func `plan invents no zone`() throws {
    let spec = Specs.spec(named: "flat", "controlPlane: {count: 3}", "etcd: stacked")
    let text = try run(spec, "plan").text
    #expect(
      text.contains("- {name: master-3} etcdEndpoints: local etcd: stacked")
        && !text.contains("zone"), "\(text)")
  }

  @Test func `improve confirms a combined requirement`() throws {
    let text = try run(Self.stretched, "improve", "--survive", "1 site + 1 node").text
    #expect(text.contains("meets the requirement \"1 site + 1 node\""), "\(text)")
  }

  @Test func `plan accepts any failure-domain type for its zones`() throws {
    let plan = try Haplan.run(["plan", "--zones", "r1,r2,r3", "--survive", "1 rack"])
    #expect(plan.status == 0 && plan.stdout.contains("domains: {rack: r3}"), "\(plan.stderr)")
  }

  @Test func `a runbook provisions every machine, and moves load balancers`() throws {
    let report = try run(Self.oneRack, "migrate", "--survive", "1 rack", "-o", "json").result.json()
    let steps = try #require(report["steps"] as? [[String: Any]]).map { step in
      ["action", "target", "place"].compactMap { step[$0] as? String }.joined(separator: " ")
    }
    #expect(
      steps.prefix(3).allSatisfy { $0.hasPrefix("provision") && $0.contains(" rack r") }, "\(steps)"
    )
    // The replacements of cp2 and cp3 need names of their own.
    #expect(steps.prefix(3).map { $0.split(separator: " ")[1] } == ["cp4", "cp5", "lb2"])
    #expect(
      steps.filter { $0.contains("load-balancer") } == [
        "add-load-balancer lb2 rack r2", "remove-load-balancer lb2 rack r1",
      ])
  }

  @Test(arguments: [("v1.31.4+k3s1", "k3s"), ("v1.31.4+rke2r1", "RKE2")])
  func `migrate declines a distribution that is detected from the version`(
    _ version: String, _ name: String
  )
    throws
  {
    let spec = Specs.spec(
      named: "edge", "kubernetesVersion: \(version)", "controlPlane: {count: 3}", "etcd: stacked")
    let migration = try run(spec, "migrate", "--survive", "2 nodes")
    #expect(migration.result.status == 2 && migration.text.contains("does not support \(name)"))
    #expect(try run(spec, "plan", "--survive", "2 nodes", "--from").result.status == 0)
  }

  @Test(arguments: [
    ("controlPlane: {zones: [a, b]}", "for example, `zones: {a: 1, b: 1, c: 1}`"),
    ("controlPlane: {replicas: 3}", "did you mean `count`? For example, `count: 3`"),
    ("loadBalancers: [{name: api, kind: nlb}]", "did you mean `cloud`?"),
  ])
  func `an invalid topology gets the right form and no summary`(_ line: String, _ hint: String)
    throws
  {
    let (result, text) = try run(Specs.spec(named: "draft", line, "etcd: stacked"), "check")
    #expect(result.status == 2 && text.contains(hint), "\(text)")
    #expect(!text.contains("draft:") && !text.contains("kubectl"), "\(text)")
  }

  @Test func `a spec without kind is reported`() throws {
    let text = try run(Self.oneRack.replacing("kind: Cluster\n", with: ""), "check").text
    #expect(text.contains("kind is missing; add `kind: Cluster`"), "\(text)")
  }
}
