import ChangeGate
import CheckPipeline
import Diagrams
import OutputSupport
import Reports
import Syntax
import SystemCalls

/// A file with tables in it, as `table --check` and `table --update` handle it. Differences are
/// reported on standard error.
struct TableDocument {
  private let path: String
  private let text: String
  private let kind: TableFileKind
  private var report: TableReport
  private let findings: () -> CheckReport
  private let options: Options

  init(
    at path: String, _ report: TableReport, _ options: Options,
    findings: @escaping () -> CheckReport
  ) throws {
    self.path = path
    text = try Output.document(at: path)
    kind = TableFileKind(of: text)
    self.report = report
    self.findings = findings
    self.options = options
    if TableCheck.hasDetails(text) || kind == .report {
      self.report.isDetailed = true
    }
  }

  /// Returns whether everything that the tables state still holds.
  func factsAreCurrent() -> Bool {
    let areAllMatched = reportUnmatchedTables()
    return reportDifferences(staleFacts()) && areAllMatched
  }

  /// Returns whether the file contains the current output byte for byte. `expected` overrides the
  /// format detected from the file. Tables in another layout are compared by their facts instead.
  func matchesExactly(_ expected: [UInt8]?) -> Bool {
    guard TableCheck.hasOtherLayout(text) else {
      let output = expected ?? regenerated ?? TableMarkdown.render(report)
      let isIn = text.hasSubstring(String(decoding: output, as: UTF8.self))
      let isCurrent = isIn || (expected == nil && hasCurrentEmbeddedTables)
      return reportDifferences(isCurrent ? [] : ["the text differs from the current output"])
    }

    let areAllMatched = reportUnmatchedTables()
    var stale = staleFacts()
    if stale.isEmpty, kind == .json {
      stale = TableCheck.changedFigures(inReport: text, report)
    }
    if stale.isEmpty {
      Output.notice("\(path) has another release's layout, so only its facts were compared")
      Output.notice("to switch to the current layout, run: \(updateCommand)")
    }
    return reportDifferences(stale) && areAllMatched
  }

  /// Whether an update would change nothing in a user's document, which may have text between its tables.
  private var hasCurrentEmbeddedTables: Bool {
    guard kind == .document, let update = try? TableUpdate(of: text, at: path, with: report) else {
      return false
    }
    return update.changes.isEmpty
  }

  /// Rewrites the tables of the run's clusters, and returns whether they are now up to date.
  func update() throws -> Bool {
    let (updated, changes) = try updatedText()
    if updated != text {
      try write(updated)
      for change in changes { Output.notice("\(path): \(change)") }
    }

    for table in TableCheck.unmatchedTables(in: updated, report) {
      Output.notice(
        "\(path): kept the table of \(table.title), which is not among the inputs; "
          + removalHelp(forTableAt: table.location))
    }

    let remaining = TableCheck.differences(in: updated, report).stale
    for difference in remaining { Output.notice("\(path): \(difference)") }
    return remaining.isEmpty
  }

  private func updatedText() throws(Refusal) -> (text: String, changes: [String]) {
    if kind == .extendedReport {
      throw Refusal(
        "\(path) was not changed, because it would lose its comparison or its added text; "
          + "to replace it, run `haplan report` again")
    }
    guard let bytes = regenerated else {
      let update = try TableUpdate(of: text, at: path, with: report)
      return (update.text, update.changes)
    }

    let missing = TableCheck.unmatchedTables(in: text, report).map(\.title)
    guard missing.isEmpty else {
      throw Refusal(
        "\(path) was not changed, because it would lose \(Words.few(missing)); pass the files of "
          + "every cluster, or \(removalHelp(forTableAt: nil))")
    }

    let byteOrderMark = text.prefix { $0 == TableCheck.byteOrderMark }
    return (byteOrderMark + String(decoding: bytes, as: UTF8.self), ["regenerated the report"])
  }

  private func write(_ updated: String) throws {
    if let reason = System.reasonNotToWrite(System.realPath(path) ?? path) {
      throw Refusal("\(path) \(reason)")
    }
    if let bytes = try? System.read(path, limit: SyntaxLimits.fileBytes),
      String(validating: bytes, as: UTF8.self) == nil
    {
      throw Refusal("\(path) is not UTF-8; convert it first")
    }
    try Output.deliver(Array(updated.utf8), to: path, from: Array(text.utf8))
  }

  /// Says how to remove a table. Without a `location`, the whole file has to be written again.
  private func removalHelp(forTableAt location: String?) -> String {
    if let location { return "if the cluster is gone, delete \(location)" }

    let words =
      switch kind {
      case .report, .extendedReport: ["report"]
      case .json: ["table", "-o", "json"]
      case .page, .document: ["table", "-o", "html"]
      }
    let command = options.reviewCommand(words + ["--output-file", path])
    return "if the cluster is gone, run `\(command.text)`"
  }

  /// Names the tables that cannot be checked, and returns whether there are none.
  private func reportUnmatchedTables() -> Bool {
    let tables = TableCheck.unmatchedTables(in: text, report)
    for table in tables {
      Output.notice(
        "\(path): \(table.title) is not among the inputs; pass its files too, or "
          + removalHelp(forTableAt: table.location))
    }
    return tables.isEmpty
  }

  /// The current version of a file that haplan wrote in full, or `nil` for a user's own document.
  private var regenerated: [UInt8]? {
    switch kind {
    case .document, .extendedReport: nil
    case .json: TableJSON.form(report.files).render(report)
    case .page: TableHTML.render(report)
    case .report:
      ReportHTML.render(
        report, findings(),
        arguments: text.hasSubstring("<script") ? options.whatIfArguments : nil)
    }
  }

  private var updateCommand: String {
    options.reviewCommand(["table", "--update", path]).text
  }

  private func staleFacts() -> [String] {
    let found = TableCheck.differences(in: text, report)
    for news in found.news { Output.notice("\(path) does not yet include: \(news)") }
    return found.stale
  }

  private func reportDifferences(_ differences: [String]) -> Bool {
    for difference in differences { Output.notice("\(path) is stale: \(difference)") }
    if !differences.isEmpty {
      Output.notice("to update it, run: \(updateCommand)")
    }
    return differences.isEmpty
  }
}
