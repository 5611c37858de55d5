package import Reporting
internal import Syntax

/// Renders a migration runbook to fit the terminal width, keeping commands safe to paste.
package enum MigrationText {
  /// Returns the runbook as UTF-8.
  package static func render(_ report: MigrationReport, on terminal: Terminal) -> [UInt8] {
    let theme = terminal.theme
    var lines: [String] = []
    // Content within a step is indented further.
    var isInStep = false
    func prose(_ text: String, _ indent: Int, first: String? = nil, _ role: Theme.Role? = nil) {
      let rest = String(repeating: " ", count: indent)
      lines += terminal.paragraph(text, first: first, rest: rest, role)
    }
    for block in report.blocks {
      switch block {
      case .title(let text): prose(text, 0, .strong)
      case .verdict(let text): prose(text.replacing("**", with: ""), 0)
      case .text(let text): prose(text, lines.contains("") ? 2 : 0)
      case .intro(let text):
        prose(text, 2)
        lines.append("")
      case .warning(let text): prose(text, 0, .warning)
      case .resume(let number, let remark):
        lines += ["", theme.paint("Resume at step \(number)", .strong)]
        prose(remark, 2)
      case .section(let title):
        isInStep = false
        lines += ["", theme.paint(title, .strong)]
      case .step(let number, let title, let note):
        isInStep = true
        lines.append("")
        prose("\(number). \(title)", 5, first: "  ", .strong)
        prose(note, 5)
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
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  // MARK: Step table

  private static func table(_ report: MigrationReport, _ terminal: Terminal) -> [String] {
    var grid = TextGrid(on: terminal)
    grid.add(["", "", "step", "etcd after", "quorum", "can lose", ""], .strong)
    for (index, step) in report.steps.enumerated() {
      let (members, quorum, margin) = step.cells
      grid.add(
        [
          report.isDone(index) ? "[x]" : "[ ]", String(index + 1), step.headline,
          members, quorum, margin, mark(step),
        ], step.isHighestRisk ? .warning : nil)
    }
    return grid.lines
  }

  private static func mark(_ step: MigrationReport.Step) -> String {
    var marks: [String] = []
    if step.isHighestRisk { marks.append("highest risk") }
    if step.toleratesDuringStep < min(step.before.tolerates, step.after.tolerates) {
      marks.append(
        step.toleratesDuringStep < 0
          ? "no quorum during step" : "can lose \(step.toleratesDuringStep) during step")
    }
    if step.isPointOfNoReturn { marks.append("irreversible") }
    return marks.joined(separator: ", ")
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
