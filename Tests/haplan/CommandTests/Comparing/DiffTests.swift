import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `haplan diff`, between paths and between revisions.
@Suite struct DiffTests {
  static func spec(_ zones: String, _ flags: String = "leader-elect: true") -> String {
    Specs.spec(
      named: "prod", "controlPlane:", "  zones: {\(zones)}", "  controllerManager:",
      "    flags: {\(flags)}", "etcd: stacked")
  }

  static let before = spec("a: 1, b: 1, c: 1")
  static let after = spec("a: 2, b: 1")

  private func facts(_ report: Haplan.Result) throws -> [String: [String]] {
    let clusters = try #require(report.json()["clusters"] as? [[String: Any]])
    let facts = try #require(clusters[0]["facts"] as? [[String: Any]])
    return Dictionary(
      facts.map { fact in
        (
          ["name", "service", "class"].map { fact[$0] as? String ?? "" }.joined(separator: "/"),
          ["before", "after", "change"].map { fact[$0] as? String ?? "" }
        )
      }, uniquingKeysWith: { $1 })
  }

  @Test func `fewer zones are worse and more zones are better`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("old.yaml", Self.before)
    try directory.write("new.yaml", Self.after)
    let worse = try Haplan.run(["diff", "-o", "json", "old.yaml", "new.yaml"], cwd: directory.url)
    #expect(worse.status == 1)
    #expect(try facts(worse)["tolerance/api-write/zone"] == ["1", "0", "worse"])
    let better = try Haplan.run(["diff", "-o", "json", "new.yaml", "old.yaml"], cwd: directory.url)
    #expect(better.status == 0)
    #expect(try facts(better)["tolerance/api-write/zone"] == ["0", "1", "better"])
    let text = try Haplan.run(["diff", "old.yaml", "new.yaml"], cwd: directory.url)
    // The figure that gets worse is the reason, and the others would only repeat the headlines.
    #expect(text.stdout.hasPrefix("prod (worse): zones 3 → 2\n  before: "))
    #expect(
      text.stdout.contains("worse   zones that can be lost") && text.stdout.count { $0 == "→" } == 2
    )
    #expect(text.stdout.contains("new     error[two-zone-control-plane] new.yaml:"))
    let markdown = try Haplan.run(
      ["diff", "-o", "markdown", "old.yaml", "new.yaml"], cwd: directory.url)
    #expect(
      markdown.stdout.contains("### prod (worse)") && markdown.stdout.contains("but not of zone a"))
    let same = try Haplan.run(["diff", "old.yaml", "old.yaml"], cwd: directory.url)
    #expect(same.status == 0)
    #expect(same.stdout == "passed: 1 cluster unchanged\n")
  }

  @Test func `removing a control-plane node is worse when etcd is not described`() throws {
    let directory = try TemporaryDirectory()
    func nodes(_ names: String...) -> String {
      "NAME  STATUS  ROLES  AGE  VERSION\n"
        + names.map { "\($0)  Ready  control-plane  9d  v1.33.1\n" }.joined()
    }
    try directory.write("old.txt", nodes("elk1", "elk2", "elk3"))
    try directory.write("new.txt", nodes("elk1", "elk2"))
    let fewer = try Haplan.run(["diff", "-o", "json", "old.txt", "new.txt"], cwd: directory.url)
    #expect(fewer.status == 1)
    #expect(try facts(fewer)["tolerance/api-write/machine"] == ["1", "0", "worse"])
    // With external etcd, the same conclusion does not follow.
    try directory.write(
      "old.txt",
      Specs.spec(named: "elk", "controlPlane: {count: 3}", "etcd: {topology: external, count: 3}"))
    #expect(try Haplan.run(["diff", "old.txt", "new.txt"], cwd: directory.url).status == 0)
  }

  @Test func `every format shows the summary`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("old.yaml", Self.before)
    try directory.write("new.yaml", Self.after)
    func diff(_ format: String) throws -> Haplan.Result {
      try Haplan.run(["diff", "-o", format, "old.yaml", "new.yaml"], cwd: directory.url)
    }
    let fix = "move a control-plane node from zone a to a third zone"
    // The new finding has that fix, and the summary does not repeat it.
    for format in ["text", "markdown"] {
      #expect(try diff(format).stdout.ranges(of: fix).count == 1)
    }
    let summary = try diff("json").clusters()[0]["summary"] as? [String: [String: Any]]
    #expect(summary?["after"]?["fix"] as? String == fix)
    #expect(summary?["before"]?["fix"] is NSNull)
  }

  @Test(arguments: [
    // Only the tolerance once the controller manager starts differs.
    (
      spec("a: 1, b: 1, c: 1", "leader-elect-lease-duration: 10s"),
      spec("a: 2, b: 1", "leader-elect-lease-duration: 10s"), "but not of zone a"
    ),
    // Only the name of the one known node differs.
    (node("cp-1"), node("cp-2"), "control-plane nodes found: cp-1 → cp-2"),
  ])
  func `a change below an unchanged headline is reported`(
    _ old: String, _ new: String, _ expected: String
  ) throws {
    let directory = try TemporaryDirectory()
    try directory.write("old/c.yaml", old)
    try directory.write("new/c.yaml", new)
    let report = try Haplan.run(["diff", "-o", "json", "old", "new"], cwd: directory.url)
    let cluster = try report.clusters()[0]
    let verdict = try #require(cluster["verdict"] as? [String: String])
    #expect(verdict["before"] == verdict["after"])
    #expect(cluster["change"] as? String == "changed")
    let text = try Haplan.run(["diff", "-v", "old", "new"], cwd: directory.url).stdout
    let words = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains(expected), "\(text)")
  }

  private static func node(_ name: String) -> String {
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n"
      + "nodeRegistration: {name: \(name)}\n---\n"
      + "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
      + "controlPlaneEndpoint: api.test:6443\n"
  }

  @Test func `changes in timings and findings are reported`() throws {
    let directory = try TemporaryDirectory()
    let zones = "a: 1, b: 1, c: 1"
    try directory.write("old.yaml", Self.spec(zones))
    try directory.write(
      "new.yaml",
      Self.spec(zones, "leader-elect-lease-duration: 60s, leader-elect-renew-deadline: 40s"))
    let slower = try Haplan.run(["diff", "-o", "json", "old.yaml", "new.yaml"], cwd: directory.url)
    #expect(slower.status == 1)
    #expect(try facts(slower)["controllerManagerTakeover.latestSeconds//"]?[2] == "worse")
    try directory.write("new.yaml", Self.spec(zones, "leader-elect: false"))
    let off = try Haplan.run(["diff", "old.yaml", "new.yaml"], cwd: directory.url)
    #expect(off.status == 1)
    #expect(off.stdout.contains("new     error[leader-elect-disabled] new.yaml:"))
  }

  @Test func `directories are compared cluster by cluster`() throws {
    let directory = try TemporaryDirectory()
    for side in ["old", "new"] {
      try directory.write("\(side)/a.yaml", Specs.sound)
      try directory.write("\(side)/twin/x.yaml", Self.before)
      try directory.write("\(side)/twin/y.yaml", Self.before)
    }
    let same = try Haplan.run(["diff", "old", "new"], cwd: directory.url)
    #expect(same.stdout == "passed: no regressions\n")
    try directory.write("new/twin/y.yaml", Self.after)
    try directory.write("new/b.yaml", Specs.twoMembers)
    try FileManager.default.removeItem(at: directory.file("new/a.yaml"))
    let report = try Haplan.run(["diff", "-o", "json", "old", "new"], cwd: directory.url)
    let clusters = try #require(try report.json()["clusters"] as? [[String: Any]])
    #expect(
      clusters.map { "\($0["name"] ?? "") \($0["change"] ?? "") \($0["worse"] as? Bool == true)" }
        == [
          "pair added true", "prod (twin/x.yaml) same false", "prod (twin/y.yaml) changed true",
          "sound removed false",
        ])
  }

  @Test func `clusters with the same name are matched by path`()
    throws
  {
    let directory = try TemporaryDirectory()
    try directory.write("old/c.yaml", Self.before)
    try directory.write("old/z.yaml", Self.before)
    try directory.write("new/c.yaml", Self.after)
    func changes(_ sides: String...) throws -> (Int32, [String]) {
      let report = try Haplan.run(["diff", "-o", "json"] + sides, cwd: directory.url)
      let clusters = try #require(try report.json()["clusters"] as? [[String: Any]])
      return (report.status, clusters.map { "\($0["name"] ?? "") \($0["change"] ?? "")" })
    }
    let fewer = try changes("old", "./new/")
    #expect(fewer.0 == 1)
    #expect(fewer.1 == ["prod changed", "prod (z.yaml) removed"])
    let more = try changes("new", "old")
    #expect(more.0 == 0)
    #expect(more.1 == ["prod (c.yaml) changed", "prod (z.yaml) added"])
    // After a move, only the name identifies the cluster.
    try directory.write("moved/sub/m.yaml", Self.after)
    let moved = try changes("old", "moved")
    #expect(moved.0 == 1)
    #expect(moved.1 == ["prod changed", "prod (z.yaml) removed"])
    // Two clusters in one file are matched by position.
    try directory.write("both/c.yaml", Self.before + "---\n" + Self.before)
    try directory.write("less/c.yaml", Self.before + "---\n" + Self.after)
    let both = try changes("both", "less")
    #expect(both.0 == 1)
    #expect(both.1 == ["prod (c.yaml) same", "prod (c.yaml) #2 changed"])
    let files = try changes("both/c.yaml", "less/c.yaml")
    #expect(files.1 == ["prod same", "prod #2 changed"])
  }

  @Test func `revisions are read through git without changing the work tree`() throws {
    let directory = try TemporaryDirectory()
    let setUp = """
      set -e; git init -q -b main .; git config user.email a@b; git config user.name n
      git add .; git commit -q -m one
      """
    try directory.write("deep/c ü.yaml", Self.before)
    try directory.write("other/d.yaml", Specs.twoMembers)
    #expect(try Haplan.shell(setUp, [], cwd: directory.url).status == 0)
    try directory.write("deep/c ü.yaml", Self.after)
    let here = try Haplan.run(["diff", "--rev", "HEAD", "deep"], cwd: directory.url)
    #expect(here.status == 1)
    #expect(here.stdout.contains("prod (worse)"))
    let commit = "git checkout -q -b change; git commit -q -a -m two; git checkout -q main"
    #expect(try Haplan.shell(commit, [], cwd: directory.url).status == 0)
    for range in ["main..change", "main...change"] {
      let result = try Haplan.run(
        ["diff", "--rev", range, "-o", "json", "--", "."], cwd: directory.file("deep"))
      #expect(result.status == 1, "\(result.stderr)")
      #expect(try facts(result)["tolerance/api-write/zone"] == ["1", "0", "worse"])
    }
    #expect(try Haplan.run(["diff", "--rev", "change..main"], cwd: directory.url).status == 0)
    #expect(try directory.read("deep/c ü.yaml") == Self.before)
    for range in ["gone..main", "main..gone", "--help", ""] {
      let result = try Haplan.run(["diff", "--rev=\(range)"], cwd: directory.url)
      #expect(result.status == 2, "\(range)")
      if range.contains("gone") { #expect(result.stderr.contains("no commit `gone`")) }
    }
    for range in ["main..change", "main"] {
      let nothing = try Haplan.run(["diff", "--rev", range, "--", "nowhere"], cwd: directory.url)
      #expect(nothing.status == 2, "\(range)")
    }
    let empty = ["diff", "--rev", "main..change", "--allow-empty", "--", "nowhere"]
    #expect(try Haplan.run(empty, cwd: directory.url).status == 0)
  }

  @Test func `a problem on either side exits 2`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("old.yaml", Self.before)
    try directory.write("new.yaml", "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nspec: [\n")
    #expect(try Haplan.run(["diff", "old.yaml", "new.yaml"], cwd: directory.url).status == 2)
    #expect(try Haplan.run(["diff", "old.yaml", "gone.yaml"], cwd: directory.url).status == 2)
    #expect(try Haplan.run(["diff", "old.yaml"], cwd: directory.url).status == 2)
  }
}
