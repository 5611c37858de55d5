import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// How `diff` treats requirements, policies and suppressions.
@Suite struct DiffPolicyTests {
  private static func spec(_ zones: String, _ more: String = "") -> String {
    Specs.spec(named: "prod", "controlPlane: {zones: {\(zones)}}", "etcd: stacked", more)
  }

  private func diff(_ old: String, _ new: String, addingIgnores: Bool = false) throws
    -> Haplan.Result
  {
    let directory = try TemporaryDirectory()
    try directory.write("old.yaml", old)
    try directory.write("new.yaml", new)
    if addingIgnores {
      _ = try Haplan.run(["check", "--add-ignore", "new.yaml"], cwd: directory.url)
    }
    return try Haplan.run(
      ["diff", "old.yaml", "new.yaml"], env: ["COLUMNS": "400"], cwd: directory.url)
  }

  @Test(arguments: [
    ("survive: [1 zone]", "", 1), ("survive: [1 zone, 1 node]", "survive: [1 node]", 1),
    ("survive: [1 machine]", "survive: [1 node]", 1),
    ("survive: [1 node]", "survive: [2 machines]", 0),
    ("", "survive: [1 zone]", 0), ("controllerTakeover: 30s", "controllerTakeover: 1m", 1),
    ("controllerTakeover: 1m", "controllerTakeover: 30s", 0),
    ("duringMaintenance: {node: 1}", "", 1),
  ])
  func `a weaker requirement is a regression`(old: String, new: String, status: Int32) throws {
    let sides = [old, new].map { Self.spec("a: 2, b: 2, c: 1", "requirements: {\($0)}") }
    let result = try diff(sides[0], sides[1])
    #expect(result.status == status && !result.stdout.contains("unchanged"), "\(result.stdout)")
  }

  @Test(arguments: ["lab", "prod"])
  func `one zone is worse than two`(profile: String) throws {
    let sides = ["a: 2, b: 1", "a: 3"].map { Self.spec($0, "profile: \(profile)") }
    #expect(try diff(sides[0], sides[1]).stdout.contains("worse   zones in use: 2 → 1"))
    #expect(try diff(sides[1], sides[0]).status == 0)
  }

  @Test func `a suppression accepts the regression that its finding explains`() throws {
    let result = try diff(
      Self.spec("a: 1, b: 1, c: 1"), Self.spec("a: 2, b: 1"), addingIgnores: true)
    #expect(
      result.status == 0 && result.stdout.contains("all regressions accepted"), "\(result.stdout)")
    let fewer = try diff(
      Self.spec("a: 2, b: 2, c: 1"), Self.spec("a: 2, b: 1"), addingIgnores: true)
    #expect(fewer.status == 1 && fewer.stdout.contains("ignore[regression]"), "\(fewer.stdout)")
  }

  @Test func `a regression comment counts only in the change that adds it`() throws {
    let comment = "# haplan: ignore[regression] to save cost"
    let new = Self.spec("a: 1, b: 1, c: 1", comment)
    let added = try diff(Self.spec("a: 2, b: 2, c: 1"), new)
    #expect(added.status == 0 && !added.stdout.contains("unused"), "\(added.stdout)")
    #expect(try diff(Self.spec("a: 2, b: 2, c: 1", comment), new).status == 1)
  }

  @Test func `each revision has its own policy, also above the current directory`() throws {
    let directory = try TemporaryDirectory()
    let exclude = "exclude: [old/]\n"
    try directory.write(
      ".haplan.yaml", exclude + "overrides: [{paths: [a/], requirements: {survive: [1 zone]}}]")
    try directory.write("a/b/c.yaml", Self.spec("a: 1, b: 1, c: 1"))
    try directory.write("a/b/old/c.yaml", Specs.twoMembers)
    let commit = "git add . && git -c user.name=n -c user.email=a@b commit -qm c"
    #expect(try Haplan.shell("git init -q . && \(commit)", [], cwd: directory.url).status == 0)
    func diff(_ words: String...) throws -> Haplan.Result {
      try Haplan.run(["diff", "--rev"] + words, cwd: directory.file("a"))
    }
    #expect(try diff("HEAD").stdout == "passed: no regressions\n")
    try directory.write(".haplan.yaml", exclude)
    #expect(try diff("HEAD").stdout.contains("requirement \"1 zone\": required → dropped"))
    #expect(try Haplan.shell(commit, [], cwd: directory.url).status == 0)
    #expect(try diff("HEAD~..HEAD", "--", "b/c.yaml").status == 1)
    #expect(try diff("HEAD~..HEAD", "--isolated").status == 0)
  }
}
