internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Rules

/// Recognizes the findings for faults that the base already had, but that a larger fault kept from
/// being reported. It applies only to changes that make no figure worse.
struct HiddenFindings {
  private let base: RevisionDiff.Side
  private let before: Assessment
  private let after: Assessment
  /// Whether the change alters any figure. If not, it has removed no larger weakness.
  private let hasOtherFigures: Bool

  init(before: Cluster, in base: RevisionDiff.Side, after: Assessment, hasOtherFigures: Bool) {
    self.base = base
    self.before = base.assessment(of: before)
    self.after = after
    self.hasOtherFigures = hasOtherFigures
  }

  /// Returns whether the base had the fault behind a finding that only the head reports.
  func contains(_ finding: Finding) -> Bool {
    guard let rule = Catalog.rule(named: finding.rule) else { return false }
    let wasSuppressed = base.report.suppressed.contains {
      $0.finding.rule == finding.rule && $0.finding.cluster == before.cluster.name
    }
    guard !wasSuppressed else { return false }
    let wasWeak =
      reportsOldWeakness(rule.about) || growsFromOneNode(finding) || wasOpenRequirement(finding)
    return hasOtherFigures && wasWeak
      || wasSuperseded(rule, finding.severity)
  }

  /// Returns whether a finding is about a renew deadline that has become too short only because the API servers
  /// list more etcd members. A shorter deadline or a longer election timeout in the same change makes it new.
  func isRevealedByLongerLists(_ finding: Finding) -> Bool {
    guard finding.rule == Catalog.stalledLease.name, finding.severity < .error,
      RedundancyGains(from: before, to: after).hasLongerLists
    else { return false }

    func shortestDeadline(of component: Component, in assessment: Assessment) -> Int64? {
      assessment.cluster.invocations(of: component).compactMap {
        LeaderElection($0).renewDeadline.value
      }.min()
    }
    let keepsDeadlines = finding.timedComponents.allSatisfy { component in
      guard let old = shortestDeadline(of: component, in: before),
        let new = shortestDeadline(of: component, in: after)
      else { return false }
      return new >= old
    }
    let keepsElection =
      after.cluster.longestElectionTimeout ?? 0 <= before.cluster.longestElectionTimeout ?? 0
    return keepsDeadlines && keepsElection
  }

  /// Returns whether a warning is about the clients' path to a cluster that had one node, and so no redundant path.
  private func growsFromOneNode(_ finding: Finding) -> Bool {
    before.cluster.controlPlaneNodes.count == 1 && after.cluster.controlPlaneNodes.count > 1
      && finding.severity < .error && finding.category == .loadBalancer
  }

  /// Returns whether a requirement went from unproven to unmet, or the other way, so that the base did not
  /// meet it either. A single node, for example, has no failover time.
  private func wasOpenRequirement(_ finding: Finding) -> Bool {
    finding.category == .requirements
      && (base.findings[before.cluster.name] ?? []).contains {
        $0.category == .requirements && $0.rule != finding.rule && $0.risk.type == finding.risk.type
      }
  }

  /// Returns whether a rule reports single points of failure, all of which the base had too.
  private func reportsOldWeakness(_ about: RuleMetadata) -> Bool {
    let isFallback = about.name == OutageCause.fallbackRule
    guard isFallback || !about.outages.isEmpty else { return false }

    let old = before.withoutStartupFailures.singlePointsOfFailure(of: .controlPlane).certain
    let new = after.singlePointsOfFailure(of: .controlPlane).certain
    let own = new.filter {
      isFallback || OutageCause.canExplain(about.name, lossOf: $0.failureClass)
    }
    // A machine that is a single point of failure makes its domain one, whether or not that was known.
    let hadMachine = old.contains { $0.failureClass == .machine }
    return !own.isEmpty
      && own.allSatisfy { old.contains($0) || hadMachine && $0.failureClass != .machine }
  }

  /// Returns whether the rule fires on the base once the rules that supersede it are left out.
  private func wasSuperseded(_ rule: any Rule.Type, _ severity: Severity) -> Bool {
    let cluster = before.cluster
    let own = base.report.findings.filter { $0.cluster == cluster.name }.map(\.rule)
    guard !own.contains(rule.about.name),
      own.contains(where: {
        Catalog.rule(named: $0)?.about.supersedes.contains(rule.about.name) == true
      })
    else { return false }
    return base.reports(rule, atLeast: severity, in: before)
  }
}
