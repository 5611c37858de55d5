import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Requirements from `--survive` and `.haplan.yaml`, and the findings that keep a gate from passing
/// silently.
@Suite struct PolicyTests {
  private static func inventory(_ name: String, _ count: Int) -> String {
    "[kube_control_plane]\n" + (1...count).map { "\(name)\($0)\n" }.joined()
      + "[etcd:children]\nkube_control_plane\n"
  }

  private static func zones(_ zones: String, _ more: String = "") -> String {
    Specs.spec(named: "prod", "controlPlane: {zones: {\(zones)}}", "etcd: stacked", more)
  }

  private func concise(_ words: String..., in directory: TemporaryDirectory) throws -> [String] {
    try Haplan.run(["check", "-o", "concise"] + words, cwd: directory.url).stdout
      .split(separator: "\n").map(String.init)
  }

  private func fleet(_ config: String) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    try directory.write(".haplan.yaml", config)
    try directory.write("prod/eu/hosts.ini", Self.inventory("eu", 3))
    try directory.write("prod/trial/hosts.ini", Self.inventory("trial", 1))
    try directory.write("dev/hosts.ini", Self.inventory("dev", 1))
    return directory
  }

  @Test(arguments: [
    ("[prod/]", ["prod/eu", "prod/trial"]), ("[./prod]", ["prod/eu", "prod/trial"]),
    ("[prod/, '!prod/trial/']", ["prod/eu"]), ("['**/eu/*.ini', dev]", ["dev", "prod/eu"]),
  ])
  func `an override applies to the clusters in its paths`(paths: String, names: [String]) throws {
    let directory = try fleet(
      "overrides: [{paths: \(paths), requirements: {survive: [2 machines]}}]")
    let unmet = try concise(in: directory).filter { $0.contains("error[requirement-unmet]") }
    #expect(unmet.map { $0.components(separatedBy: "/hosts.ini")[0] } == names)
    #expect(try !concise("--isolated", in: directory).joined().contains("requirement"))
  }

  @Test func `a finding shows where the requirement was written`() throws {
    let directory = try fleet("# policy\nrequirements:\n  survive: [2 machines]\n")
    let text = try Haplan.run(["check", "prod/eu"], cwd: directory.url)
    #expect(text.status == 1)
    #expect(text.stdout.contains(".haplan.yaml:3:13") && text.stdout.contains("required here"))
    let flag = ["check", "--isolated", "--survive", "2 machines", "prod/eu"]
    #expect(try Haplan.run(flag, cwd: directory.url).stdout.contains("required by --survive"))
    let improve = try Haplan.run(["improve", "-o", "json", "prod/eu"], cwd: directory.url)
    #expect(improve.stdout.contains("2 machines"))
    #expect(try Haplan.run(["table", "prod/eu"], cwd: directory.url).stdout.contains("2 machines"))
  }

  @Test func `requirements add up, and a repeated one is reported once`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "c.yaml",
      Self.zones(
        "a: 2, b: 1",
        "requirements: {survive: [1 zone], duringMaintenance: {node: 0}, controllerTakeover: 5m}"))
    try directory.write(
      ".haplan.yaml",
      "requirements: {survive: [1 Zones], duringMaintenance: {node: 1}, controllerTakeover: 5s}")
    let unmet = try concise("--survive", "3 nodes", in: directory).filter { $0.contains("-unmet]") }
    #expect(unmet.count == 4, "\(unmet)")
    for name in ["\"1 zone\"", "\"2 nodes\"", "\"3 nodes\"", "of 5s"] {
      #expect(unmet.count { $0.contains(name) } == 1, "\(name)")
    }
  }

  @Test func `the last matching profile wins, and config show prints the policy`() throws {
    let directory = try fleet(
      """
      profile: standard
      overrides:
        - {paths: [prod/], profile: prod, requirements: {survive: [{machine: 1}]}}
        - {paths: [trial/], profile: lab}
        - {paths: [stagin/], profile: prod}
      """)
    let result = try Haplan.run(["check", "-o", "json"], cwd: directory.url)
    let clusters = try #require(result.json()["clusters"] as? [[String: Any]])
    #expect(
      clusters.compactMap { $0["profile"] as? String }.sorted() == ["lab", "prod", "standard"])
    #expect(result.stderr.contains("the override for stagin/ matches no cluster"))
    #expect(try !Haplan.run(["check", "dev"], cwd: directory.url).stderr.contains("override"))
    let shown = try Haplan.run(["config", "show"], cwd: directory.url).stdout
    try directory.write(".haplan.yaml", shown)
    #expect(try Haplan.run(["check", "-o", "json"], cwd: directory.url).json().count > 1)
    #expect(try Haplan.run(["config", "show"], cwd: directory.url).stdout == shown)
    #expect(shown.contains("machine") && shown.contains("trial/"))
  }

  @Test(arguments: [
    "requirements: {survive: [zone]}", "requirements: {survives: [1 zone]}",
    "overrides: [{profile: prod}]", "overrides: [{paths: [], profile: prod}]",
    "overrides: [{paths: [a], requirements: {availability: high}}]",
  ])
  func `an invalid policy is a located error`(config: String) throws {
    let directory = try fleet(config)
    defer { withExtendedLifetime(directory) {} }
    let result = try Haplan.run(["check"], cwd: directory.url)
    #expect(result.status == 2 && result.stderr.contains(".haplan.yaml:1:"), "\(result.stderr)")
  }

  @Test(arguments: [
    ("1 zonne", "error[requirement-level-unknown]", "did you mean \"zone\"?"),
    ("1 AZ", "error[requirement-unproven]", "lb-1 and lb-2 have no zone"),
    ("1 mashine", "error[requirement-level-unknown]", "did you mean \"machine\"?"),
    ("1 rack", "error[requirement-level-unknown]", "`rack`"),
    ("1 zone", "error[requirement-unproven]", "lb-1 and lb-2 have no zone"),
  ])
  func `a requirement that is not verified is a finding`(
    requirement: String, rule: String, text: String
  ) throws {
    let directory = try TemporaryDirectory()
    let balancers = "loadBalancers: {count: 2, kind: haproxy, vip: 10.0.0.4}"
    try directory.write("c.yaml", Self.zones("a: 1, b: 1, c: 1", balancers))
    let lines = try concise("--survive", requirement, in: directory)
    #expect(
      lines.count == 1 && lines.allSatisfy { $0.contains(rule) && $0.contains(text) }, "\(lines)")
  }

  @Test func `one cause has one finding, even if that is ignored`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("one.yaml", Self.zones("a: 3"))
    try directory.write("two.yaml", Self.zones("a: 2, b: 1"))
    let rule = "[single-point-of-failure] zone a is a single point of failure"
    #expect(try concise("one.yaml", in: directory).map { $0.hasSuffix("warning\(rule)") } == [true])
    #expect(
      try concise("--profile", "lab", "two.yaml", in: directory).map { $0.hasSuffix("note\(rule)") }
        == [true])
    #expect(try concise("two.yaml", in: directory).count == 1)
    #expect(try concise("--ignore", "two-zone-control-plane", "two.yaml", in: directory).isEmpty)
    #expect(try concise("--survive", "1 zone", "one.yaml", in: directory).count == 1)
  }

  @Test(arguments: [
    "ignore etcd-two-members for now", "ignore[etcd-two-member] for now",
    "ignore=etcd-two-members for now", "ignore(etcd-to-members) for now",
  ])
  func `a mistyped suppression is corrected, not removed`(comment: String) throws {
    let directory = try TemporaryDirectory()
    let spec = Specs.spec(
      named: "p", "controlPlane: {count: 2} # haplan: \(comment)", "etcd: stacked")
    try directory.write("c.yaml", spec)
    #expect(try Haplan.run(["check", "--fix"], cwd: directory.url).status == 1)
    #expect(try directory.read("c.yaml") == spec)
    #expect(try Haplan.run(["check", "--fix", "--unsafe-fixes"], cwd: directory.url).status == 0)
    #expect(try directory.read("c.yaml").contains("# haplan: ignore[etcd-two-members] for now\n"))
  }
}
