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
    if hasSinglePoint || cluster.levels.contains(where: hasFatalDomain) { return .fatal }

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
    return !SinglePoints(self).machines.isEmpty || cluster.levels.contains(where: hasFatalDomain)
  }

  /// Whether failure domains matter to the owner, but the tolerance for the main type is not proven.
  private var isDomainToleranceOpen: Bool {
    guard let level = cluster.mainLevel else { return cluster.mentionsFailureDomains }
    return tolerance(against: .domain(level)).proven == nil && !acceptsSingleDomain(at: level)
  }

  /// Returns whether a failure domain of this type is a single point of failure that its owner has not
  /// accepted. The only domain of a secondary type is trivially one, so it does not count.
  package func hasFatalDomain(at level: String) -> Bool {
    guard let row = tolerance(of: .controlPlane, against: .domain(level)) else { return false }

    let isFatal =
      status(of: .controlPlane) == .works
      ? row.tolerance.hasSinglePointOfFailure
      : singlePointsOfFailure(of: .controlPlane).certain.contains {
        $0.failureClass == .domain(level)
      }
    guard isFatal else { return false }

    let isTrivial = level != cluster.mainLevel && row.total <= 1
    return !isTrivial && !acceptsSingleDomain(at: level)
  }

  /// Returns whether the cluster is in one failure domain of this type by design, and is a lab or
  /// breaks none of its requirements.
  package func acceptsSingleDomain(at level: String) -> Bool {
    if isOnlyRegion(level) { return true }
    guard intendsSingleDomain(at: level) else { return false }

    // A slow takeover is fixed by timings alone, and that fix must not change which domains are wanted.
    let unmet = requirements.filter { $0.status == .notMet && $0.slowComponents.isEmpty }
    return statedProfile == .lab || unmet.isEmpty
  }

  /// Returns whether the cluster is in one failure domain of this type by design: it is a lab, or it has
  /// requirements that do not name the type. The `prod` profile never accepts that, or one zone would
  /// pass where two fail.
  package func intendsSingleDomain(at level: String) -> Bool {
    if isOnlyRegion(level) { return true }
    if statedProfile == .prod { return false }

    let isLab = statedProfile == .lab
    guard isLab || cluster.stated.requirements != nil else { return false }

    let isInOneDomain = elements(of: .domain(level)).count == 1
    guard isInOneDomain, !cluster.requiredLevels.contains(level) else { return false }

    // An empty `requirements` section shows no intent.
    return isLab || !requirements.isEmpty
  }

  /// Returns whether the machines have one region as their main failure domain, and no requirement asks
  /// for more. That is the normal design, because etcd needs low latency between its members.
  private func isOnlyRegion(_ level: String) -> Bool {
    level == "region" && level == cluster.mainLevel && elements(of: .domain(level)).count == 1
      && !cluster.requiredLevels.contains(level)
  }

  private var statedProfile: Profile? {
    cluster.stated.selectedProfile ?? cluster.stated.profile?.value
  }

  /// The failure domains that hold the whole control plane, and that the verdict assumes to stay up.
  /// For the main type, the owner must have accepted that.
  package var enclosingDomains: [Element] {
    cluster.levels.compactMap { level in
      if level == cluster.mainLevel, !acceptsSingleDomain(at: level) { return nil }

      let domains = elements(of: .domain(level))
      let isFatal = tolerance(against: .domain(level)).hasSinglePointOfFailure
      return domains.count == 1 && isFatal ? domains[0] : nil
    }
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
