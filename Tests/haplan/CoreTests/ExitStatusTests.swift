import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `check` exits 2 if it cannot read an input or write a fix, or else 1 if a finding is at or above `--fail-on`.
@Suite struct ExitStatusTests {
  private static func spec(nodes: Int = 3, lease: String = "15s") -> String {
    """
    name: shop
    controlPlane: {count: \(nodes), \(Scheduler.flags(lease))}
    etcd: stacked
    loadBalancers: [{name: front, kind: cloud}]

    """
  }

  /// Each file is named after its worst finding. The fix of `stopped` is safe, and that of `overlap` is not.
  private static let files = [
    "sound.yaml": spec(), "note.yaml": spec(nodes: 7), "warning.yaml": spec(nodes: 9),
    "error.yaml": spec(nodes: 2), "stopped.yaml": spec(lease: "5s"),
    "overlap.yaml": spec(lease: "11s"),
    "broken.yaml": spec() + "requirements: [\n",
  ]

  @Test(arguments: [
    ("warning.yaml", 0), ("error.yaml", 1), ("broken.yaml", 2), ("missing.yaml", 2),
    ("error.yaml broken.yaml", 2), ("--fail-on never broken.yaml", 2),
    ("--fail-on never error.yaml", 0), ("--fail-on warning note.yaml", 0),
    ("--fail-on warning warning.yaml", 1), ("--fail-on note sound.yaml", 0),
    ("--fail-on note note.yaml", 1), ("--survive '2 nodes' sound.yaml", 1),
    ("--quiet error.yaml", 1), ("--write-baseline baseline.json error.yaml", 0),
    ("--diff sound.yaml", 0), ("--diff stopped.yaml", 1), ("--diff stopped.yaml broken.yaml", 2),
  ])
  func `the status follows the worst finding or problem`(arguments: String, status: Int32) throws {
    let directory = try TemporaryDirectory(files: Self.files)
    #expect(try directory.haplan("check \(arguments)").status == status)
  }

  @Test(arguments: [("warning", "", 1), ("warning", "--fail-on error", 0), ("never", "", 0)])
  func `the command line overrides the configured level`(
    level: String, flags: String, status: Int32
  )
    throws
  {
    let directory = try TemporaryDirectory(files: [
      "shop.yaml": Self.spec(nodes: level == "never" ? 2 : 9),
      ".haplan.yaml": "fail-on: \(level)\n",
    ])
    #expect(try directory.haplan("check \(flags) shop.yaml").status == status)
  }

  @Test(arguments: [
    ("stopped.yaml", "", true, 0), ("error.yaml", "", false, 1),
    ("overlap.yaml", "", false, 1),
    ("overlap.yaml", "--unsafe-fixes", true, 0),
  ])
  func `after --fix, the status is that of the remaining findings`(
    file: String, flags: String, isEdited: Bool, status: Int32
  ) throws {
    let directory = try TemporaryDirectory(files: Self.files)
    #expect(try directory.haplan("check --fix \(flags) \(file)").status == status)
    #expect(try (directory.read(file) != Self.files[file]) == isEdited)
  }

  /// haplan replaces a file by renaming another, which would separate it from its hard link.
  @Test func `--fix exits 2 if it refuses to edit a file`() throws {
    let directory = try TemporaryDirectory(files: Self.files)
    try FileManager.default.linkItem(at: directory.file("stopped.yaml"), to: directory.file("link"))
    #expect(try directory.haplan("check --fix --fail-on never stopped.yaml").status == 2)
    #expect(try directory.read("stopped.yaml") == Self.files["stopped.yaml"])
  }

  /// The limit on the size of files stands in for a full disk.
  @Test func `--fix exits 2 if it fails to write a file`() throws {
    let text = Self.spec(lease: "5s") + String(repeating: "# A comment.\n", count: 2000)
    let directory = try TemporaryDirectory(files: ["shop.yaml": text])
    let script = "trap '' XFSZ; ulimit -f 16; exec \"$0\" check --fix --fail-on never shop.yaml"
    let result = try Haplan.shell(script, [Haplan.binary.path], cwd: directory.url)
    #expect(result.status == 2)
    #expect(result.stdout.contains("leader-elect-lease-not-greater-than-renew"))
    #expect(try directory.read("shop.yaml") == text)
  }

  /// Each cluster has only a warning. A config without `fail-on` keeps the level of the scanned directory.
  @Test(arguments: [(".", 1), ("", 1), ("team", 0), (". team", 0), ("team/dev/shop.yaml", 0)])
  func `the innermost scanned directory sets the level`(paths: String, status: Int32) throws {
    let directory = try TemporaryDirectory(files: [
      ".haplan.yaml": "fail-on: warning\n", "team/.haplan.yaml": "fail-on: error\n",
      "team/dev/.haplan.yaml": "exclude: [old/]\n", "team/dev/shop.yaml": Self.spec(nodes: 9),
    ])
    #expect(try directory.haplan("check \(paths)").status == status)
  }

  @Test(arguments: [("error.yaml stopped.yaml", true), ("error.yaml", false)])
  func `--fix introduces the remaining findings only after an edit`(paths: String, isEdited: Bool)
    throws
  {
    let result = try TemporaryDirectory(files: Self.files).haplan("check --fix \(paths)")
    #expect(result.status == 1)
    #expect(result.stdout.contains("Left for you:") == isEdited)
  }
}
