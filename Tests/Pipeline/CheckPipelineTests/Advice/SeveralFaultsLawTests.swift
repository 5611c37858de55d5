import ClusterModel
import Fixing
import PipelineTestSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The first run of `check` reports each of a cluster's faults, and one command removes them all.
@Suite struct SeveralFaultsLawTests {
  @Test(arguments: (0..<2 as Range<UInt64>).sampled)
  func `one command removes up to three faults, and a second run changes nothing`(shard: UInt64)
    throws
  {
    var count = 0
    for seed in (0..<100 as Range<UInt64>).map({ $0 * 2 + shard }).sampled.sliced {
      if Sample.hasEnough(count) { break }
      let file = PlantedFaults(seed: seed)
      let runner = CommandRunner(repository: try TestRepository([("cluster.yaml", file.text)]))
      let before = runner.check
      expectFindings(for: file, in: before, "seed \(seed)\n\(file.text)\(before.text)")

      guard let command = before.fixCommand?.command else {
        Issue.record("no command for seed \(seed)\n\(file.text)\(before.text)")
        continue
      }
      let result = runner.run(command)
      let text = String(decoding: result.changes.first?.after ?? [], as: UTF8.self)
      let after = runner.check
      let comment: Comment = "seed \(seed)\n\(file.text)\(before.text)became\n\(text)"

      let left = Set(after.findings.filter { $0.severity > .note }.map(\.rule))
      #expect(left.isSubset(of: ["placeholder-left", "requirement-unproven"]), comment)
      #expect(runner.run(command).changes.isEmpty, comment)
      #expect(before.promisedResult == after.clusters[0].summary.title, comment)

      expectPlaceholders(in: text, of: file, comment)
      expectEachChangeOnce(in: before, made: result, comment)
      count += 1
    }
    Sample.expectCases(count, atLeast: 100)
  }

  private func expectFindings(for file: PlantedFaults, in report: CheckReport, _ comment: Comment) {
    let rules = report.findings.filter { $0.severity > .note }.map(\.rule)
    // A component without leader election ignores its lease.
    let dormant: Set<PlantedFaults.Fault> = file.faults.contains(.electionOff) ? [.shortLease] : []
    for fault in file.faults.subtracting(dormant) {
      #expect(rules.contains { fault.rules.contains(where: $0.hasPrefix) }, "\(fault) \(comment)")
    }
    for block in report.text.split(separator: "\n\n") {
      #expect(!block.contains("\nhelp: ") || !block.contains("\nfix: "), comment)
    }
  }

  private func expectPlaceholders(in text: String, of file: PlantedFaults, _ comment: Comment) {
    let marked = Set(MadeUpValue.all(in: Array(text.utf8)).map(\.value.text))
    #expect(marked.isDisjoint(with: file.userValues.subtracting([""])), comment)
    #expect(!text.contains(MadeUpValue.prefix), comment)

    let addresses = text.matches(of: /192\.0\.2\.\d+/).map { String($0.0) }
    #expect(marked.isSuperset(of: addresses), comment)
  }

  private func expectEachChangeOnce(
    in report: CheckReport, made result: FixResult, _ comment: Comment
  ) {
    let printed = report.text.matches(of: /(?m)^fix: (.*)/).map { String($0.1) }
    for lines in [printed, result.edits.map(\.imperative)] {
      let timings = lines.flatMap {
        $0.matches(of: /lease.duration|renew.deadline|election.timeout/)
      }
      let names = timings.map { $0.0.replacing("-", with: " ") }
      #expect(names.count == Set(names).count, "\(lines) \(comment)")
      for line in lines {
        #expect(lines.count { $0.contains(line) } == 1, "\(lines) \(comment)")
      }
    }

    let moves = printed.filter { $0.contains("move ") }
    for name in result.topologyChanges.flatMap(\.newNames) {
      #expect(!moves.contains { $0.contains(name) }, comment)
    }
  }
}

extension CheckReport {
  /// The result under "After the fix", which the text omits if the headline stays the same.
  fileprivate var promisedResult: String {
    text.firstMatch(of: /After the fix +(.*)/).map { String($0.1) } ?? clusters[0].summary.title
  }
}
