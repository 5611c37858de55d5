import CheckPipeline
import FaultTolerance
import Foundation
import PipelineTestSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

@testable import FormatRegistry
@testable import FormatSupport

/// Shortcuts, comments and the names of parent directories change no answer.
@Suite struct IncidentalTextLawTests {
  private typealias Files = [(path: String, text: String)]

  private static let cases = LawCorpus.examples + LawCorpus.recorded

  /// A comment with the words of every signature, and an INI section.
  private static let comment: String = {
    let words = Formats.signatures.words.map { $0.text + ($0.isKey ? ":" : "") }
    return (Set(words).sorted() + ["[etcd]"]).joined(separator: " ").filter { !$0.isNewline }
  }()

  @Test func `the answer is the same with all shortcuts off`() throws {
    var options = Options()
    options.usesShortcuts = false
    for item in Self.cases.sampled(every: 11) {
      expectSame(item, try LawCase(item.name, item.files, options: options))
    }
  }

  @Test func `the shortcuts hide no description among another tool's files`() throws {
    var options = Options()
    options.usesShortcuts = false
    let files = Self.cases.filter { $0.files.count == 1 && PathName.isYAML($0.files[0].path) }
    var reportedCount = 0
    for item in files {
      let moved = [(path: "group_vars/all.yml", text: item.files[0].text)]
      let thorough = try LawCase(item.name, moved, options: options)
      expectSame(try LawCase(item.name, moved), thorough)
      if !thorough.reading.unchecked.isEmpty { reportedCount += 1 }
    }
    if !Sample.isPartial { Sample.expectCases(reportedCount, atLeast: 12) }
  }

