package import ClusterModel
internal import Syntax

/// The overall grade of a control plane, from worst to best.
package enum VerdictLevel: String, Sendable, CaseIterable {
  /// The control plane is down, or has a single point of failure.
  case fatal
  /// No single point of failure is known, but the input is too incomplete to rule one out.
  case open
  /// The control plane survives the loss of any one machine, and of any one failure domain that
  /// matters to its owner.
  case sound
}

extension Assessment {
  /// Computes the value that `standing` caches.
  func findStanding() -> VerdictLevel {
    // Without either count, no service has a known status.
    guard cluster.isControlPlaneComplete || cluster.etcd.isComplete else { return .open }
    switch status(of: .controlPlane) {
    case .down: return .fatal
    case .unknown: return hasSinglePointDespiteDoubt ? .fatal : .open
    case .works: break
    }

    // A partial view of the cluster proves nothing.
    guard cluster.isControlPlaneComplete else { return .open }

    let hasSinglePoint = tolerance(against: .machine).hasSinglePointOfFailure
    if hasSinglePoint || hasFaultyDomain { return .fatal }

    return hasProvenTolerance && doubts.first(reaching: .headline) == nil ? .sound : .open
  }

  /// Whether the model has figures for machines, and for the failure domains that matter.
  package var hasProvenTolerance: Bool {
    cluster.isControlPlaneComplete && tolerance(against: .machine).proven != nil
      && !isDomainToleranceOpen
  }

  /// Whether the control plane's status is unknown, but a machine or a failure domain is certain to be a
  /// single point of failure. If the topology itself is missing, the verdict is about a typical one instead.
  package var hasSinglePointDespiteDoubt: Bool {
    guard cluster.isControlPlaneComplete, !cluster.hasSupposed,
      status(of: .controlPlane).reason != nil
    else { return false }
    return !SinglePoints(self).machines.isEmpty || hasFaultyDomain
  }

  /// Whether failure domains matter to the owner, but the tolerance for the main type is not proven.
  private var isDomainToleranceOpen: Bool {
    guard let level = cluster.mainLevel else { return cluster.mentionsFailureDomains }
    return tolerance(against: .domain(level)).proven == nil && domainRisk(at: level) != .assumed
  }

}

extension Cluster {
  /// The failure-domain types that the requirements name.
  package var requiredLevels: [String] {
    let failures = (stated.requirements?.allFailuresToSurvive ?? []).flatMap(\.failures)
    return failures.compactMap { failure in
      guard case .domain(let level) = failure.failureClass, failure.count > 0 else { return nil }
      return level
    }
  }

  /// Whether an input or a requirement mentions failure domains. If none does, unknown zones are
  /// not an open question.
  package var mentionsFailureDomains: Bool {
    !levels.isEmpty || (formats.contains(.haplan) && !stated.levels.isEmpty)
      || !stated.additionalDomains.isEmpty
      || !requiredLevels.isEmpty || hasUnresolvedDomains
      || machineGroups.contains { !$0.places.isEmpty }
      || dependencies.flatMap(\.replicas).contains { !$0.domains.isEmpty }
  }

  /// Whether some failure domains are unresolved template values rather than missing.
  package var hasUnresolvedDomains: Bool {
    missingFacts.contains(where: \.isAboutDomains)
      || machineGroups.contains { !$0.unresolved.isEmpty }
  }
}
