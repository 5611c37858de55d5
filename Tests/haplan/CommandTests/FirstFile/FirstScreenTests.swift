import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The screens that a new user sees first say what matters, and no more.
@Suite struct FirstScreenTests {
  private static let talos =
    "clusterName: ash\nendpoint: https://10.1.0.9:6443\nnodes:\n"
    + (1...3).map {
      "- {hostname: a\($0), ipAddress: 10.1.0.\($0), controlPlane: true, "
        + "networkInterfaces: [{interface: eth0, vip: {ip: 10.1.0.9}}]}\n"
    }.joined()

  private static let spec = """
    name: elm
    etcd: stacked
    loadBalancers: 2
    servers:
      - {name: e1, role: control-plane}
      - {name: e2, role: control-plane}
      - {name: e3, role: control-plane}
      - {name: e4, role: worker}

    """

  private func run(_ command: String) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    try directory.write("talconfig.yaml", Self.talos)
    try directory.write("elm.yaml", Self.spec)
    let words = command.split(separator: " ").map(String.init)
    return try Haplan.run(words, env: ["COLUMNS": "400"], cwd: directory.url)
  }

  @Test(arguments: ["check", "table -o text", "what-if"])
  func `a crash gets no cross if it earns no error`(command: String) throws {
    let headline = "ash: survives the loss of any 1 machine, but not a crash"
    let standard = try run("\(command) talconfig.yaml").stdout
    #expect(standard.contains(headline) && !standard.contains("x " + headline), "\(standard)")
    let strict = try run("\(command) --profile prod talconfig.yaml").stdout
    #expect(strict.contains(headline) && !strict.contains("x " + headline), "\(strict)")
  }

  @Test func `a comparison states its failure rates`() throws {
    let text = try run("table --compare --assume machine=0.02 elm.yaml talconfig.yaml").stdout
    #expect(
      text.contains("down 2% of the time") && text.contains("downtime from other failures"),
      "\(text)")
  }

  @Test func `what-if knows a worker`() throws {
    let result = try run("what-if elm.yaml --fail e4")
    #expect(result.status == 0 && result.stdout.contains(/API writes +up/), "\(result)")
  }

  @Test func `what-if refuses a second name without a comma before it answers`() throws {
    let result = try run("what-if elm.yaml --fail e1 e2")
    #expect(result.status == 2 && result.stdout.isEmpty && result.stderr.contains("--fail e1,e2"))
  }

  @Test func `the help lists the commands for running clusters last`() throws {
    let groups = try run("--help").stdout.components(separatedBy: "RUNNING CLUSTERS")
    try #require(groups.count == 2)
    #expect(groups[0].contains("  check ") && !groups[0].contains("can-drain"))
    #expect(groups[1].contains("  can-drain ") && groups[1].contains("  migrate "))
  }
}
