import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Adds an unknown key or flag on and next to each line of each example that has a finding, and
/// searches all output for its value. Nothing but its position identifies the value as a secret.
@Suite struct UnknownValueTests {
  private static let marker = "qzvwk"
  private static let isLong = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] != nil

  private enum Placement: CaseIterable { case sameLine, nextLine, syntaxError }

  /// The arguments for every output format of every command that reads files, according to the
  /// program itself. `INPUT` and `MACHINE` stand for an example and one of its machines.
  private static func commands() throws -> [[String]] {
    try Subcommand.allWithInput().flatMap { command -> [[String]] in
      let (name, names) = (command.name, command.valueNames)
      let inputs =
        (names.contains("machines") ? ["MACHINE"] : [])
        + (names.contains("fail") ? ["--fail", "MACHINE"] : [])
        + (["migrate", "diff"].contains(name) ? ["INPUT", "INPUT"] : ["INPUT"])
      let formats = command.formats.isEmpty ? [[]] : command.formats.map { ["-o", $0] }
      return (formats + (names.contains("diff") ? [["--diff"]] : [])).map { [name] + $0 + inputs }
    }
  }

  /// Returns the numbers of the lines that an example's findings mark, by relative path.
  private static func markedLines(of example: Example) throws -> [String: Set<Int>] {
    var lines: [String: Set<Int>] = [:]
    for finding in try Haplan.run(["check", "-o", "json", "."], cwd: example.url).findings() {
      for place in [finding] + (finding["related"] as? [[String: Any]] ?? []) {
        guard let location = place["location"] as? [String: Any],
          let path = location["path"] as? String,
          let line = (location["start"] as? [String: Any])?["line"] as? Int
        else { continue }
        lines[String(path.trimmingPrefix("./")), default: []].insert(line)
      }
    }
    return lines
  }

  /// Returns a line with an unknown entry in the line's own notation.
  private static func planted(in line: String, of path: String, _ placement: Placement) -> String {
    let indent = String(line.prefix { $0 == " " })
    let text = line.dropFirst(indent.count)
    let isYAML = path.hasSuffix(".yaml") || path.hasSuffix(".yml")
    let entry =
      if text.hasPrefix("- -") {
        "- --extra=\(marker)"
      } else if text.hasSuffix("\\") {
        "--extra \(marker) \\"
      } else if text.hasPrefix("\"") {
        "\"extra\": \"\(marker)\","
      } else if isYAML {
        "\(text.hasPrefix("- ") ? "  " : "")extra: \(marker)"
      } else if text.contains("=") && !text.hasPrefix("server ") {
        "EXTRA=\"\(marker)\""
      } else {
        "extra \(marker)\(text.contains(";") ? ";" : "")"
      }
    switch placement {
    case .nextLine: return "\(line)\n\(indent)\(entry)"
    case .syntaxError: return "\(line) \"x\" ] {extra: '\(marker)}\n\(indent)\(entry)"
    case .sameLine:
      if isYAML, let brace = line.lastIndex(of: "}"), !line.contains("${") {
        return "\(line[..<brace]), extra: \(marker)\(line[brace...])"
      }
      return isYAML ? "\(line) # \(entry)" : "\(indent)\(text.prefix { $0 != "\\" }) \(entry)"
    }
  }

  /// Returns the lines of the output that must not have the marker. A patch has to quote the lines
  /// that it changes, and one line after them.
  private static func protectedLines(of output: String) -> [Substring] {
    let lines = output.split(separator: "\n")
    guard output.contains("diff --git ") else { return lines }
    func isChange(_ line: Substring) -> Bool { line.hasPrefix("-") || line.hasPrefix("+") }
    return zip([""] + lines, lines).filter { !isChange($0) && !isChange($1) }.map(\.1)
  }

  /// Returns whether a component would read the marker as an argument or as the value of a known
  /// setting, which makes it the subject of a finding.
  private static func isSubject(in directory: TemporaryDirectory) throws -> Bool {
    let result = try Haplan.run(["check", "-o", "json", "."], cwd: directory.url)
    return try (result.findings() + result.problems()).contains { entry in
      let message = entry["message"] as? String ?? ""
      return message.contains(marker)
        && ["is not a flag", "invalid value", "must be an integer"].contains(
          where: message.contains)
    }
  }

  /// Returns the name of one of the machines in a directory.
  private static func machine(in directory: TemporaryDirectory) throws -> String {
    let spec = try Haplan.run(["convert", "."], cwd: directory.url).stdout
    return spec.firstMatch(of: /nodes:\s+- \{?name: ([\w.-]+)/).map { String($0.1) } ?? "master-1"
  }

  /// Every example gets the default output of `check`. The other commands and formats take turns,
  /// unless HAPLAN_LONG_TESTS is set. An output also gets every input until it has given a real answer,
  /// because one that only refuses its input cannot leak anything.
  @Test(.slow) func `no output has the value of an unknown key or flag`() throws {
    let commands = try Self.commands()
    #expect(commands.count >= 46 && commands.contains(["check", "--diff", "INPUT"]))
    var (turn, elisions, unanswered) = (0, 0, commands)
    for example in Example.all {
      let marked = try Self.markedLines(of: example)
      for placement in marked.isEmpty ? [] : Placement.allCases {
        let directory = try TemporaryDirectory()
        for path in try example.inputs() {
          let text = try String(contentsOf: example.url.appending(path: path), encoding: .utf8)
          let lines = text.components(separatedBy: "\n").enumerated().map { index, line in
            marked[path]?.contains(index + 1) == true
              ? Self.planted(in: line, of: path, placement) : line
          }
          try directory.write(path, lines.joined(separator: "\n"))
        }
        let share = Self.isLong ? commands : [commands[turn % commands.count]]
        turn += 1
        let waiting = placement == .syntaxError ? [] : unanswered.filter { !share.contains($0) }
        let needsMachine = (share + waiting).contains { $0.contains("MACHINE") }
        let machine = needsMachine ? try Self.machine(in: directory) : ""
        for command in [["check", "-v", "INPUT"]] + share + waiting {
          let input = command[0] == "plan" ? marked.keys.min() ?? "." : "."
          let arguments = command.map { ["INPUT": input, "MACHINE": machine][$0] ?? $0 }
          let result = try Haplan.run(arguments, cwd: directory.url)
          #expect(result.status < 64 && !result.stderr.contains("Usage:"), "\(arguments)")
          if result.status < 2, !result.stdout.isEmpty { unanswered.removeAll { $0 == command } }
          let lines = Self.protectedLines(of: result.stdout) + result.stderr.split(separator: "\n")
          // `improve` also reports the arguments that a component would get once its unit is repaired.
          let leaks = lines.filter { $0.contains(Self.marker) && !$0.contains("` is not a flag") }
          #expect(
            try leaks.isEmpty || Self.isSubject(in: directory), "\(example) \(arguments): \(leaks)")
          if lines.contains(where: { $0.contains("extra") && $0.contains("…") }) {
            elisions += 1
          }
        }
      }
    }
    #expect(turn >= commands.count && elisions > 40)
    #expect(unanswered == [])
  }

  @Test(arguments: [
    ("config.yaml", "cluster-init: true\ntls-san: [a.lan]\nextra: *\(marker)\n"),
    ("hosts.ini", "[kube_control_plane]\nm1 ansible_password=two \(marker)\n[etcd]\nm1\n"),
    ("haproxy.cfg", "listen api\n  bind :6443\n  mode tcp \(marker)\n  server a 10.0.0.1:6443\n"),
    (
      "nginx.conf",
      "stream { upstream api { server 10.0.0.1:6443; }\n"
        + "server { listen 6443; proxy_pass api; set $key \(marker) } }\n"
    ),
  ])
  func `a syntax error does not quote a stray word`(name: String, text: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write(name, text)
    let output = try Haplan.run(["check", name], cwd: directory.url).stdout
    #expect(output.contains("input-problem") && output.contains("…"), "\(output)")
    #expect(!output.contains(Self.marker))
  }

  @Test func `a patch keeps only the context that git needs`() throws {
    let directory = try TemporaryDirectory()
    let flags = [
      "--discovery-srv=\(Self.marker)", "--heartbeat_interval=100", "--discovery-fallback=exit",
      "--discovery-proxy=\(Self.marker)",
    ]
    let unit = "[Service]\nExecStart=/usr/bin/etcd \\\n" + flags.map { "  \($0) \\\n" }.joined()
    try directory.write("etcd.service", unit + "  --name=e1\n")
    let patch = try Haplan.run(["check", "--diff", "etcd.service"], cwd: directory.url).stdout
    #expect(patch.contains("--discovery-fallback=exit") && !patch.contains(Self.marker), "\(patch)")
    for tool in ["git apply --check", "patch -p1 --fuzz=0"] {
      let result = try Haplan.shell(tool, [], stdin: Data(patch.utf8), cwd: directory.url)
      #expect(result.status == 0, "\(result.stderr)")
    }
    #expect(try directory.read("etcd.service").contains("--heartbeat-interval=100"))
  }
}
