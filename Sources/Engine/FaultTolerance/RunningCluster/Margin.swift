package import ClusterModel

/// The number of additional failures that the control plane tolerates.
package enum Margin: Hashable, Sendable {
  /// Any this many machines can fail.
  case machines(Int)
  /// This many etcd members can fail, and the rest of the control plane is unknown.
  case members(Int)
  /// This service is down.
  case down(Service, symptom: String)
  case unknown
}

extension Assessment {
  /// The control plane's margin. If the datastore is unknown, stacked etcd is assumed.
  package var margin: Margin {
    if let service = Service.allCases.first(where: { status(of: $0) == .down }) {
      return .down(service, symptom: symptom(of: service))
    }
    if let count = knownTolerance(of: .controlPlane, against: .machine) { return .machines(count) }
    if let count = tolerance(of: .etcdQuorum, against: .etcdMember)?.tolerance.proven {
      return .members(count)
    }
    return cluster.isControlPlaneComplete ? supposed?.margin ?? .unknown : .unknown
  }

  /// Returns how many failures a service is known to survive. Unlike the tolerance of a design, this does
  /// not count on load balancers that no input shows, and every kubelet must keep an API server.
  package func knownTolerance(of service: Service, against failureClass: FailureClass) -> Int? {
    guard let count = tolerance(of: service, against: failureClass)?.tolerance.proven else {
      return nil
    }
    guard count > 0, [.apiWrite, .nodeHeartbeats, .controlPlane].contains(service) else {
      return count
    }
    if service != .apiWrite,
      elements(of: failureClass).contains(where: { !kubeletsCutOff(by: [$0]).isEmpty })
    {
      return 0
    }
    return knownBalancersTolerance(against: failureClass).map { min(count, $0) }
  }

  /// Returns the other machines whose kubelets have no API server after these failures.
  package func kubeletsCutOff(by elements: [Element]) -> [String] {
    guard cluster.clients.contains(where: { $0.kind == .kubelet }) else { return [] }
    return clientsCutOff(afterFailing: elements).filter { $0.kind == .kubelet }.compactMap(
      \.machine
    )
    .filter { machine in !elements.contains { $0.name == machine } }
  }

  /// The present margin with unconfirmed components counted as down. If so little is confirmed that this would
  /// look like an outage, only the known failures count, and the members that may share a machine
  /// with them. That is an upper bound, so any margin that it leaves is unknown.
  package var confirmedMargin: Margin {
    let confirmed = assumingDown(unconfirmed(affectedBy: nil)).margin
    guard case .down = confirmed else { return confirmed }
    var bound = assumingDown(unlocatedMembers(lostWith: 0, besides: [])).margin
    if case .down = bound { bound = present.margin }
    return switch bound {
    case .machines(1...), .members(1...): .unknown
    default: bound
    }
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
