import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `plan` keeps what an existing cluster depends on, and reports what a topology cannot fix.
@Suite struct KeptSettingsTests {
  private static let spread = "controlPlane: {zones: {x: 1, y: 1, z: 1}}"
  private static let rates = "assumptions: {zone: {unavailability: 0.0005}}"

  private func plan(_ spec: String, _ words: String...) throws -> (
    Haplan.Result, TemporaryDirectory
  ) {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", spec)
    return (try Haplan.run(["plan", "cluster.yaml"] + words, cwd: directory.url), directory)
  }

  @Test(arguments: ["survive: [1 zone]", "availability: 99.99%"], ["text", "yaml", "json"])
  func `a dependency that rules out a goal is named`(_ goal: String, _ format: String) throws {
    let spec = Specs.spec(
      named: "p", Self.spread, "etcd: stacked", Self.rates, "requirements: {\(goal)}",
      "dependencies: [{name: hsm, kind: kms, domains: {zone: y}}]")
    let (result, _) = try plan(spec, "-o", format)
    #expect(result.status == 1 && result.stdout.contains(/dependency\s+hsm/), "\(result)")
    if format == "json" { #expect(try result.json()["feasible"] as? Bool == false) }
  }

  @Test func `the downtime includes dependencies`() throws {
    let spec = Specs.spec(
      named: "p", Self.spread, "etcd: stacked", Self.rates, "requirements: {survive: [1 node]}",
      "dependencies: [{name: hsm, kind: kms, domains: {zone: y}}]")
    let downtime = try #require(try plan(spec, "-o", "json").0.json()["unavailability"] as? Double)
    // No placement is down less than zone y, and one entirely in zone y is down no more.
    #expect(abs(downtime - 0.0005) < 1e-12)
  }

  @Test func `generated files keep webhooks, and get the timings that a requirement needs`() throws
  {
    let spec = Specs.spec(
      named: "p",
      "controlPlane: {zones: {x: 1, y: 1, z: 1}, scheduler: {flags: {leader-elect-lease-duration: 90s}}}",
      "etcd: stacked", "requirements: {survive: [1 zone], controllerTakeover: 40s}",
      "webhooks: [{name: audit, blocks: [leases], failurePolicy: Ignore}]")
    let (result, directory) = try plan(spec, "--emit", "systemd", "--output-dir", "new")
    // A renewal times out after half the deadline, which must outlast the webhook's 10s.
    let timings = "a lease of 32s, a renew deadline of 21s"
    #expect(result.status == 0 && result.stderr.contains(timings), "\(result)")
    #expect(
      try String(contentsOf: directory.file("new/cluster.yaml"), encoding: .utf8).contains("audit"))
    let check = try Haplan.run(["check", "new", "-o", "concise"], cwd: directory.url).stdout
    #expect(
      !check.contains("requirement-unmet") && !check.contains("conflicting-facts"), "\(check)")
  }

  @Test func `colocated load balancers spread only if a goal needs it`() throws {
    let spec = Specs.spec(
      named: "p", "controlPlane: {nodes: [n1, n2, n3]}", "etcd: stacked",
      "loadBalancers: [{name: east, kind: nginx, node: n1, vip: 10.1.0.9}, "
        + "{name: west, kind: nginx, node: n2, vip: 10.1.0.9}]")
    func names(_ goal: String) throws -> [Substring] {
      try plan(spec, "--survive", goal).0.stdout.matches(of: /name: (\S+), kind: nginx/).map(\.1)
    }
    #expect(try names("1 node") == ["east", "west"])
    #expect(try names("2 nodes").count == 5)
  }

  @Test
  func `a plan across sites has notes on latency and the VIP, and one across racks on the VIP`()
    throws
  {
    func notes(_ level: String) throws -> String {
      let words = ["plan", "--zones", "p,q,r", "--survive", "1 \(level)", "--load-balancers", "2"]
      return try #require(try Haplan.run(words + ["-o", "json"]).json()["notes"] as? [String])
        .joined()
    }
    let distant = try notes("site")
    #expect(distant.contains("--election-timeout=1000") && distant.contains("layer 2"))
    #expect(try notes("rack").hasPrefix("Assumed: racks p and q share one layer 2 network"))
  }
}
