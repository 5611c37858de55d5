internal import FaultTolerance
package import OutputSupport
internal import Rules
internal import Syntax

/// Renders a diff report for a terminal.
package enum DiffText {
  /// The report as UTF-8.
  package static func render(_ report: DiffReport, on terminal: Terminal, isVerbose: Bool = false)
    -> [UInt8]
  {
    var lines: [String] = []
    for file in report.decidingFiles {
      lines += terminal.paragraph(file.heading) + file.lines.map { "  " + terminal.shown($0) }
    }
    let layout = report.layout(isVerbose: isVerbose)
    for entry in layout.blocks {
      let hasBlock = entry.isShown || entry.blindSpot != nil
      if hasBlock, lines.last?.isEmpty == false { lines.append("") }
      if entry.isShown { lines += block(entry, terminal, isVerbose: isVerbose) + [""] }
      if let blindSpot = entry.blindSpot {
        lines += block(blindSpot, of: entry.name, terminal) + [""]
      }
    }
    for (entry, text) in layout.lines {
      lines.append(
        "\(terminal.theme.paint(terminal.shown(entry.name), .strong)): \(terminal.shown(text))")
      lines += entry.notices.flatMap { terminal.paragraph($0, first: "  note: ", rest: "        ") }
    }
    for help in report.help {
      lines += terminal.paragraph(help.sentence()) + help.lines.map { "  " + terminal.shown($0) }
    }
    lines.append(resultLine(report, terminal))
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  /// Returns the last line, which is never wrapped, because a script may read it.
  private static func resultLine(_ report: DiffReport, _ terminal: Terminal) -> String {
    let theme = terminal.theme
    let result =
      report.outcome == .passed ? theme.paint("passed", .help) : theme.paint("failed", .error)
    let isUnexplained = report.outcome == .incomplete && report.unreadable.isEmpty
    return
      "\(result): \(isUnexplained ? "an input has a problem; " : "")\(terminal.shown(report.summary))"
  }

  private static func block(
    _ blindSpot: DiffReport.BlindSpot, of name: String, _ terminal: Terminal
  ) -> [String] {
    Summary(.open, DiffReport.BlindSpot.headline).heading(name: name, on: terminal)
      + blindSpot.lines.text(indent: 4, on: terminal)
  }

  private static func block(_ entry: DiffReport.Entry, _ terminal: Terminal, isVerbose: Bool)
    -> [String]
  {
    let theme = terminal.theme
    var lines = [
      "\(theme.paint(terminal.shown(entry.title), .strong))\(entry.mark)\(terminal.shown(entry.causeSuffix))"
    ]
    func add(_ word: String, _ role: Theme.Role?, _ text: String) {
      let padded = Terminal.padded(word, 8)
      lines += terminal.paragraph(
        text, first: "  " + theme.paint(padded, role),
        rest: String(repeating: " ", count: 10))
    }
    if !entry.removedMachines.isEmpty {
      add("removed", .error, Words.truncated(entry.removedMachines, after: 5))
    }
    for (side, summary) in entry.shownSummaries {
      add("\(side):", nil, summary.title)
      lines += summary.lines.text(indent: 10, on: terminal)
    }
    for fact in entry.shownFacts(isVerbose: isVerbose) {
      let role: Theme.Role =
        if fact.isRegression {
          .error
        } else if fact.direction == .better {
          .fix
        } else {
          .note
        }
      let change =
        "\(fact.before.spoken) → \(fact.after.spoken)\(fact.remark)\(fact.isAccepted ? " (accepted)" : "")"
      add(fact.direction.rawValue, role, "\(fact.title): \(change)")
    }
    if !entry.files.isEmpty { add("in", nil, Words.truncated(entry.files, after: 5)) }
    for finding in entry.newFindings {
      add(finding.isWorsened ? "worse" : "new", .error, findingLine(finding) + finding.remark)
      if let remedy = finding.remedy { add(remedy.label, .fix, remedy.text) }
    }
    for finding in entry.suppressed {
      add("new", .note, "\(findingLine(finding)) (suppressed)")
    }
    for finding in entry.revealed {
      add("still", .note, "\(findingLine(finding)) (was hidden by a larger fault)")
    }
    for reason in entry.reasons { add("reason", .note, reason) }
    for finding in entry.shownGone(isVerbose: isVerbose) { add("gone", .fix, findingLine(finding)) }
    for notice in entry.notices { add("note", .note, notice) }
    return lines
  }

  private static func findingLine(_ finding: DiffReport.LocatedFinding) -> String {
    "\(finding.severity.rawValue)[\(finding.rule)] \(finding.place): \(finding.message)"
  }
}
