import CheckPipeline
import Fixing
import InputLoading
import OutputSupport
import Reports
import Rules
import Syntax
import SystemCalls

/// The edits that `check --fix`, `--diff` and `--add-ignore` request, or `improve --write` and `--diff`.
struct FixRequest {
  var way: Fixer.Action
  /// Whether to print a diff instead of writing files.
  var isDiff = false

  /// Prints the patch or writes the files, and lists the edits on standard error. Returns the result,
  /// and the files that could not be written.
  func run(on list: InputList, reading: Reading, _ input: InputRequest) throws(ExitStatus)
    -> (result: FixResult, failures: [(path: String, reason: String)])
  {
    let standardInput = input.standardInputPath
    if !isDiff, let standardInput, list.isFiltered(standardInput) {
      Output.notice("\(standardInput) is too large to edit")
      throw .impossible
    }
    let sources = list.sources
    let refusal =
      isDiff
      ? { FixedFiles.collectionRefusal(of: sources[$0]) }
      : FixedFiles.refusal(for: list, standardInput: standardInput)
    let result = Fixer.fix(
      list, reading: reading, options: input.options, way: way, refusal: refusal)
    guard !isDiff else {
      try Output.deliverPatch(
        of: result.changes, to: input.outputFile, alternative: "use \(writeFlag) instead")
      printDiagnostics(result, input)
      return (result, [])
    }
    let failures = FixedFiles.write(result.changes, of: list, except: standardInput)
    for failure in failures { Output.notice("\(failure.path) \(failure.reason)") }
    printDiagnostics(result.withoutFiles(failures), input)
    if let standardInput {
      try Output.printVerbatim(
        result.texts[standardInput] ?? reading.text(ofInput: standardInput) ?? [])
    }
    return (result, failures)
  }

  private var changesTopology: Bool { if case .improve = way { true } else { false } }

  private var writeFlag: String { changesTopology ? "--write" : "--fix" }

  private var isSuppression: Bool { if case .accept = way { true } else { false } }

  /// Whether the run writes fixes, and lists them by file.
  var listsEdits: Bool { !isDiff && !isSuppression }

  /// Prints what changed. For `improve`, the new verdict and the user's tasks follow, which `check`
  /// has in its own report.
  private func printDiagnostics(_ result: FixResult, _ input: InputRequest) {
    var terminal = Output.noticeTerminal
    if System.isTerminal(2) { terminal.theme = input.theme }
    var blocks = listsEdits && !input.isQuiet ? FixText.changes(result.edits, on: terminal) : []
    guard changesTopology else {
      if !blocks.isEmpty {
        blocks += FixText.failovers(
          of: result.changedClusters, originals: result.originalClusters, on: terminal)
      }
      if listsEdits { blocks += FixText.remainder(result.templateTasks, on: terminal) }
      Output.printToStandardError(blocks.map { $0 + "\n" }.joined())
      if !input.isQuiet { printNotices(result) }
      return
    }
    if !blocks.isEmpty {
      blocks += FixText.verdicts(
        of: result.changedClusters, originals: result.originalClusters, on: terminal)
    }
    blocks += FixText.remainder(result.tasks, on: terminal)
    Output.printToStandardError(blocks.joined(separator: "\n"))
  }

  /// Lists the suppressions or the fixes in a patch, and the fixes that failed.
  private func printNotices(_ result: FixResult) {
    for entry in result.applied where !listsEdits {
      Output.notice(
        isSuppression
          ? "suppressed \(entry.rule) at \(entry.place)"
          : "would fix \(entry.place): \(entry.title) [\(entry.rule)]")
    }
    if case .accept(_, let selected) = way {
      printScope(of: result, isSelective: !selected.isEmpty)
    }

    // The report labels unsafe fixes and suggestions itself.
    for entry in result.skipped {
      guard let obstacle = entry.obstacle,
        !listsEdits || obstacle.isRefusal || obstacle.isCancellation
      else { continue }
      Output.notice(
        isSuppression
          ? "cannot suppress \(entry.rule) at \(entry.place): \(obstacle.text)"
          : "skipped \(entry.place): \(entry.title) [\(entry.rule)]: \(obstacle.text)")
    }
    if result.changes.isEmpty, !isDiff { Output.notice("no file was changed") }
  }

  /// Says if the comments cover more than the user may have meant, or less than CI needs.
  private func printScope(of result: FixResult, isSelective: Bool) {
    let rules = result.applied.map(\.rule).uniqued
    if !isSelective, rules.count > 1 {
      Output.notice(
        "one reason covers \(rules.count) rules: \(Words.listed(rules)); to accept only one, "
          + "delete the new comments and add `--select \(rules[0])`")
    }

    let others = result.report.findings.filter { $0.severity > .note }.map(\.rule).uniqued
    if isSelective, !others.isEmpty {
      Output.notice(
        "not suppressed: \(Words.few(others)); `haplan diff` still fails on a new error or warning")
    }
  }
}
