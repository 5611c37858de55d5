import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Plants a marker secret in every format, on and next to lines with findings and syntax errors.
@Suite struct SecretTests {
  /// Short and lowercase, so that only its context identifies it as a secret.
  private static let marker = "zqxj7"

  /// Writes the files of the fixture, and returns their texts by path.
  @discardableResult
  private static func plant(in directory: TemporaryDirectory) throws -> [String: String] {
    let fixture = Haplan.root.appendingPathComponent(
      "Tests/haplan/CommandTests/Fixtures/secrets.txt")
    let all = try String(contentsOf: fixture, encoding: .utf8).replacing("MARKER", with: marker)
    var texts: [String: String] = [:]
    for part in all.split(separator: "== ") {
      let path = String(part.prefix { $0 != "\n" })
      texts[path] = String(part.dropFirst(path.count + 1))
      try directory.write(path, texts[path] ?? "")
    }
    return texts
  }

  private static func expectClean(_ text: String, _ what: String) {
    let leaks = text.split(separator: "\n").filter { $0.lowercased().contains(marker) }
    #expect(leaks.isEmpty, "\(what)")
  }

  /// The arguments of the commands that need more than `INPUT`, or that have several modes.
  private static let arguments = [
    "check": ["-v INPUT"], "what-if": ["--fail m1 INPUT"], "can-drain": ["m1 INPUT"],
    "diff": ["INPUT kubeadm"], "migrate": ["INPUT spec", "INPUT --dead m2 --recover"],
  ]

  /// Returns every command that reads config, once for each case of its format enum.
  private static func commands() throws -> [String] {
    let all = try Subcommand.allWithInput().flatMap { command in
      arguments[command.name, default: ["INPUT"]].flatMap { arguments in
        command.formats.map { "\(command.name) \(arguments) -o \($0)" }
      }
    }
    try #require(all.contains("check -v INPUT -o sarif"))
    return all + ["check page/setup.md -o text", "check page/setup.md -o json"]
  }

  /// Each command gets all files, some of which are invalid, and then inputs that it can answer for.
  @Test(.slow, arguments: try commands())
  func `no command prints the marker`(_ command: String) throws {
    let directory = try TemporaryDirectory()
    try Self.plant(in: directory)
    var hasAnswered = false
    for input in [".", "unit", "spec", "running"] {
      let words = command.replacing("INPUT", with: input).split(separator: " ").map(String.init)
      let result = try Haplan.run(words, cwd: directory.url)
      #expect(result.status <= 2 && !result.stderr.contains("Usage:"), "\(result.stderr)")
      Self.expectClean(result.stdout + result.stderr, "\(words)")
      hasAnswered = hasAnswered || result.status < 2 && !result.stdout.isEmpty
    }
    #expect(hasAnswered)
  }

  @Test(.slow) func `every format is quoted with its secrets masked`() throws {
    let directory = try TemporaryDirectory()
    let texts = try Self.plant(in: directory)
    let paths = texts.keys.sorted()
    for (top, files) in Dictionary(grouping: paths, by: { $0.prefix { $0 != "/" } }) {
      let arguments = files.count > 1 ? [String(top)] : files
      let result = try Haplan.run(["check"] + arguments, cwd: directory.url)
      Self.expectClean(result.stdout + result.stderr, String(top))
      // The line with the secret is shown: cut, or without the comment that has the secret.
      let commented = files.flatMap { texts[$0]?.matches(of: /(.+) # .*zqxj7/) ?? [] }
      #expect(
        result.stdout.contains("…") || commented.contains { result.stdout.contains($0.1 + "\n") },
        "\(top)")
      if top == "k3s" {
        #expect(result.stdout.contains("| token: \"…\"\n  |         ^\n"))
      }
    }
  }

  @Test func `--fix keeps the real bytes, and a baseline has none`() throws {
    let directory = try TemporaryDirectory()
    let texts = try Self.plant(in: directory)
    // No baseline is written while an input is invalid.
    for problem in try Haplan.run(["check", "-o", "json", "."], cwd: directory.url).problems() {
      try directory.write(try #require(problem["path"] as? String), "")
    }
    _ = try Haplan.run(["check", "--write-baseline", "baseline.json", "."], cwd: directory.url)
    Self.expectClean(try directory.read("baseline.json"), "baseline")
    let result = try Haplan.run(["check", "--fix", "unit/etcd.service"], cwd: directory.url)
    Self.expectClean(result.stdout + result.stderr, "--fix")
    let fixed = texts["unit/etcd.service"]?.replacing("heartbeat_", with: "heartbeat-")
    #expect(try directory.read("unit/etcd.service") == fixed)
    let piped = try Haplan.run(
      ["check", "--fix", "--stdin-filename", "etcd.service", "-"],
      text: texts["unit/etcd.service"] ?? "", cwd: directory.url)
    #expect(piped.stdout == fixed)
  }

  @Test func `a patch that needs a secret as its context is not printed`() throws {
    let directory = try TemporaryDirectory()
    try Self.plant(in: directory)
    let diff = try Haplan.run(["check", "--diff", "unit/etcd.service"], cwd: directory.url)
    Self.expectClean(diff.stderr, "--diff")
    #expect(diff.status == 1 && diff.stdout.isEmpty && diff.stderr.contains("use --fix instead"))
  }

  @Test func `a patch that changes a line with a secret is not printed`() throws {
    let directory = try TemporaryDirectory()
    try Self.plant(in: directory)
    let diff = try Haplan.run(["check", "--diff", "talos"], cwd: directory.url)
    Self.expectClean(diff.stdout + diff.stderr, "--diff")
    #expect(diff.status == 1 && diff.stderr.contains("it would show a secret; use --fix instead"))
  }

  @Test func `the language server does not send the marker`() throws {
    let directory = try TemporaryDirectory()
    var messages: [[String: Any]] = [["id": 0, "method": "initialize", "params": [String: Any]()]]
    let (start, end) = (["line": 0, "character": 0], ["line": 99, "character": 0])
    for (path, text) in try Self.plant(in: directory).sorted(by: <) {
      let uri = "file://\(directory.file(path).path)"
      let opened = ["textDocument": ["uri": uri, "version": 1, "text": text] as [String: Any]]
      messages.append(["method": "textDocument/didOpen", "params": opened])
      let parameters: [String: Any] = [
        "textDocument": ["uri": uri], "position": start, "range": ["start": start, "end": end],
      ]
      for method in ["codeAction", "codeLens", "hover"] {
        messages.append(
          ["id": messages.count, "method": "textDocument/\(method)", "params": parameters])
      }
    }
    var input = Data()
    for message in messages {
      let body = try JSONSerialization.data(
        withJSONObject: message.merging(["jsonrpc": "2.0"]) { $1 })
      input += Data("Content-Length: \(body.count)\r\n\r\n".utf8) + body
    }
    let output = try Haplan.run(["lsp"], stdin: input, cwd: directory.url).stdout
    for expected in ["input-problem", "quickfix", "source.fixAll.haplan", "****"] {
      #expect(output.contains(expected), "\(expected)")
    }
    Self.expectClean(output.replacing("\r\n", with: "\n"), "lsp")
  }
}
