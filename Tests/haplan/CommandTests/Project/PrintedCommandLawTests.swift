import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Every haplan command that haplan prints can be run as it is. kubectl and ssh are stand-ins that fail.
@Suite(.slow) struct PrintedCommandLawTests {
  /// The commands whose advice depends most on the input.
  private static let advisers = ["check", "improve"]
  /// The other commands that can suggest one. The recorded cases run them only with `--exhaustive`.
  private static let others = [
    "status", "migrate", "improve --control-planes 1", "table", "what-if",
    "plan -o text --search-steps 200", "can-drain m1", "diff ../empty",
  ]

  /// Returns the files of each recorded case of the pipeline.
  private static func recordedCases() throws -> [[(path: String, text: String)]] {
    let directory = Haplan.root.appending(
      path: "Tests/Pipeline/CheckPipelineTests/RecordedCases/cases")
    let files = try FileManager.default.contentsOfDirectory(atPath: directory.path).sorted()
    return try files.flatMap { name in
      try String(contentsOf: directory.appending(path: name), encoding: .utf8)
        .components(separatedBy: "\n\n\n")
    }.map { block in
      block.components(separatedBy: "\n====\n")[0].components(separatedBy: "\n--- ").dropFirst().map
      { piece in
        let path = piece.prefix { $0 != "\n" }
        return (String(path), piece.dropFirst(path.count + 1) + "\n")
      }
    }
  }

  /// Returns the commands in backticks, after a pipe or on a line of their own.
  private static func commands(in output: String) -> [String] {
    let joined = output.replacing(/\\\n +/, with: "")
    let quoted = joined.matches(of: /`(?:[^`\n]*\| )?(haplan [^`]+)`/).map(\.1)
    let lines = joined.matches(of: /\n(?: +|Next +|.*\| )(haplan (?:[a-z-]+) [^`\n]*)/).map(\.1)
    let names =
      "check improve diff table report what-if plan migrate status can-drain init explain diagram convert inputs"
      .split(separator: " ")
    return (quoted + lines.filter { names.contains($0.split(separator: " ")[1]) })
      .map { $0.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
  }

  /// Runs the commands that are printed for the input in `directory`, unless they are in `seen`.
  private func runPrintedCommands(
    of printers: [String], in directory: TemporaryDirectory, seen: inout Set<String>
  ) throws {
    try directory.write("empty/.keep", "")
    let work = directory.file("work")
    let output = try printers.map { words in
      try Haplan.shell("\"$0\" \(words) input 2>&1", [Haplan.binary.path], cwd: work).stdout
    }.joined()
    for command in Self.commands(in: output) where seen.insert(command).inserted {
      let result = try Haplan.shell(
        "haplan() { \"$0\" \"$@\"; }; \(command)", [Haplan.binary.path], cwd: work)
      #expect(
        !result.stderr.contains("Usage: haplan") && result.status <= 2,
        "\(command)\n\(result.stderr)")
    }
  }

  @Test func `no printed command is a usage error`() throws {
    var seen: Set<String> = []
    let isExhaustive = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] != nil
    for example in Example.all.sampled.sliced {
      let directory = try TemporaryDirectory()
      try directory.write("work/.keep", "")
      try FileManager.default.copyItem(at: example.url, to: directory.file("work/input"))
      try runPrintedCommands(of: Self.advisers + Self.others, in: directory, seen: &seen)
    }
    for files in try Self.recordedCases().sampled.sliced {
      let directory = try TemporaryDirectory()
      try directory.write("work/input/.keep", "")
      for (path, text) in files { try directory.write("work/input/" + path, text) }
      try runPrintedCommands(
        of: Self.advisers + (isExhaustive ? Self.others : []), in: directory, seen: &seen)
    }
    let names = Set(seen.map { $0.split(separator: " ")[1] })
    #expect(
      Sample.isPartial || names.isSuperset(of: ["check", "improve", "migrate", "init", "plan"]),
      "\(names)")
  }

  @Test func `a suggested command keeps the options that decide the input`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "k/kubeadm.yaml",
      """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: 10.2.0.4}
      nodeRegistration: {name: oak}
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration

      """)
    let words = ["improve", "--isolated", "--control-planes", "1", "--survive", "2 nodes", "k"]
    let commands = Self.commands(in: try Haplan.run(words, cwd: directory.url).stdout)
    let script = "set -e; haplan() { \"$0\" \"$@\"; }\n" + commands.joined(separator: "\n")
    let result = try Haplan.shell(script, [Haplan.binary.path], cwd: directory.url)
    #expect(commands.count == 2 && result.status == 0, "\(commands)\(result.stderr)")
    #expect(result.stdout.contains("to 5 voting members"))
  }
}
