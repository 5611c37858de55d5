import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// After following a `Fix` line or `improve`, `check` no longer finds the fault. The changed cluster
/// is written as a spec and read again, so that no part of the search takes part in the test.
@Suite struct AdviceLawTests {
  private static func asSpec(_ cluster: Cluster, of item: LawCase) throws -> LawCase {
    let text = Array(SpecBuilder(cluster).yaml.utf8)
    return try LawCase(item.name, spec: String(decoding: text, as: UTF8.self))
  }

  /// Expects that the changed cluster has no error that the original lacks, and returns it.
  private static func followed(_ changed: Cluster, from item: LawCase) throws -> Assessment? {
    let original = Assessment(try #require(item.cluster))
    func errors(_ item: LawCase) -> Set<String> {
      Set(item.check.findings.filter { $0.rulesOutChange(to: original) }.map(\.rule))
    }
    let after = try asSpec(changed, of: item)
    let comment: Comment = "\(item.comment)\nbecame \(after.comment)"
    #expect(after.cluster != nil, comment)
    let before = try errors(item).union(errors(asSpec(#require(item.cluster), of: item)))
    #expect(errors(after).subtracting(before) == [], comment)
    return after.cluster.map { Assessment($0) }
  }

  private static func editsCommandLines(_ change: TopologyChange) -> Bool {
    if case .start = change { true } else { change == .useLocalAPIServers }
  }

  private static func meets(_ goals: [Requirements.Survive], _ after: Assessment?) -> Bool {
    goals.allSatisfy { after?.survives($0.failures, service: $0.service) == .survives }
  }

  @Test func `a Fix line removes the fault`() throws {
    var (topologies, dependencies, settings) = (0, 0, 0)
    for item in LawCorpus.all {
      if Sample.hasEnough(topologies) { break }
      guard let cluster = item.cluster, let before = item.reading.evaluate([cluster]).first,
        let fix = before.summary.fix
      else { continue }
      #expect(!fix.hasSubstring(" is down") && !fix.hasSubstring("across 1 "), "\(fix)")
      var changed = cluster
      let advice = before.advice.flatMap { fix.hasSubstring($0.text) ? $0 : nil }
      let remedies = before.requirements.compactMap(before.remedyAfterAdvice)
      #expect(remedies.allSatisfy { fix.hasSubstring($0.text) }, "\(fix)")
      changed = remedies.reduce(advice?.cluster ?? cluster) { $1.applied(to: $0) }
      // Repairs of a command line are not part of the model. `check --fix` has its own tests.
      guard advice != nil || !remedies.isEmpty, before.status(of: .controlPlane) == .works,
        advice?.topology?.option.changes.contains(where: Self.editsCommandLines) != true,
        let after = try Self.followed(changed, from: item)
      else { continue }
      let comment: Comment = "\(fix)\n\(item.comment)"
      if let advice, let goals = before.improvement?.goals {
        #expect(Self.meets(goals.unmet, after), comment)
        if goals.isRequirement {
          #expect(
            !after.requirements.contains { $0.concernsTopology && $0.status == .notMet }, comment)
        }
        if advice.remedies.isEmpty { topologies += 1 } else { dependencies += 1 }
      }
      for (old, new) in zip(before.requirements, after.requirements)
      where before.remedyAfterAdvice(for: old) != nil {
        #expect(new.status != .notMet, comment)
        settings += 1
      }
    }
    Sample.expectCases(topologies, atLeast: 150)
    #expect(Sample.isPartial || dependencies >= 15, "\(dependencies)")
    #expect(Sample.isPartial || settings >= 15, "\(settings)")
  }

  @Test func `help about topology is a part of the summary's fix, unless that leaves the finding`()
    throws
  {
    var count = 0
    for item in LawCorpus.examples + LawCorpus.random {
      if Sample.hasEnough(count) { break }
      guard let cluster = item.cluster, let advice = item.reading.evaluate([cluster])[0].fixAdvice
      else { continue }
      let left = try Self.asSpec(advice.cluster, of: item).check.findings
      for finding in item.check.findings where finding.concernsTopology {
        // One rule can report both a machine and a zone, and the fix may leave the zone.
        let isLeft = left.contains { $0.rule == finding.rule && $0.risk.type == finding.risk.type }
        #expect(finding.helpSteps.isEmpty == isLeft, "\(finding.rule) \(item.comment)")
        let verbs = advice.steps.map { $0.prefix { $0 != " " } }
        #expect(
          finding.helpSteps.allSatisfy { step in verbs.contains(where: step.hasPrefix) },
          item.comment)
        count += 1
      }
    }
    Sample.expectCases(count, atLeast: 60)
  }

  @Test func `the result of improve survives what was asked for`() throws {
    var count = 0
    for item in LawCorpus.examples + LawCorpus.random {
      if Sample.hasEnough(count) { break }
      guard let cluster = item.cluster, let level = cluster.mainLevel, cluster.refused.isEmpty
      else { continue }
      let goal = Requirements.Survive(
        failures: [.init(className: level, count: 1)], service: .controlPlane, span: cluster.anchor)
      let report = try Improving.report(of: item.reading, surviving: [goal])
      guard case .change(_, let best, let next)? = report.clusters.first?.answer else { continue }
      for option in [best, next].compactMap(\.self) {
        #expect(Self.meets([goal], try Self.followed(option.cluster, from: item)), item.comment)
        count += 1
      }
    }
    Sample.expectCases(count, atLeast: 60)
  }
}
