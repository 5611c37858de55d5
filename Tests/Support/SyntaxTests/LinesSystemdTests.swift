import Foundation
import TestSupport
import Testing

@testable import Syntax

/// Compares the unit parser with systemd, whose checker prints how it parsed a unit.
private enum Systemd {
  static let analyze = "/usr/bin/systemd-analyze"
  static let environmentGenerator =
    "/usr/lib/systemd/user-environment-generators/30-systemd-environment-d-generator"

  static func has(_ path: String) -> Bool { FileManager.default.isExecutableFile(atPath: path) }

  struct Output {
    let standard: String
    let error: String
  }

  static func run(_ command: [String], environment: [String: String]) throws -> Output {
    var process = ChildProcess(command)
    process.environment = environment
    let result = try process.run()
    return Output(
      standard: String(decoding: result.stdout, as: UTF8.self),
      error: String(decoding: result.stderr, as: UTF8.self))
  }

  /// Returns the checker's output for a unit, including its dump of the parsed settings.
  static func verify(_ text: String) throws -> Output {
    let directory = try TemporaryDirectory()
    let unit = try directory.write("probe.service", text)
    let environment = ["PATH": "/usr/bin:/bin", "SYSTEMD_LOG_LEVEL": "debug"]
    return try run([analyze, "verify", unit.path], environment: environment)
  }

  /// Removes the shell quoting from systemd's output.
  static func unquote(_ line: String) throws -> [String] {
    // systemd does not quote `#`, which would start a comment in bash.
    let words = line.replacing("#", with: "\u{E000}")
    let output = try run(
      ["/bin/bash", "--norc", "-c", "printf '%s\\0' \(words)"], environment: [:])
    return output.standard.split(separator: "\0", omittingEmptySubsequences: false)
      .dropLast().map { String($0).replacing("\u{E000}", with: "#") }
  }
}

@Suite("Units and environment files are read as the installed systemd reads them")
struct LinesSystemdTests {
  static let values = [
    "a b", "'a b' \"c d\"", "a\\x20b", "a'b c'd\"e f\"g", "\\q \\e", "a\\\\b", "\"a\\\"b\"",
    "'a\\'b'", "a\\sb", "\\101\\x41\\u00e9", "\"\" ''", "\\; a", "%%x a%%", "--x=\"y z\"",
    "\"--x=y\" z", "a\\\nb", "a \\\n  b", "\"a\\\nb\"", "a \\\n#c\n b", "a \\\n ;c\n b", "a \\ \nb",
    "a \\\\\nb", "a \\\\\\\nb", "a \\ #c\nb", "a \\\n\nb", "a #b", "a;b", "a \";\" b", "x=y=z",
    "$$x", "${A}b $C", "é ü", "\\\na", "a \\\n \\\n b", "\"a # b\" #c", "a\\x2",
    "a\\8",
  ]

  @Test(
    "words of commands, continuations and ignored lines",
    .slow, .requires("systemd-analyze", Systemd.has(Systemd.analyze)))
  func commands() throws {
    var text = "[Service]\nType=oneshot\n"
    for value in Self.values { text += "ExecStart=/bin/true \(value)\n" }
    let output = try Systemd.verify(text)
    let dumped = output.standard.split(separator: "\n").compactMap { line -> String? in
      guard let label = line.range(of: "Command Line: ") else { return nil }
      return String(line[label.upperBound...])
    }
    let unit = UnitFile(MappedText(SourceFile(id: FileID(0), path: "probe.service", text: text)))
    let entries = unit.entries("Service", "ExecStart")
    #expect(dumped.count == Self.values.count)
    #expect(entries.count == Self.values.count)
    for (line, entry) in zip(dumped, entries) {
      // The dump shows variables unexpanded, so pass no values here either.
      let words = ExecCommand.read(entry).commands.first?.words.map(\.text.string)
      let read = words?.map { $0.replacing("$x", with: "$$x") }
      #expect(try read == Systemd.unquote(line), "\(entry.value.string)")
    }
    let ignored = output.error.split(separator: "\n").count {
      $0.hasSubstring("Missing '='") || $0.hasSubstring("Unknown key")
    }
    #expect(ignored == unit.orphanLines.count)
  }

  @Test(
    "Environment= lines are read as systemd reads them",
    .slow, .requires("systemd-analyze", Systemd.has(Systemd.analyze)))
  func environmentLines() throws {
    let text = """
      [Service]
      ExecStart=/bin/true
      Environment="A=b c" D=e\\x20f G= 'H=i"j' K="l m"
      Environment=1A=x N=a\\
      O=%%p Q=r=s -T=u
      """
    let output = try Systemd.verify(text)
    let dumped = output.standard.split(separator: "\n").compactMap { line -> String? in
      guard let label = line.range(of: "Environment: ") else { return nil }
      return String(line[label.upperBound...])
    }
    let unit = UnitFile(MappedText(SourceFile(id: FileID(0), path: "probe.service", text: text)))
    let entries = unit.entries("Service", "Environment")
    let read = entries.flatMap { EnvironmentAssignment.read($0).known }
    #expect(!dumped.isEmpty)
    #expect(read.map { "\($0.name)=\($0.value.string)" } == dumped)
  }

  static let environmentText = """
    A=b c  \t
    B="x \\\\ \\q\\
     y"z
    export C=1
    D=a"b"
    #E=1
    ;E=2
      F = 5
    G=a\\
    b\\c
    H='q\\'r
    I="a" "b"
    J='a'"b"c 'd'
    K="multi
    line"
    L=a#b ;c
    M=a=b
    N= lead
    O="tab"\t
    no equals
    P="\\"\\`"
    Q="\\
    https://a,\\
    https://b"
    R=é
    """

  @Test(
    "environment files are read as systemd reads them",
    .slow, .requires("systemd's environment generator", Systemd.has(Systemd.environmentGenerator)))
  func environmentFiles() throws {
    let directory = try TemporaryDirectory(files: ["environment.d/a.conf": Self.environmentText])
    let printed = try Systemd.run(
      [Systemd.environmentGenerator], environment: ["XDG_CONFIG_HOME": directory.url.path]
    ).standard
    let file = SourceFile(id: FileID(0), path: "a.conf", text: Self.environmentText)
    var names: [String] = []
    for assignment in EnvironmentAssignment.read(file: MappedText(file)) {
      let script = "\(printed)\nprintf %s \"$\(assignment.name)\""
      let value = try Systemd.run(["/bin/bash", "--norc", "-c", script], environment: [:]).standard
      // The generator prints a line break as a C escape, which bash does not decode.
      #expect(
        assignment.value.string == value.replacing("\\n", with: "\n"), "\(assignment.name)")
      names.append(assignment.name)
    }
    #expect(names == "ABDFGHIJKLMNOPQR".map(String.init))
  }
}
