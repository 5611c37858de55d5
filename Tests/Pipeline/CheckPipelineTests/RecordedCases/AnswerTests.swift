import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Snapshot tests of haplan's results for realistic directories. `cases/` has one file per kind of
/// input, with two blank lines between cases. A case consists of a description, the input files
/// (each after `--- PATH`), and the expected result after `====`: the verdicts, live status, read
/// errors, and the lines of warnings and errors. A case with several files also records the outcome
/// for each file. Set HAPLANTEST_RECORD=1 to re-record, then review the diff against the
/// descriptions.
@Suite struct AnswerTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let title: String
    let files: [(path: String, text: String)]
    /// The recorded result, with its place in the file of cases.
    let recorded: RecordedText

    var answer: String { recorded.text }
    var testDescription: String { title }

    init(_ block: String, in file: URL, firstLine: Int = 1) {
      let halves = block.components(separatedBy: "\n====\n")
      let pieces = halves[0].components(separatedBy: "\n--- ")
      title = pieces[0].trimmingCharacters(in: .newlines)
      files = pieces.dropFirst().map { piece in
        let end = piece.firstIndex(of: "\n") ?? piece.endIndex
        return (path: String(piece[..<end]), text: String(piece[end...].dropFirst()) + "\n")
      }
      recorded = RecordedText(
        (halves.last ?? "").trimmingCharacters(in: .newlines), in: file,
        firstLine: firstLine + halves[0].lineCount + 1)
    }
  }

  static let files: [URL] = {
    let directory = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "cases")
    return fixture {
      try FileManager.default.contentsOfDirectory(at: directory, includingPropertiesForKeys: nil)
    }.sorted { $0.path < $1.path }
  }()

  private static func blocks(of file: URL) -> [String] {
    let text = fixture { try String(contentsOf: file, encoding: .utf8) }
    return text.trimmingCharacters(in: .newlines).components(separatedBy: "\n\n\n")
  }

  /// Returns the cases in a file.
  static func cases(in file: URL) -> [Case] {
    var line = 1
    return blocks(of: file).map { block in
      defer { line += block.lineCount + 2 }
      return Case(block, in: file, firstLine: line)
    }
  }

  static let cases = files.flatMap(cases(in:))

  @Test func `the recorded cases are found, and HAPLANTEST_RECORD rewrites them`() throws {
    // A missing blank line would merge two cases. Raise the bound when you add cases.
    let answers = try Self.files.map {
      try String(contentsOf: $0, encoding: .utf8).components(separatedBy: "\n====\n").count - 1
    }
    #expect(Self.cases.count == answers.reduce(0, +) && Self.cases.count >= 1230)
    if ProcessInfo.processInfo.environment["HAPLANTEST_RECORD"] == "1" { try Self.record() }
  }

  @Test(arguments: cases.sampled(every: 97)) func `the result matches the recording`(_ item: Case)
    throws
  {
    item.recorded.expect(toMatch: try Self.answer(to: item))
  }

  @Test func `a difference is located at its line in the file of cases`() throws {
    let file = try #require(Self.files.first)
    let lines = try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n")
    for item in Self.cases(in: file) {
      let (line, diff) = try #require(item.recorded.difference(from: "other"))
      #expect(lines[line - 2] == "====")
      #expect(diff.hasPrefix("\(line) - \(lines[line - 1])\n") && diff.hasSuffix(" + other"))
    }
  }

  private static func record() throws {
    for file in Self.files {
      let blocks = try Self.blocks(of: file).map { block in
        let input = block.components(separatedBy: "\n====\n")[0]
        return "\(input)\n====\n\(try Self.answer(to: Case(block, in: file)))"
      }
      try Data((blocks.joined(separator: "\n\n\n") + "\n").utf8).write(to: file)
    }
  }

  private static func answer(to item: Case) throws -> String {
    let (directory, reading, all) = try CheckedDirectory.check(item.files.map { ($0, $1) })
    let report = all.mergingDuplicates
    let findings = report.findings.filter { $0.severity > .note }.map { finding in
      let file = reading.file(finding.span.file)
      let path = (file?.path ?? "").dropFirst(directory.count + 1)
      let line = file.map { LineMap($0.bytes).position(of: Int(finding.span.start)).line } ?? 0
      return "\(finding.severity.rawValue)[\(finding.rule)] \(path):\(line)"
    }
    let answer =
      report.clusters.flatMap { [$0.verdict] + ($0.summary.now.map { ["now: \($0)"] } ?? []) }
      + reading.incompleteClusters.map { "fragment; on its own: \(Assessment($0).verdict)" }
      + report.problems.problems.map { "problem: \($0.problem.message)" } + findings
    let members = item.files.count > 1 ? membership(reading, below: directory) : []
    return ((answer.isEmpty ? ["nothing"] : answer) + members).joined(separator: "\n")
  }

  /// Returns a line for each outcome, with the files that have it.
  private static func membership(_ reading: Reading, below directory: String) -> [String] {
    var files: [String: [String]] = [:]
    for input in InputReporter.report(of: reading).inputs {
      guard let found = input.disposition else { continue }
      let clusters = input.clusters.isEmpty ? "" : " of \(input.clusters.joined(separator: ", "))"
      let replacement = found.supersededBy.map { " by \($0)" } ?? ""
      files["\(found.outcome)\(clusters)\(replacement) [\(found.rule)]", default: []].append(
        input.path)
    }
    return files.map { outcome, paths in
      "\(outcome): \(paths.joined(separator: " "))".replacing("\(directory)/", with: "")
        .replacing(directory, with: ".")
    }.sorted()
  }
}

extension String {
  fileprivate var lineCount: Int { utf8.count { $0 == 0x0A } + 1 }
}
