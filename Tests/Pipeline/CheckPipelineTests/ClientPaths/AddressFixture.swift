import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Testing

/// The findings and assessment for a directory that describes one cluster.
struct AddressFixture {
  let findings: [Finding]
  let assessment: Assessment

  init(_ files: [String: String]) throws {
    let (_, reading, report) = try CheckedDirectory.check(files.map { ($0.key, $0.value) })
    try #require(reading.clusters.count == 1)
    findings = report.findings
    assessment = Assessment(reading.clusters[0])
  }

  /// The rules with a warning or an error, sorted.
  var rules: [String] { findings.filter { $0.severity > .note }.map(\.rule).sorted() }

  /// The number of machine failures that API writes always survive.
  var machinesTolerated: Int? {
    assessment.tolerance(of: .apiWrite, against: .machine)?.figures?.guaranteed
  }

  /// Returns a spec with the stacked nodes m1 to m3 at 10.0.0.1 to 10.0.0.3.
  static func spec(endpoint: String = "10.0.0.9:6443", _ lines: String...) -> String {
    """
    apiVersion: haplan.dev/v1alpha1
    kind: Cluster
    metadata: {name: prod}
    spec:
      etcd: stacked
      controlPlane:
        endpoint: \(endpoint)
        nodes:
          - {name: m1, address: 10.0.0.1}
          - {name: m2, address: 10.0.0.2}
          - {name: m3, address: 10.0.0.3}
    \(lines.map { "  \($0)\n" }.joined())
    """
  }
}
