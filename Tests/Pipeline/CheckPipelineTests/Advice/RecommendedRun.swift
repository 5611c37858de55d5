import Fixing
import PipelineTestSupport
import Reports
import Synchronization
import Testing

/// A run of `check` on some files, followed by the command that it recommends. Several laws examine the
/// same runs, so each is made once, when it is first needed.
final class RecommendedRun: Sendable {
  /// The reports are values that nothing changes, but their types do not declare `Sendable`.
  struct Outcome: @unchecked Sendable {
    let before: CheckReport
    /// The result of the recommended command, and the next report of `check`; `nil` if there is no command.
    let fixed: (result: FixResult, after: CheckReport)?
  }

  static let corpus = LawCorpus.all.map { RecommendedRun($0.files) }

  private let files: [(path: String, text: String)]
  private let cached = Mutex<Outcome?>(nil)

  init(_ files: [(path: String, text: String)]) { self.files = files }

  var outcome: Outcome {
    get throws {
      if let outcome = cached.withLock({ $0 }) { return outcome }

      let runner = CommandRunner(repository: try TestRepository(files))
      let before = runner.check
      let fixed = before.fixCommand.map { (runner.run($0.command), runner.check) }
      let outcome = Outcome(before: before, fixed: fixed)
      cached.withLock { $0 = outcome }
      return outcome
    }
  }

  /// The input, for the message of a failed expectation.
  var comment: Comment { "\(files.map { "--- \($0.path)\n\($0.text.prefix(1500))" }.joined())" }
}
