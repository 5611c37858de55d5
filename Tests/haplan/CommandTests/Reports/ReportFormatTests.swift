import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Every output format has the same findings, as read by independent parsers.
@Suite struct ReportFormatTests {
  static let formats = [
    "json", "sarif", "junit", "gitlab", "checkstyle", "github", "concise", "markdown", "html",
  ]

  /// Writes all reports of one run, and returns the output of `reports.py`.
  private func reports(of paths: [String], in directory: TemporaryDirectory) throws -> String {
    let out = try TemporaryDirectory()
    let extra = Self.formats.flatMap {
      ["--report", "\($0)=\(out.file("check.\($0)").path)"]
    }
    _ = try Haplan.run(["check", "--fail-on", "note"] + extra + paths, cwd: directory.url)

    let script = Haplan.root.appendingPathComponent("Tests/haplan/CommandTests/Fixtures/reports.py")
      .path
    // Use the published SARIF schema if it is available. The bundled subset covers haplan's output.
    let schema = ProcessInfo.processInfo.environment["HAPLAN_SARIF_SCHEMA"] ?? ""
    let result = try Haplan.shell(
      "exec python3 \"$0\" \"$1\"", [script, out.url.path], env: ["HAPLAN_SARIF_SCHEMA": schema])
    #expect(result.status == 0, "\(result.stderr)")
    return result.stdout
  }

  /// The examples with faults, in groups of similar size. `check` tries the fixes of all its inputs
  /// together, so a single run on every example would take longer than all groups do.
  private static let exampleGroups: [[Example]] = {
    let groupCount = 4
    let examples = Example.all.filter { $0.kind == .bad }.enumerated()
    return (0..<groupCount).map { group in
      examples.filter { $0.offset % groupCount == group }.map(\.element)
    }
  }()

  @Test(.slow, arguments: exampleGroups)
  func `examples have the same findings in every format`(_ examples: [Example]) throws {
    let directory = try TemporaryDirectory()
    for example in examples {
      for input in try example.inputs() {
        let copy = directory.file("\(example.name)/\(input)")
        try FileManager.default.createDirectory(
          at: copy.deletingLastPathComponent(), withIntermediateDirectories: true)
        try FileManager.default.copyItem(
          at: example.url.appendingPathComponent(input), to: copy)
      }
    }
    let counts = try reports(of: ["."], in: directory).split(separator: " ")
    #expect(try #require(counts.first.flatMap { Int($0) }) >= 8)
  }

  @Test func `JUnit failures match the findings that fail the run`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.twoMembers)
    for (level, count) in [("error", 1), ("never", 0)] {
      let report = try Haplan.run(
        ["check", "-o", "junit", "--fail-on", level, "c.yaml"], cwd: directory.url)
      #expect(report.stdout.contains("failures=\"\(count)\" errors=\"0\">"))
      #expect(report.stdout.contains("etcd-two-members"))
    }
  }

  @Test func `reports handle markup in names, problems and many findings`() throws {
    let directory = try TemporaryDirectory()
    for number in 0..<13 {
      try directory.write(
        "a, b:%/<c> & \"d\"/\(number)ü|`x`.yaml",
        Specs.twoMembers.replacingOccurrences(of: "pair", with: "'p]]>\(number) <&\\|%0A'"))
    }
    try directory.write("broken.yaml", "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nspec: [\n")
    let counts = try reports(of: [".", "gone<&>.yaml", "broken.yaml"], in: directory)
    #expect(counts.hasPrefix("13 3"))
  }

  @Test func `fingerprints are stable when lines move`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.twoMembers + "---\n" + FixTests.faulty)
    let before = try fingerprints(directory)
    try directory.write(
      "c.yaml", "# new\n\n\n" + Specs.twoMembers + "---\n# more\n" + FixTests.faulty)
    #expect(try fingerprints(directory) == before)
    #expect(before.count == 2)
  }

  private func fingerprints(_ directory: TemporaryDirectory) throws -> [String] {
    let report = try Haplan.run(["check", "-o", "sarif", "c.yaml"], cwd: directory.url).json()
    let runs = try #require(report["runs"] as? [[String: Any]])
    let results = try #require(runs[0]["results"] as? [[String: Any]])
    return results.compactMap { ($0["partialFingerprints"] as? [String: String])?["haplan/v1"] }
  }

  @Test func `paths are relative to the repository root`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("deep/er/c d.yaml", Specs.twoMembers)
    let script = "git init -q . && cd deep/er && exec \"$0\" check -o \"$1\" 'c d.yaml'"
    for (format, path) in [
      ("sarif", "deep/er/c%20d.yaml"), ("gitlab", "deep/er/c d.yaml"),
      ("github", "file=deep/er/c d.yaml,"),
    ] {
      let result = try Haplan.shell(script, [Haplan.binary.path, format], cwd: directory.url)
      #expect(result.status == 1)
      #expect(result.stdout.contains(path), "\(format)")
    }
  }

  @Test func `an unwritable report or an unknown format exits 2`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.sound)
    for report in ["sarif=no/folder/x", "sarif", "xml=x", "=x", "sarif="] {
      let result = try Haplan.run(["check", "--report", report, "c.yaml"], cwd: directory.url)
      #expect(result.status == 2, "\(report)")
    }
  }
}
