import CheckPipeline
import ClusterModel
import Fixing
import Foundation
import InputLoading
import OutputSupport
import Reports
import Rules
import Syntax
import TestSupport

/// A temporary directory in which one file is fixed.
struct FixSandbox {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  /// The result of fixing a file.
  struct Outcome {
    /// Whether the rule reported a finding before the fix.
    let isFound: Bool
    /// The fixed text, or `nil` if no fix was applied.
    let text: String?
    /// The rule's remaining findings, and whether a second run changes anything.
    var isFoundAgain = false
    var isStable = true
    /// The reasons why fixes were skipped.
    var reasons: [String] = []
  }

  /// Writes `files`, keyed by path, and returns the report of `check`.
  func check(_ files: [String: String]) throws -> CheckReport {
    for (path, text) in files { try directory.write("input/\(path)", text) }
    var options = Options()
    options.paths = [directory.file("input").path]
    return Checking.report(of: Reading.read(options), options: options)
  }

  /// Applies one rule's fixes. If the rule only makes a suggestion, applies its edits directly.
  func applyFix(_ file: MutatedFile) throws -> Outcome {
    for (path, text) in file.beside { try directory.write(path, text) }
    try directory.write(file.place, file.before)
    // A scan does not edit a lone page of documentation, so it is passed by name.
    let path =
      file.place.hasSuffix(".md") && file.beside.isEmpty
      ? directory.file(file.place).path : directory.url.path
    let first = try runFixes(file.rule, file.safety, in: path)
    let isFound = first.isFound
    guard let after = first.text else {
      return Outcome(isFound: isFound, text: nil, reasons: first.reasons)
    }
    try directory.write(file.place, after)
    let second = try runFixes(file.rule, file.safety, in: path)
    return Outcome(
      isFound: isFound, text: after, isFoundAgain: second.isFound,
      isStable: second.text == nil, reasons: first.reasons)
  }

  private func runFixes(
    _ rule: String, _ safety: Fix.Safety, in path: String
  ) throws -> (isFound: Bool, text: String?, reasons: [String]) {
    var options = Options()
    options.paths = [path]
    options.profile = .prod
    options.selected = [rule]
    let list = InputGatherer.gather(options.paths)
    let before = Checking.report(of: Reading.read(list, options: options), options: options)
    let isFound = before.findings.contains { $0.rule == rule }
    if safety == .suggestion { return (isFound, suggestion(before), []) }
    let way = Fixer.Action.fix(unsafe: safety == .unsafe)
    let result = Fixer.fix(list, options: options, way: way) { _ in nil }
    let text = result.changes.first.map { String(decoding: $0.after, as: UTF8.self) }
    return (isFound, text, result.skipped.compactMap(\.obstacle?.text))
  }

  private func suggestion(_ report: CheckReport) -> String? {
    guard let finding = report.findings.first, let fix = finding.fixes.first, !fix.edits.isEmpty,
      var bytes = report.files.file(finding.span.file)?.bytes
    else { return nil }
    for edit in fix.edits.reversed() {
      bytes.replaceSubrange(edit.span.range, with: edit.replacement.utf8)
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
