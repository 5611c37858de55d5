import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Which files a directory scan reads, and how their paths are printed.
@Suite struct DirectoryScanTests {
  /// Returns the paths that have a finding, in output order.
  private func found(_ words: [String], in directory: TemporaryDirectory) throws -> [String] {
    let report = try Haplan.run(["check", "-o", "json"] + words, cwd: directory.url)
    return try report.findings().compactMap {
      ($0["location"] as? [String: Any])?["path"] as? String
    }
  }

  @Test func `paths are printed as given, or under the given directory`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("a b/\u{FC}:1.yaml", Specs.twoMembers)
    try directory.write("c.yaml", Specs.twoMembers)
    #expect(try found(["."], in: directory) == ["a b/\u{FC}:1.yaml", "c.yaml"])
    #expect(try found([], in: directory) == ["a b/\u{FC}:1.yaml", "c.yaml"])
    #expect(try found(["a b"], in: directory) == ["a b/\u{FC}:1.yaml"])
    #expect(try found(["a b", "./c.yaml"], in: directory) == ["./c.yaml", "a b/\u{FC}:1.yaml"])
    #expect(try found(["a b/../c.yaml"], in: directory) == ["a b/../c.yaml"])
  }

  @Test func `a file that is passed along with its directory counts once`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("d/x.yaml", Specs.twoMembers)
    #expect(try found(["d", "d/x.yaml", "."], in: directory).count == 1)
  }

  @Test func `a scan does not follow symlinks to directories`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("d/x.yaml", Specs.twoMembers)
    try FileManager.default.createSymbolicLink(
      atPath: directory.file("d/again").path, withDestinationPath: "../d")
    #expect(try found(["d"], in: directory) == ["d/x.yaml"])
  }

  @Test func `gitignored files are skipped in a scan but read when named`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(".git/HEAD", "ref: refs/heads/main\n")
    try directory.write(".git/x.yaml", Specs.twoMembers)
    try directory.write(".gitignore", "out/\n*.tmp.yaml\n!kept.tmp.yaml\n")
    for name in ["out/x.yaml", "x.tmp.yaml", "kept.tmp.yaml", "y.yaml"] {
      try directory.write(name, Specs.twoMembers)
    }
    // haplan's own config is never an input.
    try directory.write(".haplan.yaml", "profile: standard\n")
    #expect(try found(["."], in: directory) == ["kept.tmp.yaml", "y.yaml"])
    #expect(try found(["out/x.yaml"], in: directory) == ["out/x.yaml"])
  }

  @Test func `generic group names count as Kubernetes only in a named inventory`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("hosts", "[masters]\na\nb\n[workers]\nc\n")
    let named = try Haplan.run(["check", "hosts"], cwd: directory.url)
    #expect(named.stdout.contains("a and b would"))
    #expect(try Haplan.run(["check"], cwd: directory.url).status == 2)
  }

  @Test func `a gitignored inventory is reported, but a data file is not`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(".gitignore", "inventory/*\nhosts.csv\n")
    try directory.write("inventory/own/hosts.ini", "[kube_control_plane]\na\n[etcd]\na\n")
    try directory.write("hosts.csv", "a,b\n")
    try directory.write("y.yaml", Specs.sound)
    let result = try Haplan.run(["check"], cwd: directory.url)
    #expect(result.status == 0)
    #expect(result.stderr.contains("inventory/own: listed in .gitignore"))
    #expect(!result.stderr.contains("hosts.csv"))
  }

  @Test func `invalid UTF-8 is a problem in a spec but not in an unrelated file`()
    throws
  {
    let directory = try TemporaryDirectory()
    try directory.write("a.yaml", Specs.sound)
    try (Data("name: ".utf8) + Data([0xE9])).write(to: directory.file("foreign.yaml"))
    #expect(try Haplan.run(["check"], cwd: directory.url).status == 0)
    try (Data(Specs.sound.utf8) + Data("# ".utf8) + Data([0xE9])).write(
      to: directory.file("b.yaml"))
    let report = try Haplan.run(["check", "-o", "concise"], cwd: directory.url)
    #expect(report.status == 2)
    #expect(report.stdout.contains("b.yaml:"))
    #expect(report.stdout.contains("not UTF-8"))
  }

  @Test func `skipped files are reported, and are problems in strict mode`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.sound)
    try directory.write("deep/" + String(repeating: "d/", count: 62) + "in.yaml", Specs.twoMembers)
    #expect(try Haplan.run(["check", "."], cwd: directory.url).status == 1)
    try FileManager.default.removeItem(at: directory.file("deep"))
    let deepest = "deep/" + String(repeating: "d/", count: 63)
    try directory.write(deepest + "out.yaml", Specs.twoMembers)
    try directory.write("large.yaml", "")
    let large = try FileHandle(forWritingTo: directory.file("large.yaml"))
    try large.truncate(atOffset: (16 << 20) + 1)
    let found = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(found.status == 0)
    #expect(
      found.stderr.contains("\(deepest.dropLast()) is more than 64 directories deep; skipped"))
    #expect(found.stderr.contains("large.yaml is larger than 16 MiB; skipped"))
    let strict = try Haplan.run(["check", "--strict", "-o", "json", "."], cwd: directory.url)
    #expect(strict.status == 2)
    #expect(
      try strict.problems().map { $0["path"] as? String }
        == [String(deepest.dropLast()), "large.yaml"])
  }

  @Test func `fifty specs are fifty clusters`() throws {
    let directory = try TemporaryDirectory()
    for index in 0..<50 { try directory.write("c\(index).yaml", Specs.sound) }
    let report = try Haplan.run(["check", "-o", "json"], cwd: directory.url).json()
    let clusters = try #require(report["clusters"] as? [[String: Any]])
    #expect(Set(clusters.compactMap { $0["name"] as? String }).count == 50)
    #expect(clusters.first?["name"] as? String == "sound (c0.yaml)")
  }

  @Test func `a name cannot inject terminal colors or line breaks`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("a\n\u{1B}[31m.yaml", Specs.twoMembers)
    try directory.write("b\u{1B}.yaml", "apiVersion: haplan.dev/v1alpha1\nkind: \"\\e[0m\"\n")
    for words in [[], ["-v"], ["-o", "concise"], ["-o", "json"]] {
      let result = try Haplan.run(["check"] + words + ["."], cwd: directory.url)
      #expect(result.status == 2)
      #expect(result.stdout.contains("[etcd-two-members]") || words.contains("json"))
      for output in [result.stdout, result.stderr] { #expect(!output.contains("\u{1B}")) }
    }
    let table = try Haplan.run(["table", "-v", "."], cwd: directory.url)
    for output in [table.stdout, table.stderr] { #expect(!output.contains("\u{1B}")) }
  }

  /// A snippet in a page or a script is not a standalone document, so it cannot be malformed.
  @Test func `other tools' snippets in pages and scripts do not fail a scan`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", Specs.sound)
    let kind = "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n- role: control-plane\n"
    try directory.write("README.md", "# Try it\n\nUse this:\n\n```yaml\n\(kind)```\n\nDone: yes\n")
    try directory.write("up", "set -e\ncat <<EOF | kind create cluster --config -\n\(kind)EOF\n")
    let walk = try Haplan.run(["check", "-o", "json"], cwd: directory.url)
    #expect(walk.status == 0, "\(walk.stdout + walk.stderr)")
    let named = try Haplan.run(["check", "-o", "concise", "README.md"], cwd: directory.url)
    #expect(named.stdout.contains("README.md:8:1: note[etcd-single-member]"), "\(named.stdout)")
  }

  @Test func `a documentation page is read when named, or if a scan finds nothing else`() throws {
    let directory = try TemporaryDirectory()
    let table = "NAME STATUS ROLES AGE VERSION\nm1 Ready control-plane 4d v1.31.2\n"
    try directory.write("issue.md", "Is this HA?\n\n```\n$ kubectl get nodes\n\(table)```\n")
    let named = try Haplan.run(["check", "issue.md"], cwd: directory.url)
    let scanned = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(scanned.stdout.contains("m1 would be a single point of failure"), "\(scanned.stdout)")
    #expect(scanned.stderr.contains("checked examples such as issue.md"))
    try directory.write("cluster.yaml", Specs.sound)
    #expect(try !Haplan.run(["check", "."], cwd: directory.url).stdout.contains("m1"))
    #expect(named.stdout.contains("m1 would be a single point of failure"), "\(named.stdout)")
  }
}
