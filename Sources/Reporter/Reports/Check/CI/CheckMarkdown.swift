internal import OutputSupport
internal import Rules
internal import Syntax

/// The report for a pull request's comment or a job's summary.
package enum CheckMarkdown {
  /// The report as UTF-8: what each cluster survives, then the findings in a table.
  package static func render(_ report: CheckReport) -> [UInt8] {
    let escaped = Markdown.escaped
    var lines = ["## haplan: \(CheckText.summary(report))\(CheckText.caveats(report))", ""]
    lines += report.summariesBesideFindings().flatMap { name, summary in
      ["- **\(escaped(name))**: \(escaped(summary.title))"] + summary.markdownItems(indent: "  ")
    }
    if !report.clusters.isEmpty { lines.append("") }
    var merged = report.mergingDuplicates
    merged.findings = merged.findings.map(\.withOneRemedy)
    let entries = merged.entries
    if !entries.isEmpty {
      lines += ["| Severity | Rule | Location | Finding |", "|---|---|---|---|"]
      lines += entries.map { entry in
        let severity = entry.severity == .error ? "**error**" : entry.severity.rawValue
        let help = (entry.help ?? entry.fixes.first?.title).map { "<br>" + escaped($0) } ?? ""
        return "| \(severity) | \(entry.rule) | \(escaped(entry.place)) | "
          + "\(escaped(entry.message))\(help) |"
      }
      lines.append("")
    }
    for (invitation, command) in CheckText.commands(of: merged) {
      lines += [invitation, "", "    " + command, ""]
    }
    if !report.suppressed.isEmpty {
      lines += ["| Suppressed rule | Location | Reason |", "|---|---|---|"]
      lines += report.suppressed.map { entry in
        let finding = entry.finding
        let missing = entry.isInSource ? "none given" : "in the baseline"
        let given = entry.reason.isEmpty ? missing : escaped(entry.reason)
        return "| \(finding.rule) | \(escaped(report.files.place(finding.span))) | \(given) |"
      }
      lines.append("")
    }
    return Array(lines.dropLast().joined(separator: "\n").utf8) + [UInt8(ascii: "\n")]
  }
}
