internal import ClusterModel
package import FaultTolerance
internal import Syntax

/// The outage behind an unmet requirement, which other findings may report too. For example,
/// `two-zone-control-plane` reports the same loss of a zone as an unmet `1 zone`. A team accepts the
/// outage, and so all of those findings at once.
package struct RequirementOutage {
  /// Whether the service is down without any failure. That is a fault to fix, and not a risk to accept.
  package let isAlreadyDown: Bool

  private let assessment: Assessment
  /// The failure-domain types whose loss is part of the outage.
  private var levels: Set<String> = []
  /// The ways in which the loss of one machine causes the outage.
  private var machineCauses: Set<OutageCause> = []

  /// Returns `nil` unless the finding is about an unmet requirement to survive some failures.
  package init?(of finding: Finding, in assessment: Assessment) {
    guard let outcome = Self.outcome(of: finding, in: assessment) else { return nil }

    let failures: [Requirements.Failures]
    switch outcome.kind {
    case .survive(let entry, _): failures = entry.failures
    case .maintenance(let others, _): failures = others
    default: return nil
    }
    self.assessment = assessment
    isAlreadyDown = outcome.witness.isEmpty
    if isAlreadyDown { return }

    let points = SinglePoints(assessment)
    let allLevels = assessment.cluster.levels
    levels = Set(failures.map(\.className)).intersection(allLevels)

    // With two members in two zones, the loss of a zone and the loss of a member are one outage.
    let levelsOfSingleMachines = allLevels.filter(points.failsOnlyByOneMachine)
    let namesMachines = failures.contains { !allLevels.contains($0.className) }
    guard namesMachines || !levels.isDisjoint(with: levelsOfSingleMachines) else { return }

    levels.formUnion(levelsOfSingleMachines)
    for machine in points.machines {
      let losesQuorum = assessment.afterFailing([machine])[.etcdQuorum] == .down
      machineCauses.insert(losesQuorum ? .etcdMachine : .otherMachine)
    }
    if assessment.cluster.apiServers.count == 1 { machineCauses.insert(.otherMachine) }
  }

  private static func outcome(of finding: Finding, in assessment: Assessment) -> RequirementOutcome?
  {
    guard finding.rule == Catalog.unmetRequirement.name else { return nil }
    return assessment.requirements.first { $0.risk.type == finding.risk.type }
  }

  /// Returns whether another finding reports this outage. A startup error never does.
  package func isReported(by finding: Finding) -> Bool {
    guard finding.cluster == assessment.cluster.name, !finding.stopsComponent,
      let about = Catalog.rule(named: finding.rule)?.about
    else { return false }

    if let other = RequirementOutage(of: finding, in: assessment) {
      let hasSinglePoint = !levels.isEmpty || !machineCauses.isEmpty
      return hasSinglePoint && other.levels == levels && other.machineCauses == machineCauses
    }

    let isFallback = finding.rule == OutageCause.fallbackRule
    if assessment.cluster.levels.contains(finding.risk.type) {
      return levels.contains(finding.risk.type) && (isFallback || !about.outages.isEmpty)
    }
    if isFallback { return !machineCauses.isEmpty }

    // A missing backend makes a machine a single point of failure only if one backend is left.
    if finding.rule == LBBackendMissing.about.name, !hasSingleBackend { return false }
    return machineCauses.contains { $0.isNamed(by: about, canStopService: finding.canStopService) }
  }

  private var hasSingleBackend: Bool {
    let cluster = assessment.cluster
    return cluster.balancers.contains { cluster.apiServers(behind: $0).count == 1 }
  }
}
