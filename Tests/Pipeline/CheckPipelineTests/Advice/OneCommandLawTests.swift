import Fixing
import PipelineTestSupport
import Reports
import Rules
import TestSupport
import Testing

/// The command that `check` recommends finishes the job, and changes nothing else.
@Suite struct OneCommandLawTests {
  @Test(arguments: (0..<2 as Range<UInt64>).sampled)
  func `one command leaves no fix, and nothing else changes`(shard: UInt64) throws {
    var finished = 0
    for seed in (0..<100 as Range<UInt64>).map({ $0 * 2 + shard }).sampled.sliced {
      if Sample.hasEnough(finished) { break }
      let file = CrowdedFile(seed: seed)
      let runner = CommandRunner(repository: try TestRepository([(file.path, file.text)]))
      let before = runner.check
      func run() -> FixResult {
        before.fixCommand.map { runner.run($0.command) } ?? runner.fix(unsafe: true)
      }
      let result = run()
      let text = result.changes.first.map { String(decoding: $0.after, as: UTF8.self) } ?? file.text
      let comment: Comment = "seed \(seed)\n\(file.text)became\n\(text)\(result.obstacles)"
      let after = runner.check
      #expect(before.problems.isEmpty && after.problems.isEmpty, comment)
      #expect(file.bystanders(in: text) == file.bystanders(in: file.text), comment)
      #expect(
        Set(result.topologyChanges.flatMap(\.newNames)).isDisjoint(with: file.usedNames), comment)
      #expect(before.fixCommand?.fixedCount ?? 0 == before.findingsGone(in: after), comment)
      #expect(after.fixCommand == nil, comment)
      #expect(run().changes.isEmpty, comment)
      let left = after.findings.filter { $0.severity > .note }.map(\.rule)
      // A zone that the file did not have must not pass unnoticed.
      #expect(!text.contains("zone-3") || left.contains("placeholder-left"), comment)
      guard !file.sharesAnchor else { continue }
      // A host stays in its inventory until `migrate` has removed its member.
      let isInventory = [.ini, .yamlInventory].contains(file.form)
      let awaitsMigration =
        isInventory && runner.improve().tasks.contains { $0.text.contains("haplan migrate") }
      let unexplained = after.findings.filter {
        $0.severity > .note && !(awaitsMigration && $0.concernsTopology)
      }
      #expect(unexplained.map(\.rule).filter { $0 != "placeholder-left" } == [], comment)
      finished += awaitsMigration ? 1 : result.changes.count
    }
    Sample.expectCases(finished, atLeast: 70)
  }
}
