internal import Syntax

/// The width, colors and character set of the output device.
package struct Terminal: Sendable {
  /// The width in columns.
  package var width: Int
  /// Whether the width comes from the device or the user, rather than being the default.
  package let isWidthKnown: Bool
  package var theme: Theme
  /// Whether output is restricted to ASCII.
  package var isASCII: Bool

  /// The width assumed when the real one is unknown.
  package static let defaultWidth = 80
  /// The narrowest width that the layouts support.
  private static let minWidth = 40
  /// The maximum width of prose, however wide the terminal is.
  private static let maxProseWidth = 100

  package init(width: Int? = nil, theme: Theme = .plain, isASCII: Bool = false) {
    self.width = max(width ?? Self.defaultWidth, Self.minWidth)
    isWidthKnown = width != nil
    self.theme = theme
    self.isASCII = isASCII
  }

  /// Returns the text with control characters escaped and, in ASCII mode, symbols replaced.
  package func shown(_ text: String) -> String {
    guard isASCII, text.utf8.contains(where: { $0 >= 0x80 }) else { return Visible.text(text) }
    return Visible.text(text.escaped { Self.plain[$0] })
  }

  /// ASCII replacements for the symbols that haplan prints.
  private static let plain: [Unicode.Scalar: String] = [
    "¹": "(1)", "²": "(2)", "³": "(3)", "⁴": "(4)", "⁵": "(5)", "⁶": "(6)", "⁷": "(7)",
    "⁸": "(8)", "⁹": "(9)", "–": "-", "≤": "at most", "→": "->", "…": "...",
  ]

  /// Wraps text at spaces. The first line is prefixed with `first` and the others with `rest`. The
  /// prefixes must be equally wide, and `role` does not color them.
  package func paragraph(
    _ text: String, first: String? = nil, rest: String = "", _ role: Theme.Role? = nil
  ) -> [String] {
    var prose = self
    prose.width = min(width, Self.maxProseWidth)
    return prose.fitted(text, first: first ?? rest, rest: rest, role)
  }

  /// Returns `text` wrapped like a paragraph, but to the full width of the terminal.
  package func fitted(
    _ text: String, first: String, rest: String, _ role: Theme.Role? = nil
  ) -> [String] {
    Self.wrapped(shown(text), width - DisplayWidth.of(rest)).enumerated().map { index, line in
      (index == 0 ? first : rest) + theme.paint(line, role)
    }
  }

  /// Returns `label: text`, wrapped with a hanging indent.
  package func labeled(
    _ label: String, _ labelRole: Theme.Role?, _ text: String, _ textRole: Theme.Role? = nil,
    indent: Int
  ) -> [String] {
    let shown = Visible.text(text)
    let room = width - DisplayWidth.of(label) - 2
    // Wrapping collapses runs of spaces, which a message may be quoting.
    let lines =
      DisplayWidth.of(shown) <= room
      ? [shown] : Self.wrapped(shown, width - indent, firstLine: room)
    return lines.enumerated().map { index, line in
      let lead = index == 0 ? "\(theme.paint(label, labelRole)): " : Self.padded("", indent)
      return lead + theme.paint(line, textRole)
    }
  }

  /// Returns at least one line, each of at most `availableWidth` columns unless a word is longer. The first
  /// line has `firstLine` columns, if that is given.
  package static func wrapped(_ text: String, _ availableWidth: Int, firstLine: Int? = nil)
    -> [String]
  {
    var lines: [String] = []
    var line = ""
    var width = 0
    for word in words(of: text, availableWidth: availableWidth) {
      let more = DisplayWidth.of(String(word))
      if width > 0,
        width + 1 + more > (lines.isEmpty ? firstLine ?? availableWidth : availableWidth)
      {
        lines.append(line)
        (line, width) = ("", 0)
      }
      line += width > 0 ? " \(word)" : String(word)
      width += more + (width > 0 ? 1 : 0)
    }
    return lines + [line]
  }

  /// Splits text at spaces, but keeps a number with its unit, and text in backticks whole if it fits on a line.
  /// A command to run is always kept whole, because a line break would be pasted with it.
  private static func words(of text: String, availableWidth: Int) -> [Substring] {
    let words = Words.keepingUnits(text.split(separator: " "))
    guard text.utf8.contains(UInt8(ascii: "`")) else { return words }
    var groups: [[Substring]] = []
    var isInCode = false
    for word in words {
      if isInCode { groups[groups.count - 1].append(word) } else { groups.append([word]) }
      if !word.utf8.count(where: { $0 == UInt8(ascii: "`") }).isMultiple(of: 2) {
        isInCode.toggle()
      }
    }
    return zip([[]] + groups, groups).flatMap { previous, group in
      let whole = group.joined(separator: " ")
      return previous == ["run"] || DisplayWidth.of(whole) <= availableWidth ? [whole[...]] : group
    }
  }

  /// Returns the text padded with trailing spaces to `width` columns.
  package static func padded(_ text: String, _ width: Int) -> String {
    text + String(repeating: " ", count: max(0, width - DisplayWidth.of(text)))
  }
}
