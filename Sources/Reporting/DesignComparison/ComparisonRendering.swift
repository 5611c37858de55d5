internal import Syntax

/// Renders a comparison in each output format.
extension DesignComparison {
  /// The mark of a row that differs between the designs.
  private static let differenceMark = "*"
  private static let maxWrappedLines = 3

  /// Returns the lines for a terminal. Designs that do not fit side by side continue in another table.
  package func lines(on terminal: Terminal) -> [String] {
    var lines = terminal.paragraph(conclusion, .strong) + [""]
    var rest = names.indices
    while !rest.isEmpty {
      // Wrapped cells are hard to compare, so more than a few only keep two designs together.
      let counts = (1...rest.count).prefix { count in
        let grid = grid(rest.prefix(count), terminal)
        return grid.fits && (count <= 2 || grid.wrappedLineCount <= Self.maxWrappedLines)
      }
      var count = counts.last ?? 1
      // The last design needs a neighbor to be compared with.
      if count > 2, rest.count == count + 1 { count -= 1 }

      lines += grid(rest.prefix(count), terminal).lines + [""]
      rest = rest.dropFirst(count)
    }
    return lines + notesWithLegend.flatMap { terminal.paragraph($0, first: "", rest: "  ") }
  }

  /// The notes below the table. A single design needs no legend.
  private var notesWithLegend: [String] {
    guard names.count > 1 else { return notes }

    let shown = groups.flatMap(\.rows)
    var legend =
      shown.contains(where: \.differs)
      ? "Rows marked \(Self.differenceMark) differ." : "No row differs."
    if shown.flatMap(\.cells).contains(Row.notApplicable) {
      legend += " A dash means not applicable."
    }
    return [legend] + notes
  }

  private func grid(_ columns: Range<Int>, _ terminal: Terminal) -> TextGrid {
    let blanks = columns.map { _ in "" }
    var grid = TextGrid(on: terminal)
    grid.add([""] + names[columns], .strong)
    for (index, group) in groups.enumerated() {
      if index > 0 { grid.add([""] + blanks) }
      grid.add([group.title.uppercased()] + blanks, .strong)
      for row in group.rows {
        let cells = ([row.label ?? ""] + row.cells[columns]).map { TextGrid.Cell($0) }
        grid.add(cells, mark: row.differs ? Self.differenceMark : nil)
      }
    }
    return grid
  }

  private func markedLabel(of row: Row) -> String {
    (row.label ?? "") + (row.differs ? " \(Self.differenceMark)" : "")
  }

  /// Returns the table as Markdown, in which only the headings are bold.
  package func markdown() -> [UInt8] {
    var body: [[String]] = []
    for group in groups {
      body.append([Markdown.strong(group.title)] + names.map { _ in "" })
      body += group.rows.map { ([markedLabel(of: $0)] + $0.cells).map(Markdown.escaped) }
    }

    let table = Markdown.grid([""] + names.map(Markdown.escaped), body)
    let notes = notesWithLegend.map { "- \(Markdown.prose($0))" }
    let lines = [Markdown.prose(conclusion), ""] + table + [""] + notes
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  /// Returns the table as CSV, with the conclusion and each note in a row of its own.
  package func csv() -> [UInt8] {
    let body = allRows.map {
      [$0.group.rawValue, $0.title] + $0.values.map { $0 ?? "" } + ["\($0.differs)"]
    }
    let caveats = ([conclusion] + notes).map { ["Note", $0] + names.map { _ in "" } + [""] }
    return TableCSV.render([["group", "figure"] + names + ["differs"]] + body + caveats)
  }

  /// Returns a page with only the table.
  package func html() -> [UInt8] {
    HTMLPage.page(
      title: "\(Words.few(names)): control plane comparison", body: markup(isLinked: false))
  }

  /// Returns the heading, the table and its notes. With `isLinked`, each name links to that design's section.
  func markup(isLinked: Bool) -> String {
    let headings = names.enumerated().map { index, name in
      "<th scope=\"col\">\(isLinked ? "<a href=\"#c\(index + 1)\">\(HTMLPage.text(name))</a>" : HTMLPage.text(name))</th>"
    }
    var lines = ["<h1>Comparison of \(Words.counted(names.count, "control plane design"))</h1>"]
    lines.append("<p class=\"conclusion\">\(HTMLPage.prose(conclusion))</p>")
    lines.append(
      "<table class=\"comparison\"><thead><tr><td></td>\(headings.joined())</tr></thead>")
    for group in groups {
      lines.append(
        "<tbody><tr class=\"group\"><th colspan=\"\(names.count + 1)\" scope=\"rowgroup\">\(group.title)</th></tr>"
      )
      lines += group.rows.map { row in
        "<tr class=\"\(row.differs ? "differs" : "same")\"><th scope=\"row\">\(HTMLPage.text(markedLabel(of: row)))</th>"
          + row.cells.map { "<td>\(HTMLPage.text($0))</td>" }.joined() + "</tr>"
      }
      lines.append("</tbody>")
    }
    let notes = notesWithLegend.map { "<p>\(HTMLPage.prose($0))</p>" }
    return (lines + ["</table><div class=\"notes\">\(notes.joined())</div>"]).joined(
      separator: "\n")
  }

  /// The form of `schema table-comparison-report`.
  package static var form: JSONForm<DesignComparison> {
    .report("The output of haplan table --compare -o json.") {
      $0.key("designs", .texts, "The name of each design, or its path if names repeat.") {
        $0.names
      }
      $0.key("conclusion", .text, "The trade-off between the designs.") { $0.conclusion }
      $0.key("rows", .list(of: row), "The figures.") { $0.allRows }
      $0.key("notes", .texts, "The assumptions and unknowns behind the figures.") { $0.notes }
    }
  }

  private static var row: JSONForm<Row> {
    .object("One figure of every design.") {
      $0.key("id", .text, "A stable identifier, such as tolerance/zone.") { $0.id }
      $0.key("group", .text, "The heading of its section.") { $0.group.rawValue }
      $0.key("title", .text, "The name of the figure.") { $0.title }
      $0.key(
        "values", .list(of: JSONForm<String>.text.orNull),
        "Each design's value; null if it does not apply."
      ) { $0.values }
      $0.key("differs", .boolean, "Whether the designs differ in this figure.") { $0.differs }
    }
  }
}
