import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A revision and the work tree go through the same selection of files.
@Suite struct RevisionScanTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private func expectNoDifference(in path: String = ".") throws {
    let check = try Haplan.run(["check", "-o", "json", path], cwd: directory.url)
    try #require(check.status <= 1, "\(check.stderr)")
    let diff = try Haplan.run(["diff", "--rev", "HEAD", "-o", "json", path], cwd: directory.url)
    #expect(diff.status == 0, "\(diff.stderr)")

    let checked = try #require(check.json()["clusters"] as? [[String: Any]])
    let compared = try #require(diff.json()["clusters"] as? [[String: Any]])
    #expect(
      Set(compared.map { $0["name"] as? String }) == Set(checked.map { $0["name"] as? String }))
    #expect(compared.allSatisfy { $0["change"] as? String == "same" })
  }

  @Test(.slow, arguments: Example.all.sliced)
  func `a clean checkout of an example has no difference`(_ example: Example) throws {
    try FileManager.default.copyItem(
      at: Haplan.root.appending(path: example.path), to: directory.file("example"))
    try directory.commit()
    try expectNoDifference()
  }

  @Test func `a revision skips what a scan skips`() throws {
    try directory.write("prod/cluster.yaml", Specs.sound)
    for path in ["molecule/default/c.yaml", "prod/cluster.yaml.bak", "node_modules/c.yaml", "c.py"]
    {
      try directory.write(path, Specs.twoMembers)
    }
    try directory.commit()
    try expectNoDifference()
  }

  @Test func `a revision has symlinks, and the sources outside the given path`() throws {
    try directory.write("shared/hosts.ini", "[kube_control_plane]\nm1\nm2\n[etcd]\nm1\nm2\n")
    try directory.write(
      "prod/cluster.yaml", Specs.spec(named: "prod", "sources: [../linked/hosts.ini]"))
    _ = try Haplan.shell("ln -s shared linked && ln -s loop prod/loop", [], cwd: directory.url)
    try directory.commit()
    try expectNoDifference(in: "prod")
  }

  @Test func `a hook in a linked worktree compares a submodule`() throws {
    try directory.write("top/edge/cluster.yaml", "name: edge\ncontrolPlane: {count: 5}\n")
    let script = """
      export GIT_AUTHOR_NAME=t GIT_COMMITTER_NAME=t EMAIL=t@example.test
      for repository in top/edge top; do (cd $repository && git init -q && git add -A && git commit -qm add); done
      git -C top worktree add -q ../linked && cd linked && git clone -q ../top/edge edge
      echo '{name: edge, controlPlane: {count: 3}}' > edge/cluster.yaml
      GIT_DIR=$(git rev-parse --absolute-git-dir) "$0" diff --rev HEAD
      """
    let result = try Haplan.shell(script, [Haplan.binary.path], cwd: directory.url)
    #expect(
      result.status == 1 && result.stdout.hasPrefix("edge (worse): control-plane nodes 5 → 3"),
      "\(result.stderr)")
  }

  @Test func `a revision has the clusters of a submodule`() throws {
    let inner = try TemporaryDirectory()
    try inner.write("cluster.yaml", Specs.twoMembers)
    try inner.commit()
    try FileManager.default.copyItem(at: inner.url, to: directory.file("edge"))
    try directory.commit()
    try expectNoDifference()
  }
}
