internal import Syntax

/// Aligned columns that fit a terminal, wrapping cells at spaces if necessary.
package struct TextGrid {
  /// The text and color of one cell.
  package struct Cell {
    let text: String
    let role: Theme.Role?

    package init(_ text: String, _ role: Theme.Role? = nil) {
      self.text = text
      self.role = role
    }
  }

  private let terminal: Terminal
  /// The indentation of every line, in columns.
  private let indent: Int
  private let hasLabels: Bool
  private var rows: [[Cell]] = []
  /// The characters that replace the indentation at the start of some rows, by row.
  private var marks: [Int: String] = [:]

  /// With `hasLabels`, the first column is never wrapped.
  package init(on terminal: Terminal, indent: Int = 2, hasLabels: Bool = false) {
    self.hasLabels = hasLabels
    self.terminal = terminal
    self.indent = indent
  }

  private static let columnGap = 2

  /// Adds a row, which must have as many cells as the first.
  package mutating func add(_ cells: [Cell], mark: String? = nil) {
    marks[rows.count] = mark
    rows.append(cells.map { Cell(terminal.shown($0.text), $0.role) })
  }

  /// Adds a row in a single color.
  package mutating func add(_ texts: [String], _ role: Theme.Role? = nil) {
    add(texts.map { Cell($0, role) })
  }

  private var columns: Range<Int> { 0..<(rows.first?.count ?? 0) }

  /// Returns the minimum width of a column, which is that of its longest word.
  private func minWidth(_ column: Int) -> Int {
    let texts = rows.map { $0[column].text }
    let words =
      hasLabels && column == 0
      ? texts : texts.flatMap { Words.keepingUnits($0.split(separator: " ")) }.map { String($0) }
    return words.map(DisplayWidth.of).max() ?? 0
  }

  private var availableWidth: Int {
    terminal.width - indent - Self.columnGap * max(0, columns.count - 1)
  }

  /// Whether it fits without breaking a word.
  package var fits: Bool { columns.map(minWidth).reduce(0, +) <= availableWidth }

  /// The number of lines that wrapped cells add.
  package var wrappedLineCount: Int { lines.count - rows.count }

  /// The column widths, narrowed wherever that adds the fewest lines.
  private var widths: [Int] {
    let texts = columns.map { column in rows.map { $0[column].text } }
    var widths = texts.map { $0.map(DisplayWidth.of).max() ?? 0 }
    let least = columns.map(minWidth)
    func height(_ column: Int, _ width: Int) -> Int {
      texts[column].reduce(0) { $0 + Terminal.wrapped($1, width).count }
    }
    var heights = columns.map { height($0, widths[$0]) }
    while widths.reduce(0, +) > availableWidth {
      let choices = columns.filter { widths[$0] > least[$0] }.map { column in
        (column: column, height: height(column, widths[column] - 1))
      }
      let best = choices.min { left, right in
        let (one, other) = (
          left.height - heights[left.column], right.height - heights[right.column]
        )
        return (one, -widths[left.column]) < (other, -widths[right.column])
      }
      guard let best else { break }
      widths[best.column] -= 1
      heights[best.column] = best.height
    }
    return widths
  }

  /// The rendered lines. Each row is as tall as its tallest cell.
  package var lines: [String] {
    let widths = widths
    return rows.enumerated().flatMap { index, row -> [String] in
      let cells = zip(row, widths).map { Terminal.wrapped($0.text, $1) }
      return (0..<(cells.map(\.count).max() ?? 0)).map { line in
        let parts = columns.map { column in
          let text = line < cells[column].count ? cells[column][line] : ""
          let blanks = String(repeating: " ", count: max(0, widths[column] - DisplayWidth.of(text)))
          return terminal.theme.paint(text, row[column].role) + blanks
        }
        let lead = Terminal.padded(line == 0 ? marks[index] ?? "" : "", indent)
        return (lead + parts.joined(separator: String(repeating: " ", count: Self.columnGap)))
          .trimmedEnd
      }
    }
  }
}
