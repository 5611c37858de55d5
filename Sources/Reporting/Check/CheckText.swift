package import Rules
internal import Syntax

/// Renders findings in rustc's style, followed by each cluster's summary.
package enum CheckText {
  /// Options for the summaries and the result line that end a report.
  package struct Footer {
    /// The lowest severity that fails the run, or `nil` if findings never fail it.
    package var failOn: Severity?
    /// Whether to show every cluster and finding in full, however many there are.
    package var isWhole = false

    package init(failOn: Severity? = .error, isWhole: Bool = false) {
      self.failOn = failOn
      self.isWhole = isWhole
    }
  }

  /// Returns the report as UTF-8, or only the findings if `ending` is `nil`.
  package static func render(
    _ report: CheckReport, on terminal: Terminal, ending: Footer?
  ) -> [UInt8] {
    let findings = FindingBlock.all(
      in: report, hasSummaries: ending != nil, groups: ending?.isWhole != true)
    let entries = report.problems.entries + findings.map { $0.entry(report.files) }
    var blocks = entries.map { block($0, report.files, terminal) }
    if let ending {
      if !report.clusters.isEmpty { blocks.append(clusters(report, terminal, ending)) }
      if !report.unchecked.isEmpty { blocks.append(unchecked(report, terminal)) }
      blocks.append(last(report, terminal, ending))
    }
    // End with a blank line, because another report may follow.
    if ending == nil, !blocks.isEmpty { blocks.append("") }
    return Array(blocks.joined(separator: "\n").utf8)
  }

  private static func clusters(
    _ report: CheckReport, _ terminal: Terminal, _ ending: Footer
  ) -> String {
    let list = SummaryList(
      report.clusters.map { cluster in
        var shown = cluster.summary
        if ending.isWhole { shown.next += cluster.summary.furtherSteps }
        return (cluster.name, shown)
      })
    return list.lines(on: terminal, isWhole: ending.isWhole).joined(separator: "\n") + "\n"
  }

  /// Returns the files that belong to no cluster and were not checked, grouped by the reason.
  private static func unchecked(_ report: CheckReport, _ terminal: Terminal) -> String {
    let label = "Not checked  "
    let indent = Terminal.padded("", label.count)
    let paths = Dictionary(grouping: report.unchecked, by: \.reason).mapValues { $0.map(\.path) }
    return report.unchecked.map(\.reason).uniqued.enumerated().flatMap { index, reason in
      terminal.fitted(
        "\(paths[reason, default: []].joined(separator: ", ")): \(reason)",
        first: index == 0 ? label : indent, rest: indent)
    }.joined(separator: "\n") + "\n"
  }

  /// Returns the result line: `passed`, `failed` or similar, then the counts.
  private static func last(
    _ report: CheckReport, _ terminal: Terminal, _ ending: Footer
  ) -> String {
    func line(_ result: String, _ role: Theme.Role, _ text: String) -> String {
      // A script may read the last line, so it is wrapped only for a width that the user has.
      let device = terminal.isWidthKnown ? terminal : Terminal(width: .max, theme: terminal.theme)
      return device.labeled(result, role, text, indent: 2).joined(separator: "\n") + "\n"
    }
    let counts = summary(report)
    guard report.problems.isEmpty else {
      return line("could not check", .error, counts)
    }
    let fixable = fixable(report)
    let accepted = caveats(report) + fixable
    if let failOn = ending.failOn, report.findings.contains(where: { $0.severity >= failOn }) {
      return line("failed", .error, counts + accepted)
    }
    if report.fileCount > 0, report.skipped.count == report.fileCount {
      return line("nothing checked", .warning, "only templates were recognized")
    }
    let isClose = ending.failOn == .error && report.count(.warning) > 0 && fixable.isEmpty
    return line(
      "passed", .help, counts + accepted + (isClose ? " (--fail-on warning would fail)" : ""))
  }

  /// Names the command that corrects the most: `; --fix corrects 2, --unsafe-fixes 1 more`, or nothing.
  private static func fixable(_ report: CheckReport) -> String {
    let counts = report.fixCounts
    let others = counts.unsafe - counts.safe
    if counts.improved > 0, counts.improved >= max(counts.safe, counts.unsafe) {
      return "; improve --write corrects \(counts.improved)"
    }
    guard counts.safe > 0 else {
      return others > 0 ? "; --fix --unsafe-fixes corrects \(others)" : ""
    }
    return "; --fix corrects \(counts.safe)" + (others > 0 ? ", --unsafe-fixes \(others) more" : "")
  }

  /// Returns only the problems, for commands that report no findings.
  package static func renderProblems(
    of report: ProblemReport, on terminal: Terminal = Terminal(width: .max)
  ) -> [UInt8] {
    Array(report.entries.map { block($0, report.files, terminal) }.joined(separator: "\n").utf8)
  }

  private static func block(
    _ entry: CheckEntry, _ files: FileTexts, _ terminal: Terminal
  ) -> String {
    let theme = terminal.theme
    let role = theme.role(of: entry.severity)
    let title = "\(entry.severity.rawValue)[\(entry.rule)]"
    var lines = terminal.labeled(title, role, entry.message, .strong, indent: 2)
    lines +=
      entry.marks.isEmpty
      ? ["  \(theme.paint("-->", .place)) \(Visible.text(entry.path))"]
      : Snippet.lines(entry.marks, files: files, theme: theme, role: role, width: terminal.width)
    for (index, location) in entry.otherLocations.enumerated() {
      let label = index == 0 ? theme.paint("  = also", .place) + ": " : Terminal.padded("", 10)
      lines += terminal.fitted(location, first: label, rest: Terminal.padded("", 12))
    }
    for note in entry.notes {
      lines += terminal.labeled("  = note", .place, note, indent: 10)
    }
    if entry.helpSteps.count > 1 {
      lines += terminal.labeled("help", .help, "make these changes", indent: 6)
      lines += entry.helpSteps.flatMap { terminal.fitted($0, first: "      - ", rest: "        ") }
    } else if let help = entry.help {
      lines += terminal.labeled("help", .help, help, indent: 6)
    }
    for fix in entry.fixes {
      let safety = fix.safety == .safe ? "" : " (\(fix.safety.rawValue))"
      lines += terminal.labeled("fix", .help, fix.title + safety, indent: 5)
      lines += FixDiff.lines(fix.edits, files: files, theme: theme, width: terminal.width)
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// `, 1 requirement not proven, 2 suppressed`, or nothing.
  static func caveats(_ report: CheckReport) -> String {
    let unproven = ", \(Words.counted(report.unprovenCount, "requirement")) not proven"
    return (report.unprovenCount == 0 ? "" : unproven)
      + (report.suppressed.isEmpty ? "" : ", \(report.suppressed.count) suppressed")
      + (report.uncheckedPaths.isEmpty
        ? "" : ", \(Visible.text(Words.truncated(report.uncheckedPaths, after: 1))) not checked")
  }

  /// `1 error, 2 warnings in 3 files`, or `no findings in 1 file`.
  static func summary(_ report: CheckReport) -> String {
    let counts = [
      (report.problems.problems.count, "problem"), (report.count(.error), "error"),
      (report.count(.warning), "warning"), (report.count(.note), "note"),
    ].filter { $0.0 > 0 }.map { Words.counted($0, $1) }
    return (counts.isEmpty ? "no findings" : counts.joined(separator: ", "))
      + " in \(Words.counted(report.fileCount, "file"))"
  }
}
