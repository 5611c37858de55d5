import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import PipelineTestSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The commands that `check` recommends do what it promises. `NextStepLawTests` covers the steps that
/// add facts, and `RepairLawTests` those that repair a running cluster.
@Suite struct RecommendationLawTests {
  /// Notations that `improve` may be unable to edit.
  private static let descriptions = [
    "zones: [a, b]\nmasters_per_zone: 2",
    "sites: [{name: north, masters: 2}, {name: south, masters: 2}]",
    "control_plane: {count: 3, zone: a}",
    "node_groups: [{role: master, count: 2, zone: a}, {role: master, count: 1, zone: b}]",
    "masters: 2", "masters: [m1, m2, m3, m4]",
  ].map { [(path: "cluster.yaml", text: "name: shop\netcd: stacked\n\($0)\n")] }

  private static let runs = descriptions.map { RecommendedRun($0) } + RecommendedRun.corpus

  @Test func `improve --write removes the findings that it was recommended for`() throws {
    var count = 0
    for run in Self.runs {
      if Sample.hasEnough(count) { break }
      let before = try run.outcome.before
      guard before.clusters.count == 1, before.improveCommand != nil else { continue }

      let (result, after) = try #require(run.outcome.fixed)
      #expect(!result.changes.isEmpty)
      #expect(before.fixCommand?.fixedCount == before.findingsGone(in: after), run.comment)
      let advised = before.findings.filter { !$0.helpSteps.isEmpty }
      let structural = before.findings.filter {
        $0.concernsTopology || $0.rule == "control-plane-endpoint-is-a-node"
      }
      let promised = advised.isEmpty ? structural : advised
      let left = promised.filter { old in after.findings.contains { $0.message == old.message } }
      #expect(
        advised.isEmpty ? left.count < promised.count : left.isEmpty,
        "\(left.map(\.rule)) \(run.comment)")
      // The values that the fix made up fail the run until they are replaced.
      let errors = after.findings.errorsBesidesMadeUpValues.count
      #expect(after.problems.isEmpty && errors <= before.count(.error), run.comment)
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
    let findingStart = /(error|warning)\[(?!input-problem)/
    let command = /haplan (improve --write|check --fix)/
    for run in Self.runs {
      if Sample.hasEnough(count) { break }
      let report = try run.outcome.before
      let text = report.text
      let blocks = text.split(separator: "\n\n").filter { $0.starts(with: findingStart) }
      for block in blocks {
        #expect(block.contains("\nfix: ") || block.contains("\nhelp: "), "\(block)")
      }
      #expect(text.matches(of: command).count == (report.fixCommand == nil ? 0 : 1), "\(text)")
      count += blocks.count
    }
    Sample.expectCases(count, atLeast: 500)
  }

  @Test
  func `the command makes the change that each finding announces, and lists it in the past tense`()
    throws
  {
    var count = 0
    for run in Self.runs {
      if Sample.hasEnough(count) { break }
      let before = try run.outcome.before
      guard let result = try run.outcome.fixed?.result else { continue }

      let made = result.applied.map(\.title) + result.topologyChanges.flatMap(\.steps)
      for plan in before.findings.compactMap(\.plannedFix) where !made.contains(plan.title) {
        // A finding may announce only a part of a change, such as one of several moves.
        let words = Set(
          made.flatMap { $0.split(separator: /[ ,]/) } + ["a", "an", "and", "another"])
        #expect(
          plan.title.split(separator: /[ ,;]/).allSatisfy(words.contains), "\(plan.title): \(made)")
      }
      #expect(Set(result.edits.map(\.path)) == Set(result.changes.map(\.path)), run.comment)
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
    for run in Self.runs.sampled(every: 11)
      + leases.map({ RecommendedRun([("c.yaml", "masters: 3\netcd: stacked\n\($0)\n")]) })
    {
      let before = try run.outcome.before
      guard let fix = before.fixCommand, before.improveCommand == nil else { continue }

      let after = try #require(run.outcome.fixed).after
      #expect(fix.fixedCount == before.findingsGone(in: after), run.comment)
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
