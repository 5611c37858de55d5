package import Rendering
internal import Syntax

/// Renders a comparison in each output format.
extension DesignComparison {
  /// The mark of a row that differs between the designs.
  private static let differenceMark = "*"
  private static let maxWrappedLines = 3

  /// Returns the lines for a terminal. If the designs do not fit side by side, each gets a row instead.
  package func lines(on terminal: Terminal) -> [String] {
    let wide = gridWithColumnPerDesign(on: terminal)
    let isLegible = wide.fits && wide.wrappedLineCount <= Self.maxWrappedLines
    let grids = isLegible ? [wide] : groups.flatMap { gridsWithRowPerDesign(of: $0, on: terminal) }

    return terminal.paragraph(conclusion, .strong) + [""] + grids.flatMap { $0.lines + [""] }
      + notesWithLegend.flatMap { terminal.paragraph($0, first: "", rest: "  ") }
  }

  /// The notes below the table. A single design needs no legend.
  private var notesWithLegend: [String] {
    guard names.count > 1 else { return notes }

    let shown = groups.flatMap(\.rows)
    var legend =
      shown.contains(where: \.isMarked)
      ? "Figures marked \(Self.differenceMark) differ." : "No figure differs."
    if shown.flatMap(\.cells).contains(Row.notApplicable) {
      legend += " A dash means not applicable."
    }
    return [legend] + notes
  }

  private func gridWithColumnPerDesign(on terminal: Terminal) -> TextGrid {
    let blanks = names.map { _ in "" }
    var grid = TextGrid(on: terminal)
    grid.add([""] + names, .strong)
    for (index, group) in groups.enumerated() {
      if index > 0 { grid.add([""] + blanks) }
      grid.add([group.title.uppercased()] + blanks, .strong)
      for row in group.rows {
        let cells = ([row.label ?? ""] + row.cells).map { TextGrid.Cell($0) }
        grid.add(cells, mark: row.isMarked ? Self.differenceMark : nil)
      }
    }
    return grid
  }

  /// Returns the grid of one section, or several if its figures do not fit side by side either.
  private func gridsWithRowPerDesign(of group: (title: String, rows: [Row]), on terminal: Terminal)
    -> [TextGrid]
  {
    var grid = TextGrid(on: terminal, indent: 0)
    grid.add([group.title.uppercased()] + group.rows.map(markedLabel), .strong)
    for (column, name) in names.enumerated() {
      grid.add([name] + group.rows.map { $0.cells[column] })
    }
    if grid.fits || group.rows.count == 1 { return [grid] }

    let middle = group.rows.count / 2
    return [group.rows[..<middle], group.rows[middle...]].flatMap {
      gridsWithRowPerDesign(of: (group.title, Array($0)), on: terminal)
    }
  }

  /// Returns a row's label with its mark, which follows without a space so that it never wraps alone.
  private func markedLabel(of row: Row) -> String {
    (row.label ?? "") + (row.isMarked ? Self.differenceMark : "")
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
        "<tr class=\"\(row.isMarked ? "differs" : "same")\"><th scope=\"row\">\(HTMLPage.text(markedLabel(of: row)))</th>"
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
