import Discovery
import Fixing
import HaplanKit
import Reporting
import Syntax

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

  /// Lists the edits that were made, and those that are left to the user.
  private func printDiagnostics(_ result: FixResult, _ input: InputRequest) {
    if !input.isQuiet { printEdits(result, input) }
    for change in result.topologyChanges where !change.madeUp.isEmpty {
      let tasks = MadeUpValue.instruction(for: change.madeUp) { Words.listed($0) }
      Output.notice("in \(change.path), \(tasks)")
    }
    for unwritten in result.unwritten {
      let change = unwritten.change
      let help =
        unwritten.lines.map {
          $0.isEmpty
            ? "edit \(change.path) by hand" : "edit \(change.path) by hand, with these lines:"
        }
        ?? "edit it by hand, or use -o yaml to print a spec with the changes"
      Output.notice(
        "cannot edit \(change.cluster) to \(Words.listed(change.steps)): \(unwritten.obstacle.text); \(help)"
      )
      Output.printToStandardError(
        (unwritten.lines ?? []).map { "  \(Visible.text($0))\n" }.joined())
    }
  }

  private func printEdits(_ result: FixResult, _ input: InputRequest) {
    // The patch of `improve` speaks for itself.
    let listsEdits = !(changesTopology && isDiff)
    for change in result.topologyChanges where listsEdits {
      let names =
        change.newNames.isEmpty ? "" : " (new: \(change.newNames.joined(separator: ", ")))"
      Output.notice("applied to \(change.cluster): \(change.steps.joined(separator: "; "))\(names)")
    }
    let isSuppression = if case .accept = way { true } else { false }
    let done = isSuppression ? "suppressed" : isDiff ? "would fix" : "fixed"
    for entry in result.applied where listsEdits {
      Output.notice("\(done) \(entry.place): \(entry.title) [\(entry.rule)]")
    }
    for entry in result.skipped {
      Output.notice(
        "skipped \(entry.place): \(entry.title) [\(entry.rule)]: \(entry.obstacle?.text ?? "")")
    }
    guard !changesTopology else {
      for change in result.changes where listsEdits && change.path != input.standardInputPath {
        Output.notice("wrote \(change.path)")
      }
      return
    }
    let count = result.applied.count
    let files = Words.counted(result.changes.count, "file")
    let skipped = result.skipped.count
    Output.notice(
      isSuppression
        ? "\(isDiff ? "would add" : "added") \(Words.counted(count, "suppression")) to \(files)"
          + (skipped == 0 ? "" : ", \(skipped) skipped")
        : "\(count) \(count == 1 ? "fix" : "fixes") in \(files), \(skipped) skipped")
  }
}
