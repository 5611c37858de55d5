import CheckPipeline
import ClusterModel
import FaultTolerance
import OutputSupport
import Reports
import Rules
import TestSupport
import Testing

/// A spec gets the same answers without its header.
@Suite struct HeaderLawTests {
  /// Returns the file with the header removed from each spec; `nil` if it has another document or none.
  private static func withoutHeader(_ text: String) -> String? {
    // The copy has no comments, and these ones have a meaning.
    let hasMarks = ["# haplan:", "# replace:"].contains(where: text.contains)
    guard text.contains("haplan.dev/v1alpha1"), !hasMarks else { return nil }
    let bodies = YAMLTree.documents(text).map { document -> String? in
      guard document["kind"]?.string == "Cluster", let spec = document["spec"],
        let name = document["metadata"]?["name"],
        // Without one of these keys, only the header identifies a spec.
        ["controlPlane", "etcd", "sources"].contains(where: { spec[$0] != nil })
      else { return nil }
      return YAMLTree.mapping([("name", name)]).merging(spec).document
    }
    return bodies.contains(nil) ? nil : bodies.compactMap(\.self).joined(separator: "---\n")
  }

  private static func answers(_ item: LawCase) -> [String] {
    let report = item.check
    let clusters = report.clusters.flatMap { cluster in
      let assessment = Assessment(cluster.cluster)
      let tolerances = Service.allCases.flatMap { service in
        ([.machine, .node] + cluster.cluster.levels.map(FailureClass.domain)).map {
          "\(assessment.tolerance(of: service, against: $0)?.figures?.guaranteed ?? -1)"
        }
      }
      let lines = cluster.summary.lines.filter { !["Read as", "Next"].contains($0.label) }
      return [cluster.name, cluster.summary.mark + cluster.summary.title] + tolerances
        + lines.map(\.text)
    }
    let findings = report.findings.map {
      "\($0.severity) \($0.rule) \($0.message) \($0.help ?? "")"
    }
    return (clusters + findings.sorted()).map { $0.replacing(item.directory, with: "") }
  }

  @Test func `the verdicts, figures and findings stay the same`() throws {
    var count = 0
    for item in LawCorpus.examples + LawCorpus.random where item.reading.problems.isEmpty {
      if Sample.hasEnough(count) { break }
      let files = item.files.map { ($0.path, Self.withoutHeader($0.text) ?? $0.text) }
      guard files.map(\.1) != item.files.map(\.text) else { continue }
      let bare = try LawCase(item.name, files)
      #expect(Self.answers(bare) == Self.answers(item), bare.comment)
      #expect(bare.reading.describedClusters.allSatisfy { !$0.stated.isDescription }, bare.comment)
      count += 1
    }
    Sample.expectCases(count, atLeast: 170)
  }

  @Test(arguments: [("owner: platform", false), ("workers: many", false), ("masters: 3", true)])
  func `only another key for the control plane makes a spec a description`(
    line: String, isDescription: Bool
  ) throws {
    let item = try LawCase("c", spec: "name: a\ncontrolPlane: {count: 3}\netcd: stacked\n\(line)\n")
    #expect(try #require(item.cluster).stated.isDescription == isDescription)
  }
}
