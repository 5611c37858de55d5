internal import ClusterModel
internal import Syntax

/// How much it matters if a control plane does not survive the loss of one failure domain of some type.
package enum DomainRisk: Sendable {
  /// The owner requires that, or evidently meant it, or the domain is one machine.
  case fault
  /// The cluster spans several domains, but its own requirements omit the type.
  case notRequired
  /// The cluster is in one rack, room or zone, which is the usual design.
  case singleDomain
  /// The verdict assumes that the cluster's only domain stays up.
  case assumed
}

extension Assessment {
  /// Returns the risk of a failure-domain type. docs/answers.md has these rules as a table.
  package func domainRisk(at level: String) -> DomainRisk {
    if cluster.requiredLevels.contains(level) { return .fault }

    let type = DomainType(level)
    let profile = cluster.stated.selectedProfile ?? cluster.stated.profile?.value
    let isInOneDomain = elements(of: .domain(level)).count == 1
    // etcd needs low latency between its members, so nothing but a requirement asks for a second region.
    if isInOneDomain, level == "region" { return .assumed }
    if profile == .prod {
      return isInOneDomain && level != cluster.mainLevel && !type.has(.machine)
        ? .singleDomain : .fault
    }

    let requiresOtherFailures = cluster.stated.requirements?.allFailuresToSurvive.isEmpty == false
    if isInOneDomain, requiresOtherFailures || profile == .lab { return .assumed }
    if type.has(.machine) { return .fault }
    guard isInOneDomain else {
      return requiresOtherFailures && !cluster.stated.hasOnlyPolicyFailures ? .notRequired : .fault
    }

    let listsOthers =
      Set(cluster.allDomains.filter { $0.level == level }.flatMap(\.names)).count > 1
    if listsOthers { return .fault }
    return type.has(.location) ? .assumed : .singleDomain
  }

  /// Returns whether a failure domain of this type is a single point of failure that the headline names.
  package func hasFatalDomain(at level: String) -> Bool {
    guard let row = tolerance(of: .controlPlane, against: .domain(level)) else { return false }

    let isFatal =
      status(of: .controlPlane) == .works
      ? row.tolerance.hasSinglePointOfFailure
      : singlePointsOfFailure(of: .controlPlane).certain.contains {
        $0.failureClass == .domain(level)
      }
    return isFatal && !isEnclosing(level)
  }

  /// Whether a failure domain is a single point of failure that makes the control plane fail `check`.
  var hasFaultyDomain: Bool {
    cluster.levels.contains { hasFatalDomain(at: $0) && domainRisk(at: $0) == .fault }
  }

  /// The failure domains that hold the whole control plane, and that the verdict assumes to stay up.
  package var enclosingDomains: [Element] {
    cluster.levels.filter {
      tolerance(against: .domain($0)).hasSinglePointOfFailure && isEnclosing($0)
    }
    .flatMap { elements(of: .domain($0)) }
  }

  /// The headline is about the main type, so it leaves out the only rack around several hypervisors.
  private func isEnclosing(_ level: String) -> Bool {
    let risk = domainRisk(at: level)
    return risk == .assumed || risk == .singleDomain && level != cluster.mainLevel
  }
}
