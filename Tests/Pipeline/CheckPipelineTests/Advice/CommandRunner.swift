import CheckPipeline
import Fixing
import InputLoading
import OutputSupport
import PipelineTestSupport
import Reports
import Rules
import Syntax
import Testing

/// Runs `check` and the commands that it recommends on a repository, as their commands do.
struct CommandRunner {
  let repository: TestRepository
  var usesShortcuts = true

  private func options(_ paths: [String]) -> Options {
    var options = Options()
    options.paths = paths
    options.jobs = 1
    options.usesShortcuts = usesShortcuts
    return options
  }

  /// The report of `check`, with its recommendation.
  var check: CheckReport {
    let options = options([repository.path])
    let list = Reading.gather(options)
    let reading = Reading.read(list, options: options)
    return FixAdvice(list, reading: reading, options: options)
      .added(to: Checking.report(of: reading, options: options))
  }

  /// Runs `check --fix`, and writes the files.
  @discardableResult func fix(unsafe: Bool) -> FixResult {
    write(.fix(unsafe: unsafe), to: [repository.path])
  }

  /// Runs `improve --write`.
  func improve() -> FixResult {
    write(.improve(surviving: [], unsafe: false), to: [repository.path])
  }

  /// Runs `check --add-ignore`, and writes the files.
  func accept(reason: String) { _ = write(.accept(reason: reason), to: [repository.path]) }

  /// Runs the command that `check` recommends, and writes the files.
  @discardableResult func run(_ command: SuggestedCommand) -> FixResult {
    let isUnsafe = command.arguments.contains("--unsafe-fixes")
    return write(
      command.arguments[0] == "check"
        ? .fix(unsafe: isUnsafe) : .improve(surviving: [], unsafe: isUnsafe),
      to: command.arguments.dropFirst().filter { !$0.hasPrefix("--") })
  }

  private func write(_ way: Fixer.Action, to paths: [String]) -> FixResult {
    let list = Reading.gather(options(paths))
    let result = Fixer.fix(
      list, options: options(paths), way: way,
      refusal: FixedFiles.refusal(for: list, standardInput: nil))
    #expect(FixedFiles.write(result.changes, of: list, except: nil).isEmpty)
    return result
  }
}

extension CheckReport {
  /// The recommended command, if it is `improve --write`.
  var improveCommand: SuggestedCommand? {
    fixCommand.map(\.command).flatMap { $0.arguments[0] == "improve" ? $0 : nil }
  }

  /// The text output.
  var text: String {
    let text = CheckText.render(mergingDuplicates, on: Terminal(width: 400), ending: .init())
    return String(decoding: text, as: UTF8.self)
  }

  /// Returns the number of findings in the text output that a later report no longer has.
  func findingsGone(in later: CheckReport) -> Int {
    var left = later.mergingDuplicates.findings.map {
      [$0.rule, $0.severity.rawValue, later.files.path($0.span.file)]
    }
    return mergingDuplicates.findings.count { finding in
      left.firstIndex(of: [finding.rule, finding.severity.rawValue, files.path(finding.span.file)])
        .map { left.remove(at: $0) }
        == nil
    }
  }
}
