import ChangeGate
import CheckPipeline
import ClusterModel
import Foundation
import OutputSupport
import TestSupport
import Testing

/// A revision is read as a checkout of it would be, in any kind of clone.
@Suite(.requires("git")) struct RevisionTests {
  private let directory: TemporaryDirectory

  private static func spec(_ name: String, nodes: Int) -> String {
    "name: \(name)\ncontrolPlane: {count: \(nodes)}\netcd: stacked\n"
  }

  /// Creates the repository `origin` with two commits, of which the second cuts `shop` from five nodes to three.
  init() throws {
    directory = try TemporaryDirectory()
    try directory.write("origin/edge/edge.yaml", Self.spec("edge", nodes: 3))
    try directory.write("origin/clusters/.haplan.yaml", "exclude: [old/]\n")
    for number in 1...6 {
      for path in ["clusters/notes", "clusters/old/notes", "app/notes"] {
        try directory.write("origin/\(path)\(number).txt", "\(path) \(number)\n")
      }
    }
    try shell("git init -q origin && git -C origin config uploadpack.allowFilter true")
    for nodes in [5, 3] {
      try directory.write("origin/clusters/shop.yaml", Self.spec("shop", nodes: nodes))
      try shell("cd origin && git add -A && git commit -qm change")
    }
  }

  @discardableResult private func shell(_ script: String) throws -> String {
    let setup =
      "export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=t GIT_COMMITTER_NAME=t EMAIL=t@example.test"
    var process = ChildProcess(["/bin/sh", "-ec", "\(setup); \(script)"])
    process.directory = directory.url
    let result = try process.run()
    try #require(result.status == 0, "\(result.output)")
    return result.output
  }

  /// Returns the number of nodes of each cluster in the base of a range.
  private func sizes(at range: String, in clone: String, below path: String = ".") throws
    -> [String: Int]
  {
    var options = Options()
    options.paths = [directory.file(clone + "/" + path).path]
    let reading = try Revision.ends(of: range, in: directory.file(clone).path).base.read(options)
    return Dictionary(
      uniqueKeysWithValues: reading.describedClusters.map { ($0.name, $0.controlPlaneNodes.count) })
  }

  private func message(at range: String, in clone: String, below path: String = ".") -> String {
    #expect(throws: Refusal.self) { try sizes(at: range, in: clone, below: path) }?.message ?? ""
  }

  @Test func `a range starts at its left end, or at the merge base`() throws {
    try shell(
      "cd origin && git branch -q cut && git checkout -q HEAD~1 && git rm -q edge/edge.yaml && git commit -qm drop"
    )
    #expect(try sizes(at: "cut", in: "origin") == ["shop": 3, "edge": 3])
    #expect(try sizes(at: "cut..", in: "origin") == ["shop": 3, "edge": 3])
    #expect(try sizes(at: "cut...", in: "origin") == ["shop": 5, "edge": 3])
    #expect(try sizes(at: "HEAD", in: "origin", below: "edge").isEmpty)
  }

  @Test func `a repository without commits has an empty base`() throws {
    try shell("git init -q empty")
    #expect(try sizes(at: "HEAD", in: "empty").isEmpty)
  }

  @Test func `a blobless clone fetches only the files that are read, in two requests`() throws {
    try shell("git clone -q --filter=blob:none --no-checkout \"file://$PWD/origin\" clone")
    #expect(try sizes(at: "HEAD~1..HEAD", in: "clone", below: "clusters") == ["shop": 5])

    // One pack is from the clone, and one has `.haplan.yaml`.
    #expect(try shell("ls clone/.git/objects/pack/*.pack").split(separator: "\n").count == 3)
    let missing = try shell("git -C clone rev-list --objects --missing=print --no-walk HEAD~1")
    #expect(missing.count { $0 == "?" } == 13)
  }

  @Test func `a failed fetch is an error`() throws {
    try shell("git clone -q --filter=blob:none \"file://$PWD/origin\" clone && rm -rf origin")
    #expect(try sizes(at: "HEAD", in: "clone") == ["shop": 3, "edge": 3])
    #expect(message(at: "HEAD~1", in: "clone").hasPrefix("git fetch failed"))
  }

  @Test func `the files outside a sparse checkout do not look deleted`() throws {
    try shell("git clone -q --sparse origin clone && git -C clone sparse-checkout set clusters")
    #expect(try sizes(at: "HEAD~1", in: "clone") == ["shop": 5])
    #expect(try sizes(at: "HEAD~1..HEAD", in: "clone") == ["shop": 5, "edge": 3])
  }

  @Test func `a submodule is read through a symlink, and must have the commit`() throws {
    try shell(
      """
      git init -q top; cd top; git clone -q ../origin sub; git -C sub checkout -q HEAD~1
      mkdir prod app; ln -s ../sub/clusters/shop.yaml prod/shop.yaml; ln -s loop prod/loop; echo a > app/a
      git add -A; git commit -qm add
      """)
    #expect(try sizes(at: "HEAD", in: "top", below: "prod") == ["shop": 5])

    try shell("rm -rf top/sub; git clone -q --depth 1 \"file://$PWD/origin\" top/sub")
    #expect(message(at: "HEAD", in: "top").contains("this is a shallow clone"))
    #expect(try sizes(at: "HEAD", in: "top", below: "app").isEmpty)
  }

  @Test func `a missing object is an error if the other side uses its file`() throws {
    try shell(
      "cd origin; rm -f .git/objects/$(git rev-parse HEAD~1:clusters/shop.yaml | sed 's|..|&/|')")
    var options = Options()
    options.paths = [directory.file("origin").path]
    let base = try Revision.ends(of: "HEAD~1", in: options.paths[0]).base

    #expect(
      try base.read(options).notices(isVerbose: true).contains {
        $0.contains("is missing from this clone")
      })
    #expect(throws: Refusal.self) { try base.requireFiles(of: Reading.read(options)) }
  }

  @Test func `a path outside the repository leads to the disk`() throws {
    try directory.write(
      "common/inventory/hosts.ini", "[kube_control_plane]\nm1\nm2\nm3\n[etcd]\nm1\nm2\nm3\n")
    try directory.write(
      "origin/prod/cluster.yaml", "name: prod\nsources: [../../common/inventory]\n")
    try shell("cd origin && git add -A && git commit -qm prod && ln -s origin ../linked")
    #expect(try sizes(at: "HEAD", in: "linked", below: "prod") == ["prod": 3])
  }

  @Test func `a wrong revision or path is named`() {
    #expect(
      message(at: "release", in: "origin").elementsEqual(
        "no commit `release` in \(directory.file("origin").path)"))
    #expect(message(at: "HEAD", in: "origin", below: "..").hasSuffix("is outside the repository"))
  }
}
