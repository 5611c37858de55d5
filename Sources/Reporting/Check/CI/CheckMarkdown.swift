internal import Rules

/// The report for a pull request's comment or a job's summary.
package enum CheckMarkdown {
  /// The report as UTF-8: what each cluster survives, then the findings in a table.
  package static func render(_ report: CheckReport) -> [UInt8] {
    let escaped = Markdown.escaped
    var lines = ["## haplan: \(CheckText.summary(report))\(CheckText.caveats(report))", ""]
    lines += report.clusters.flatMap { cluster in
      var summary = cluster.summary
      // The table lists unmet requirements, and a risk that was accepted needs no fix.
      summary.unmet = []
      if report.suppressed.contains(where: { $0.finding.cluster == cluster.name }),
        !report.findings.contains(where: { $0.cluster == cluster.name && $0.severity > .note })
      {
        summary.fixSteps = []
      }
      return ["- **\(escaped(cluster.name))**: \(escaped(summary.headline))"]
        + summary.markdownItems(indent: "  ")
    }
    if !report.clusters.isEmpty { lines.append("") }
    let entries = report.mergingDuplicates.entries
    if !entries.isEmpty {
      lines += ["| Severity | Rule | Location | Finding |", "|---|---|---|---|"]
      lines += entries.map { entry in
        let severity = entry.severity == .error ? "**error**" : entry.severity.rawValue
        let help = entry.help.map { "<br>" + escaped($0) } ?? ""
        return "| \(severity) | \(entry.rule) | \(escaped(entry.place)) | "
          + "\(escaped(entry.message))\(help) |"
      }
      lines.append("")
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
