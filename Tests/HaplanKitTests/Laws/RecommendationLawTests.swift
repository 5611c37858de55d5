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
      let runner = CommandRunner(repository: try TestRepository(files))
      let before = runner.check
      guard before.clusters.count == 1, let arguments = before.recommendedArguments else {
        continue
      }
      #expect(!runner.improve(arguments).changes.isEmpty)
      let after = runner.check
      #expect(before.fixCounts.improved == before.findingsGone(in: after), comment(files))
      let advised = before.findings.filter { !$0.helpSteps.isEmpty }
      let promised = advised.isEmpty ? before.findings.filter(\.concernsTopology) : advised
      let left = promised.filter { old in after.findings.contains { $0.message == old.message } }
      #expect(
        advised.isEmpty ? left.count < promised.count : left.isEmpty,
        "\(left.map(\.rule)) \(comment(files))")
      #expect(after.problems.isEmpty && after.count(.error) <= before.count(.error), comment(files))
      count += 1
    }
    Sample.expectCases(count, atLeast: 80)
  }

  @Test func `without a patch, check names the file to edit`() throws {
    let repository = try TestRepository(Self.descriptions[0])
    let steps = CommandRunner(repository: repository).check.clusters.first?.summary.next
    #expect(steps == [.applyByHand(path: "\(repository.path)/cluster.yaml")])
  }

  @Test func `--fix corrects as many findings as the last line says`() throws {
    var count = 0
    let leases = [
      "scheduler: {lease: 5s}",
      "lease: 8s\nrenew_deadline: 20s\nrequirements: {controllerTakeover: 25s}",
    ]
    for files in Self.inputs + leases.map({ [("c.yaml", "masters: 3\netcd: stacked\n\($0)\n")] }) {
      let runner = CommandRunner(repository: try TestRepository(files))
      let before = runner.check
      guard let promise = before.resultLine.firstMatch(of: /--fix (--unsafe-fixes )?corrects (\d+)/)
      else { continue }
      runner.fix(unsafe: promise.1 != nil)
      #expect(Int(promise.2) == before.findingsGone(in: runner.check), comment(files))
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
