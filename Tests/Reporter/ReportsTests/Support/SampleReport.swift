import ClusterModel
import FaultTolerance
import Rules
import Syntax

@testable import OutputSupport
@testable import Reports

/// Returns a finding with placeholder defaults.
func finding(
  _ rule: String = "a-rule", _ severity: Severity = .error, at span: Span, _ message: String = "m",
  label: String? = nil, notes: [String] = [], help: String? = nil, cluster: String? = "prod",
  related: [Violation.Related] = [], fixes: [Finding.FixEdits] = []
) -> Finding {
  Finding(
    rule: rule, category: .leaderElection, severity: severity, message: message, label: label,
    notes: notes, help: help, cluster: cluster, span: span, related: related, fixes: fixes)
}

/// Returns a check report with placeholder defaults.
func report(
  _ files: [SourceFile], findings: [Finding] = [], problems: [ProblemReport.Problem] = [],
  clusters: [Cluster] = [], skipped: [CheckReport.Skipped] = []
) -> CheckReport {
  CheckReport(
    version: "1.2.3",
    clusters: clusters.map {
      let assessment = Assessment($0)
      var report = ClusterReport(
        $0, assessment: assessment, profile: .standard, paths: files.map(\.path))
      if report.needsFix { report.addFix(from: assessment) }
      return report
    },
    findings: findings, problems: ProblemReport(problems: problems, files: files),
    skipped: skipped, fileCount: files.count)
}

func text(_ report: CheckReport, theme: Theme = .plain, isQuiet: Bool = false) -> String {
  let bytes = CheckText.render(
    report, on: Terminal(theme: theme), ending: isQuiet ? nil : .init())
  return String(decoding: bytes, as: UTF8.self)
}
