import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A review page is complete, and has only what concerns the design.
@Suite struct PastedTableTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private static let managed = "loadBalancers: [{name: api, kind: cloud}]\n"
  private static let racks = """
    controlPlane:
      nodes:
        - {name: k1, domains: {zone: ams, rack: a1}}
        - {name: k2, domains: {zone: ams, rack: a2}}
        - {name: k3, domains: {zone: fra, rack: f1}}
    etcd: stacked
    loadBalancers:
      - {name: p1, kind: haproxy, vip: 10.9.0.9, domains: {zone: ams, rack: a1}}
      - {name: p2, kind: haproxy, vip: 10.9.0.9, domains: {zone: ams, rack: a1}}

    """

  @discardableResult
  private func run(_ command: String, on spec: String) throws -> Haplan.Result {
    try directory.write("prod.yaml", spec)
    return try Haplan.run(command.components(separatedBy: " ") + ["prod.yaml"], cwd: directory.url)
  }

  @Test func `the headline names a fatal rack beside a fatal zone`() throws {
    #expect(try run("table", on: Self.racks).stdout.contains("but not of zone ams or rack a1."))

    let required = try run("table", on: Self.racks + "requirements: {survive: [1 rack]}\n").stdout
    #expect(
      required.contains(
        "of rack a1 or zone ams; the cluster does not meet the requirement to survive the loss of any 1 rack"
      ))
  }

  @Test func `the headline names disabled leader election`() throws {
    let spec =
      "controlPlane: {count: 3, scheduler: {flags: {leader-elect: false}}}\n" + Self.managed
    #expect(
      try run("check", on: spec).stdout.contains(
        "1 machine; leader election is disabled for the scheduler"))
    #expect(try run("table", on: spec).stdout.contains("13–24 s for the controller manager.\n"))
  }

  @Test func `the fixed cluster has its own assumptions, and each change appears once`() throws {
    let page = try run("table", on: Self.racks + "requirements: {survive: [1 zone]}\n").stdout
    #expect(page.contains(/Assumed after the fix: .* share one layer 2 network/), "\(page)")

    let moves = page.matches(of: /[Mm]ove \w+ to [^|,]+/).map { $0.0.lowercased() }
    #expect(!moves.isEmpty && Set(moves).count == moves.count, "\(page)")
  }

  @Test func `a row's title is true after a fix that adds machines`() throws {
    let page = try run("table", on: "controlPlane: {count: 1}\netcd: stacked\n").stdout
    #expect(page.contains("| Any 1 control-plane node | **down**: no quorum | up |"), "\(page)")
    #expect(page.contains("need a load balancer or VIP") && !page.contains("No findings"))
  }

  @Test func `a VIP that already crosses zones needs one network before the fix too`() throws {
    let spec =
      "controlPlane: {zones: {x: 2, y: 1}}\nloadBalancers: {zones: {x: 1, y: 1}, vip: 10.9.0.9}\n"
    let page = try run("table", on: spec).stdout
    #expect(page.contains(/Assumed: .*layer 2/) && !page.contains("Assumed after"), "\(page)")
  }

  @Test(arguments: ["table", "diagram -o svg"])
  func `the page does not say which key to edit`(command: String) throws {
    let spec = """
      controlPlane: {zones: {x: 1, y: 1, z: 1}}
      loadBalancers: {count: 3, vip: 10.9.0.9}
      requirements: {survive: [1 zone]}
      """
    let page = try run(command, on: spec).stdout.replacing("`haplan check` reports", with: "")
    #expect(page.contains("have no zone") && !page.contains("`"), "\(page)")
  }

  @Test(arguments: ["stacked", "{topology: external, count: 3}"])
  func `a sound spec writes nothing to standard error`(etcd: String) throws {
    let spec = "controlPlane: {count: 3}\netcd: \(etcd)\nloadBalancers: {count: 2, vip: 10.9.0.9}\n"
    let result = try run("table", on: spec)
    #expect(result.stderr.isEmpty && !result.stdout.contains("Findings"), "\(result)")
  }

  @Test func `a single etcd member needs no caveat about endpoints`() throws {
    let page = try run(
      "table", on: "controlPlane: {count: 3}\netcd: {topology: external, count: 1}\n"
    ).stdout
    #expect(page.contains("| etcd (external) | 1 | 1 |") && !page.contains("Caveats"), "\(page)")
  }

  @Test func `a comparison evaluates every requirement for every design`() throws {
    try directory.write(
      "next.yaml",
      "controlPlane: {zones: {x: 1, y: 1, z: 1}}\nrequirements: {survive: [1 zone]}\n"
        + Self.managed)
    let result = try run("table --compare --assume machine=0.02 next.yaml", on: Self.racks)
    #expect(result.status == 0)
    #expect(
      result.stdout.contains("| Required: survive 1 zone | met | **not met**: zone ams"),
      "\(result)")
    #expect(result.stdout.contains("| 10 hours |"), "\(result)")
    #expect(result.stdout.matches(of: /failover or maintenance/).count == 1, "\(result)")
  }

  @Test(arguments: [
    "members: [{name: d1, domains: {zone: ONE}}, {name: d2, domains: {zone: TWO}}, {name: d3, domains: {zone: z}}]",
    "zones: {ONE: 2, TWO: 1, z: 2}",
  ])
  func `a stored table is stale after etcd members swap zones`(members: String) throws {
    func spec(_ one: String, _ two: String) -> String {
      let placed = members.replacing("ONE", with: one).replacing("TWO", with: two)
      return "controlPlane: {zones: {x: 1, y: 1, z: 1}}\netcd: {topology: external, \(placed)}\n"
    }

    try directory.write("design.md", try run("table", on: spec("x", "y")).stdout)
    #expect(try run("table --check design.md", on: spec("x", "y")).status == 0)

    let moved = try run("table --check design.md", on: spec("y", "x"))
    #expect(moved.status == 1 && moved.stderr.contains("etcd host"), "\(moved)")
  }
}
