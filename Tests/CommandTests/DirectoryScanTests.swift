import Foundation
import Testing

/// Which files a directory scan reads, and how their paths are printed.
@Suite struct DirectoryScanTests {
  /// Returns the paths that have a finding, in output order.
  private func found(_ words: [String], in folder: Folder) throws -> [String] {
    let report = try Haplan.run(["check", "-o", "json"] + words, cwd: folder.url)
    return try report.findings().compactMap {
      ($0["location"] as? [String: Any])?["path"] as? String
    }
  }

  @Test func `paths are printed as given, or under the given directory`() throws {
    let folder = try Folder()
    try folder.write("a b/\u{FC}:1.yaml", Specs.twoMembers)
    try folder.write("c.yaml", Specs.twoMembers)
    #expect(try found(["."], in: folder) == ["a b/\u{FC}:1.yaml", "c.yaml"])
    #expect(try found([], in: folder) == ["a b/\u{FC}:1.yaml", "c.yaml"])
    #expect(try found(["a b"], in: folder) == ["a b/\u{FC}:1.yaml"])
    #expect(try found(["a b", "./c.yaml"], in: folder) == ["./c.yaml", "a b/\u{FC}:1.yaml"])
    #expect(try found(["a b/../c.yaml"], in: folder) == ["a b/../c.yaml"])
  }

  @Test func `a file that is passed along with its directory counts once`() throws {
    let folder = try Folder()
    try folder.write("d/x.yaml", Specs.twoMembers)
    #expect(try found(["d", "d/x.yaml", "."], in: folder).count == 1)
  }

  @Test func `a scan does not follow symlinks to directories`() throws {
    let folder = try Folder()
    try folder.write("d/x.yaml", Specs.twoMembers)
    try FileManager.default.createSymbolicLink(
      atPath: folder.file("d/again").path, withDestinationPath: "../d")
    #expect(try found(["d"], in: folder) == ["d/x.yaml"])
  }

  @Test func `gitignored files are skipped in a scan but read when named`() throws {
    let folder = try Folder()
    try folder.write(".git/HEAD", "ref: refs/heads/main\n")
    try folder.write(".git/x.yaml", Specs.twoMembers)
    try folder.write(".gitignore", "out/\n*.tmp.yaml\n!kept.tmp.yaml\n")
    for name in ["out/x.yaml", "x.tmp.yaml", "kept.tmp.yaml", "y.yaml"] {
      try folder.write(name, Specs.twoMembers)
    }
    // haplan's own config is never an input.
    try folder.write(".haplan.yaml", "profile: standard\n")
    #expect(try found(["."], in: folder) == ["kept.tmp.yaml", "y.yaml"])
    #expect(try found(["out/x.yaml"], in: folder) == ["out/x.yaml"])
  }

  @Test func `generic group names count as Kubernetes only in a named inventory`() throws {
    let folder = try Folder()
    try folder.write("hosts", "[masters]\na\nb\n[workers]\nc\n")
    let named = try Haplan.run(["check", "hosts"], cwd: folder.url)
    #expect(named.stdout.contains("a and b would"))
    #expect(try Haplan.run(["check"], cwd: folder.url).status == 2)
  }

  @Test func `a gitignored inventory is reported, but a data file is not`() throws {
    let folder = try Folder()
    try folder.write(".gitignore", "inventory/*\nhosts.csv\n")
    try folder.write("inventory/own/hosts.ini", "[kube_control_plane]\na\n[etcd]\na\n")
    try folder.write("hosts.csv", "a,b\n")
    try folder.write("y.yaml", Specs.sound)
    let result = try Haplan.run(["check"], cwd: folder.url)
    #expect(result.status == 0)
    #expect(result.stderr.contains("inventory/own: listed in .gitignore"))
    #expect(!result.stderr.contains("hosts.csv"))
  }

  @Test func `invalid UTF-8 is a problem in a spec but not in an unrelated file`()
    throws
  {
    let folder = try Folder()
    try folder.write("a.yaml", Specs.sound)
    try (Data("name: ".utf8) + Data([0xE9])).write(to: folder.file("foreign.yaml"))
    #expect(try Haplan.run(["check"], cwd: folder.url).status == 0)
    try (Data(Specs.sound.utf8) + Data("# ".utf8) + Data([0xE9])).write(to: folder.file("b.yaml"))
    let report = try Haplan.run(["check", "-o", "concise"], cwd: folder.url)
    #expect(report.status == 2)
    #expect(report.stdout.contains("b.yaml:"))
    #expect(report.stdout.contains("not UTF-8"))
  }

