import ClusterModel
import FaultTolerance
import Fixing
import HaplanKit
import Reporting
import Rules
import Syntax
import TestSupport
import Testing

/// The commands that `check` recommends do what it promises. `NextStepLawTests` covers the steps that
/// add facts, and `RepairLawTests` those that repair a running cluster.
@Suite struct RecommendationLawTests {
  private typealias Files = [(path: String, text: String)]

  /// Notations that `improve` may be unable to edit.
  private static let descriptions = [
    "zones: [a, b]\nmasters_per_zone: 2",
    "sites: [{name: north, masters: 2}, {name: south, masters: 2}]",
    "control_plane: {count: 3, zone: a}",
    "node_groups: [{role: master, count: 2, zone: a}, {role: master, count: 1, zone: b}]",
    "masters: 2", "masters: [m1, m2, m3, m4]",
  ].map { [(path: "cluster.yaml", text: "name: shop\netcd: stacked\n\($0)\n")] }

  private static let inputs: [Files] = descriptions + LawCorpus.all.map(\.files)

  private func comment(_ files: Files) -> Comment { "\(files.map(\.text).joined().prefix(1500))" }

  @Test func `improve --write removes the findings that it was recommended for`() throws {
    var count = 0
    for files in Self.inputs {
      if Sample.hasEnough(count) { break }
      let runner = CommandRunner(repository: try TestRepository(files))
      let before = runner.check
      guard before.clusters.count == 1, let command = before.improveCommand else {
        continue
      }
      #expect(!runner.run(command).changes.isEmpty)
      let after = runner.check
      #expect(before.fixCommand?.fixedCount == before.findingsGone(in: after), comment(files))
      let advised = before.findings.filter { !$0.helpSteps.isEmpty }
      let structural = before.findings.filter {
        $0.concernsTopology || $0.rule == "control-plane-endpoint-is-a-node"
      }
      let promised = advised.isEmpty ? structural : advised
      let left = promised.filter { old in after.findings.contains { $0.message == old.message } }
      #expect(
        advised.isEmpty ? left.count < promised.count : left.isEmpty,
        "\(left.map(\.rule)) \(comment(files))")
      #expect(after.problems.isEmpty && after.count(.error) <= before.count(.error), comment(files))
      count += 1
    }
    Sample.expectCases(count, atLeast: 80)
  }

  @Test func `without a command, the finding still has its remedy`() throws {
    let report = CommandRunner(repository: try TestRepository(Self.descriptions[0])).check
    #expect(report.fixCommand == nil)
    #expect(report.text.contains("\nhelp: add a control-plane node in a third zone\n"))
  }

  @Test func `every error and warning ends with its own remedy, and the command appears once`()
    throws
  {
    var count = 0
    for files in Self.inputs {
      if Sample.hasEnough(count) { break }
      let report = CommandRunner(repository: try TestRepository(files)).check
      let blocks = report.text.split(separator: "\n\n").filter {
        $0.starts(with: /(error|warning)\[(?!input-problem)/)
      }
      for block in blocks {
        #expect(block.contains("\nfix: ") || block.contains("\nhelp: "), "\(block)")
      }
      let commands = report.text.matches(of: /haplan (improve --write|check --fix)/)
      #expect(commands.count == (report.fixCommand == nil ? 0 : 1), "\(report.text)")
      count += blocks.count
    }
    Sample.expectCases(count, atLeast: 500)
  }

  @Test
  func `the command makes the change that each finding announces, and lists it in the past tense`()
    throws
  {
    var count = 0
    for files in Self.inputs {
      if Sample.hasEnough(count) { break }
      let runner = CommandRunner(repository: try TestRepository(files))
      let before = runner.check
      guard let command = before.fixCommand?.command else { continue }
      let result = runner.run(command)
      let made = result.applied.map(\.title) + result.topologyChanges.flatMap(\.steps)
      for plan in before.findings.compactMap(\.plannedFix) where !made.contains(plan.title) {
        // A finding may announce only a part of a change, such as one of several moves.
        let words = Set(
          made.flatMap { $0.split(separator: /[ ,]/) } + ["a", "an", "and", "another"])
        #expect(
          plan.title.split(separator: /[ ,;]/).allSatisfy(words.contains), "\(plan.title): \(made)")
      }
      #expect(Set(result.edits.map(\.path)) == Set(result.changes.map(\.path)), comment(files))
      for edit in result.edits {
        #expect(
          FixText.pastForms[String(edit.imperative.prefix { $0 != " " })] != nil,
          "\(edit.imperative)")
      }
      count += 1
    }
    Sample.expectCases(count, atLeast: 100)
  }

  @Test func `--fix corrects as many findings as check says`() throws {
    var count = 0
    let leases = [
      "scheduler: {lease: 5s}",
      "lease: 8s\nrenew_deadline: 20s\nrequirements: {controllerTakeover: 25s}",
    ]
    for files in Self.inputs.sampled(every: 11)
      + leases.map({ [("c.yaml", "masters: 3\netcd: stacked\n\($0)\n")] })
    {
      let runner = CommandRunner(repository: try TestRepository(files))
      let before = runner.check
      guard let fix = before.fixCommand, before.improveCommand == nil else { continue }
      runner.run(fix.command)
      #expect(fix.fixedCount == before.findingsGone(in: runner.check), comment(files))
      count += 1
    }
    Sample.expectCases(count, atLeast: 10)
  }

  @Test func `a finding names improve only if that finds a change`() throws {
    for item in LawCorpus.all {
      guard let cluster = item.cluster else { continue }
      for help in item.check.findings.compactMap(\.help) where help.contains("haplan improve") {
        let type = try #require(help.firstMatch(of: /--survive '1 (.+?)'/)?.1, "\(help)")
        let goal = Requirements.Survive(
          failures: [.init(className: String(type), count: 1)], service: .controlPlane,
          span: cluster.anchor)
        #expect(
          try Improving.report(of: item.reading, surviving: [goal]).clusters[0].isFeasible,
          item.comment)
      }
    }
  }
}
