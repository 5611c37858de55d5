internal import FaultTolerance

/// Renders the table to fit a terminal without breaking words. `grep ^x` finds the single points of
/// failure.
package enum TableText {
  /// The report as UTF-8.
  package static func render(_ report: TableReport, on terminal: Terminal) -> [UInt8] {
    let tables = report.clusters.map { ReviewTable($0) }
    var blocks = tables.map { block($0, terminal) }
    if tables.count > 1 {
      let headlines = tables.map {
        (
          name: $0.name,
          summary: Summary(standing: $0.summary.standing, headline: $0.summary.headline)
        )
      }
      blocks.insert(
        SummaryList(headlines).lines(on: terminal, isWhole: true).filter { !$0.isEmpty }, at: 0)
    }
    return Array(
      blocks.map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n").utf8)
  }

  private static func block(_ table: ReviewTable, _ terminal: Terminal) -> [String] {
    let block = table.summary.text(name: table.name, on: terminal)
    var parts = [block]
    if !table.requirements.isEmpty {
      // The requirements come first, between the headline and its labeled lines.
      let bare = Summary(standing: table.summary.standing, headline: table.summary.headline)
      let headline = bare.text(name: table.name, on: terminal)
      let rest = Array(block.dropFirst(headline.count))
      parts = [headline, requirements(table.requirements, terminal), rest].filter { !$0.isEmpty }
    }
    func add(_ text: String) { parts.append(terminal.paragraph(text, rest: "  ")) }
    if let detail = table.detail { add(detail) }
    if let ground = table.ground { add("\(ground.capitalizedFirst):") }
    if !table.scenarios.groups.isEmpty {
      parts.append(ScenarioText(table.scenarios, terminal).lines)
    }
    if !table.scenarios.footnotes.isEmpty {
      parts.append(
        table.scenarios.footnotes.flatMap { note in
          terminal.paragraph(note, first: "  ", rest: note.first?.isLetter == true ? "  " : "    ")
        })
    }
    if let tolerances = table.tolerances { parts.append(Self.tolerances(tolerances, terminal)) }
    var facts = TextGrid(on: terminal)
    for fact in table.facts { facts.add([fact.label, fact.text]) }
    parts.append([heading("TOPOLOGY", terminal)] + facts.lines)
    if !table.conditions.isEmpty {
      parts.append(
        [heading(ReviewTable.conditionsTitle.uppercased(), terminal)]
          + table.conditions.flatMap { terminal.paragraph($0, first: "  - ", rest: "    ") })
    }
    return Array(parts.joined(separator: [""]))
  }

  private static func requirements(
    _ results: [RequirementResult], _ terminal: Terminal
  ) -> [String] {
    var grid = TextGrid(on: terminal)
    for result in results {
      let status: TextGrid.Cell =
        switch result.status {
        case .met: .init(result.status.word)
        case .notMet: .init(result.status.word, .error)
        case .notProven: .init(result.status.word, .warning)
        }
      grid.add([status, .init(result.line)])
    }
    return [heading("REQUIREMENTS", terminal)] + grid.lines
  }

  private static func heading(_ text: String, _ terminal: Terminal) -> String {
    "  " + terminal.theme.paint(text, .strong)
  }

  /// Returns the tolerance table, split into one block per column if it is too wide.
  private static func tolerances(_ tolerances: ToleranceTable, _ terminal: Terminal) -> [String] {
    func grid(_ columns: [ToleranceTable.Column]) -> TextGrid {
      var grid = TextGrid(on: terminal)
      grid.add(["FAILURES TOLERATED"] + columns.map(\.title), .strong)
      for (index, title) in tolerances.rows.enumerated() {
        grid.add([.init(title)] + columns.map { cell($0.cells[index]) })
      }
      grid.add([.init(ToleranceTable.weakest)] + columns.map { cell($0.weakest) })
      return grid
    }
    let whole = grid(tolerances.columns)
    if whole.fits { return whole.lines }
    return Array(tolerances.columns.map { grid([$0]).lines }.joined(separator: [""]))
  }

  /// Returns a cell that is highlighted if it is fatal.
  private static func cell(_ cell: ToleranceTable.Cell) -> TextGrid.Cell {
    cell.isFatal ? .init(cell.text == "none" ? "NONE" : cell.text, .error) : .init(cell.text)
  }
}
