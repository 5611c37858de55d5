import ClusterModel
import FaultTolerance

extension ClusterView {
  /// Returns the findings with the summary's fix as the help of those that it resolves.
  package func addingAdvice(to findings: [Finding]) -> [Finding] {
    guard cluster.nodes.count <= Assessment.maxMachinesForFix, let advice = assessment.fixAdvice
    else { return findings }
    let after = ClusterView(
      cluster: advice.cluster, assessment: Assessment(advice.cluster), profile: profile,
      files: files, namedFiles: namedFiles, offersAdvice: false)
    return findings.map { finding in
      guard finding.concernsTopology, let rule = Catalog.rule(named: finding.rule),
        after.violations(of: rule).isEmpty
      else { return finding }
      var finding = finding
      finding.help = advice.text
      finding.helpSteps = advice.steps
      return finding
    }
  }
}

extension Violation {
  /// Sets the help that applies if there is no verified advice. It must hold for any topology.
  mutating func setTopologyHelp(_ fallback: String) { (help, concernsTopology) = (fallback, true) }
}
