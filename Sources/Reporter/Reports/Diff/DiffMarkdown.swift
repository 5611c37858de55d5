internal import OutputSupport
internal import Rules
internal import Syntax

/// Renders a diff report as a pull request comment.
package enum DiffMarkdown {
  /// The report as UTF-8.
  package static func render(_ report: DiffReport, isVerbose: Bool = false) -> [UInt8] {
    var lines = ["## haplan: \(Markdown.escaped(report.summary))"]
    for file in report.decidingFiles {
      lines +=
        ["", Markdown.escaped(file.heading.capitalizedFirst), ""]
        + file.lines.map { "    " + Visible.text($0) }
    }
    let layout = report.layout(isVerbose: isVerbose)
    for entry in layout.blocks {
      if entry.isShown { lines += [""] + block(entry, isVerbose: isVerbose) }
      if let blindSpot = entry.blindSpot { lines += [""] + block(blindSpot, of: entry.name) }
    }
    if !layout.lines.isEmpty { lines.append("") }
    for (entry, text) in layout.lines {
      lines.append("- \(Markdown.escaped(entry.name)): \(Markdown.escaped(text))")
      lines += entry.notices.map { "  - Note: \(Markdown.prose($0))." }
    }
    for help in report.help {
      lines += ["", help.sentence(escapingName: Markdown.escaped)]
      if !help.lines.isEmpty { lines += [""] + help.lines.map { "    " + Visible.text($0) } }
    }
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func block(_ blindSpot: DiffReport.BlindSpot, of name: String) -> [String] {
    ["### \(Markdown.escaped(name)): \(DiffReport.BlindSpot.headline)", ""]
      + blindSpot.lines.map { "- **\($0.label):** \(Markdown.prose($0.text))" }
  }

  private static func block(_ entry: DiffReport.Entry, isVerbose: Bool) -> [String] {
    let escaped = Markdown.escaped
    var lines = ["### \(escaped(entry.title))\(entry.mark)\(escaped(entry.causeSuffix))", ""]
    if !entry.removedMachines.isEmpty {
      lines += ["Removed: \(escaped(Words.truncated(entry.removedMachines, after: 5)))", ""]
    }
    for (side, summary) in entry.shownSummaries {
      lines += ["\(side.capitalizedFirst): \(escaped(summary.title))", ""]
      if !summary.lines.isEmpty { lines += summary.markdownItems() + [""] }
    }
    let facts = entry.shownFacts(isVerbose: isVerbose)
    if !facts.isEmpty {
      lines += ["| | Before | After | |", "|---|---|---|---|"]
      lines += facts.map { fact in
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
          + "\(word)\(escaped(fact.remark)) |"
      }
      lines.append("")
    }
    if !entry.files.isEmpty {
      lines += ["In \(escaped(Words.truncated(entry.files, after: 5))).", ""]
    }
    lines +=
      list("New findings", entry.newFindings, showsRemedies: true)
      + list("New, suppressed findings", entry.suppressed)
    lines += entry.reasons.flatMap { ["Reason given: \(escaped($0))", ""] }
    lines += list("Findings that a larger fault used to hide", entry.revealed)
    lines += list("Resolved findings", entry.shownGone(isVerbose: isVerbose))
    lines += entry.notices.flatMap { ["Note: \(Markdown.prose($0)).", ""] }
    while lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }

  private static func list(
    _ title: String, _ findings: [DiffReport.LocatedFinding], showsRemedies: Bool = false
  )
    -> [String]
  {
    guard !findings.isEmpty else { return [] }

    let items = findings.flatMap { finding in
      let item =
        "- \(finding.severity.rawValue) \(finding.rule), \(Markdown.escaped(finding.place)): "
        + Markdown.prose(finding.message) + finding.remark
      guard showsRemedies, let remedy = finding.remedy else { return [item] }
      return [item, "  - \(remedy.label.capitalizedFirst): \(Markdown.prose(remedy.text))"]
    }
    return ["\(title):", ""] + items + [""]
  }
}
