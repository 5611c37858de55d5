import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// One acceptance covers one outage, and `diff` says what got worse and how to accept it.
@Suite struct OneOutageTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private static let sound = """
    name: prod
    controlPlane:
      endpoint: 10.3.0.9
      nodes:
        - {name: m1, address: 10.3.0.1, domains: {zone: a, rack: r1}}
        - {name: m2, address: 10.3.0.2, domains: {zone: b, rack: r2}}
        - {name: m3, address: 10.3.0.3, domains: {zone: c, rack: r3}}
      apiServer:
        flags:
          etcd-servers: https://127.0.0.1:2379
    etcd: stacked
    loadBalancers:
      - {name: lb1, vip: 10.3.0.9, domains: {zone: a, rack: r1}}
      - {name: lb2, vip: 10.3.0.9, domains: {zone: b, rack: r4}}

    """
  private static let requirement = "requirements: {survive: [1 machine, 1 zone]}\n"

  private static let faults = [
    ("zone: c", "zone: a"), ("- {name: m3", "# {name: m3"), ("- {name: lb2", "# {name: lb2"),
    ("zone: b, rack: r4", "zone: a, rack: r4"), ("127.0.0.1", "10.3.0.1"),
    ("endpoint: 10.3.0.9", "endpoint: 10.3.0.1"),
  ]

  @discardableResult
  private func run(_ command: String) throws -> Haplan.Result {
    try Haplan.shell(
      "\"$0\" \(command)", [Haplan.binary.path], env: ["COLUMNS": "400"], cwd: directory.url)
  }

  private func commit(_ text: String, thenWrite changed: String) throws {
    try directory.write("prod/c.yaml", text)
    try directory.commit()
    try directory.write("prod/c.yaml", changed)
  }

  private func accept() throws -> Haplan.Result {
    try run("check --add-ignore --select requirement-unmet --reason 'agreed until=2999-01-31'")
  }

  @Test(arguments: faults)
  func `the README's command passes the gate, and the table shows the risk once`(
    old: String, new: String
  ) throws {
    let text = Self.sound + Self.requirement
    try commit(text, thenWrite: text.replacing(old, with: new))
    #expect(try run("diff --rev HEAD").status == 1)

    #expect(try accept().status == 0)
    let diff = try run("diff --rev HEAD")
    #expect(diff.status == 0, "\(diff.stdout)")
    #expect(try run("table").stdout.ranges(of: "until 2999-01-31: agreed").count == 1)
  }

  @Test(arguments: faults)
  func `the command that diff prints is enough, and leaves other clusters alone`(
    old: String, new: String
  ) throws {
    try directory.write("edge/c.yaml", Specs.twoMembers)
    try commit(Self.sound, thenWrite: Self.sound.replacing(old, with: new))

    let command = try #require(
      run("diff --rev HEAD").stdout.firstMatch(of: /\n  haplan (check .*)/))
    try run(String(command.1))
    let diff = try run("diff --rev HEAD")
    #expect(diff.status == 0, "\(diff.stdout)")
    #expect(try directory.read("edge/c.yaml") == Specs.twoMembers)
  }

  @Test func `a cluster that shares its file gets a comment instead of a command`() throws {
    let other = Specs.twoMembers + "---\n"
    try commit(
      other + Self.sound, thenWrite: other + Self.sound.replacing("- {name: m3", with: "#"))
    let output = try run("diff --rev HEAD").stdout
    #expect(
      output.contains("ignore[etcd-two-members(cluster=prod)]") && !output.contains("--add-ignore"))
  }

  @Test func `accepting a zone hides no rack`() throws {
    let places = ["a, rack: r1", "a, rack: r1", "a, rack: r1", "a, rack: r2", "b, rack: r3"]
    let nodes = places.enumerated().map { "  - {name: m\($0), zone: \($1)}\n" }.joined()
    try directory.write("c.yaml", "masters:\n\(nodes)etcd: stacked\n" + Self.requirement)

    let result = try accept()
    #expect(result.stdout.contains("rack r1 has 3 of 5") && !result.stdout.contains("only 2 zones"))
    #expect(result.stderr.contains("not suppressed: etcd-domain-loses-quorum"))
  }

  @Test func `a tolerance that becomes unknown fails, without noise`() throws {
    try commit(Self.sound, thenWrite: Self.sound.replacing(/, rack: r\d/, with: ""))
    let result = try run("diff --rev HEAD")
    #expect(result.status == 1 && result.stdout.contains("racks that can be lost: 1 → unknown"))
    #expect(!result.stdout.contains("not there"))
  }

  @Test func `a laxer fail-on fails`() throws {
    try commit(Self.sound, thenWrite: Self.sound)
    try directory.write(".haplan.yaml", "fail-on: never\n")
    let result = try run("diff --rev HEAD")
    #expect(result.status == 1 && result.stdout.contains("fail-on: error → never"))
  }

  @Test(arguments: [
    ("ignore: [requirements]", "rules (requirements) on → off"),
    ("severity: {quorum: note}", "severity of quorum default → note"),
  ])
  func `a change that turns rules off is mentioned`(setting: String, line: String) throws {
    try commit(Self.sound, thenWrite: Self.sound)
    try directory.write(".haplan.yaml", setting + "\n")
    let result = try run("diff --rev HEAD")
    #expect(result.status == 0 && result.stdout.contains(line))
  }
}
