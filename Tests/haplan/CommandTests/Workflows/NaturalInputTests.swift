import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The obvious way to type a requirement or to create a file works.
@Suite struct NaturalInputTests {
  private static let cluster = """
    controlPlane: {count: 3}
    etcd: stacked
    loadBalancers: {count: 3, vip: 10.0.0.9}

    """

  @Test(
    arguments: ["check c.yaml", "improve c.yaml", "table c.yaml", "migrate c.yaml", "plan"],
    ["2", "'2 failures'"])
  func `a count without a type means machines`(command: String, failures: String) throws {
    let directory = try TemporaryDirectory(files: ["c.yaml": Self.cluster])
    let natural = try directory.haplan("\(command) --survive \(failures) -o json")
    let explicit = try directory.haplan("\(command) --survive '2 machines' -o json")

    #expect(explicit.status < 2, "\(explicit)")
    #expect(natural.status == explicit.status, "\(natural)")
    #expect(natural.stdout.replacing("2 failures", with: "2 machines") == explicit.stdout)
  }

  @Test func `a spec and a plan request can count failures too`() throws {
    let directory = try TemporaryDirectory(files: [
      "c.yaml": Self.cluster + "requirements: {survive: [1 failure]}\n",
      "r.yaml": """
      apiVersion: haplan.dev/v1alpha1
      kind: PlanRequest
      spec: {zones: [a, b, c], survive: [2 failures]}

      """,
    ])
    #expect(try directory.haplan("table c.yaml").stdout.contains("| Survive 1 machine | met |"))
    #expect(try directory.haplan("plan r.yaml -o text").stdout.contains("survive 2 machines: met"))
  }

  @Test func `a failure domain that is called failure keeps its name`() throws {
    let nodes = ["x", "x", "y"].enumerated().map { "{name: m\($0), domains: {failure: \($1)}}" }
    let directory = try TemporaryDirectory(files: [
      "c.yaml": "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}\netcd: stacked\n"
    ])
    let page = try directory.haplan("table c.yaml --survive '1 failure'").stdout
    #expect(page.contains("| Survive 1 failure | **not met**"), "\(page)")
  }

  @Test(arguments: ["-1", "1001", "2.5"])
  func `a number that counts nothing is rejected`(number: String) throws {
    #expect(try TemporaryDirectory().haplan("plan --survive=\(number)").status == 2)
  }

  @Test func `init fills the spec that its output is redirected to`() throws {
    let directory = try TemporaryDirectory()
    let printed = try directory.haplan("init --print").stdout

    #expect(try directory.haplan("init > cluster.yaml").status == 0)
    #expect(try directory.read("cluster.yaml") == printed && printed.contains("controlPlane"))
  }

  @Test(.requiresLinux(for: "the path of standard output"))
  func `init fills a spec with another name`() throws {
    let directory = try TemporaryDirectory()
    try directory.haplan("init > prod.yaml")
    #expect(try directory.read("prod.yaml").contains("controlPlane"))
    #expect((try? directory.read("cluster.yaml")) == nil)
  }

  @Test func `init neither fills a log nor appends to a spec`() throws {
    let directory = try TemporaryDirectory()
    try directory.haplan("init > init.log")
    let spec = try directory.read("cluster.yaml")
    #expect(try directory.read("init.log").isEmpty)

    try directory.haplan("init >> cluster.yaml")
    #expect(try directory.read("cluster.yaml") == spec)
  }

  @Test func `init does not write a spec into the config file`() throws {
    let directory = try TemporaryDirectory()
    try directory.haplan("init > .haplan.yaml")
    #expect(try directory.read(".haplan.yaml").isEmpty)
    #expect(try directory.read("cluster.yaml").contains("controlPlane"))
  }
}
