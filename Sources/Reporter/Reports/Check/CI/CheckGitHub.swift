package import OutputSupport
internal import Rules
internal import Syntax

/// Renders a check report as GitHub Actions annotations.
package enum CheckGitHub {
  /// The number of annotations per severity that GitHub shows for a step. It drops the rest
  /// (actions/toolkit, docs/problem-matchers.md, "Limitations").
  static let maxAnnotationsPerSeverity = 10

  /// Returns errors, then warnings and notes. Findings over GitHub's limit follow as plain log
  /// lines.
  package static func render(_ report: CheckReport, root: SourceRoot) -> [UInt8] {
    var lines: [String] = []
    var hidden: [String] = []
    let all = report.entries
    for severity in [Severity.error, .warning, .note] {
      let entries = all.filter { $0.severity == severity }
      // A pull request shows an annotation next to a changed line, which may be any of the causes.
      var room = max(0, maxAnnotationsPerSeverity - entries.count)
      for entry in entries.prefix(maxAnnotationsPerSeverity) {
        let causes = entry.causes.uniqued { "\($0.file):\(report.files.start(of: $0).line)" }
        let spans: [Span?] = causes.isEmpty ? [entry.span] : Array(causes.prefix(1 + room))
        room -= spans.count - 1
        lines += spans.map { command(entry, at: $0, report.files, root) }
      }
      hidden += entries.dropFirst(maxAnnotationsPerSeverity).map(\.line)
    }
    if !hidden.isEmpty {
      lines.append("\(hidden.count) more findings exceed GitHub's limit on annotations:")
      lines += hidden
    }
    return lines.reduce(into: []) { $0 += Array(($1 + "\n").utf8) }
  }

  private static func command(
    _ entry: CheckEntry, at span: Span?, _ files: FileTexts, _ root: SourceRoot
  ) -> String {
    let kind = entry.severity == .note ? "notice" : entry.severity.rawValue
    let path = span.flatMap { files.file($0.file)?.path } ?? entry.path
    let positionProperties = span.map { Self.positionProperties(of: $0, files) } ?? []
    let properties =
      ["file=\(escapedProperty(root.relative(path) ?? path))"]
      + positionProperties.map { "\($0)=\($1)" } + ["title=\(escapedProperty(entry.rule))"]
    let message = entry.message + (entry.help.map { "\n\($0)" } ?? "")
    return "::\(kind) \(properties.joined(separator: ","))::\(escapedMessage(message))"
  }

  /// Returns the position properties. GitHub accepts columns only for a single-line range.
  private static func positionProperties(of span: Span, _ files: FileTexts) -> [(String, Int)] {
    let (start, end) = (files.start(of: span), files.end(of: span))
    let lines = [("line", start.line), ("endLine", end.line)]
    return start.line == end.line
      ? lines + [("col", start.column), ("endColumn", end.column)] : lines
  }

  /// Escapes a message like actions/toolkit, packages/core/src/command.ts.
  private static func escapedMessage(_ text: String) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false)
      .map { Visible.text(String($0).escaped { $0 == "%" ? "%25" : nil }) }.joined(separator: "%0A")
  }

  private static func escapedProperty(_ text: String) -> String {
    Visible.text(text).escaped { ["%": "%25", ":": "%3A", ",": "%2C"][$0] }
  }
}
