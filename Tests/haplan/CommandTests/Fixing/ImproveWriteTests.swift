import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `improve --write` applies the patch of `--diff`, with the safeguards of `--fix`.
@Suite struct ImproveWriteTests {
  private static let twoNodes = "control_plane: 2  # for now\netcd: stacked\n"
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private func run(_ words: String...) throws -> Haplan.Result {
    try Haplan.run(words, cwd: directory.url)
  }

  @Test(arguments: [
    ("my cluster.yaml", twoNodes, []),
    ("c.yaml", "masters: [a, b, c, d]\netcd: stacked\n", ["--isolated"]),
    ("c.yaml", "masters: 3\netcd: stacked\n", ["--survive", "2 nodes"]),
    ("hosts.ini", "[kube_control_plane]\nm1\nm2\n[etcd]\nm1\nm2\n[kube_node]\nw1\n", []),
  ])
  func `the command that check prints ends the findings`(
    name: String, text: String, flags: [String]
  ) throws {
    try directory.write(name, text)
    let check = ["check", "--fail-on", "warning"] + flags + ["."]
    let before = try Haplan.run(check, cwd: directory.url)
    let command = try #require(
      before.stdout.firstMatch(of: /\n  haplan (improve --write.*)/), "\(before.stdout)")
    let result = try Haplan.shell(
      "exec \"$0\" \(command.1)", [Haplan.binary.path], cwd: directory.url)
    #expect(before.status == 1 && result.status == 0, "\(result.stderr)")
    // A new host is a placeholder until the user confirms it.
    try directory.write(name, directory.read(name).replacing(/\s+# replace: .*/, with: ""))
    #expect(try Haplan.run(check, cwd: directory.url).status == 0)
  }

  @Test func `the promotion of a learner is left to the user`() throws {
    let members = "[{name: e1}, {name: e2}, {name: e3, learner: true}]"
    try directory.write(
      "c.yaml", "controlPlane: {count: 3}\netcd: {topology: external, members: \(members)}\n")
    let result = try run("improve", "--write", "c.yaml")
    let output = result.stderr.replacing(/\s+/, with: " ")

    #expect(try result.status == 0 && !directory.read("c.yaml").contains("learner"), "\(result)")
    #expect(output.contains("marked the etcd learner e3 as a voting member"), "\(output)")
    #expect(output.contains(/Left for you: .* `etcdctl member promote ID`/), "\(output)")
    #expect(!output.contains("promoted"), "\(output)")
  }

  /// The new members are listed, which slows a takeover, and the scheduler's timings are invalid.
  @Test func `the timings follow the new topology, and the log names both components`() throws {
    try directory.write(
      "c.yaml",
      """
      controlPlane:
        zones: {a: 1, b: 1, c: 1}
        scheduler: {flags: {leader-elect-lease-duration: 10s, leader-elect-renew-deadline: 15s}}
      etcd: {topology: external, members: [{name: db1, domains: {zone: a}}]}
      requirements: {survive: [1 machine], controllerTakeover: 30s}

      """)
    let spec = try run("improve", "-o", "yaml", "c.yaml")
    #expect(spec.stdout.contains("250ms") && !spec.stderr.contains("still has"), "\(spec)")

    let log = try run("improve", "--write", "c.yaml").stderr.replacing(/\s+/, with: " ")
    #expect(log.contains("on every kube-controller-manager and kube-scheduler"), "\(log)")
    #expect(!log.contains("for kube-scheduler"), "\(log)")
  }

  @Test func `it writes what --diff prints, once, and --fix does not`() throws {
    try directory.write("c.yaml", Self.twoNodes)
    _ = try run("check", "--fix", "--unsafe-fixes", "c.yaml")
    #expect(try run("improve", "--diff", "c.yaml").stdout.contains("+control_plane: 3  # for now"))
    #expect(try directory.read("c.yaml") == Self.twoNodes)
    for notice in ["Changed c.yaml:", "no changes are needed"] {
      let result = try run("improve", "--write", "c.yaml")
      #expect(result.status == 0 && result.stderr.contains(notice), "\(result.stderr)")
      #expect(try directory.read("c.yaml") == Self.twoNodes.replacing("2", with: "3"))
    }
  }

  @Test func `a passing lab among several clusters changes only with --survive`() throws {
    let text =
      "clusters:\n  - {name: dev, masters: 1, etcd: stacked, profile: lab}\n"
      + "  - {name: prod, masters: 3, etcd: stacked}\n"
    try directory.write("c.yaml", text)
    #expect(try run("improve", "c.yaml").stdout.contains("Skipped, because"))
    #expect(try run("improve", "--write", "c.yaml").status == 0)
    #expect(try directory.read("c.yaml") == text)
    #expect(try run("improve", "--write", "--survive", "1 node", "c.yaml").status == 0)
    #expect(try directory.read("c.yaml") == text.replacing("1", with: "3"))
  }

  @Test
  func
    `changes for several requirements are not called the fewest, and a failure names its obstacle`()
    throws
  {
    let masters = ["m1, rack: r1, power: a", "m2, rack: r1, power: b", "m3, rack: r2, power: a"]
    try directory.write(
      "c.yaml", "etcd: stacked\nmasters:\n" + masters.map { "  - {name: \($0)}\n" }.joined())
    func improve(_ second: String) throws -> String {
      try run("improve", "c.yaml", "--survive", "1 rack", "--survive", second).stdout
        .replacing(/\s+/, with: " ")
    }
    let both = try improve("1 power")
    #expect(both.contains("to a third rack") && both.contains("to a third power feed"), "\(both)")
    let blocked = try improve("20 nodes")
    #expect(
      blocked.contains("No change found: the cluster can survive the loss of any 1 rack, but")
        && blocked.contains("also survive the loss of 20 nodes"), "\(blocked)")
  }

