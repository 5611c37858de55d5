/// What text is written on.
package struct Terminal: Sendable {
  /// Columns.
  package var width: Int
  package var theme: Theme
  /// Whether it shows nothing but ASCII.
  package var isASCII: Bool

  /// Where nothing is known of it: what every terminal has at least.
  package static let usualWidth = 80
  /// Narrower than this nothing can be laid out.
  private static let leastWidth = 40
  /// Prose is no wider than this, however wide the terminal is.
  private static let mostOfProse = 100

  package init(width: Int = usualWidth, theme: Theme = .plain, isASCII: Bool = false) {
    self.width = max(width, Self.leastWidth)
    self.theme = theme
    self.isASCII = isASCII
  }

  /// The text with signs that it can show, and nothing that it would obey.
  package func shown(_ text: String) -> String {
    guard isASCII, text.utf8.contains(where: { $0 >= 0x80 }) else { return Visible.text(text) }
    return Visible.text(text.escaped { Self.plain[$0] })
  }

  /// haplan's own signs.
  private static let plain: [Unicode.Scalar: String] = [
    "¹": "(1)", "²": "(2)", "³": "(3)", "⁴": "(4)", "–": "-", "≤": "at most", "→": "->", "…": "...",
  ]

  /// A paragraph that breaks at words. Each line begins with `rest`, the first one with `first`,
  /// which is as wide and keeps its own colour.
  package func paragraph(
    _ text: String, first: String? = nil, rest: String = "", _ role: Theme.Role? = nil
  ) -> [String] {
    let room = min(width, Self.mostOfProse) - DisplayWidth.of(rest)
    return Self.wrapped(shown(text), room).enumerated().map { index, line in
      (index == 0 ? first ?? rest : rest) + theme.paint(line, role)
    }
  }

  /// Returns `text` wrapped like a paragraph, but to the full width of the terminal.
  package func fitted(
    _ text: String, first: String, rest: String, _ role: Theme.Role? = nil
  ) -> [String] {
    Self.wrapped(shown(text), width - DisplayWidth.of(rest)).enumerated().map { index, line in
      (index == 0 ? first : rest) + theme.paint(line, role)
    }
  }

  /// Returns at least one line, each of at most `room` columns unless a word is longer. The first
  /// line has `firstLine` columns, if that is given.
  package static func wrapped(_ text: String, _ room: Int, firstLine: Int? = nil) -> [String] {
    var lines: [String] = []
    var line = ""
    var width = 0
    for word in words(of: text, room: room) {
      let more = DisplayWidth.of(String(word))
      if width > 0, width + 1 + more > (lines.isEmpty ? firstLine ?? room : room) {
        lines.append(line)
        (line, width) = ("", 0)
      }
      line += width > 0 ? " \(word)" : String(word)
      width += more + (width > 0 ? 1 : 0)
    }
    return lines + [line]
  }

  /// Splits text at spaces, but keeps a command in backticks whole if it fits on a line.
  private static func words(of text: String, room: Int) -> [Substring] {
    let words = text.split(separator: " ")
    guard text.utf8.contains(UInt8(ascii: "`")) else { return words }
    var groups: [[Substring]] = []
    var isInCode = false
    for word in words {
      if isInCode { groups[groups.count - 1].append(word) } else { groups.append([word]) }
      if !word.utf8.count(where: { $0 == UInt8(ascii: "`") }).isMultiple(of: 2) {
        isInCode.toggle()
      }
    }
    return groups.flatMap { group in
      let whole = group.joined(separator: " ")
      return DisplayWidth.of(whole) <= room ? [whole[...]] : group
    }
  }

  /// The text with blanks up to a width.
  package static func padded(_ text: String, _ width: Int) -> String {
    text + String(repeating: " ", count: max(0, width - DisplayWidth.of(text)))
  }
}
