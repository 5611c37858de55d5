package import ClusterModel
package import FaultTolerance
internal import Reporting
internal import Rules
internal import Settings
internal import Syntax

extension Reading {
  /// Returns the assessments that commands decide from. Each has the errors that `check` reports for
  /// its cluster, and verifies its advice with the same rules.
  package func evaluate(_ clusters: [Cluster]) -> [Assessment] {
    zip(clusters, ruleChecks(for: clusters)).map { Assessment($0, rules: $1) }
  }

  /// Returns the link to the rules for each cluster, with the errors that `check` reports for it.
  func ruleChecks(for clusters: [Cluster]) -> [RuleCheck] {
    var options = options
    // An invalid baseline is for `check` to report.
    options.baseline =
      options.baseline
      ?? Configuration.ofRun(options)?.baseline.flatMap { Baseline.read($0).baseline }
    let errors = Checking.report(of: self, options: options, detail: .errors).findings
      .filter { $0.severity == .error }
    let byCluster = Dictionary(grouping: errors, by: \.cluster)
    let byFile = Dictionary(grouping: byCluster[nil] ?? [], by: \.span.file)
    let rules = ruleCheck(RuleSettings(options, self))
    return clusters.map { cluster in
      var rules = rules
      let own = (byCluster[cluster.name] ?? []) + cluster.files.flatMap { byFile[$0] ?? [] }
      rules.errors = own.map(\.rule)
      return rules
    }
  }

  /// Returns a link to the rules that evaluates changed clusters under the run's settings.
  func ruleCheck(_ settings: RuleSettings) -> RuleCheck {
    RuleCheck { [files, namedFiles] assessment in
      let view = ClusterView(
        cluster: assessment.cluster, assessment: assessment,
        profile: settings.profile(of: assessment.cluster), files: files, namedFiles: namedFiles,
        offersAdvice: false)
      return RuleEngine.findings(
        in: view, rules: settings.rulesBehindErrors,
        loudness: { settings.severity(of: $0, in: $1, graded: $2) },
        edits: { _ in [] }
      ).filter { $0.severity == .error }.map(\.rule)
    }
  }
}
