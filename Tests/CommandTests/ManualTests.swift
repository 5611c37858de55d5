import Foundation
import TestSupport
import Testing

/// Runs every command that the README and docs show with output, in order, in a directory with the
/// examples. Set HAPLANTEST_RECORD=1 to update the output in the pages.
@Suite struct ManualTests {
  static let pages =
    ["README.md"]
    + ((try? FileManager.default.contentsOfDirectory(
      atPath: Haplan.root.appending(path: "docs").path)) ?? [])
    .filter { $0.hasSuffix(".md") }.sorted().map { "docs/\($0)" }

  private static let isRecording = ProcessInfo.processInfo.environment["HAPLANTEST_RECORD"] == "1"

  /// Sets up the examples, `haplan`, and a fake running cluster with one machine down.
  private func place() throws -> (folder: Folder, environment: [String: String]) {
    let folder = try Folder()
    try FileManager.default.copyItem(
      at: Haplan.root.appending(path: "examples"), to: folder.file("examples"))
    var cluster = RecordedCluster(3)
    cluster.machines[2].isReady = false
    var environment = try cluster.install(in: folder)
    try FileManager.default.createSymbolicLink(
      at: folder.file("bin/haplan"), withDestinationURL: Haplan.binary)
    environment["HOME"] = folder.url.path
    environment["COLUMNS"] = "80"
    return (folder, environment)
  }

  @Test(arguments: pages) func `console blocks match the real output`(_ page: String) throws {
    let url = Haplan.root.appending(path: page)
    let lines = try String(contentsOf: url, encoding: .utf8).components(separatedBy: "\n")
    let (folder, environment) = try place()
    var result: [String] = []
    var isConsole = false
    var isSkipping = false
    for line in lines {
      if isConsole, line.hasPrefix("$ ") {
        isSkipping = true
        result.append(line)
        let run = try Haplan.shell(
          String(line.dropFirst(2)) + " 2>&1", [], env: environment, cwd: folder.url)
        result += run.stdout.isEmpty ? [] : run.stdout.dropLast().components(separatedBy: "\n")
        continue
      }
      if line.hasPrefix("```") {
        isConsole = line == "```console"
        isSkipping = false
      }
      if !isSkipping { result.append(line) }
    }
    if Self.isRecording, result != lines {
      try result.joined(separator: "\n").write(to: url, atomically: true, encoding: .utf8)
    }
    for (shown, printed) in zip(lines, result) where !Self.isRecording {
      #expect(shown == printed)
      if shown != printed { break }
    }
    #expect(Self.isRecording || lines.count == result.count)
  }

  @Test(arguments: pages) func `links point to existing files`(_ page: String) throws {
    let text = try String(contentsOf: Haplan.root.appending(path: page), encoding: .utf8)
    let folder = Haplan.root.appending(path: page).deletingLastPathComponent()
    for link in text.matches(of: /\]\(([^)#:]+)\)/) {
      let target = folder.appending(path: String(link.1)).path
      #expect(FileManager.default.fileExists(atPath: target), "\(link.1)")
    }
  }

  /// Covers the `haplan …` lines in shell code blocks.
  @Test(.slow) func `every documented command line parses`() throws {
    let (folder, environment) = try place()
    try FileManager.default.copyItem(
      at: folder.file("examples/good/three-zones/cluster.yaml"), to: folder.file("cluster.yaml"))
    for page in Self.pages {
      let text = try String(contentsOf: Haplan.root.appending(path: page), encoding: .utf8)
      for block in text.matches(of: /```sh\n(?s:(.*?))```/) {
        for line in block.1.split(separator: "\n") where line.hasPrefix("haplan ") {
          let command = line.replacing(/--wait \w+/, with: "--wait 1s")
          let run = try Haplan.shell(String(command), [], env: environment, cwd: folder.url)
          #expect(!run.stderr.contains("Usage:"), "\(page): \(line): \(run.stderr)")
        }
      }
    }
  }
}
