import CheckPipeline
import ClusterModel
import FaultTolerance
import Syntax
import TestSupport
import Testing

/// A converted spec names its installer, and so has that installer's defaults.
@Suite struct ConvertedDefaultsLawTests {
  private func figures(of cluster: Cluster) -> [String] {
    let assessment = Assessment(cluster)
    return Component.electing.map { "\(assessment.takeover(of: $0).latestSeconds ?? -1)" }
      + assessment.requirements.map { "\($0.status)" }
  }

  @Test(arguments: [Int64(30), 40, 200])
  func `convert keeps the failover times and the requirement results`(seconds: Int64) throws {
    var options = Options()
    options.takeoverLimit = seconds * LeaseTimings.second

    var count = 0
    for example in LawCorpus.examples {
      guard let cluster = try LawCase(example.name, example.files, options: options).cluster else {
        continue
      }
      let spec = try LawCase(example.name, spec: SpecBuilder(cluster).yaml)
      #expect(spec.cluster.map(figures) == figures(of: cluster), spec.comment)
      count += 1
    }
    Sample.expectCases(count, atLeast: 50)
  }
}
