internal import Syntax

/// Renders a comparison in each output format.
extension DesignComparison {
  /// Returns the lines for a terminal. Designs that do not fit side by side continue in another table.
  package func lines(on terminal: Terminal) -> [String] {
    var lines = terminal.paragraph(conclusion, .strong) + [""]
    var rest = names.indices
    while !rest.isEmpty {
      let fitting = (1...rest.count).prefix { grid(rest.prefix($0), terminal).fits }.last ?? 1
      lines += grid(rest.prefix(fitting), terminal).lines + [""]
      rest = rest.dropFirst(fitting)
    }
    let legend =
      groups.flatMap(\.rows).contains(where: \.differs)
      ? "* marks the rows that differ." : "No row differs."
    return lines + notes(after: legend).flatMap { terminal.paragraph($0, first: "", rest: "  ") }
  }

  /// Returns the notes below the table. A single design needs no legend.
  private func notes(after legend: String) -> [String] {
    names.count > 1 ? [legend] + notes : notes
  }

  private func grid(_ columns: Range<Int>, _ terminal: Terminal) -> TextGrid {
    var grid = TextGrid(on: terminal, indent: 0)
    grid.add(["", ""] + names[columns], .strong)
    for group in groups {
      grid.add(["", group.title.uppercased()] + columns.map { _ in "" }, .faint)
      for row in group.rows {
        grid.add(
          [row.differs ? "*" : "", row.title] + row.cells[columns], row.differs ? .strong : nil)
      }
    }
    return grid
  }

  /// Returns the table as Markdown, with the rows that differ in bold.
  package func markdown() -> [UInt8] {
    let body = groups.flatMap { group -> [[String]] in
      let heading = ["*\(group.title)*"] + names.map { _ in "" }
      let rows = group.rows.map { row -> [String] in
        let cells = ([row.title] + row.cells).map(Markdown.escaped)
        return row.differs ? cells.map(Markdown.strong) : cells
      }
      return [heading] + rows
    }
    let lines =
      [Markdown.prose(conclusion), ""] + Markdown.grid([""] + names.map(Markdown.escaped), body)
      + [""]
      + notes(after: "Rows that differ are bold.").map { "- \(Markdown.prose($0))" }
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
        "<tr class=\"\(row.differs ? "differs" : "same")\"><th scope=\"row\">\(HTMLPage.text(row.title))</th>"
          + row.cells.map { "<td>\(HTMLPage.text($0))</td>" }.joined() + "</tr>"
      }
      lines.append("</tbody>")
    }
    let notes = notes(after: "Rows that differ are bold.").map { "<p>\(HTMLPage.prose($0))</p>" }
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
