internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Rules

/// The findings that `--add-ignore` suppresses: those that `--select` names, and those that report the
/// same outage as a selected requirement.
struct AcceptedFindings {
  /// The selected rules and categories; empty for all.
  private let selected: Set<String>
  /// The outages behind the selected requirements, by cluster.
  private var acceptedOutages: [String?: [RequirementOutage]] = [:]

  /// Collects the outage behind each selected finding on a requirement, such as the loss of zone a.
  init(selecting selected: Set<String>, in state: FixState) {
    self.selected = selected
    if selected.isEmpty { return }

    let findings = Dictionary(grouping: state.report.findings.filter(isSelected), by: \.cluster)
    for cluster in state.reading.models {
      guard let selectedFindings = findings[cluster.name] else { continue }
      let assessment = Assessment(cluster)
      acceptedOutages[cluster.name] = selectedFindings.compactMap {
        RequirementOutage(of: $0, in: assessment)
      }
    }
  }

  /// Returns whether a finding should get a suppression comment.
  func contains(_ finding: Finding) -> Bool {
    // A stale comment or a cluster that is already down needs a fix, and is not a risk to accept.
    if finding.category == .suppression || isAboutStoppedCluster(finding) { return false }
    if selected.isEmpty || isSelected(finding) { return true }

    // Accepting the unmet requirement "1 zone" also accepts the other findings about losing that zone.
    return acceptedOutages[finding.cluster, default: []].contains { $0.isReported(by: finding) }
  }

  /// Returns whether a selected requirement is unmet because the cluster is down. Its comment could name no
  /// failure domain, and would later hide the loss of every one.
  func isAboutStoppedCluster(_ finding: Finding) -> Bool {
    finding.rule == Catalog.unmetRequirement.name
      && acceptedOutages[finding.cluster, default: []].contains(where: \.isAlreadyDown)
  }

  private func isSelected(_ finding: Finding) -> Bool {
    selected.contains(finding.rule) || selected.contains(finding.category.rawValue)
  }
}
