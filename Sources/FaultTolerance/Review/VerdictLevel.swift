package import ClusterModel

/// The overall grade of a control plane, from worst to best.
package enum VerdictLevel: String, Sendable, CaseIterable {
  /// The control plane is down, or has a single point of failure.
  case fatal
  /// No single point of failure is known, but the input is too incomplete to rule one out.
  case open
  /// The control plane survives the loss of any one machine or any one failure domain.
  case sound
}

extension Assessment {
  func findStanding() -> VerdictLevel {
    // Without either count, no service has a known status.
    guard cluster.isControlPlaneComplete || cluster.etcd.isComplete else { return .open }
    switch status(of: .controlPlane) {
    case .down: return .fatal
    case .unknown: return .open
    case .works: break
    }
    // A partial view of the cluster proves nothing.
    guard cluster.isControlPlaneComplete else { return .open }
    let machines = tolerance(of: .controlPlane, against: .machine)
    if machines?.figures?.guaranteed == 0 { return .fatal }
    var isOpen = machines?.figures == nil || cluster.mainLevel == nil
    for level in cluster.levels {
      guard let row = tolerance(of: .controlPlane, against: .domain(level)) else { continue }
      let isMain = level == cluster.mainLevel
      // A secondary level with only one domain is trivially a single point of failure, so ignore
      // it.
      if row.figures?.guaranteed == 0, isMain || row.total > 1 { return .fatal }
      if isMain, row.figures == nil || row.isUpperBound { isOpen = true }
    }
    return isOpen || !unplacedDependencies.isEmpty ? .open : .sound
  }

  /// The external dependencies whose machines and failure domains are unknown. Any failure may take
  /// them down.
  package var unplacedDependencies: [Dependency] {
    cluster.dependencies.filter {
      $0.kind == .external && $0.replicas.isEmpty && !$0.dependents.isEmpty
    }
  }

  /// The failure domains that hold the whole control plane, other than those of the main type. The
  /// verdict assumes that they stay up.
  package var enclosingDomains: [Element] {
    cluster.levels.filter { $0 != cluster.mainLevel }.compactMap { level in
      let domains = elements(of: .domain(level))
      let row = tolerance(of: .controlPlane, against: .domain(level))
      return domains.count == 1 && row?.figures?.guaranteed == 0 ? domains[0] : nil
    }
  }
}
