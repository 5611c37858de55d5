internal import CheckPipeline
internal import Reports
internal import Rules

/// The differences between two versions of one cluster.
struct ClusterChanges {
  /// The figures of each side; `nil` on a side that does not have the cluster.
  let old: ClusterFigures?
  let new: ClusterFigures?
  let acceptance: Acceptance
  var findings: FindingChanges
  var facts: [DiffReport.Fact] = []
  var notices: [String] = []
  /// The new findings that only the config has, and that output of the running cluster hides from `check`.
  private(set) var configFindings: [DiffReport.LocatedFinding] = []

  init(old: ClusterFigures?, new: ClusterFigures?, acceptance: Acceptance, findings: FindingChanges)
  {
    self.old = old
    self.new = new
    self.acceptance = acceptance
    self.findings = findings
  }

  var allNewFindings: [DiffReport.LocatedFinding] { findings.new + configFindings }

  /// Adds the losses that the config shows on its own, unless they are listed already.
  mutating func addLosses(of config: ClusterChanges) {
    for var loss in config.facts where loss.direction == .worse {
      func isSame(_ fact: DiffReport.Fact) -> Bool {
        fact.isSameFigure(as: loss) && fact.subject == loss.subject
      }
      if facts.contains(where: { isSame($0) && $0.direction == .worse }) { continue }

      facts.removeAll(where: isSame)
      loss.omissions.append("the output of the running cluster")
      facts.append(loss)
    }

    // Such a finding cannot be suppressed, because `check` would report the comment as unused.
    if acceptance.acceptsAllRegressions { return }

    // The output may be the evidence for a requirement, or have the finding that a comment suppresses.
    let known = Set(
      (findings.new + findings.revealed).map(\.rule) + findings.accepted.map(\.finding.rule))
    configFindings += config.findings.new.filter { located in
      located.severity >= .warning && !known.contains(located.rule)
        && ![.requirements, .suppression].contains(located.finding.category)
    }
  }
}
