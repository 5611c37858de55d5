import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// No risk, file or setting leaves the gate without a word.
@Suite struct SilentGateTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private func run(_ command: String) throws -> Haplan.Result {
    let words = command.split(separator: " ").map(String.init)
    return try Haplan.run(words, env: ["COLUMNS": "400"], cwd: directory.url)
  }

  private func replace(_ old: String, with new: String, in path: String) throws {
    try directory.write(path, try directory.read(path).replacing(old, with: new))
  }

  /// Zone east has two of the three etcd members.
  private static let spec = """
    name: shop
    controlPlane:
      nodes:
        - {name: ash, domains: {zone: east}}
        - {name: elm, domains: {zone: east}}
        - {name: oak, domains: {zone: west}}
    etcd: stacked
    loadBalancers: {zones: {east: 1, west: 1}, vip: 10.9.0.9}
    requirements:
      survive: [1 zone]

    """

  @Test(arguments: [
    ("--add-ignore --reason known", ""), ("--write-baseline b.json", " --baseline b.json"),
  ])
  func `accepting one zone does not accept another`(accept: String, option: String) throws {
    try directory.write("c.yaml", Self.spec)
    _ = try run("check \(accept) c.yaml")
    #expect(try run("check c.yaml" + option).status == 0)

    try replace("{east: 1, west: 1}", with: "{west: 2}", in: "c.yaml")
    #expect(try run("check c.yaml" + option).status == 1)
  }

  @Test func `a comment without a zone or a cluster still covers its requirement`() throws {
    let comment = "# haplan: ignore[requirement-unmet(1 zone)] known\n  survive"
    try directory.write("c.yaml", Self.spec.replacing("survive", with: comment))
    #expect(try run("check c.yaml").status == 0)
  }

  @Test func `one reason for several rules is pointed out`() throws {
    let scheduler = "controlPlane:\n  scheduler: {flags: {leader-elect: false}}"
    for path in ["all.yaml", "c.yaml"] {
      try directory.write(path, Self.spec.replacing("controlPlane:", with: scheduler))
    }
    #expect(try run("check --add-ignore all.yaml").stderr.contains("add `--select "))

    let one = try run("check --add-ignore --select requirement-unmet c.yaml")
    #expect(!one.stderr.contains("--select"))
    #expect(
      try directory.read("c.yaml").contains("ignore[requirement-unmet(1 zone east, cluster=shop)]"))
    #expect(try run("check c.yaml").stdout.contains("leader-elect-disabled"))
  }

  @Test(arguments: [spec, "masters: 3\netcd: stacked\n"])
  func `a scan fails on a merge conflict in a file without a header`(text: String) throws {
    try directory.write(
      "prod/topology.yaml", text + "<<<<<<< HEAD\nworkers: 1\n=======\nworkers: 2\n>>>>>>> more\n")
    let result = try run("check .")
    #expect(
      result.status == 2 && (result.stdout + result.stderr).contains("unresolved merge conflict"))
  }

  @Test func `a baseline applies whatever the order of the paths`() throws {
    try directory.write("lab/c.yaml", Self.spec)
    try directory.write("prod/c.yaml", "name: prod\ncontrolPlane: {count: 3}\netcd: stacked\n")
    _ = try run("check --write-baseline lab/b.json lab")
    try directory.write("lab/.haplan.yaml", "baseline: b.json\n")
    #expect(try [run("check lab prod").status, run("check prod lab").status] == [0, 0])
  }

  @Test func `a nested config that drops a severity is reported`() throws {
    try directory.write(".git/HEAD", "")
    try directory.write(".haplan.yaml", "severity: {requirements: error}\n")
    try directory.write("lab/.haplan.yaml", "profile: lab\n")
    try directory.write("lab/c.yaml", Self.spec)
    #expect(
      try run("check .").stderr.contains(
        "the severity of requirements does not apply: lab/.haplan.yaml hides"))
  }

  @Test(arguments: [("oak", "yew"), ("west", "north"), ("10.9.0.9", "10.9.0.8")])
  func `a table is stale if a name that it prints has changed`(old: String, new: String) throws {
    try directory.write("c.yaml", Self.spec)
    try directory.write("design.md", "# Design\n")
    #expect(
      try run("table --update design.md c.yaml").stderr.contains(
        "added a table for cluster shop at the end"))
    #expect(try directory.read("design.md").contains(old))

    try replace(old, with: new, in: "c.yaml")
    #expect(try run("table --check design.md c.yaml").status == 1)
    #expect(try run("table --update design.md c.yaml").status == 0)
    let page = try directory.read("design.md")
    #expect(page.hasPrefix("# Design\n") && page.contains(new) && !page.contains(old))
  }

  @Test func `a new cluster gets a table after the others`() throws {
    try directory.write("specs/a.yaml", Self.spec)
    try directory.write("design.md", try run("table specs").stdout + "\nThe end.\n")
    try directory.write("specs/b.yaml", Self.spec.replacing("shop", with: "store"))

    #expect(
      try run("table --update design.md specs").stderr.contains("added a table for cluster store"))
    #expect(try run("table --check design.md specs").status == 0)
    #expect(try directory.read("design.md").hasSuffix("-->\n\nThe end.\n"))
  }
}
