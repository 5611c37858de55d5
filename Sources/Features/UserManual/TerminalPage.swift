/// Renders a generated page of the manual for a terminal of 80 columns.
enum TerminalPage {
  /// Returns the page without markup. It handles only the Markdown that `Manual` writes.
  static func text(fromMarkdown markdown: String) -> String {
    let blocks = markdown.split(separator: "```").enumerated().flatMap { index, part in
      // Every second part is code, whose first line names its language.
      index.isMultiple(of: 2)
        ? part.split(separator: "\n\n").compactMap(block)
        : [String(part.drop { $0 != "\n" }.dropFirst().dropLast())]
    }
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private static func block(_ markdown: Substring) -> String? {
    let text = removingLinks(from: markdown)
    let lines = text.split(separator: "\n")
    switch lines.first?.first {
    case nil: return nil
    case "#":
      let title = lines[0].drop { $0 == "#" || $0 == " " }.filter { $0 != "`" }
      return title + "\n" + String(repeating: "-", count: title.count)
    case "-": return lines.map { item(String($0.dropFirst(2))) }.joined(separator: "\n")
    case "|":
      let rows = lines.dropFirst(2).map { String($0.dropFirst(2).dropLast(2)) }
      return rows.map { item($0.replacing(" | ", with: ": ")) }.joined(separator: "\n")
    default: return Explanation.wrap(text)
    }
  }

  /// Returns a list item with a hanging indent.
  static func item(_ text: String) -> String {
    String(Explanation.indent(Explanation.wrap(text, width: 74), by: 6).dropFirst(4))
  }

  private static func removingLinks(from markdown: Substring) -> String {
    let parts = markdown.split(separator: "](")
    return parts.dropFirst().reduce(into: String(parts.first ?? "")) { text, part in
      if let bracket = text.lastIndex(of: "[") { text.remove(at: bracket) }
      text += part.drop { $0 != ")" }.dropFirst()
    }
  }
}