  @Test func `skipped files are reported, and are problems in strict mode`() throws {
    let folder = try Folder()
    try folder.write("c.yaml", Specs.sound)
    try folder.write("deep/" + String(repeating: "d/", count: 62) + "in.yaml", Specs.twoMembers)
    #expect(try Haplan.run(["check", "."], cwd: folder.url).status == 1)
    try FileManager.default.removeItem(at: folder.file("deep"))
    let deepest = "deep/" + String(repeating: "d/", count: 63)
    try folder.write(deepest + "out.yaml", Specs.twoMembers)
    try folder.write("large.yaml", "")
    let large = try FileHandle(forWritingTo: folder.file("large.yaml"))
    try large.truncate(atOffset: (16 << 20) + 1)
    let found = try Haplan.run(["check", "."], cwd: folder.url)
    #expect(found.status == 0)
    #expect(
      found.stderr.contains("\(deepest.dropLast()) is more than 64 directories deep; skipped"))
    #expect(found.stderr.contains("large.yaml is larger than 16 MiB; skipped"))
    let strict = try Haplan.run(["check", "--strict", "-o", "json", "."], cwd: folder.url)
    #expect(strict.status == 2)
    #expect(
      try strict.problems().map { $0["path"] as? String }
        == [String(deepest.dropLast()), "large.yaml"])
  }

  @Test func `fifty specs are fifty clusters`() throws {
    let folder = try Folder()
    for index in 0..<50 { try folder.write("c\(index).yaml", Specs.sound) }
    let report = try Haplan.run(["check", "-o", "json"], cwd: folder.url).json()
    let clusters = try #require(report["clusters"] as? [[String: Any]])
    #expect(Set(clusters.compactMap { $0["name"] as? String }).count == 50)
    #expect(clusters.first?["name"] as? String == "sound (c0.yaml)")
  }

  @Test func `a name cannot inject terminal colors or line breaks`() throws {
    let folder = try Folder()
    try folder.write("a\n\u{1B}[31m.yaml", Specs.twoMembers)
    try folder.write("b\u{1B}.yaml", "apiVersion: haplan.dev/v1alpha1\nkind: \"\\e[0m\"\n")
    for words in [[], ["-v"], ["-o", "concise"], ["-o", "json"]] {
      let result = try Haplan.run(["check"] + words + ["."], cwd: folder.url)
      #expect(result.status == 2)
      #expect(result.stdout.contains("[etcd-two-members]") || words.contains("json"))
      for output in [result.stdout, result.stderr] { #expect(!output.contains("\u{1B}")) }
    }
    let table = try Haplan.run(["table", "-v", "."], cwd: folder.url)
    for output in [table.stdout, table.stderr] { #expect(!output.contains("\u{1B}")) }
  }

  /// A snippet in a page or a script is not a standalone document, so it cannot be malformed.
  @Test func `other tools' snippets in pages and scripts do not fail a scan`() throws {
    let folder = try Folder()
    try folder.write("cluster.yaml", Specs.sound)
    let kind = "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n- role: control-plane\n"
    try folder.write("README.md", "# Try it\n\nUse this:\n\n```yaml\n\(kind)```\n\nDone: yes\n")
    try folder.write("up", "set -e\ncat <<EOF | kind create cluster --config -\n\(kind)EOF\n")
    let walk = try Haplan.run(["check", "-o", "json"], cwd: folder.url)
    #expect(walk.status == 0, "\(walk.stdout + walk.stderr)")
    let named = try Haplan.run(["check", "-o", "concise", "README.md"], cwd: folder.url)
    #expect(named.stdout.contains("README.md:8:1: note[etcd-single-member]"), "\(named.stdout)")
  }

  @Test func `a documentation page is read when named, or if a scan finds nothing else`() throws {
    let folder = try Folder()
    let table = "NAME STATUS ROLES AGE VERSION\nm1 Ready control-plane 4d v1.31.2\n"
    try folder.write("issue.md", "Is this HA?\n\n```\n$ kubectl get nodes\n\(table)```\n")
    let named = try Haplan.run(["check", "issue.md"], cwd: folder.url)
    let scanned = try Haplan.run(["check", "."], cwd: folder.url)
    #expect(scanned.stdout.contains("m1 would be a single point of failure"), "\(scanned.stdout)")
    #expect(scanned.stderr.contains("checked examples such as issue.md"))
    try folder.write("cluster.yaml", Specs.sound)
    #expect(try !Haplan.run(["check", "."], cwd: folder.url).stdout.contains("m1"))
    #expect(named.stdout.contains("m1 would be a single point of failure"), "\(named.stdout)")
  }
}
