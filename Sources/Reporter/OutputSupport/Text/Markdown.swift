internal import Syntax

/// Writes Markdown that GitHub and GitLab render alike.
package enum Markdown {
  /// Escapes a sentence but keeps its code spans.
  package static func prose(_ text: String) -> String {
    text.withCodeSpans(plain: escaped) { "`\(Visible.text($0))`" }
  }

  /// Returns Markdown in bold.
  package static func strong(_ text: String) -> String { "**\(text)**" }

  /// Returns the lines of a table. The cells must be escaped.
  package static func grid(_ header: [String], _ rows: [[String]]) -> [String] {
    func line(_ cells: [String]) -> String { "| \(cells.joined(separator: " | ")) |" }
    return [line(header), "|\(String(repeating: "---|", count: header.count))"] + rows.map(line)
  }

  /// Escapes all Markdown syntax. It works on scalars, because a `|` followed by a combining mark
  /// still ends a cell.
  package static func escaped(_ text: String) -> String {
    Visible.text(text).escaped { markupScalars.contains($0) ? "\\\($0)" : nil }
  }

  private static let markupScalars = Set("\\`*_{}[]<>|#~&".unicodeScalars)
}

extension String {
  /// Renders the text between pairs of backticks with `code`, and the rest with `plain`.
  package func withCodeSpans(plain: (String) -> String, code: (String) -> String) -> String {
    let parts = unicodeScalars.split(separator: "`", omittingEmptySubsequences: false)
      .map { String($0) }
    let areBackticksPaired = !parts.count.isMultiple(of: 2)
    guard areBackticksPaired, !hasSubstring("``") else { return plain(self) }

    // The parts alternate between plain text and code.
    return parts.enumerated().map { index, part in
      index.isMultiple(of: 2) ? plain(part) : code(part)
    }.joined()
  }
}
