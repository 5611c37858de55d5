import CheckPipeline
import ClusterModel
import FaultTolerance
import Rules
import Syntax
import TestSupport
import Testing

@testable import Reports

/// A section that the spec does not own changes no verdict, whichever spec keys it contains.
@Suite struct ForeignSectionLawTests {
  private static let sections = ["workers", "monitoring", "ingress", "owner", "velero", "database"]

  /// Keys that would each change the verdict at the top level.
  private static let entries = [
    "datastore: vsanDatastore", "datastore: postgres", "profile: lab", "profile: prod",
    "loadBalancers: [{name: ingress, kind: nginx}]", "requirements: {survive: [4 zones]}",
    "etcd: {topology: external, members: [{name: e1}]}", "controlPlane: {count: 1}",
    "dependencies: [{name: nfs, kind: storage, nodes: [cp1]}]", "partial: [nodes]",
    "assumptions: {node: {unavailability: 0.5}}", "failureDomains: [rack]",
  ]

  private func verdict(of item: LawCase) -> [String] {
    let report = Checking.report(of: item.reading, options: Options(), detail: .findings)
    let assessments = item.reading.describedClusters.map { Assessment($0) }
    let requirements = assessments.flatMap(\.requirements)
    let findings = report.findings.filter { $0.rule != "description-key-unread" }
    return assessments.map(\.designSummary).map { $0.mark + $0.title }
      + requirements.map(\.status.rawValue) + item.reading.problems.map(\.problem.message)
      + findings.map { "\($0.severity) \($0.message)" }.sorted()
  }

  @Test(arguments: (0..<12).sampled(every: 6).sliced)
  func `spec keys in another section change no verdict`(seed: Int) throws {
    var random = SeededRandom(UInt64(seed))
    var spec = try #require(YAMLTree.documents(RandomSpec(seed: UInt64(seed)).text).first?["spec"])
    spec["name"] = .scalar("prod")
    // A key that the top level lacks looks most like a slip.
    for key in ["etcd", "loadBalancers", "requirements"] where random.oneIn(2) { spec[key] = nil }
    let expected = verdict(of: try LawCase("plain", spec: spec.document))

    for entry in Self.entries {
      for section in ["workers", random.pick(Array(Self.sections.dropFirst()))] {
        let item = try LawCase(
          section, spec: "\(spec.document)\n\(section):\n  count: 6\n  \(entry)\n")
        #expect(verdict(of: item) == expected, item.comment)
      }
    }
  }
}
