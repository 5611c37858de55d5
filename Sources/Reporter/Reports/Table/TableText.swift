internal import FaultTolerance
package import OutputSupport

/// Renders the table to fit a terminal without breaking words. `grep ^x` finds the single points of
/// failure.
package enum TableText {
  /// The report as UTF-8.
  package static func render(_ report: TableReport, on terminal: Terminal) -> [UInt8] {
    let tables = report.clusters.map { ReviewTable($0, of: report, isStored: false) }
    let headlines = tables.map {
      (
        name: $0.name,
        summary: Summary(standing: $0.summary.standing, headline: $0.summary.title)
      )
    }
    var screen = Screen(on: terminal)
    if tables.count > 1 {
      screen.add(SummaryList(headlines).lines(on: terminal, isWhole: true).filter { !$0.isEmpty })
    }
    for table in tables {
      screen.add(
        table.summary.heading(name: table.name, on: terminal)
          + (table.qualification.isEmpty ? [] : terminal.paragraph(table.qualification, rest: "  "))
      )
      for block in table.blocks + table.details { screen.add(lines(of: block, terminal)) }
    }
    return screen.bytes
  }

  static func lines(of block: ReviewTable.Block, _ terminal: Terminal) -> [String] {
    func heading(_ title: String?) -> [String] {
      title.map { ["  " + terminal.theme.paint($0.uppercased(), .strong)] } ?? []
    }
    switch block {
    case .grid(let grid): return lines(of: grid, terminal)
    case .paragraph(let text): return terminal.paragraph(text, rest: "  ")
    case .list(let items, let title):
      return heading(title) + items.flatMap { terminal.paragraph($0, first: "  - ", rest: "    ") }
    case .facts(let facts, let title):
      let lines = facts.map { LabeledLine(label: $0.label, text: $0.text) }
      return heading(title) + lines.text(indent: 4, on: terminal)
    }
  }

  private static func lines(of grid: ReviewGrid, _ terminal: Terminal) -> [String] {
    var text = TextGrid(on: terminal)
    text.add(grid.headings.map { $0.uppercased() }, .strong)
    for row in grid.rows {
      let cells = row.cells.map { cell in
        if row.isHeading { return TextGrid.Cell(cell.plainText, .faint) }
        return cell.onTerminal
      }
      let padding = grid.headings.dropFirst(cells.count).map { _ in TextGrid.Cell("") }
      text.add(cells + padding, mark: row.mark)
    }
    if text.fits { return text.lines }

    // The columns are too wide, so each row becomes a title and a labeled line per cell.
    return grid.rows.flatMap { row in
      let cells = row.cells.map(\.plainText)
      var lines = terminal.paragraph(cells[0], first: "\(row.mark ?? " ") ", rest: "  ")
      for (heading, cell) in zip(grid.headings, cells).dropFirst() {
        lines += terminal.paragraph("\(heading): \(cell)", first: "    ", rest: "      ")
      }
      return lines
    }
  }
}
