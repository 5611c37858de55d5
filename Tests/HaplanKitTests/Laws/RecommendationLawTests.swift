import ClusterModel
import Discovery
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
    "sites: [{name: north, masters: 2}, {name: south, masters: 2}]",
    "zones: [a, b]\nmasters_per_zone: 2", "control_plane: {count: 3, zone: a}",
    "node_groups: [{role: master, count: 2, zone: a}, {role: master, count: 1, zone: b}]",
    "masters: 2", "masters: [m1, m2, m3, m4]",
  ].map { [(path: "cluster.yaml", text: "name: shop\netcd: stacked\n\($0)\n")] }

  private static let inputs: [Files] = descriptions + LawCorpus.all.map(\.files)

  private func check(_ repository: TestRepository) -> CheckReport {
    let reading = repository.read()
    return PatchAdvice.adding(
      to: Checking.report(of: reading, options: Options()), of: reading,
      options: options([repository.path]))
  }

  private func options(_ paths: [String]) -> Options {
    var options = Options()
    options.paths = paths
    return options
  }

  private func comment(_ files: Files) -> Comment { "\(files.map(\.text).joined().prefix(1500))" }

  @Test func `improve --write removes the findings that it was recommended for`() throws {
    var count = 0
    for files in Self.inputs {
      let repository = try TestRepository(files)
      let before = check(repository)
      guard before.clusters.count == 1,
        case .applyPatch(let arguments, _)? = before.clusters[0].summary.next.first
      else { continue }
      let list = Reading.gather(options(arguments))
      let reading = Reading.read(list, options: options(arguments))
      let report = try Improving.report(of: reading, surviving: [])
      let patch = ImprovedSpec(report, of: reading, list, options(arguments)).edited
      #expect(!patch.files.isEmpty && FixedFiles.write(patch.files, of: list, except: nil).isEmpty)
      let after = check(repository)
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
    let steps = check(repository).clusters.first?.summary.next
    #expect(steps == [.applyByHand(path: "\(repository.path)/cluster.yaml")])
  }

  @Test func `--fix corrects as many findings as the last line says`() throws {
    var overcounts = 0
    var count = 0
    for files in Self.inputs + [[("c.yaml", "masters: 3\netcd: stacked\nscheduler: {lease: 5s}\n")]]
    {
      let repository = try TestRepository(files)
      let before = Checking.report(of: repository.read(), options: Options())
      let text = CheckText.render(before, on: Terminal(width: 400), ending: .init())
      guard
        let promise = String(decoding: text, as: UTF8.self).firstMatch(of: /--fix corrects (\d+)/)
      else { continue }
      let options = options([repository.path])
      let result = Fixer.fix(Reading.gather(options), options: options, way: .fix(unsafe: false)) {
        _ in nil
      }
      let left = result.report.findings.map(\.message)
      let gone = before.findings.count { !left.contains($0.message) }
      // `check` does not try its fixes, so it also counts one that would uncover another error.
      let withheld = result.skipped.count { $0.reason?.hasPrefix("the fix would cause") == true }
      let missing = (Int(promise.1) ?? .max) - max(gone, result.applied.count)
      #expect(missing <= withheld, comment(files))
      overcounts += missing > 0 ? 1 : 0
      count += 1
    }
    #expect(overcounts <= 1)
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
