import OutputSupport
import PipelineTestSupport
import Reports
import TestSupport
import Testing

/// In a fleet, the recommended command covers only the first clusters, and the others are not checked again.
struct FleetAdviceTests {
  private static func spec(named name: String, zones: [String]) -> String {
    let nodes = zones.enumerated().map { "      - {name: \(name)-cp\($0), domains: {zone: \($1)}}" }
    return """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      metadata: {name: \(name)}
      spec:
        controlPlane:
          nodes:
      \(nodes.joined(separator: "\n"))
        etcd: stacked
        requirements:
          survive: [1 zone]

      """
  }

  @Test(.slow, arguments: [false, true])
  func `the advice is the same as after checking every cluster again`(hasSharedName: Bool) throws {
    let count = CheckReport.maxFixes + 6
    let files = (0..<count).map { number in
      let zones = number % 8 == 1 ? ["a", "b", "c"] : ["a", "b", "a"]
      return ("site\(100 + number)/cluster.yaml", Self.spec(named: "c\(number)", zones: zones))
    }
    let kubeadm = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      clusterName: \(hasSharedName ? "c\(count - 1)" : "other")

      """
    let repository = try TestRepository(files + [("site200/kubeadm.yaml", kubeadm)])
    let report = CommandRunner(repository: repository).check
    #expect(report.text == CommandRunner(repository: repository, usesShortcuts: false).check.text)

    let fix = try #require(report.fixCommand)
    #expect(fix.command.arguments.count < count)
    CommandRunner(repository: repository).run(fix.command)
    #expect(report.findingsGone(in: CommandRunner(repository: repository).check) == fix.fixedCount)
  }
}
