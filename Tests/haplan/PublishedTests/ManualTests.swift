import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Runs every command that the README and docs show with output, in order, in one directory for each
/// page. Set HAPLANTEST_RECORD=1 to update the output in the pages.
@Suite struct ManualTests {
  /// Every page whose links are checked.
  static let linkedPages =
    Manual.pages + ["SECURITY.md", "CONTRIBUTING.md", "CHANGELOG.md"]
    + ["docs/rules", "Benchmarks", "examples/recipes"].flatMap(Manual.markdownFiles)

  private static let isRecording = ProcessInfo.processInfo.environment["HAPLANTEST_RECORD"] == "1"

  /// Sets up `haplan`, a Git identity and a fake running cluster with one machine down. Commands run
  /// in `work`, which is empty apart from the examples.
  private func place(hasExamples: Bool) throws -> (
    directory: TemporaryDirectory, environment: [String: String]
  ) {
    let directory = try TemporaryDirectory()
    try FileManager.default.createDirectory(
      at: directory.file("work"), withIntermediateDirectories: true)
    if hasExamples {
      try FileManager.default.copyItem(
        at: Haplan.root.appending(path: "examples"), to: directory.file("work/examples"))
    }
    var cluster = RecordedCluster(3)
    cluster.machines[2].isReady = false
    var environment = try cluster.install(in: directory)
    try FileManager.default.createSymbolicLink(
      at: directory.file("bin/haplan"), withDestinationURL: Haplan.binary)
    try directory.write(".gitconfig", "[user]\nname = Reader\nemail = reader@example.com\n")
    environment["HOME"] = directory.url.path
    environment["COLUMNS"] = "80"
    return (directory, environment)
  }

  /// A YAML, INI or text block that starts with a comment such as `# cluster.yaml` is saved as that file.
  @Test(arguments: Sample.isQuick ? ["README.md"] : Manual.pages)
  func `console blocks match the real output`(_ page: String) throws {
    let url = Haplan.root.appending(path: page)
    let lines = try String(contentsOf: url, encoding: .utf8).components(separatedBy: "\n")
    let (directory, environment) = try place(
      hasExamples: lines.contains { $0.hasPrefix("$ ") && $0.contains("examples/") })
    var workingDirectory = directory.file("work")
    var result: [String] = []
    var isConsole = false
    var isSkipping = false
    for (index, line) in lines.enumerated() {
      if isConsole, line.hasPrefix("$ ") {
        isSkipping = true
        result.append(line)
        let run = try Haplan.shell(
          "exec 2>&1; \(line.dropFirst(2))", [], env: environment, cwd: workingDirectory)
        if let path = line.wholeMatch(of: /\$ cd (\S+)/)?.1 { workingDirectory.append(path: path) }
        result += run.stdout.isEmpty ? [] : run.stdout.dropLast().components(separatedBy: "\n")
        continue
      }
      if ["```yaml", "```ini", "```text"].contains(line),
        let name = lines[index + 1].wholeMatch(of: /# (\S*\.\w+)/)?.1
      {
        let block = lines[(index + 1)...].prefix { $0 != "```" }
        try directory.write("work/\(name)", block.joined(separator: "\n") + "\n")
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
    guard !Self.isRecording else { return }
    RecordedText(lines.joined(separator: "\n"), in: url).expect(
      toMatch: result.joined(separator: "\n"))
  }

  @Test func `the example repository has the workflow that init writes`() throws {
    let url = Haplan.root.appending(
      path: "examples/starters/repository/.github/workflows/haplan.yml")
    let workflow = try Haplan.run(["init", "--ci", "github", "--print"]).stdout
      .replacing(" || '\(Haplan.releaseURL)'", with: "")
    if Self.isRecording { try workflow.write(to: url, atomically: true, encoding: .utf8) }
    #expect(try String(contentsOf: url, encoding: .utf8) == workflow)
  }

  /// Returns the lines of a page that are outside code blocks.
  private func prose(of page: URL) throws -> [Substring] {
    var isCode = false
    return try String(contentsOf: page, encoding: .utf8).split(separator: "\n").filter { line in
      if line.hasPrefix("```") { isCode.toggle() }
      return !isCode
    }
  }

  /// Returns the anchors that GitHub gives the headings of a page.
  private func anchors(in page: URL) throws -> [String] {
    try prose(of: page).filter { $0.hasPrefix("#") }.map { heading in
      heading.drop { $0 == "#" }.dropFirst().lowercased()
        .filter { $0.isLetter || $0.isNumber || " -_".contains($0) }.replacing(" ", with: "-")
    }
  }

  @Test func `relative links point to existing files and headings`() throws {
    for page in Self.linkedPages {
      let url = Haplan.root.appending(path: page)
      for line in try prose(of: url) where line.contains("](") {
        for link in line.matches(of: /\]\(([^)#:]*)(?:#([^)]+))?\)/) {
          let target =
            link.1.isEmpty ? url : url.deletingLastPathComponent().appending(path: link.1)
          let exists = FileManager.default.fileExists(atPath: target.path)
          #expect(exists, "\(page): \(link.0)")
          guard exists, let anchor = link.2 else { continue }
          #expect(try anchors(in: target).contains(String(anchor)), "\(page): \(link.0)")
        }
      }
    }
  }

  @Test func `the paths in CONTRIBUTING exist`() throws {
    let text = try prose(of: Haplan.root.appending(path: "CONTRIBUTING.md")).joined()
    let tracked = ["Sources", "Tests", "Tools", "bin", "Benchmarks", "schemas", ".ci"].flatMap {
      top in
      FileManager.default.subpaths(atPath: Haplan.root.appending(path: top).path)?.map {
        "/\(top)/\($0)"
      } ?? []
    }
    let paths = text.matches(of: /`(\w[\w.+-]*(?:\/[\w.+-]+)+)`/).map(\.1)
    #expect(
      paths.count > 10
        && paths.filter { path in !tracked.contains { $0.hasSuffix("/\(path)") } } == [])
  }

  @Test func `the manual and the README are short`() throws {
    func text(_ page: String) throws -> String {
      try String(contentsOf: Haplan.root.appending(path: page), encoding: .utf8)
    }
    let pages = try Manual.markdownFiles(in: "docs").map(text)
    #expect(pages.count <= 20)
    #expect(try text("README.md").count { $0 == "\n" } <= 150)
  }

  @Test func `the index lists every page`() throws {
    let index = try String(
      contentsOf: Haplan.root.appending(path: "README.md"), encoding: .utf8)
    let names = Manual.pages.map { URL(filePath: $0).lastPathComponent }
    #expect(names.filter { $0 != "README.md" && !index.contains("](docs/\($0))") } == [])
  }

  /// Covers the `haplan …` lines in shell code blocks.
  @Test(.slow) func `every documented command line parses`() throws {
    let (directory, environment) = try place(hasExamples: true)
    try FileManager.default.copyItem(
      at: directory.file("work/examples/good/three-zones/cluster.yaml"),
      to: directory.file("work/cluster.yaml"))
    for page in Manual.pages {
      let text = try String(contentsOf: Haplan.root.appending(path: page), encoding: .utf8)
      for block in text.matches(of: /```sh\n(?s:(.*?))```/) {
        for line in block.1.split(separator: "\n") where line.hasPrefix("haplan ") {
          let command = line.replacing(/--wait \w+/, with: "--wait 1s")
          let run = try Haplan.shell(
            String(command), [], env: environment, cwd: directory.file("work"))
          #expect(!run.stderr.contains("Usage:"), "\(page): \(line): \(run.stderr)")
        }
      }
    }
  }
}
