internal import ClusterModel
internal import FaultTolerance
package import OutputSupport
internal import Rules
internal import Syntax

/// Renders findings in rustc's style, followed by each cluster's summary.
package enum CheckText {
  /// Options for the summaries that end a report.
  package struct Footer {
    /// Whether to show every cluster and finding in full, however many there are.
    package var isWhole = false
    /// Whether fixes have just been written. The summaries then come first, and the findings are what is left.
    package var isAfterFix = false

    package init(isWhole: Bool = false, isAfterFix: Bool = false) {
      self.isAfterFix = isAfterFix
      self.isWhole = isWhole
    }
  }

  /// Returns the report as UTF-8, or only the findings if `ending` is `nil`.
  package static func render(
    _ report: CheckReport, on terminal: Terminal, ending: Footer?
  ) -> [UInt8] {
    // Similar findings share one block, unless each is to be shown in full.
    let showsEachInFull = ending?.isWhole ?? false
    let isShort = !showsEachInFull && report.isScan
    var shown = showsEachInFull ? report : report.withoutLabNotes
    if isShort { shown = shown.withoutUpgradeNotes }
    let findings = FindingBlock.all(in: shown, groups: !showsEachInFull)
    var blocks = report.problems.entries.map { block(for: $0, files: report.files, on: terminal) }
    var noteLines = ""
    for finding in findings {
      let entry = finding.entry(report.files)
      if isShort, entry.severity == .note, !finding.first.failsRun {
        noteLines += line(forNote: entry, on: terminal)
      } else {
        blocks.append(block(for: entry, files: report.files, on: terminal))
      }
    }
    if !noteLines.isEmpty { blocks.append(noteLines) }

    if let ending {
      blocks = addingSummaries(of: report, to: blocks, on: terminal, ending: ending)
      blocks += closingBlocks(of: shown, on: terminal, isShort: isShort)
    } else if !blocks.isEmpty {
      // End with a blank line, because another report may follow.
      blocks.append("")
    }
    return Array(blocks.joined(separator: "\n").utf8)
  }

  /// Puts the summaries after the findings, or before them if the findings are left over from a fix.
  private static func addingSummaries(
    of report: CheckReport, to findings: [String], on terminal: Terminal, ending: Footer
  ) -> [String] {
    let summaries = [summaryBlock(of: report, on: terminal, ending: ending)].compactMap(\.self)
    guard ending.isAfterFix, !findings.isEmpty else { return findings + summaries }

    let heading = terminal.theme.paint(FixText.remainderHeading, .strong) + "\n"
    return summaries + [heading] + findings
  }

  /// Returns the unchecked files, the recommended command and the result line.
  private static func closingBlocks(of report: CheckReport, on terminal: Terminal, isShort: Bool)
    -> [String]
  {
    var blocks: [String] = []
    if !report.unchecked.isEmpty { blocks.append(uncheckedBlock(of: report, on: terminal)) }
    for (invitation, command) in commands(of: report) {
      blocks.append("\(invitation)\n  \(terminal.theme.paint(command, .strong))\n")
    }
    return blocks + [resultLine(of: report, on: terminal, isShort: isShort)]
  }

  private static func summaryBlock(of report: CheckReport, on terminal: Terminal, ending: Footer)
    -> String?
  {
    if report.clusters.isEmpty { return nil }

    var entries = report.summariesBesideFindings(isWhole: ending.isWhole)
    if !ending.isWhole { entries = report.shortening(entries) }

    // A run that fails shows its faults, so every other cluster gets one line.
    if report.fails, !ending.isWhole {
      let faulty = report.clustersWithFaults
      entries = entries.map { name, summary in
        if faulty.contains(name) || !summary.accepted.isEmpty { return (name, summary) }
        return (summary.lab == nil ? name : "\(name) (lab)", summary.headingOnly)
      }
    }
    return SummaryList(entries).lines(on: terminal, isWhole: ending.isWhole).joined(separator: "\n")
      + "\n"
  }

  /// Returns the files that belong to no cluster and were not checked, grouped by the reason.
  private static func uncheckedBlock(of report: CheckReport, on terminal: Terminal) -> String {
    let label = "Not checked  "
    let indent = Terminal.padded("", label.count)
    let filesByReason = Dictionary(grouping: report.unchecked, by: \.reason)

    var lines: [String] = []
    for (index, reason) in report.unchecked.map(\.reason).uniqued.enumerated() {
      let paths = filesByReason[reason, default: []].map(\.path).joined(separator: ", ")
      lines += terminal.fitted(
        "\(paths): \(reason)", first: index == 0 ? label : indent, rest: indent)
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// Returns the result line: `passed`, `failed` or similar, then the counts.
  private static func resultLine(of report: CheckReport, on terminal: Terminal, isShort: Bool)
    -> String
  {
    func line(_ result: String, _ role: Theme.Role, _ text: String) -> String {
      // A script may read the last line, so it is wrapped only if the terminal's width is known.
      let device = terminal.isWidthKnown ? terminal : Terminal(width: .max, theme: terminal.theme)
      return device.labeled(result, role, text, indent: 2).joined(separator: "\n") + "\n"
    }

    let counts = summary(report)
    guard report.problems.isEmpty else {
      return line("could not check", .error, counts)
    }
    if report.fails {
      return line("failed", .error, counts + caveats(report))
    }
    let isEveryFileSkipped = report.fileCount > 0 && report.skipped.count == report.fileCount
    if isEveryFileSkipped, !report.hasRequirements {
      let reason = "only templates were recognized"
      let hasVerdict = report.clusters.contains(where: \.cluster.isControlPlaneComplete)
      return hasVerdict
        ? line(
          "passed", .help,
          "\(counts)\(caveats(report)) (\(reason))\(report.passClauses(withSteps: !isShort))")
        : line("nothing checked", .warning, reason)
    }

    return line("passed", .help, counts + caveats(report) + report.passClauses(withSteps: !isShort))
  }

  /// Returns the commands that fix or accept the findings, each with the sentence that introduces it.
  static func commands(of report: CheckReport) -> [(invitation: String, command: String)] {
    let fix = report.fixCommand.map { (invitation($0, report), $0.command) }
    let preview = report.previewCommand.map { ("To preview the unsafe fixes, run:", $0) }
    let accept = report.acceptCommand.map { command in
      command.arguments.contains("--add-ignore")
        ? ("To accept the risk instead, run:", command)
        : (
          "To accept the risk instead, write a baseline and set `baseline` in .haplan.yaml:",
          command
        )
    }
    return [fix, preview, accept].compactMap(\.self).map { ($0, Visible.text($1.text)) }
  }

  /// Returns the sentence that introduces the command, such as `To fix all 3 findings, run:`.
  private static func invitation(_ fix: CheckReport.FixCommand, _ report: CheckReport) -> String {
    let total = report.findings.count
    let findings =
      switch (fix.fixedCount, total) {
      case (1, 1): "this finding"
      case (2, 2): "both findings"
      case (total, _): "all \(total) findings"
      default: "\(fix.fixedCount) of the \(total) findings"
      }
    let isPatch = fix.command.arguments.contains("--diff")
    return "\(isPatch ? "For a patch that fixes" : "To fix") \(findings), run:"
  }

  /// Returns only the problems, for commands that report no findings.
  package static func renderProblems(
    of report: ProblemReport, on terminal: Terminal = Terminal(width: .max)
  ) -> [UInt8] {
    let blocks = report.entries.map { block(for: $0, files: report.files, on: terminal) }
    return Array(blocks.joined(separator: "\n").utf8)
  }

  /// Returns a note with its location, on one line that is never wrapped.
  private static func line(forNote entry: CheckEntry, on terminal: Terminal) -> String {
    let others = entry.otherLocations.isEmpty ? "" : " and \(entry.otherLocations.count) more"
    let title = terminal.theme.paint("note[\(entry.rule)]", terminal.theme.role(of: .note))
    return "\(title): \(Visible.text("\(entry.message) (\(entry.place)\(others))"))\n"
  }

  /// Returns one finding or problem: its message, source lines, notes and fixes.
  private static func block(for entry: CheckEntry, files: FileTexts, on terminal: Terminal)
    -> String
  {
    let theme = terminal.theme
    let role = theme.role(of: entry.severity)
    let title = "\(entry.severity.rawValue)[\(entry.rule)]"
    var lines = terminal.labeled(title, role, entry.message, .strong, indent: 2)

    lines +=
      entry.marks.isEmpty
      ? ["  \(theme.paint("-->", .place)) \(Visible.text(entry.path))"]
      : Snippet.lines(entry.marks, files: files, theme: theme, role: role, width: terminal.width)

    // Later lines align with the text after a label such as `  = also: `.
    let labelWidth = "  = also: ".count
    for (index, location) in entry.otherLocations.enumerated() {
      let label =
        index == 0 ? theme.paint("  = also", .place) + ": " : Terminal.padded("", labelWidth)
      lines += terminal.fitted(location, first: label, rest: Terminal.padded("", labelWidth + 2))
    }

    for note in entry.notes {
      lines += terminal.labeled("  = note", .place, note, indent: labelWidth)
    }
    if let checklist = entry.checklist {
      lines += terminal.labeled("help", .help, checklist.introduction + ":", indent: 6)
      lines += checklist.lines(isFixable: !entry.fixes.isEmpty, indent: 2, on: terminal)
      return lines.joined(separator: "\n") + "\n"
    }
    if let help = entry.help { lines += terminal.labeled("help", .help, help, indent: 6) }

    for fix in entry.fixes {
      let label = fix.safety == .suggestion ? "help" : "fix"
      let safety = fix.safety == .unsafe ? " (unsafe)" : ""
      lines += terminal.labeled(label, .help, fix.title + safety, indent: label.count + 2)
      lines += FixDiff.lines(
        fix.edits, besides: entry.marks.map(\.span), files: files, theme: theme,
        width: terminal.width)
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// `, 1 requirement not proven, 2 suppressed`, or nothing.
  static func caveats(_ report: CheckReport) -> String {
    var text = ""
    if report.unprovenCount > 0 {
      text += ", \(Words.counted(report.unprovenCount, "requirement")) not proven"
    }
    if report.deselectedCount > 0 {
      text += ", \(Words.counted(report.deselectedCount, "requirement")) not checked"
    }
    for scope in RequirementOutcome.Scope.allCases where report.limitedScopes.contains(scope) {
      let count = report.limitedScopes.count { $0 == scope }
      text += ", \(Words.counted(count, "requirement")) met \(scope.qualifier)"
    }
    if !report.suppressed.isEmpty { text += ", \(report.suppressed.count) suppressed" }
    if !report.uncheckedPaths.isEmpty {
      text += ", \(Words.counted(report.uncheckedPaths.count, "file")) not checked"
    }
    return text
  }

  /// `1 error, 2 warnings in 3 files`, or `no findings in 1 file`.
  static func summary(_ report: CheckReport) -> String {
    let counts = [
      (report.problems.problems.count, "problem"), (report.count(.error), "error"),
      (report.count(.warning), "warning"), (report.count(.note), "note"),
    ].filter { count, _ in count > 0 }.map { count, noun in Words.counted(count, noun) }
    return (counts.isEmpty ? "no findings" : counts.joined(separator: ", "))
      + " in \(Words.counted(report.fileCount, "file"))"
  }
}
