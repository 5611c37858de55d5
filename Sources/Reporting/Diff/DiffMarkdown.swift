internal import Rendering
internal import Rules
internal import Syntax

/// Renders a diff report as a pull request comment.
package enum DiffMarkdown {
  /// The report as UTF-8.
  package static func render(_ report: DiffReport) -> [UInt8] {
    var lines = ["## haplan: \(Markdown.escaped(report.summary))"]
    for entry in report.entries where entry.isShown { lines += [""] + block(entry) }
    for help in report.help {
      lines += ["", help.sentence(escapingName: Markdown.escaped)]
      if !help.lines.isEmpty { lines += [""] + help.lines.map { "    " + Visible.text($0) } }
    }
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func block(_ entry: DiffReport.Entry) -> [String] {
    let escaped = Markdown.escaped
    var lines = ["### \(escaped(entry.title))\(entry.mark)", ""]
    for (side, summary) in entry.shownSummaries {
      lines += ["\(side.capitalizedFirst): \(escaped(summary.title))", ""]
      if !summary.lines.isEmpty { lines += summary.markdownItems() + [""] }
    }
    if !entry.mergedFacts.isEmpty {
      lines += ["| | Before | After | |", "|---|---|---|---|"]
      lines += entry.mergedFacts.map { fact in
        let word =
          if fact.isRegression {
            "**worse**"
          } else if fact.isAccepted {
            "worse (accepted)"
          } else {
            fact.direction.rawValue
          }
        return
          "| \(escaped(fact.title)) | \(escaped(fact.before.spoken)) | \(escaped(fact.after.spoken)) | "
          + "\(word) |"
      }
      lines.append("")
    }
    lines +=
      list("New findings", entry.newFindings) + list("New, suppressed findings", entry.suppressed)
    lines += entry.reasons.flatMap { ["Reason given: \(escaped($0))", ""] }
    lines += list("Findings that a larger fault used to hide", entry.revealed)
    lines += list("Resolved findings", entry.gone)
    lines += entry.notices.flatMap { ["Note: \(Markdown.prose($0)).", ""] }
    while lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }

  private static func list(_ title: String, _ notices: [DiffReport.LocatedFinding]) -> [String] {
    let escaped = Markdown.escaped
    guard !notices.isEmpty else { return [] }
    return ["\(title):", ""]
      + notices.map { finding in
        "- \(finding.severity.rawValue) \(finding.rule), \(escaped(finding.place)): "
          + Markdown.prose(finding.message) + finding.remark
      } + [""]
  }
}
