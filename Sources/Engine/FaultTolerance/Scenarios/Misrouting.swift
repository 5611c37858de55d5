package import ClusterModel
internal import Syntax

/// A load balancer that keeps routing to an API server that is not serving, so some requests fail.
package struct Misrouting: Hashable, Sendable {
  /// The name of the load balancer.
  package let balancer: String
  /// The name of the API server.
  package let server: String
  /// Whether the backend has a check that passes as long as the port is open, rather than no check.
  package let isChecked: Bool

  /// A clause that names the load balancer, the backend and the cause.
  package var clause: String {
    "\(balancer) keeps routing to \(server), "
      + (isChecked
        ? "because it only checks that the port is open" : "which it does not health-check")
  }
}

extension ClientPath {
  /// Returns the known load balancers on this path.
  func knownBalancers(in cluster: Cluster) -> [Int] {
    switch self {
    case .balancers(let balancers): return balancers
    case .server, .unknown: return []
    case .open:
      guard case .balancers(let known)? = knownWorkingBalancers(of: cluster) else { return [] }
      return known
    }
  }
}

extension ScenarioState {
  /// Returns the backends that still get a share of the service's requests although they are not serving.
  func misrouting(of service: Service) -> [Misrouting] {
    var path = model.clientPath
    if service == .nodeHeartbeats, let own = ClientPath.ofKubelets(in: cluster) {
      guard case .balancers = own else { return [] }
      path = own
    } else if service != .apiWrite, service != .nodeHeartbeats {
      return []
    }
    return path.knownBalancers(in: cluster).filter(isUp(balancer:)).flatMap { index in
      let balancer = cluster.balancers[index]
      return balancer.listedBackends.compactMap { backend -> Misrouting? in
        guard let server = backend.apiServer, !backend.fact.isBackup, !backend.fact.isDisabled,
          !serving.contains(server), model.backends[index].contains(server),
          let kind = balancer.check(of: backend)?.kind.value,
          kind == .none || [.passive, .tcp, .tls].contains(kind) && isListening(server: server)
        else { return nil }
        return Misrouting(
          balancer: balancer.name, server: cluster.apiServers[server].name, isChecked: kind != .none
        )
      }
    }
  }
}

extension Assessment {
  /// Returns the misrouted backends after any one of the elements fails.
  package func misrouting(of service: Service, afterFailingAnyOf elements: [Element])
    -> [Misrouting]
  {
    guard cluster.balancers.contains(where: { !$0.listedBackends.isEmpty }) else { return [] }
    return elements.flatMap {
      ScenarioState(model, failed: events(of: [$0])).misrouting(of: service)
    }.uniqued
  }

  /// Returns the misrouted backends that a row of the failure matrix can cause.
  package func misrouting(of service: Service, after failure: ReviewedFailure) -> [Misrouting] {
    misrouting(of: service, afterFailingAnyOf: choices(for: failure).flatMap(\.among))
  }
}
