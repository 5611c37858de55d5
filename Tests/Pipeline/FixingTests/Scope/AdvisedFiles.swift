import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import Foundation
import InputLoading
import OutputSupport
import Reports
import Rules
import TestSupport
import Testing

/// Files in a temporary directory, on which `check` and the command that it recommends can run.
final class AdvisedFiles {
  private let directory: TemporaryDirectory
  /// The value of `--failover` in seconds.
  var failoverLimit: Int64?
  /// The value of `--select`.
  var selected: Set<String> = []

  init(_ files: [String: String]) throws { directory = try TemporaryDirectory(files: files) }

  convenience init(_ text: String) throws { try self.init(["c.yaml": text]) }

  func path(of name: String) -> String { directory.file(name).path }

  func write(_ text: String, to name: String) throws { try directory.write(name, text) }

  func read(_ name: String) throws -> String { try directory.read(name) }

  /// The contents of `c.yaml`.
  var text: String {
    get throws { try directory.read("c.yaml") }
  }

  private var options: Options {
    var options = Options()
    options.paths = [directory.url.path]
    options.jobs = 1
    options.takeoverLimit = failoverLimit.map { $0 * LeaseTimings.second }
    options.selected = selected
    return options.withConfiguredBaseline
  }

  /// The report of `check`, with its recommendation.
  var check: CheckReport {
    let options = options
    let list = Reading.gather(options)
    let reading = Reading.read(list, options: options)
    return FixAdvice(list, reading: reading, options: options)
      .added(to: Checking.report(of: reading, options: options))
  }

  /// The errors and warnings of `check`.
  var faults: [Finding] {
    Checking.report(of: Reading.read(options), options: options, detail: .findings).findings
      .filter { $0.severity > .note }
  }

  /// The assessment of the first cluster.
  var assessment: Assessment {
    get throws { Assessment(try #require(Reading.read(options).clusters.first)) }
  }

  /// The spec of each cluster, by name.
  var specs: [String: String] {
    Dictionary(
      uniqueKeysWithValues: Reading.read(options).clusters.map { ($0.name, SpecBuilder($0).yaml) })
  }

  /// Runs the command that `check` recommends, if there is one, and returns its name.
  @discardableResult func followAdvice() -> String? {
    guard let arguments = check.fixCommand?.command.arguments else { return nil }
    let isUnsafe = arguments.contains("--unsafe-fixes")
    run(
      arguments[0] == "check" ? .fix(unsafe: isUnsafe) : .improve(surviving: [], unsafe: isUnsafe))
    return arguments[0]
  }

  @discardableResult func run(_ action: Fixer.Action) -> FixResult {
    let list = Reading.gather(options)
    let result = Fixer.fix(list, options: options, way: action) { _ in nil }
    #expect(FixedFiles.write(result.changes, of: list, except: nil).isEmpty)
    return result
  }
}
