internal import Syntax

/// The layout that the commands share: a headline, a table, labeled lines and a command to run, with a
/// blank line between them.
package struct Screen {
  private let terminal: Terminal
  private var blocks: [String] = []

  package init(on terminal: Terminal) { self.terminal = terminal }

  /// The screen as UTF-8.
  package var bytes: [UInt8] { Array(blocks.joined(separator: "\n").utf8) }

  /// Adds a block, unless it has no lines.
  package mutating func add(_ lines: [String]) {
    if !lines.isEmpty { blocks.append(lines.joined(separator: "\n") + "\n") }
  }

  /// Adds blocks that each end with a line break.
  mutating func add(blocks more: [String]) { blocks += more }

  /// Adds lines with a label each, as below the headline of `check`.
  package mutating func add(labeled lines: [Summary.Line]) {
    add(lines.text(indent: 4, on: terminal))
  }

  /// Adds a sentence, and below it commands that are never wrapped.
  package mutating func add(commands: [String], after invitation: String) {
    add(
      terminal.paragraph(invitation)
        + commands.map { "  " + terminal.theme.paint(Visible.text($0), .strong) })
  }
}

extension [Summary.Line] {
  /// Creates one line with this label for each text that is not `nil`.
  package init(_ label: String, _ texts: [String?]) {
    self = texts.compactMap(\.self).map { Summary.Line(label: label, text: $0) }
  }

  /// The lines for a layout in two columns. Of several with one label, only the first shows it.
  var withoutRepeatedLabels: Self {
    indices.map { index in
      let isRepeated = index > 0 && self[index - 1].label == self[index].label
      return isRepeated ? Summary.Line(label: "", text: self[index].text) : self[index]
    }
  }

  /// Returns the lines in two columns.
  func text(indent width: Int, on terminal: Terminal) -> [String] {
    let indent = Terminal.padded("", width)
    let labelWidth = (map(\.label.count).max() ?? 0) + 2
    return zip(self, withoutRepeatedLabels).flatMap { line, shown in
      // In a list, a hanging indent shows where each item starts.
      let isInList = count(where: { $0.label == line.label }) > 1
      return terminal.fitted(
        line.text, first: indent + Terminal.padded(shown.label, labelWidth),
        rest: indent + Terminal.padded("", labelWidth + (isInList ? 2 : 0)))
    }
  }
}
