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
  package mutating func add(blocks more: [String]) { blocks += more }

  /// Adds lines with a label each, as below the headline of `check`.
  package mutating func add(labeled lines: [LabeledLine]) {
    add(lines.text(indent: 4, on: terminal))
  }

  /// Adds a sentence, and below it commands that are never wrapped.
  package mutating func add(commands: [String], after invitation: String) {
    add(
      terminal.paragraph(invitation)
        + commands.map { "  " + terminal.theme.paint(Visible.text($0), .strong) })
  }
}
