internal import FaultTolerance

/// Renders the failure scenarios table for a terminal.
struct ScenarioText {
  private let table: ScenarioTable
  private let terminal: Terminal
  /// The width of the first column.
  private var firstColumnWidth = 0
  private let answers: Int
  /// Whether the details fit in the row itself.
  private var fitsDetailsInline = false
  /// Whether the statuses go below each failure for lack of room.
  private var putsStatusesBelow = false

  /// The preferred minimum width of the first column when details are on separate lines.
  private static let preferredTitleWidth = 36
  /// The first-column width below which titles get separate lines.
  private static let minTitleWidth = 20

  init(_ table: ScenarioTable, _ terminal: Terminal) {
    self.table = table
    self.terminal = terminal
    answers = table.columnHeadings.map { DisplayWidth.of(terminal.shown($0)) + 2 }.reduce(0, +)
    let rows = table.groups.flatMap(\.rows)
    let longest = rows.map { width(inline($0)) }.max() ?? 0
    let last = rows.map { width($0.remark) }.max() ?? 0
    fitsDetailsInline = 2 + longest + 2 + answers + last <= terminal.width
    let titles = rows.map { width($0.title) }.max() ?? 0
    firstColumnWidth =
      fitsDetailsInline
      ? longest : min(max(titles, Self.preferredTitleWidth), terminal.width - 2 - answers)
    putsStatusesBelow = !fitsDetailsInline && firstColumnWidth < Self.minTitleWidth
    if putsStatusesBelow { firstColumnWidth = 0 }
  }

  private func width(_ text: String) -> Int { DisplayWidth.of(terminal.shown(text)) }

  private func inline(_ row: ScenarioTable.Row) -> String {
    row.contents.isEmpty ? row.title : "\(row.title) (\(row.contents))"
  }

  var lines: [String] {
    let columnHeadings = table.columnHeadings.map {
      (terminal.shown($0), Theme.Role?.some(.strong))
    }
    var lines = putsStatusesBelow ? ["  " + terminal.theme.paint("FAILURE", .strong)] : []
    lines.append("  " + cells(putsStatusesBelow ? "" : "FAILURE", columnHeadings, .strong))
    for (group, rows) in table.groups {
      let rule = String(
        repeating: "-", count: max(0, firstColumnWidth + answers - group.title.count - 1))
      lines.append("  \(group.title) \(terminal.theme.paint(rule, .faint))")
      for row in rows { lines += self.lines(row, isFatal: group == .fatal) }
    }
    return lines
  }

  private func lines(_ row: ScenarioTable.Row, isFatal: Bool) -> [String] {
    let mark = isFatal ? "x " : row.isUncertain ? "? " : "  "
    let role: Theme.Role? = isFatal ? .error : nil
    let answers = row.answers.map { answer -> (String, Theme.Role?) in
      let isLoud = isFatal && answer.outcome.needsHighlight
      let word = terminal.shown(answer.word + answer.footnoteMarker)
      return (isLoud ? word.uppercased() : word, isLoud ? .error : nil)
    }
    let title = terminal.shown(fitsDetailsInline ? inline(row) : row.title)
    var titles = Terminal.wrapped(title, putsStatusesBelow ? terminal.width - 2 : firstColumnWidth)
    // A name that is wider than its column has a line of its own.
    if putsStatusesBelow || titles.contains(where: { DisplayWidth.of($0) > firstColumnWidth }) {
      titles.append("")
    }
    var lines = titles.enumerated().map { index, title in
      (index == 0 ? mark : "  ")
        + (index == titles.count - 1
          ? cells(title, answers, role)
          : terminal.theme.paint(title, role))
    }
    if fitsDetailsInline {
      lines[lines.count - 1] += "  " + terminal.shown(row.remark)
    } else if !row.details.isEmpty {
      lines += terminal.paragraph(row.details, first: "    ", rest: "    ")
    }
    return lines.map(\.trimmedEnd)
  }

  /// Returns a line with the title and the statuses aligned under their headings.
  private func cells(
    _ title: String, _ answers: [(text: String, role: Theme.Role?)], _ role: Theme.Role?
  ) -> String {
    let widths = table.columnHeadings.map { DisplayWidth.of(terminal.shown($0)) }
    var line = terminal.theme.paint(title, role)
    line += String(repeating: " ", count: max(0, firstColumnWidth - DisplayWidth.of(title)))
    for ((text, role), width) in zip(answers, widths) {
      line += "  " + terminal.theme.paint(text, role)
      line += String(repeating: " ", count: max(0, width - DisplayWidth.of(text)))
    }
    return line
  }
}
