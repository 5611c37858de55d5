internal import Rules
internal import Syntax

/// Annotations as GitHub's runner takes them from a step's log.
package enum CheckGitHub {
  /// Annotations of one kind that GitHub shows of a step; the rest it drops
  /// (actions/toolkit, docs/problem-matchers.md, "Limitations").
  static let mostOfAKind = 10

  /// The report as UTF-8: errors first, then warnings and notes. What GitHub would not show stands
  /// in the log as plain lines behind them.
  package static func render(_ report: CheckReport, root: SourceRoot) -> [UInt8] {
    var lines: [String] = []
    var hidden: [String] = []
    let all = report.entries
    for severity in [Severity.error, .warning, .note] {
      let entries = all.filter { $0.severity == severity }
      lines += entries.prefix(mostOfAKind).map { command($0, report.files, root) }
      hidden += entries.dropFirst(mostOfAKind).map(\.line)
    }
    if !hidden.isEmpty {
      lines.append("\(hidden.count) more findings exceed GitHub's limit on annotations:")
      lines += hidden
    }
    return lines.reduce(into: []) { $0 += Array(($1 + "\n").utf8) }
  }

  private static func command(
    _ entry: CheckEntry, _ files: FileTexts, _ root: SourceRoot
  ) -> String {
    let kind = entry.severity == .note ? "notice" : entry.severity.rawValue
    let place = entry.span.map { Self.place(of: $0, files) } ?? []
    let properties =
      ["file=\(property(root.relative(entry.path) ?? entry.path))"]
      + place.map { "\($0)=\($1)" } + ["title=\(property(entry.rule))"]
    let message = entry.message + (entry.help.map { "\n\($0)" } ?? "")
    return "::\(kind) \(properties.joined(separator: ","))::\(data(message))"
  }

  /// Columns count only within one line.
  private static func place(of span: Span, _ files: FileTexts) -> [(String, Int)] {
    let (start, end) = (files.start(of: span), files.end(of: span))
    let lines = [("line", start.line), ("endLine", end.line)]
    return start.line == end.line
      ? lines + [("col", start.column), ("endColumn", end.column)] : lines
  }

  /// As actions/toolkit, packages/core/src/command.ts has it.
  private static func data(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false)
      .map { Visible.text(String($0).escaped { $0 == "%" ? "%25" : nil }) }.joined(separator: "%0A")
  }

  private static func property(_ text: String) -> String {
    Visible.text(text).escaped { ["%": "%25", ":": "%3A", ",": "%2C"][$0] }
  }
}
