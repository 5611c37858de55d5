import Discovery
import Fixing
import HaplanKit
import Reporting
import Syntax

/// The edits that `--fix`, `--diff` and `--add-ignore` request before findings are reported.
struct FixRequest {
  var way: Fixer.Action
  /// Whether to print a diff instead of writing files.
  var isDiff = false

  /// Prints the diff, lists the fixes on standard error, and exits.
  func printDiff(_ input: InputRequest) throws(ExitStatus) -> Never {
    let result = try fix(input, Reading.gather(input.options)) { _ in nil }
    try Output.deliverPatch(
      of: result.changes, to: input.outputFile, alternative: "use --fix instead")
    printDiagnostics(result, input)
    Output.printDiagnostics(result.report.problems)
    let hasProblems = !result.report.problems.isEmpty
    Output.exit(hasProblems ? .impossible : result.changes.isEmpty ? .done : .found)
  }

  /// Writes the fixes. Returns the resulting inputs and findings, and whether every write
  /// succeeded.
  func write(
    _ input: InputRequest
  ) throws(ExitStatus) -> (reading: Reading, report: CheckReport, isWhole: Bool) {
    let standardInput = input.standardInputPath
    let list = Reading.gather(input.options)
    if let standardInput, list.isFiltered(standardInput) {
      Output.notice("\(standardInput) is too large to edit")
      throw .impossible
    }
    let result = try fix(input, list) { path in
      path == standardInput ? nil : FixedFiles.refusal(of: path, from: list.sources[path])
    }
    let failures = FixedFiles.write(result.changes, of: list, except: standardInput)
    for failure in failures { Output.notice("\(failure.path) \(failure.reason)") }
    printDiagnostics(result.withoutFiles(failures), input)
    if let standardInput {
      let change = result.changes.first { $0.path == standardInput }
      let text = change?.after ?? result.reading.text(ofInput: standardInput) ?? []
      try Output.printVerbatim(text)
    }
    guard failures.isEmpty else {
      let reading = FixedFiles.reading(
        list, options: input.options, after: result, failures: failures)
      return (reading, Checking.report(of: reading, options: input.options), false)
    }
    return (result.reading, result.report, !result.skipped.contains(where: \.isRefused))
  }

  private func fix(
    _ input: InputRequest, _ list: InputList, refusal: @escaping (String) -> String?
  ) throws(ExitStatus) -> FixResult {
    let result = Fixer.fix(list, options: input.options, way: way) { path in
      FixedFiles.collectionRefusal(of: list.sources[path]) ?? refusal(path)
    }
    try input.requireInputs(result.reading)
    return result
  }

  /// Lists the applied and skipped fixes on standard error.
  private func printDiagnostics(_ result: FixResult, _ input: InputRequest) {
    guard !input.isQuiet else { return }
    var (done, one, many) = (isDiff ? "would fix" : "fixed", "fix", "fixes")
    if case .accept = way { (done, one, many) = ("suppressed", "finding", "findings") }
    for entry in result.applied {
      Output.notice("\(done) \(entry.place): \(entry.title) [\(entry.rule)]")
    }
    for entry in result.skipped {
      Output.notice(
        "skipped \(entry.place): \(entry.title) [\(entry.rule)]: \(entry.reason ?? "")")
    }
    let files = result.changes.count
    Output.notice(
      "\(result.applied.count) \(result.applied.count == 1 ? one : many) in "
        + "\(Words.counted(files, "file")), \(result.skipped.count) skipped")
  }
}
