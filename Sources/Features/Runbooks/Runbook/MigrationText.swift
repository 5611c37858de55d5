package import OutputSupport
internal import Syntax

/// Renders a migration runbook to fit the terminal width, keeping commands safe to paste.
package enum MigrationText {
  /// Returns the runbook as UTF-8.
  package static func render(_ report: MigrationReport, on terminal: Terminal) -> [UInt8] {
    Array(text(of: report.blocks, in: report, on: terminal).utf8)
  }

  /// Returns a procedure with its origin, for the manual.
  package static func text(of script: RepairScript) -> String {
    let opening = [script.owner.map { "\($0)." }, script.provenance].compactMap(\.self)
    return text(
      of: opening.map { .text($0) } + script.blocks, in: MigrationReport(),
      on: Terminal(width: 80, theme: .plain, isASCII: false))
  }

  private static func text(
    of blocks: [MigrationReport.Block], in report: MigrationReport, on terminal: Terminal
  ) -> String {
    let theme = terminal.theme
    var lines: [String] = []
    // Content within a step is indented further.
    var (isInSection, isInStep) = (false, false)
    func prose(_ text: String, _ indent: Int, first: String? = nil, _ role: Theme.Role? = nil) {
      let rest = String(repeating: " ", count: indent)
      lines += terminal.paragraph(text, first: first, rest: rest, role)
    }
    for block in blocks {
      switch block {
      case .title(let text): prose(text, 0, .strong)
      case .verdict(let text): prose(text.replacing("**", with: ""), 0)
      case .text(let text): prose(text, isInSection ? 2 : 0)
      case .intro(let text):
        prose(text, 2)
        lines.append("")
      case .caution(let text):
        lines.append("")
        prose(text, 0)
      case .warning(let text): prose(text, 0, .warning)
      case .resume(let number, let remark):
        lines += ["", theme.paint("Resume at step \(number)", .strong)]
        prose(remark, 2)
      case .section(let title):
        (isInSection, isInStep) = (true, false)
        lines += ["", theme.paint(title, .strong)]
      case .step(let number, let title, let note):
        isInStep = true
        lines.append("")
        prose("\(number). \(title)", 5, first: "  ", .strong)
        if !note.isEmpty { prose(note, 5) }
      case .note(let text), .label(let text): prose(text, 5)
      case .alarm(let text): prose(text, 5, .warning)
      case .checks(let checks):
        for check in checks {
          let (lead, rest) = isInStep ? ("       ", 7) : ("  [ ] ", 6)
          guard let run = check.run else {
            prose(check.expect, rest, first: lead)
            continue
          }
          let command = code(run, rest, terminal)
          lines += [lead + (command.first?.dropFirst(rest) ?? "")] + command.dropFirst()
          prose(check.expect, rest + 5, first: String(repeating: " ", count: rest) + "  => ")
        }
      case .items(let items, let isChecklist):
        for item in items {
          prose(item, isChecklist ? 6 : 4, first: isChecklist ? "  [ ] " : "  - ")
        }
      case .table: lines += table(report, terminal)
      case .code(let commands):
        lines += commands.flatMap { code($0, isInStep ? 7 : 4, terminal) }
      }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  // MARK: Step table

  private static func table(_ report: MigrationReport, _ terminal: Terminal) -> [String] {
    var grid = TextGrid(on: terminal, indent: 0)
    grid.add(["", "STEP", "ACTION", "QUORUM", "CAN LOSE"], .strong)
    let rows = report.overview
    for row in rows {
      let marks = (row.isRiskiest ? "!" : "") + (row.isIrreversible ? "*" : "")
      let learners = row.after.map { $0.learners > 0 ? "+\($0.learners)" : "" } ?? ""
      grid.add(
        [
          report.isDone(row.range.upperBound - 1) ? "x" : marks, row.numbers, row.title,
          row.after.map { "\($0.quorum) of \($0.voters)\(learners)" } ?? "",
          row.after.map { MigrationReport.margin($0.tolerates, $0.survives) } ?? "",
        ], row.isRiskiest ? .warning : nil)
    }
    let legend = [
      (rows.contains(where: \.isRiskiest), "! highest risk"),
      (rows.contains(where: \.isIrreversible), "* irreversible"),
      (rows.contains { ($0.after?.learners ?? 0) > 0 }, "+1 a learner"),
      (report.isDone(0), "x done"),
    ].filter(\.0).map(\.1)
    return grid.lines + (legend.isEmpty ? [] : [legend.joined(separator: "   ")])
  }

  /// Returns a command's lines. Only the first line of a multiline command is indented, so that
  /// quoted text and heredocs are unchanged.
  private static func code(_ text: String, _ indent: Int, _ terminal: Terminal) -> [String] {
    let lead = String(repeating: " ", count: indent)
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map {
      Visible.text(String($0))
    }
    if lines.count == 1 {
      return WrappedCommand.lines(lines[0], width: terminal.width - indent).map { lead + $0 }
    }
    return [lead + lines[0]] + lines.dropFirst()
  }
}
