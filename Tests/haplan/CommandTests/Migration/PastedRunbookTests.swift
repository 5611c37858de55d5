import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Pastes the blocks of a runbook into interactive shells, in which every program is a stand-in.
@Suite struct PastedRunbookTests {
  /// A tool, its irreversible command, and the faults that must prevent that command.
  struct Case: Sendable, CustomTestStringConvertible {
    let tool: String
    let command: String
    let faults: [String]
    var shell = "bash --norc +m -i"

    var testDescription: String { "\(tool) in \(shell.prefix { $0 != " " })" }
  }

  private static let etcdFaults = ["leader", "silent", "unhealthy", "missing"]

  static let cases =
    [
      Case(tool: "kubeadm", command: "kubeadm reset", faults: etcdFaults + ["drain"]),
      Case(tool: "none", command: "member remove", faults: etcdFaults),
      Case(
        tool: "kubespray", command: "remove-node.yml", faults: ["unhealthy", "missing", "first"]),
      Case(tool: "kops", command: "delete instancegroup", faults: ["unhealthy", "declined"]),
      Case(tool: "cluster-api", command: "kubectl patch", faults: ["unhealthy"]),
    ]
    + ["zsh -f +Z +m -i", "dash +m -i"].map {
      Case(tool: "kubeadm", command: "kubeadm reset", faults: ["leader"], shell: $0)
    }

  private static func path(of program: some StringProtocol) -> String? {
    ["/usr/bin/", "/bin/"].map { $0 + program }.first(where: FileManager.default.isExecutableFile)
  }

  /// The shell setup and the commands of each step, as one output format shows them.
  private struct Runbook {
    var setup = ""
    var steps: [String] = []
  }

  /// Returns a directory with a migration from five members to three, and a `bin` of stand-ins.
  private func stage() throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    let zones = [(1, "a"), (2, "b"), (3, "c"), (4, "a"), (5, "b")]
    try directory.write("from.yaml", MigrationCase.stacked(zones))
    try directory.write("to.yaml", MigrationCase.stacked(Array(zones.prefix(3))))
    try directory.write("bin/.keep", "")
    let standIn = Haplan.root.appendingPathComponent(
      "Tests/haplan/CommandTests/Fixtures/stand-in.sh"
    ).path
    let replaced = "ssh kubectl etcdctl etcdutl ansible ansible-playbook kops clusterctl sleep"
    let links =
      replaced.split(separator: " ").map { ($0, standIn) }
      + "awk grep head tail seq sort tr bash zsh dash".split(separator: " ").compactMap { name in
        Self.path(of: name).map { (name, $0) }
      }
    for (name, target) in links {
      try FileManager.default.createSymbolicLink(
        atPath: directory.file("bin/\(name)").path, withDestinationPath: target)
    }
    return directory
  }

  private func runbook(_ tool: String, _ format: String, in directory: TemporaryDirectory) throws
    -> Runbook
  {
    let result = try Haplan.run(
      ["migrate", "from.yaml", "to.yaml", "--tool", tool, "-o", format], cwd: directory.url)
    try #require(result.status == 0, "\(result)")
    func parts(from start: String, to end: String) -> [String] {
      result.stdout.components(separatedBy: start).dropFirst().map {
        $0.components(separatedBy: end)[0]
      }
    }
    switch format {
    case "json":
      let report = try result.json()
      let steps = try #require(report["steps"] as? [[String: Any]])
      return Runbook(
        setup: try #require(report["environment"] as? [String]).joined(separator: "\n"),
        steps: steps.flatMap { $0["run"] as? [String] ?? [] })
    case "markdown":
      return Runbook(
        setup: parts(from: "```sh\n", to: "```")[0],
        steps: parts(from: "Run:\n\n```sh\n", to: "```"))
    default:
      return Runbook(
        setup: parts(from: "finished.\n\n", to: "\n\n")[0],
        steps: parts(from: "\n     run\n", to: "\n     wait until"))
    }
  }

  /// Pastes the blocks, and returns the calls that they made. The shell must survive them.
  private func paste(
    _ blocks: [String], shell: String, fault: String, leader: String = "1",
    in directory: TemporaryDirectory
  ) throws -> (calls: String, errors: String) {
    let answer = "read() { answer=\(fault == "declined" ? "no" : "yes"); }"
    try directory.write("calls", "")
    try directory.write(
      "pasted", ([answer] + blocks + ["echo still $((6 * 7))\n"]).joined(separator: "\n"))
    let result = try Haplan.shell(
      "HOME=$PWD PATH=$PWD/bin FAULT=$1 LEADER=$2 \(shell) <pasted", ["sh", fault, leader],
      cwd: directory.url)
    #expect(result.stdout.contains("still 42"), "\(result)")
    #expect(!result.stderr.contains("not found"), "\(result.stderr)")
    return (try String(contentsOf: directory.file("calls"), encoding: .utf8), result.stderr)
  }

  @Test(.slow, .requires("zsh"), .requires("dash"), arguments: cases, ["text", "markdown", "json"])
  func `a failed check stops the irreversible command`(_ item: Case, _ format: String) throws {
    let directory = try stage()
    let runbook = try runbook(item.tool, format, in: directory)
    let word = String(item.command.split(separator: " ").last ?? "")
    let step = try #require(runbook.steps.first { $0.contains(word) && !$0.contains("disable") })
    let blocks = [runbook.setup, step]
    let control = try paste(blocks, shell: item.shell, fault: "", in: directory)
    #expect(control.calls.contains(item.command), "\(control)")
    #expect(!control.errors.contains(/STOP: step \d/), "\(control.errors)")
    let removed = step.contains("m4") || step.contains("10.8.0.4") ? "4" : "5"
    for fault in item.faults {
      let leader = ["leader", "first"].contains(fault) ? removed : "1"
      let result = try paste(blocks, shell: item.shell, fault: fault, leader: leader, in: directory)
      #expect(!result.calls.contains(item.command), "\(fault): \(result.calls)")
      #expect(result.errors.contains(/STOP: step \d+ is unfinished/), "\(fault): \(result.errors)")
    }
  }

  @Test func `no step runs while another is unfinished`() throws {
    let directory = try stage()
    let runbook = try runbook("kubeadm", "markdown", in: directory)
    let reset = try #require(runbook.steps.first { $0.contains("kubeadm reset") })
    let snapshot = try #require(runbook.steps.first { $0.contains("snapshot save") })
    func resets(after blocks: [String]) throws -> Bool {
      try paste(
        [runbook.setup, snapshot] + blocks + [reset], shell: Self.cases[0].shell, fault: "snapshot",
        in: directory
      ).calls.contains("kubeadm reset")
    }
    #expect(try !resets(after: []))
    #expect(try resets(after: ["FAULT=", snapshot]))
    #expect(try resets(after: ["end_step"]))
  }

  @Test(arguments: ["text", "markdown"])
  func `the shell setup comes before the first check`(_ format: String) throws {
    let directory = try stage()
    let page = try Haplan.run(
      ["migrate", "from.yaml", "to.yaml", "--tool", "kubeadm", "-o", format], cwd: directory.url
    ).stdout
    #expect(
      page.firstRange(of: "etcdctl")?.lowerBound == page.firstRange(of: "etcdctl()")?.lowerBound)
    #expect(page.contains("etcdctl()"))
  }
}
