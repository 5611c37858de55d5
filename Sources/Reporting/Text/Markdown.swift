internal import Syntax

/// Writes Markdown that GitHub and GitLab render alike.
package enum Markdown {
  /// Escapes a sentence but keeps its code spans.
  package static func prose(_ text: String) -> String {
    text.withCodeSpans(plain: escaped) { "`\(Visible.text($0))`" }
  }

  static func strong(_ text: String) -> String { "**\(text)**" }

  static func grid(_ header: [String], _ rows: [[String]]) -> [String] {
    func line(_ cells: [String]) -> String { "| \(cells.joined(separator: " | ")) |" }
    return [line(header), "|\(String(repeating: "---|", count: header.count))"] + rows.map(line)
  }

  /// Escapes all Markdown syntax. It works on scalars, because a `|` followed by a combining mark
  /// still ends a cell.
  static func escaped(_ text: String) -> String {
    Visible.text(text).escaped { markupScalars.contains($0) ? "\\\($0)" : nil }
  }

  private static let markupScalars = Set("\\`*_{}[]<>|#~&".unicodeScalars)
}
