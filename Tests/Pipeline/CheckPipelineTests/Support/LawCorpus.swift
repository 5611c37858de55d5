import ChangeGate
import CheckPipeline
import ClusterModel
import Foundation
import PipelineTestSupport
import Reports
import Rules
import TestSupport
import Testing

/// One input of the laws: a directory of files, and the result of scanning it.
struct LawCase: Sendable {
  let name: String
  let files: [(path: String, text: String)]
  let reading: Reading
  /// The directory that was scanned. It no longer exists.
  let directory: String

  init(_ name: String, _ files: [(path: String, text: String)], options: Options = Options()) throws
  {
    let repository = try TestRepository(files)
    var options = options
    options.paths = [repository.path]
    options.jobs = 1
    (self.name, self.files, directory) = (name, files, repository.path)
    reading = withExtendedLifetime(repository) { Reading.read(options) }
  }

  /// Creates a case with one spec.
  init(_ name: String, spec: String) throws { try self.init(name, [("cluster.yaml", spec)]) }

  init(recorded item: AnswerTests.Case) {
    self = fixture { try LawCase(item.title, item.files) }
  }

  /// The only cluster; `nil` if there are several, or if an input has problems.
  var cluster: Cluster? {
    reading.problems.isEmpty && reading.describedClusters.count == 1
      ? reading.describedClusters[0] : nil
  }

  /// The report of `check`.
  var check: CheckReport { Checking.report(of: reading, options: Options()) }

  /// Returns whether `diff` fails for the change from `base`.
  func isWorse(than base: LawCase) -> Bool { diff(from: base).isWorse }

  /// Returns the report of `diff` for the change from `base`.
  func diff(from base: LawCase) -> DiffReport {
    let sides = [base, self].map {
      RevisionDiff.Side($0.reading, options: Options(), root: $0.directory)
    }
    return RevisionDiff.report(from: sides[0], to: sides[1])
  }

  /// The name and the input, for the message of a failed expectation.
  var comment: Comment {
    "\(name)\n\(files.map { "--- \($0.path)\n\($0.text.prefix(1500))" }.joined())"
  }
}

/// The inputs over which the laws are stated. Each list is read once, when it is first used.
/// The lists are already sampled and sliced. To keep the quick level short, a costly law stops at `Sample.hasEnough`
/// or takes a small step.
enum LawCorpus {
  static let all: [LawCase] = examples + recorded + random

  static let examples: [LawCase] = {
    let manager = FileManager.default
    let root = URL(filePath: #filePath).appending(path: "../../../../../examples").standardized.path
    return ["good", "bad", "stock"].flatMap { kind in
      let names = fixture { try manager.contentsOfDirectory(atPath: "\(root)/\(kind)") }
      return names.sorted().sampled.sliced.map { name in
        let directory = "\(root)/\(kind)/\(name)"
        let paths = (fixture { try manager.subpathsOfDirectory(atPath: directory) }).sorted()
        let files = paths.filter { $0 != "README.md" }.compactMap {
          path -> (path: String, text: String)? in
          let file = URL(filePath: "\(directory)/\(path)", directoryHint: .checkFileSystem)
          return file.hasDirectoryPath
            ? nil : (path, fixture { try String(contentsOf: file, encoding: .utf8) })
        }
        return fixture { try LawCase("examples/\(kind)/\(name)", files) }
      }
    }
  }()

  static let recorded = AnswerTests.cases.sampled.sliced.map(LawCase.init(recorded:))

  static let random = unslicedRandom.sliced

  /// For a test that combines or counts the random specs.
  static let unslicedRandom: [LawCase] = {
    let isLong = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] != nil
    return (0..<(isLong ? 1500 : 150)).sampled.map { seed in
      fixture { try LawCase("random spec \(seed)", spec: RandomSpec(seed: UInt64(seed)).text) }
    }
  }()
}
