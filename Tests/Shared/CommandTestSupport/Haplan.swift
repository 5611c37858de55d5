package import Foundation
import TestSupport

/// Runs the built binary, as a user would.
package enum Haplan {
  /// The output and exit status of a run.
  package struct Result {
    package let stdout: String
    package let stderr: String
    package let status: Int32
  }

  /// The repository root.
  package static let root = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent()

  /// The binary under test: `$HAPLAN`, which `bin/test` sets, otherwise the one next to the test bundle, otherwise
  /// the one in the default build directory.
  package static let binary: URL = {
    if let named = ProcessInfo.processInfo.environment["HAPLAN"] { return URL(filePath: named) }
    let beside = [Bundle.main.bundleURL, Bundle.main.bundleURL.deletingLastPathComponent()]
      .map { $0.appendingPathComponent("haplan") }
    let usual = root.appendingPathComponent(".build/debug/haplan")
    var isDirectory: ObjCBool = false
    let built = beside.first {
      FileManager.default.fileExists(atPath: $0.path, isDirectory: &isDirectory)
        && !isDirectory.boolValue
    }
    return built ?? usual
  }()

  /// Stand-ins that fail, so that no test can reach a real cluster or host.
  private static let refusingClients = root.appendingPathComponent(
    "Tests/haplan/CommandTests/Fixtures/offline")

  /// Returns a PATH in which only a test's own directories come before `refusingClients`.
  private static func withoutClients(_ path: String) -> String {
    let inherited = ProcessInfo.processInfo.environment["PATH"] ?? ""
    let system = Set((inherited + ":/usr/bin:/bin").split(separator: ":"))
    var directories = path.split(separator: ":")
    if let first = directories.firstIndex(where: system.contains) {
      directories.insert(refusingClients.path[...], at: first)
    }
    return directories.joined(separator: ":")
  }

  /// The release URL that `bin/release` has built into the binary, or an empty string.
  package static let releaseURL = ProcessInfo.processInfo.environment["HAPLANTEST_RELEASE"] ?? ""

  #if os(Linux)
    private static let memoryLimit = "ulimit -v 2097152"
  #else
    // macOS rejects a limit on the address space.
    private static let memoryLimit = "true"
  #endif

  /// Runs `haplan` with 2 GiB of address space, which no input may exceed.
  package static func run(
    _ arguments: [String], stdin: Data = Data(), env: [String: String] = [:], cwd: URL = root
  ) throws -> Result {
    // Findings wrap to the terminal; a wide one keeps assertions independent of line breaks.
    let wide = arguments.first == "check" ? ["COLUMNS": "400"] : [:]
    return try shell(
      "\(memoryLimit); exec \"$0\" \"$@\"", [binary.path] + arguments,
      stdin: stdin, env: wide.merging(env) { $1 }, cwd: cwd)
  }

  /// Runs `haplan` with `text` on standard input.
  package static func run(
    _ arguments: [String], text: String, env: [String: String] = [:], cwd: URL = root
  ) throws -> Result {
    try run(arguments, stdin: Data(text.utf8), env: env, cwd: cwd)
  }

  /// Runs `script` with `words` as `$0`, `$1` and so on. Throws if the script is killed, or if its
  /// output is not UTF-8.
  package static func shell(
    _ script: String, _ words: [String], stdin: Data = Data(), env: [String: String] = [:],
    cwd: URL = root, usesRealClients: Bool = false
  ) throws -> Result {
    let kept = ["PATH", "HOME", "LANG", "LD_LIBRARY_PATH"]
    var environment = ProcessInfo.processInfo.environment
      .filter { kept.contains($0.key) }.merging(env) { $1 }
    if !usesRealClients { environment["PATH"] = environment["PATH"].map(withoutClients) }

    var process = ChildProcess(["/bin/sh", "-c", script] + words)
    process.stdin = stdin
    process.environment = environment
    process.directory = cwd
    let result = try process.run()

    guard let stdout = String(data: result.stdout, encoding: .utf8),
      let stderr = String(data: result.stderr, encoding: .utf8)
    else { throw CocoaError(.fileReadInapplicableStringEncoding) }
    return Result(stdout: stdout, stderr: stderr, status: result.status)
  }
}

extension Haplan.Result {
  /// Parses standard output as a JSON object.
  package func json() throws -> [String: Any] {
    let value = try JSONSerialization.jsonObject(with: Data(stdout.utf8))
    guard let object = value as? [String: Any] else { throw CocoaError(.coderReadCorrupt) }
    return object
  }

  /// Returns the findings in `check -o json` output.
  package func findings() throws -> [[String: Any]] {
    try json()["findings"] as? [[String: Any]] ?? []
  }

  /// Returns the problems in `check -o json` output.
  package func problems() throws -> [[String: Any]] {
    try json()["problems"] as? [[String: Any]] ?? []
  }
}

extension String {
  /// The text without its line wrapping and column padding.
  package var inOneLine: String { split(whereSeparator: \.isWhitespace).joined(separator: " ") }
}