  @Test(arguments: [
    (
      "README.md",
      "# Setup\n```sh\nLEASE=5s\n```\n```\nname: a\n```\n```sh\nkube-scheduler --leader-elect-lease-duration=$LEASE\n```\n"
    ),
    (
      "README.md",
      "Copy k3s.yaml, run etcdctl, and then:\n\n    kube-scheduler --leader-elect=false\n"
    ),
    ("up.sh", "apt-get update\ncurl -sfL https://get.k3s.io | sh -s - server --cluster-init\n"),
    ("up.sh", "BIN=/opt/bin/kube-scheduler\n$BIN --leader-elect-lease-duration=5s\n"),
    (
      "ps.txt",
      "root 71 1 0 10:00 ? 00:00:01 /opt/etcd-v3.5.9/etcd --name=a --election-timeout=100\n"
    ),
    ("main.tf", "# $ kubectl get nodes\nlocals {\n  etcd = \"stacked\"\n}\n"),
    (".bashrc", "alias members='etcdctl member list'\n$ etcd --version\n"),
    ("report.json", #"{"etcd": {"history": ["$ kube-scheduler --leader-elect=false"]}}"#),
  ])
  func `the shortcuts of scripts, pages and pastes change no answer`(path: String, text: String)
    throws
  {
    var options = Options()
    options.usesShortcuts = false
    let files = [(path: path, text: text)]
    expectSame(try LawCase(path, files), try LawCase(path, files, options: options))
  }

  @Test(arguments: [
    (
      "etcd.json",
      #"{"schemaVersion": 39, "panels": [{"name": "a", "masters": 3, "etcd": "stacked"}]}"#
    ),
    ("search.yml", "all:\n  children: {search: {}}\n  masters: 3\n  etcd: stacked\n"),
    ("docker-compose.yml", "services:\n  search:\n    masters: 3\n    etcd: stacked\n"),
  ])
  func `a dashboard, an inventory or a Compose file is not a description`(
    path: String, text: String
  ) throws {
    let reading = try TestRepository([(path, text)]).read()
    #expect(reading.describedClusters.isEmpty && reading.unchecked.isEmpty)
  }

  @Test func `the answer is the same with a comment that has every signature's words`() throws {
    try expectSame(afterChanging: { path, text in
      guard let (open, close) = Self.commentDelimiters(of: path, text) else { return text }
      return "\(text)\n\(open) \(Self.comment)\(close)\n"
    })
  }

  @Test func `a long comment does not hide a misspelled key`() throws {
    let text = "mastrs: 2\nworkers: 3\n"
    for comment in ["", String(repeating: "# This line is a comment.\n", count: 400)] {
      let reading = try TestRepository([("prod.yaml", text + comment)]).read()
      #expect(reading.unchecked.contains { $0.reason.contains("correct `mastrs` to `masters`") })
    }
  }

  @Test func `the answer is the same without comments`() throws {
    try expectSame(afterChanging: { path, text in
      guard Self.commentDelimiters(of: path, text)?.open == "#" else { return text }
      // systemd has no comments at the end of a line.
      let allowsTrailing = !path.contains(".service") && !path.hasSuffix(".env")
      return text.components(separatedBy: "\n").compactMap { line in
        if line.contains(/#(!|@|cloud-config|\w+#|.*(haplan|replace:|\{%))/) { return line }
        if line.contains(/^\s*#/) { return nil }
        return allowsTrailing ? line.replacing(/^([^"'\\]*?)\s+# .*/) { $0.1 } : line
      }.joined(separator: "\n")
    })
  }

  @Test func `the answer is the same under another parent directory`() throws {
    for item in Self.cases.sampled(every: 11) {
      let moved = try TestRepository(
        item.files.map { ("srv/data/\(PathName.base(item.directory))/\($0)", $1) })
      var options = Options()
      options.paths = ["\(moved.path)/srv/data/\(PathName.base(item.directory))"]
      let reading = withExtendedLifetime(moved) { Reading.read(options) }
      #expect(
        Self.answer(reading, in: options.paths[0]) == Self.answer(item.reading, in: item.directory),
        item.comment)
    }
  }

  /// Returns how a file's language writes a comment, or `nil` if it has none or is unknown.
  private static func commentDelimiters(of path: String, _ text: String) -> (
    open: String, close: String
  )? {
    if path.hasSuffix(".md") { return ("<!--", " -->") }
    let hasComments = path.contains(
      /\.(ya?ml|tf|tfvars|ini|cfg|conf|service|sh|env)(\.j2)?$|(^|\/)(hosts|inventory)$/)
    return hasComments && !PathName.base(path).hasPrefix(".haplan") ? ("#", "") : nil
  }

  private func expectSame(afterChanging change: (_ path: String, _ text: String) -> String) throws {
    var count = 0
    // Text after a syntax error, such as an unclosed quote, need not be a comment.
    for item in Self.cases where item.reading.problems.isEmpty {
      if Sample.hasEnough(count) { break }
      let files = item.files.map { (path: $0, text: change($0, $1)) }
      guard files.map(\.text) != item.files.map(\.text) else { continue }
      count += 1
      expectSame(item, try LawCase(item.name, files))
    }
    // Few inputs have a comment to remove, so a sample may have none.
    if !Sample.isPartial { Sample.expectCases(count, atLeast: 20) }
  }

  private func expectSame(_ item: LawCase, _ other: LawCase) {
    #expect(
      Self.answer(other.reading, in: other.directory)
        == Self.answer(item.reading, in: item.directory),
      item.comment)
  }

  /// Returns the verdicts, the findings, the problems and the files that were not checked, without line numbers.
  private static func answer(_ reading: Reading, in directory: String) -> [String] {
    let report = Checking.report(of: reading, options: Options())
    let findings = report.findings.map {
      "\($0.severity) \($0.rule) \(reading.file($0.span.file)?.path ?? "")"
    }
    let lines =
      report.clusters.map(\.verdict) + findings + reading.problems.map { "problem in \($0.path)" }
      + reading.unchecked.map { "not checked: \($0.path)" }
    return lines.map { $0.replacing(directory, with: ".") }.sorted()
  }
}
