import ClusterModel
import FaultTolerance
import Rules
import Syntax
import TestSupport
import Testing

@testable import CheckPipeline
@testable import OutputSupport
@testable import Reports

/// A stated requirement holds, or the run fails or says that it could not be verified.
@Suite struct RequirementGateLawTests {
  /// The place where a requirement is stated.
  enum Origin: CaseIterable { case flag, config }

  private static let cases = (LawCorpus.examples + LawCorpus.recorded).filter {
    $0.reading.problems.isEmpty && $0.reading.faults.isEmpty && $0.reading.fileCount > 0
  }

  /// Checks a case that must survive the loss of some machines. Returns `nil` if its own config has
  /// the keys that this needs.
  private static func check(
    _ item: LawCase, machines: Int, by origin: Origin
  ) throws -> CheckReport? {
    var options = Options()
    var files = item.files
    switch origin {
    case .flag:
      let failures = [Requirements.Failures(className: "machine", count: machines)]
      options.survive = [
        .init(failures: failures, service: .controlPlane, span: Span(FileID(0), 0, 0))
      ]
    case .config:
      let own = files.first { $0.path == ".haplan.yaml" }?.text ?? ""
      if own.contains("requirements:") || own.contains("severity:") { return nil }
      let policy = "requirements: {survive: [\(machines) machines]}\n"
      files.removeAll { $0.path == ".haplan.yaml" }
      files.append((".haplan.yaml", own + "\n" + policy))
    }
    let reading = try LawCase(item.name, files, options: options).reading
    return Checking.report(of: reading, options: options)
  }

  @Test(arguments: Origin.allCases)
  func `an impossible requirement never passes`(origin: Origin) throws {
    var count = 0
    for item in Self.cases {
      if Sample.hasEnough(count) { break }
      guard let report = try Self.check(item, machines: 40, by: origin) else { continue }
      count += 1

      let unmet = report.findings.filter { $0.rule == "requirement-unmet" }
      #expect(unmet.allSatisfy { $0.severity == .error }, item.comment)
      #expect(report.fails, item.comment)
    }
    Sample.expectCases(count, atLeast: 400)
  }

  @Test func `a requirement is unmet exactly if the headline falls short of it`() throws {
    var count = 0
    for item in Self.cases {
      if Sample.hasEnough(count) { break }
      guard let cluster = item.cluster, cluster.stated.requirements == nil,
        item.reading.incompleteClusters.isEmpty
      else { continue }
      let headline = Assessment(cluster).verdict
      let claimed = headline.firstMatch(of: /survives? the loss of any (\d+)/).flatMap { Int($0.1) }
      guard let tolerance = headline.hasPrefix("not highly available") ? 0 : claimed else {
        continue
      }
      count += 1

      func fails(machines: Int) throws -> Bool {
        let report = try #require(try Self.check(item, machines: machines, by: .flag))
        return report.findings.contains { $0.rule == "requirement-unmet" }
      }
      if tolerance > 0 { #expect(try fails(machines: tolerance) == false, item.comment) }
      if item.reading.examples.isDisjoint(with: cluster.files) {
        #expect(try fails(machines: tolerance + 1), item.comment)
      }
    }
    Sample.expectCases(count, atLeast: 200)
  }
}