  @Test func `standard input goes to standard output`() throws {
    let result = try Haplan.run(["improve", "--write", "-"], text: Self.twoNodes)
    #expect(result.status == 0 && result.stdout == Self.twoNodes.replacing("2", with: "3"))
  }

  @Test func `it leaves protected files unchanged`() throws {
    try directory.write("pod-manifests/c.yaml", Self.twoNodes)
    try directory.write("outside.yaml", Self.twoNodes)
    try directory.write("repo/README.txt", "")
    try FileManager.default.createSymbolicLink(
      atPath: directory.url.path + "/repo/c.yaml", withDestinationPath: "../outside.yaml")
    for (input, file) in [
      ("pod-manifests/c.yaml", "pod-manifests/c.yaml"), ("repo", "outside.yaml"),
    ] {
      #expect(try run("improve", "--write", input).status == 2)
      #expect(try directory.read(file) == Self.twoNodes)
      #expect(try !run("check", input).stdout.contains("improve --write"))
    }
  }

  @Test func `it applies the fixes of check, and exits 1 if the cluster is still down`() throws {
    try directory.write("c.yaml", "masters: 3\netcd: stacked\nscheduler: {lease: 5s}\n")
    #expect(try run("improve", "--write", "c.yaml").status == 0)
    #expect(try directory.read("c.yaml").contains("lease: 15s"))
    try directory.write(
      "c.yaml", "masters: 3\netcd: stacked\nscheduler: {flags: [--zzz=1]}\nversion: v1.33.0\n")
    #expect(try run("improve", "--write", "c.yaml").status == 1)
  }

  @Test func `it writes what it can, prints the lines for the rest, and exits 1`() throws {
    let text = "zones: [a, b]\nmasters_per_zone: 2\netcd: stacked\nscheduler: {leader_elect: no}\n"
    try directory.write("c.yaml", text)
    let result = try run("improve", "--write", "c.yaml")
    #expect(
      result.status == 1 && result.stderr.contains("zone: c}  # replace: c with"), "\(result)")
    #expect(try directory.read("c.yaml") == text.replacing(": no", with: ": yes"))
  }

  @Test func `check recommends one command for all files`() throws {
    try directory.write("a.yaml", Self.twoNodes)
    try directory.write("b.yaml", "masters: 3\netcd: stacked\nscheduler: {lease: 5s}\n")
    let text = try run("check", ".").stdout
    #expect(text.contains("\n  haplan improve --write .\n") && !text.contains("--fix"), "\(text)")
    #expect(text.contains("To fix both findings, run:"), "\(text)")
  }

  @Test func `an unsafe fix gives its reason, and waits for --unsafe-fixes`() throws {
    try directory.write("c.yaml", Self.twoNodes + "scheduler: {lease: 11s}\n")
    let text = try run("check", "c.yaml").stdout
    #expect(
      text.contains("the fix is unsafe because") && text.contains("--write --unsafe-fixes"),
      "\(text)")
    #expect(try run("improve", "--write", "c.yaml").stderr.contains("unsafe fix, because"))
    #expect(try directory.read("c.yaml").contains("11s"))
    #expect(try run("improve", "--write", "--unsafe-fixes", "c.yaml").status == 0)
    #expect(try directory.read("c.yaml").contains("15s"))
  }

  @Test func `a long fix shows all of its new text`() throws {
    let members = (1...5).map { "etcd-\($0).control-plane.example.net" }
    try directory.write(
      "c.yaml",
      "masters: 3\netcd: [\(members.joined(separator: ", "))]\nflags: --etcd-servers=https://\(members[0]):2379\n"
    )
    let preview = try run("check", "c.yaml").stdout.split(separator: "\nfix: ").last ?? ""
    #expect(
      members.dropFirst().allSatisfy(preview.replacing(/…\n +…/, with: "").contains), "\(preview)")
  }

  @Test(arguments: [
    (["fix"], "improve --write"), (["validate"], "check"), (["lint"], "check"),
    (["compare"], "diff"),
    (["improve", "--fix"], "improve --write"),
  ])
  func `another tool's word leads to the right command`(words: [String], meant: String) throws {
    let result = try Haplan.run(words, cwd: directory.url)
    #expect(
      result.status == 2 && result.stderr.contains("Did you mean 'haplan \(meant)'"), "\(result)")
  }
}

/// The list of changes gives the line of each one in the edited file.
@Suite struct ChangedLineTests {
  @Test func `a new VIP is reported at the line that has it`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "c.yaml", "masters: [m1, m2, m3]\nloadBalancers: [{name: lb1}]\netcd: stacked\n")
    let result = try Haplan.run(["improve", "--write", "c.yaml"], cwd: directory.url)
    let lines = try directory.read("c.yaml").split(separator: "\n")
    let number = try #require(lines.firstIndex { $0.hasPrefix("vip:") }) + 1
    #expect(result.stderr.contains("\(number)  pointed clients at a new VIP"), "\(result)")
  }
}
