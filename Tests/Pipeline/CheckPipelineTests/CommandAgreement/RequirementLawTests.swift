import CheckPipeline
import ClusterModel
import Diagrams
import FaultTolerance
import Foundation
import OutputSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// `check`, `table`, `report`, `status` and `improve` agree on whether each requirement is met.
@Suite struct RequirementLawTests {
  /// The other inputs have few requirements of their own, so they are read under a policy.
  private static func underPolicy(_ cases: [LawCase]) throws -> [LawCase] {
    let policy = "requirements: {survive: [1 machine, 1 zone], controllerTakeover: 20s}\n"
    return try cases.filter {
      $0.cluster != nil && !$0.files.contains { $0.path == ".haplan.yaml" }
    }
    .map { try LawCase($0.name, $0.files + [(".haplan.yaml", policy)]) }
  }

  @Test func `the commands agree on random specs`() throws {
    let counts = try Self.check(LawCorpus.random)
    Sample.expectCases(counts.met, atLeast: 40)
    Sample.expectCases(counts.notMet, atLeast: 60)
    Sample.expectCases(counts.notProven, atLeast: 20)
  }

  @Test func `the commands agree on the examples and recorded cases`() throws {
    let counts = try Self.check(
      Self.underPolicy(LawCorpus.examples + LawCorpus.recorded.sampled))
    // Most of these inputs do not show a load balancer, so they prove no requirement.
    Sample.expectCases(counts.met, atLeast: 100)
    Sample.expectCases(counts.notMet, atLeast: 300)
    Sample.expectCases(counts.notProven, atLeast: 350)
  }

  private static func check(_ cases: [LawCase]) throws -> (met: Int, notMet: Int, notProven: Int) {
    var counts = (met: 0, notMet: 0, notProven: 0)
    for item in cases where item.cluster?.stated.requirements != nil {
      if Sample.hasEnough(counts.met, counts.notMet, counts.notProven) { break }

      let (reading, check) = (item.reading, item.check)
      let table = TableReporter.report(of: reading)
      let row = try firstCluster(TableJSON.form(table.files).render(table))
      let statuses = (row["requirements"] as? [[String: Any]] ?? []).map { "\($0["status"] ?? "")" }
      let (unmet, unproven) = (
        statuses.count { $0 == "not-met" }, statuses.count { $0 == "not-proven" }
      )
      counts.met += statuses.count { $0 == "met" }
      counts.notMet += unmet
      counts.notProven += unproven

      let findings = (check.findings + check.suppressed.map(\.finding))
        .filter { $0.cluster == item.cluster?.name }
      #expect(findings.count { $0.rule == "requirement-unmet" } == unmet, item.comment)
      #expect(check.unprovenCount >= unproven, item.comment)

      let page = String(decoding: ReportHTML.render(table, check), as: UTF8.self)
      #expect(page.ranges(of: "</i>not met<").count == unmet, item.comment)
      let fails = check.findings.contains {
        $0.severity == .error && $0.cluster == item.cluster?.name
      }
      if fails || unmet + unproven > 0 {
        #expect(!page.hasSubstring("aria-label=\"healthy\""), item.comment)
      }

      let status = StatusReport(reading.evaluate(reading.clusters), queries: [])
      let summary = try firstCluster(StatusReport.form.render(status))["summary"] as? [String: Any]
      #expect((summary?["unmet"] as? [String])?.count == unmet, item.comment)
      if fails { #expect((summary?["errors"] as? [String])?.isEmpty == false, item.comment) }

      let improve = try Improving.report(of: reading, surviving: [])
      let text = String(
        decoding: ImproveText.render(improve, on: Terminal(width: 900)),
        as: UTF8.self)
      if text.hasSubstring("No changes needed: all requirements are met") {
        #expect(unmet + unproven == 0, item.comment)
      }
      // A cluster that is down meets no requirement, which its headline need not repeat.
      let headline = text.prefix { $0 != "\n" }
      let isDown = headline.contains(/\sdown|will not start/)
      let hasDemand = headline.contains(/does not meet|\(required\)/)
      #expect(hasDemand == (unmet > 0) || isDown, "\(headline) \(item.comment)")
    }
    return counts
  }

  private static func firstCluster(_ json: [UInt8]) throws -> [String: Any] {
    let root = try JSONSerialization.jsonObject(with: Data(json)) as? [String: Any]
    return try #require((root?["clusters"] as? [[String: Any]])?.first)
  }
}
