internal import Rules

/// The report for a pull request's comment or a job's summary.
package enum CheckMarkdown {
  /// The report as UTF-8: what each cluster survives, then the findings in a table.
  package static func render(_ report: CheckReport) -> [UInt8] {
    let escaped = TableMarkdown.escaped
    var lines = ["## haplan: \(CheckText.summary(report))", ""]
    lines += report.summaries.flatMap { cluster, summary in
      ["- **\(escaped(cluster.name))**: \(escaped(summary.headline))"]
        + summary.markdownItems(indent: "  ")
    }
    if !report.clusters.isEmpty { lines.append("") }
    let entries = report.entries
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
    return Array(lines.dropLast().joined(separator: "\n").utf8) + [UInt8(ascii: "\n")]
  }
}
