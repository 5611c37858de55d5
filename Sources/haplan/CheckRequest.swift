import CheckPipeline
import Fixing
import InputLoading
import OutputSupport
import ProjectConfig
import Reports
import Rules
internal import Syntax
import SystemCalls

/// One invocation of `check`, independent of the argument parser.
struct CheckRequest {
  var input = InputRequest()
  var output = CheckFormat.text
  /// The `--fail-on` level, or `nil` to use that of each cluster's config, which defaults to `error`.
  var failOn: FailOn?
  /// Additional reports to write to files.
  var reports: [(format: CheckFormat, path: String)] = []
  /// Whether to print counts per rule instead of findings.
  var showsStatistics = false
  /// Whether to check again whenever something changes.
  var isWatching = false
  /// The polling interval of `--watch`.
  private static let pollMilliseconds = 500
  /// The path to write a new baseline to.
  var newBaseline: String?
  /// The requested edits, or `nil` to leave the files unchanged.
  var fix: FixRequest?
  /// Whether fixes were written, so that the report is about what is left.
  private(set) var isEdited = false
  /// Whether a file that needs a fix could not be edited, which causes exit status 2.
  private(set) var hasUnwrittenFixes = false

  /// Runs the check, prints the report and exits. Memory is deliberately not freed first, which
  /// would be slow with thousands of clusters.
  func run() throws(ExitStatus) -> Never {
    var request = self
    request.input.listsUnchecked =
      output == .text && !input.isQuiet && !showsStatistics && fix?.isDiff != true
    try request.applyConfiguration()
    try request.check()
  }

  /// Applies the config file's run-wide settings where the command line gives none.
  private mutating func applyConfiguration() throws(ExitStatus) {
    let configured = newBaseline == nil ? input.options.configuredBaselines : []
    for path in input.options.baselinePath.map({ [$0] }) ?? configured {
      // If the baseline hid its own findings, they would seem to be fixed.
      if let newBaseline, System.isSame(path, newBaseline) { continue }

      input.options.baseline = try Baseline.readOrExit(path).adding(
        input.options.baseline ?? Baseline())
      Output.protect(SourceFile(id: FileID(0), path: path, bytes: []))
    }
  }

  private mutating func check() throws(ExitStatus) -> Never {
    if isWatching { try watch() }

    let list = Reading.gather(input.options)
    let reading = Reading.read(list, options: input.options)
    try input.requireInputs(reading)

    if let fix { try applyAndExit(fix, to: list, reading: reading) }
    try reportAndExit(on: list, reading: reading)
  }

  /// Writes the fixes and reports the remaining findings. With `--diff`, only prints the patch.
  private mutating func applyAndExit(_ fix: FixRequest, to list: InputList, reading: Reading)
    throws(ExitStatus) -> Never
  {
    let (result, failures) = try fix.run(on: list, reading: reading, input)
    if fix.isDiff {
      Output.printDiagnostics(result.report.problems)
      guard result.report.problems.isEmpty else { Output.exit(.impossible) }
      Output.exit(result.changes.isEmpty ? .done : .found)
    }

    let written = result.withoutFiles(failures)
    isEdited = fix.listsEdits && !written.changes.isEmpty
    hasUnwrittenFixes = !failures.isEmpty || result.obstacles.contains(where: \.isRefusal)

    // The result's own reading assumes that every file was written.
    let fixedReading =
      failures.isEmpty
      ? result.reading
      : FixedFiles.reading(list, options: input.options, after: result, failures: failures)
    try reportAndExit(on: list.with(written.texts), reading: fixedReading)
  }

  /// Gives each finding the lowest severity that causes exit status 1.
  private func applyFailOn(to findings: inout [Finding], of reading: Reading) {
    if findings.isEmpty { return }

    // A finding whose entry has expired is reported, but writing the baseline has still succeeded.
    let failOn = newBaseline == nil ? failOn : .never
    var configured = ConfiguredFailOn(reading)
    for index in findings.indices {
      findings[index].failOn = failOn.map(\.severity) ?? configured.severity(for: findings[index])
    }
  }

  private func reportAndExit(on list: InputList, reading: Reading) throws(ExitStatus) -> Never {
    let report = try checkAndReport(list, reading: reading)
    withExtendedLifetime((list, reading, report)) { Output.exit(exitStatus(for: report)) }
  }

  /// Runs the rules, writes the report to every requested output, and returns it.
  private func checkAndReport(_ list: InputList, reading: Reading) throws(ExitStatus) -> CheckReport
  {
    var report = Checking.report(of: reading, options: input.options)
    for notice in report.notices { Output.notice(notice) }
    if let newBaseline, !report.problems.isEmpty {
      Output.notice("\(newBaseline) was not written, because an input has a problem")
    } else if let newBaseline {
      let update = try writeBaseline(of: report, reading: reading, to: newBaseline)
      for notice in update.apply(to: &report) { Output.notice(notice) }
    }

    let advice = FixAdvice(list, reading: reading, options: input.options)
    report = advice.added(to: report, isTopologyOnly: !showsEveryFixCommand(for: report))

    applyFailOn(to: &report.findings, of: reading)
    report.acceptCommand = IgnoreComments.command(accepting: report, options: input.options)
    if input.isQuiet { report.findings.removeAll { !$0.failsRun } }
    try deliver(report)
    return report
  }

