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
    func add(_ facts: [ReviewFacts.Fact], title: String? = nil) {
      var grid = TextGrid(on: terminal, hasLabels: true)
      for fact in facts { grid.add([fact.label, fact.text]) }
      if !facts.isEmpty { parts.append((title.map { [heading($0, terminal)] } ?? []) + grid.lines) }
    }
    if let ground = table.ground { add("\(ground.capitalizedFirst):") }
    if let components = table.components { parts.append(Self.components(components, terminal)) }
    add(table.facts)
    if let detail = table.detail { add(detail) }
    if !table.scenarios.groups.isEmpty {
      parts.append(ScenarioText(table.scenarios, terminal).lines)
    }
    if !table.scenarios.footnotes.isEmpty {
      parts.append(
        table.scenarios.footnotes.flatMap { note in
          terminal.paragraph(note, first: "  ", rest: note.first?.isLetter == true ? "  " : "    ")
        })
    }
    add(table.availability, title: "AVAILABILITY")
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

  private static func components(_ table: ComponentTable, _ terminal: Terminal) -> [String] {
    var grid = TextGrid(on: terminal)
    grid.add(ComponentTable.headings.map { $0.uppercased() }, .strong)
    for row in table.rows {
      grid.add(
        row.cells.enumerated().map {
          row.isFatal && $0 == 3 ? .init($1.uppercased(), .error) : .init($1)
        })
    }
    let narrow = table.rows.flatMap { row in
      let cells = zip(ComponentTable.headings, row.cells).dropFirst().map {
        "\($0.lowercased()) \($1)"
      }
      return terminal.paragraph(
        "\(row.cells[0]): \(cells.joined(separator: ", "))", first: "  ", rest: "    ")
    }
    return (grid.fits ? grid.lines : narrow)
      + terminal.paragraph(table.totals.joined(separator: " "), first: "  ", rest: "  ")
  }
}
