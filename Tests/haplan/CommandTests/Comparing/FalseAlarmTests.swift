import CommandTestSupport
import TestSupport
import Testing

/// `diff` passes repairs and improvements, and still stops their opposites.
@Suite(.slow) struct FalseAlarmTests {
  private let broken = SampleConfig.spec.replacing("3}", with: "3")

  private func diff(from old: String, to new: String) throws -> Haplan.Result {
    try TemporaryDirectory(files: ["old/cluster.yaml": old, "new/cluster.yaml": new]).haplan(
      "diff old new")
  }

  @Test func `a repair passes, and other clusters are still compared`() throws {
    let files = try TemporaryDirectory(files: [
      "shop/cluster.yaml": broken,
      "edge/cluster.yaml": SampleConfig.spec.replacing("shop", with: "edge"),
    ])
    try files.commit()
    #expect(try files.haplan("diff --rev HEAD").status == 2)

    try files.replace("count: 3", with: "count: 4}", in: "shop/cluster.yaml")
    let repair = try files.haplan("diff --rev HEAD")
    #expect(repair.status == 0 && repair.stdout.contains("not compared: shop/cluster.yaml"))
    #expect(repair.stderr.contains(/[0-9a-f]{12}: shop\/cluster.yaml is invalid/))
    #expect(try files.haplan("diff --rev HEAD --strict").status == 1)
    #expect(try files.haplan("diff --rev HEAD shop egde").status == 2)

    try files.replace("count: 3", with: "count: 1", in: "edge/cluster.yaml")
    #expect(try files.haplan("diff --rev HEAD").stdout.contains("edge (worse)"))
  }

  @Test func `a problem in a base directory fails, and a shared one appears once`() throws {
    for new in [SampleConfig.spec, broken] {
      let result = try diff(from: broken, to: new)
      #expect(result.status == 2 && result.stderr.ranges(of: "error[").count == 1)
    }
  }

  @Test func `a first VIP passes, but its removal does not`() throws {
    func talos(endpoint: Int, settings: String = "", nodes: Int = 3) -> String {
      "clusterName: shop\nendpoint: https://10.7.0.\(endpoint):6443\nnodes:\n"
        + (1...nodes).map {
          "  - {hostname: n\($0), ipAddress: 10.7.0.\($0), controlPlane: true, installDisk: /dev/vda\(settings)}\n"
        }.joined()
    }
    let vip = ", networkInterfaces: [{interface: eth0, vip: {ip: 10.7.0.9}}]"
    let files = try TemporaryDirectory(
      files: SampleConfig.proxies(on: ["proxied/lb1", "proxied/lb2"]))
    try files.write("proxied/talconfig.yaml", talos(endpoint: 9).replacing("6443", with: "8443"))
    try files.write("direct/talconfig.yaml", talos(endpoint: 1))
    try files.write("larger/talconfig.yaml", talos(endpoint: 1, nodes: 5))
    try files.write("vip/talconfig.yaml", talos(endpoint: 9, settings: vip))

    #expect(try files.haplan("diff direct vip").status == 0)
    for sides in ["vip direct", "proxied vip", "larger vip"] {
      #expect(try files.haplan("diff \(sides)").status == 1, "\(sides)")
    }
  }

  @Test(arguments: [("survive: [1 site]", 1), ("controllerTakeover: 30s", 0)])
  func `only a requirement on failover accepts a slower one`(requirement: String, status: Int32)
    throws
  {
    let spec = SampleConfig.twoSites.replacing("survive: [1 site]", with: requirement)
    let files = try TemporaryDirectory(files: ["c.yaml": spec])
    try files.commit()
    try files.replace("15s", with: "45s", in: "c.yaml")
    try files.haplan("check --add-ignore --select requirement-unmet --reason agreed c.yaml")
    #expect(try files.haplan("diff --rev HEAD").status == status)
  }

  @Test func `fewer nodes are one loss, but a separate loss keeps its line`() throws {
    let five = SampleConfig.spec.replacing("count: 3", with: "count: 5")
    #expect(try diff(from: five, to: SampleConfig.spec).stdout.ranges(of: "\n  worse").count == 2)

    let slower = SampleConfig.spec.replacing(
      "count: 3", with: "count: 3, scheduler: {flags: {leader-elect-lease-duration: 40s}}")
    #expect(try diff(from: five, to: slower).stdout.ranges(of: "\n  worse").count == 3)
  }

  @Test func `a new single point of failure of several services takes one line`() throws {
    func spec(etcdZone: String) -> String {
      "name: lab\ncontrolPlane: {zones: {x: 1}}\netcd: {topology: external, zones: {\(etcdZone): 1}}\n"
    }

    let result = try diff(from: spec(etcdZone: "x"), to: spec(etcdZone: "y"))
    #expect(result.status == 1 && result.stdout.ranges(of: "\n  worse").count == 1)
  }

  @Test(arguments: [(1, 0), (3, 1)])
  func `a first zone label passes only if a machine was a single point of failure`(
    nodes: Int, status: Int32
  ) throws {
    let unlabeled = "name: lab\ncontrolPlane: {count: \(nodes)}\n"
    let labeled = "name: lab\ncontrolPlane: {zones: {x: \(nodes)}}\n"

    let result = try diff(from: unlabeled, to: labeled)
    #expect(result.status == status, "\(result.stdout)")
    // The label makes no figure worse, but it can reveal a fault.
    #expect(!result.stdout.contains("worse"))
    #expect(result.stdout.contains("lab (new finding)") == (status == 1))
    // A single node has no redundancy that the missing label could hide.
    #expect(try diff(from: labeled, to: unlabeled).status == status)
  }

  @Test func `a single point of failure that loses its label is no improvement`() throws {
    let labeled = SampleConfig.spec.replacing("count: 3", with: "zones: {x: 2, y: 1}")
    let result = try diff(from: labeled, to: SampleConfig.spec)
    #expect(result.status == 1 && !result.stdout.contains("better"), "\(result.stdout)")
  }
}