  /// Returns whether an output shows the recommended command. Trying one in memory takes time, so other
  /// formats get a command only for changes of topology, as does JSON for a fleet or for mere notes.
  private func showsEveryFixCommand(for report: CheckReport) -> Bool {
    if showsStatistics { return false }

    let formats = Set([output] + reports.map(\.format))
    if !formats.isDisjoint(with: [.text, .markdown, .html]) { return true }
    return formats.contains(.json) && report.clusters.count <= CheckReport.maxFixes
      && report.findings.contains { $0.severity > .note }
  }

  /// Writes the additional reports, and then the main one.
  private func deliver(_ report: CheckReport) throws(ExitStatus) {
    for extra in reports { try Output.deliver(render(report, extra.format), to: extra.path) }

    // When fixing standard input, standard output carries the fixed text.
    if fix != nil, input.standardInputPath != nil, input.outputFile == nil {
      Output.printToStandardError(render(report, output))
    } else {
      try Output.deliver(render(report, output), to: input.outputFile)
    }
  }

  private func exitStatus(for report: CheckReport) -> ExitStatus {
    guard report.problems.isEmpty, !hasUnwrittenFixes else { return .impossible }
    return report.fails ? .found : .done
  }

  /// Checks the inputs now and whenever one changes, until interrupted.
  private func watch() throws(ExitStatus) -> Never {
    var last: [String: [UInt8]]?
    while true {
      let list = Reading.gather(input.options)
      let reading = Reading.read(list, options: input.options)
      let texts = reading.textsByPath
      if texts != last {
        last = texts
        if System.isTerminal(1) { try Output.print("\u{1B}[2J\u{1B}[H") }
        if (try? input.requireInputs(reading)) != nil {
          _ = try checkAndReport(list, reading: reading)
        }
        Output.notice("watching for changes; press Ctrl-C to stop")
      }
      System.sleep(milliseconds: Self.pollMilliseconds)
    }
  }

  /// Writes the findings as a baseline, keeping the details of existing entries.
  private func writeBaseline(of report: CheckReport, reading: Reading, to path: String)
    throws(ExitStatus) -> BaselineUpdate
  {
    if reading.recognizedPaths.contains(where: { System.isSame($0, path) }) {
      Output.notice("\(path) is an input and was not changed; write the baseline to another file")
      throw .impossible
    }

    let previous = try System.kind(of: path) == .file ? Baseline.readOrExit(path) : Baseline()
    let count = Words.counted(report.findings.count, "finding")
    let update = BaselineUpdate(previous, at: path, report: report, reading: reading)
    let text = update.baseline.write()
    guard text.count <= Baseline.maxBytes else {
      Output.notice("cannot write \(path): \(count) would exceed the size limit for a baseline")
      throw .impossible
    }

    try Output.deliver(text, to: path, from: previous.text)
    Output.notice("wrote \(count) to the baseline \(path)")
    if update.keptCount > 0 {
      Output.notice(
        "kept \(Words.counted(update.keptCount, "finding")) that this run did not check")
    }
    if !update.removed.isEmpty {
      let removed = Words.counted(update.removed.count, "obsolete finding")
      Output.notice("removed \(removed): \(Words.few(update.removed.uniqued))")
    }
    return update
  }

  /// The options for the summaries and the result line, which `--quiet` omits.
  private var textFooter: CheckText.Footer? {
    if input.isQuiet { return nil }
    return .init(isWhole: input.isVerbose, isAfterFix: isEdited)
  }

  private func render(_ report: CheckReport, _ format: CheckFormat) -> [UInt8] {
    if showsStatistics, format == .text { return CheckStatistics.text(report) }
    if showsStatistics, format == .json { return CheckStatistics.json(report) }
    return switch format {
    case .text: CheckText.render(report.mergingDuplicates, on: input.terminal, ending: textFooter)
    case .concise: CheckConcise.render(report)
    case .json: CheckJSON.form(report.files).render(report)
    case .sarif: CheckSARIF.render(report, root: Repository.root)
    case .junit: CheckJUnit.render(report)
    case .github: CheckGitHub.render(report, root: Repository.root)
    case .gitlab: CheckGitLab.render(report, root: Repository.root)
    case .checkstyle: CheckCheckstyle.render(report)
    case .markdown: CheckMarkdown.render(report)
    case .html: CheckHTML.render(report)
    }
  }
}
