package import ClusterModel

/// The number of additional failures that the control plane tolerates.
package enum Margin: Hashable, Sendable {
  /// Any this many machines can fail.
  case machines(Int)
  /// This many etcd members can fail, and the rest of the control plane is unknown.
  case members(Int)
  /// This service is down.
  case down(Service)
  case unknown
}

extension Assessment {
  /// The control plane's margin. If the datastore is unknown, stacked etcd is assumed.
  package var margin: Margin {
    if let service = Service.allCases.first(where: { status(of: $0) == .down }) {
      return .down(service)
    }
    if let row = tolerance(of: .controlPlane, against: .machine), let figures = row.figures {
      return .machines(figures.guaranteed)
    }
    if let row = tolerance(of: .etcdQuorum, against: .etcdMember), let figures = row.figures {
      return .members(figures.guaranteed)
    }
    return cluster.isControlPlaneComplete ? supposed?.margin ?? .unknown : .unknown
  }

  /// The present margin with unconfirmed components counted as down. If so little is confirmed that this would
  /// look like an outage, only the known failures count, and the members that may share a machine
  /// with them.
  package var confirmedMargin: Margin {
    let confirmed = assumingDown(unconfirmed(affectedBy: nil)).margin
    guard case .down = confirmed else { return confirmed }
    let stacked = assumingDown(unlocatedMembers(lostWith: 0, besides: [])).margin
    if case .down = stacked { return present.margin }
    return stacked
  }

  /// Whether a service is down, or something is missing and one more failure would cause an outage.
  package var isEndangered: Bool {
    if case .down = margin { return true }
    guard let now else { return false }
    let isMissing =
      !now.gone.isEmpty || cluster.stated.presence.components.contains { $0.state == .down }
    switch confirmedMargin {
    case .down: return true
    case .machines(0), .members(0): return isMissing
    case .machines, .members, .unknown: return false
    }
  }
}
