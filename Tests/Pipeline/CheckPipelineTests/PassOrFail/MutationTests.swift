import ChangeGate
import CheckPipeline
import Fixing
import Foundation
import InputLoading
import OutputSupport
import PipelineTestSupport
import Reports
import Rules
import TestSupport
import Testing

/// Measures `diff` as a gate: it stops every harmful edit and passes every harmless one, whatever
/// other fault the cluster already has.
@Suite struct MutationTests {
  /// The state of the base's other fault.
  enum Handling: CaseIterable { case standing, suppressed, baselined }

  /// A cluster before the edit.
  struct Base: Sendable, CustomTestStringConvertible {
    let format: AnswerTests.Case
    let fault: (mutation: Mutation, handling: Handling)?
    /// The node with the fault, and the node to edit.
    let nodes: [Int]

    var files: Mutation.Files? {
      fault.map { $0.mutation.applied(to: format.files, node: nodes[0]) } ?? format.files
    }

    var testDescription: String { "\(format.title), \(fault.map { "\($0)" } ?? "clean")" }
  }

  private static let bases: [Base] = {
    let file = URL(filePath: #filePath).appending(path: "../cases/formats.txt").standardized
    let formats = AnswerTests.cases(in: file)
    let pairs = Mutation.faults.flatMap { fault in
      Handling.allCases.map { (mutation: fault, handling: $0) }
    }
    let faults = [nil] + pairs.map(Optional.some)
    var random = SeededRandom(1)
    return formats.flatMap { format in
      faults.map { fault in
        let first = random.number(2...5)
        let second = random.pick((2...5).filter { $0 != first })
        return Base(format: format, fault: fault, nodes: [first, second])
      }
    }.filter { $0.files != nil }
  }()

  @Test func `the manual has the number of bases and edits`() throws {
    let edits = Self.bases.flatMap { base in
      Mutation.allCases.filter { $0.applied(to: base.files ?? [], node: base.nodes[1]) != nil }
    }
    let page = URL(filePath: #filePath).appending(path: "../../../../../docs/testing.md")
      .standardized
    let text = try String(contentsOf: page, encoding: .utf8).replacing("\n", with: " ")
    let counts =
      "\(edits.count(where: \.isHarmful)) harmful and \(edits.count { !$0.isHarmful }) harmless "
      + "edits to \(Self.bases.count) clusters"
    #expect(text.contains(counts), "\(counts)")
  }

  @Test(arguments: bases.sampled(every: 97).sliced)
  func `diff stops every harmful edit and no other`(_ base: Base) throws {
    var files = try #require(base.files)
    let repository = try TestRepository(files)
    var options = Options()
    options.paths = [repository.path]
    options.jobs = 1
    func findings() -> CheckReport { Checking.report(of: Reading.read(options), options: options) }
    func hasWarning() -> Bool { findings().findings.contains { $0.severity >= .warning } }
    try #require(hasWarning() == (base.fault != nil))
    switch base.fault?.handling {
    case .suppressed:
      CommandRunner(repository: repository).accept(reason: "known")
      files = try files.map {
        ($0.path, try String(contentsOfFile: "\(repository.path)/\($0.path)", encoding: .utf8))
      }
      #expect(!hasWarning())
    case .baselined:
      options.baseline =
        BaselineUpdate(
          Baseline(), at: "baseline.json", report: findings(), reading: Reading.read(options)
        ).baseline
      #expect(!hasWarning())
    case .standing, nil: break
    }
    // As in the command, the baseline applies only to the head.
    var plain = options
    plain.baseline = nil
    let before = RevisionDiff.Side(Reading.read(plain), options: plain, root: repository.path)
    for mutation in Mutation.allCases {
      guard let edited = mutation.applied(to: files, node: base.nodes[1]) else { continue }
      // A baseline has paths, so both sides are read from one directory.
      try FileManager.default.removeItem(atPath: repository.path)
      for file in edited { try repository.write(file.path, file.text) }
      let reading = Reading.read(options)
      #expect(reading.problems.isEmpty && reading.describedClusters.count == 1, "\(mutation)")
      let after = RevisionDiff.Side(reading, options: options, root: repository.path)
      let report = RevisionDiff.report(from: before, to: after, oldBaseline: options.baseline)
      let text = DiffText.render(report, on: Terminal(width: 200))
      #expect(
        report.isWorse == mutation.isHarmful,
        "\(mutation): \(String(decoding: text, as: UTF8.self))")
    }
  }
}
