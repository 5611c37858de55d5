package import OutputSupport
internal import Syntax

/// Renders a comparison in each output format.
extension DesignComparison {
  /// The most lines that wrapped cells may add to each row of a grid, on average, before it is hard to read.
  private static let maxWrappedLinesPerRow = 1
  private static let maxDesignsInTallGrid = 4

  /// Returns the lines for a terminal. If the designs do not fit side by side, each gets a row instead.
  package func lines(on terminal: Terminal) -> [String] {
    let notes = notes(isDetailed: isDetailed).flatMap {
      terminal.paragraph($0, first: "", rest: "  ")
    }
    let blocks =
      [terminal.paragraph(conclusion, .strong)] + grids(on: terminal).map(\.lines) + [notes]
    return Array(blocks.filter { !$0.isEmpty }.joined(separator: [""]))
  }

  private func grids(on terminal: Terminal) -> [TextGrid] {
    let rows = tableRows
    let sideBySide = [true, false].lazy.map { keepsLabels in
      var grid = TextGrid(on: terminal, indent: 0, hasLabels: keepsLabels)
      grid.add([""] + names, .strong)
      for row in rows { grid.add([TextGrid.Cell(row.label)] + row.cells.map(\.onTerminal)) }
      return grid
    }
    let legible = sideBySide.first {
      $0.fits && $0.wrappedLineCount <= Self.maxWrappedLinesPerRow * rows.count
    }
    if let legible { return [legible] }

    // A few designs are still easier to compare side by side.
    if names.count <= Self.maxDesignsInTallGrid, let tall = sideBySide.last, tall.fits {
      return [tall]
    }
    return gridsWithRowPerDesign(rows.map(\.withoutCauses)[...], on: terminal)
  }

  /// Returns a grid with a row for each design, or several if its figures do not fit side by side either.
  private func gridsWithRowPerDesign(_ rows: ArraySlice<ComparisonRow>, on terminal: Terminal)
    -> [TextGrid]
  {
    var grid = TextGrid(on: terminal, indent: 0, hasLabels: true)
    grid.add([""] + rows.map(\.label), .strong)
    for (column, name) in names.enumerated() {
      grid.add([TextGrid.Cell(name)] + rows.map(\.cells[column].onTerminal))
    }

    // Only the headings should wrap, which takes up to two more lines.
    if grid.fits && grid.wrappedLineCount <= 2 || rows.count == 1 { return [grid] }
    let middle = rows.startIndex + (rows.count + 1) / 2
    return [rows[..<middle], rows[middle...]].flatMap { gridsWithRowPerDesign($0, on: terminal) }
  }

  /// Returns the table as Markdown, in which only outages and unmet requirements are bold.
  package func markdown() -> [UInt8] {
    let paragraphs =
      [Markdown.prose(conclusion)] + TableMarkdown.paragraphs(of: .grid(markdownGrid))
      + notes(isDetailed: isDetailed).map(Markdown.prose)
    return Array((paragraphs.joined(separator: "\n\n") + "\n").utf8)
  }

  private var markdownGrid: ReviewGrid {
    let rows = tableRows
    guard names.count > Self.maxDesignsSideBySide else {
      return ReviewGrid(
        kind: .failures, headings: [""] + names,
        rows: rows.map { .init(cells: [.init($0.label)] + $0.cells) })
    }
    return ReviewGrid(
      kind: .failures, headings: ["Design"] + rows.map(\.label),
      rows: names.enumerated().map { column, name in
        .init(cells: [.init(name)] + rows.map(\.withoutCauses.cells[column]))
      })
  }

  /// Returns the table as CSV, with the conclusion and each note in a row of its own.
  package func csv() -> [UInt8] {
    let body = allRows.map {
      [$0.group.rawValue, $0.title] + $0.values.map { $0 ?? "" } + ["\($0.differs)"]
    }
    let caveats = ([conclusion] + notes(isDetailed: true)).map {
      ["Note", $0] + names.map { _ in "" } + [""]
    }
    return TableCSV.render(
      [["group", "figure"] + designs.map(\.name) + ["differs"]] + body + caveats)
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
      "<table class=\"comparison\"><thead><tr><td></td>\(headings.joined())</tr></thead><tbody>")
    lines += tableRows.map { row in
      let cells = row.cells.map { TableHTML.markup(of: $0, isRowHeader: false, showsSymbol: true) }
      return "<tr><th scope=\"row\">\(HTMLPage.text(row.label))</th>\(cells.joined())</tr>"
    }
    let notes = notes(isDetailed: isDetailed).map { "<p>\(HTMLPage.prose($0))</p>" }
    return (lines + ["</tbody></table><div class=\"notes\">\(notes.joined())</div>"]).joined(
      separator: "\n")
  }

  /// The form of `schema table-comparison-report`.
  package static var form: JSONForm<DesignComparison> {
    .report("The output of haplan table --compare -o json.") {
      $0.key("designs", .texts, "The name of each design, or its path if names repeat.") {
        $0.designs.map(\.name)
      }
      $0.key("conclusion", .text, "The trade-off between the designs.") { $0.conclusion }
      $0.key("rows", .list(of: row), "The figures.") { $0.allRows }
      $0.key("notes", .texts, "The assumptions and unknowns behind the figures.") {
        $0.notes(isDetailed: true)
      }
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

extension ReviewGrid.Cell {
  /// The cell in a grid of text, where an outage stands out by its color.
  var onTerminal: TextGrid.Cell { TextGrid.Cell(plainText, tone == .alarm ? .error : nil) }
}
