package import ClusterModel

extension Assessment {
  /// Seconds until client-go abandons a silent connection: it pings after 30 s and waits 15 s for the
  /// reply (k8s.io/apimachinery pkg/util/net/http.go `readIdleTimeoutSeconds`, `pingTimeoutSeconds`).
  package static let clientPingSeconds = 45

  /// The load balancers in front of the API that leave connections to a dead API server open.
  package var balancersKeepingConnections: [LoadBalancer] {
    failoverBalancers.filter { balancer in
      balancer.listedBackends.contains { backend in
        !backend.fact.isDisabled && balancer.check(of: backend)?.closesConnections == false
      }
    }
  }

  /// The known load balancers that have another API server to fail over to.
  var failoverBalancers: [LoadBalancer] {
    var balancers: [LoadBalancer] = []
    for index in model.clientPath.knownBalancers(in: cluster) {
      let distinctServers = Set(model.backends[index])
      if distinctServers.count > 1 { balancers.append(cluster.balancers[index]) }
    }
    return balancers
  }

  /// The time until clients have left their connections to a failed API server.
  ///
  /// A reset ends a connection at once. After a power loss it lasts until the load balancer closes it
  /// or the client's ping times out.
  var clientReconnect: FailoverTime {
    let pingSeconds = Double(Self.clientPingSeconds)
    guard balancersKeepingConnections.isEmpty else {
      return FailoverTime(earliestSeconds: 0, latestSeconds: pingSeconds)
    }

    var closeDelays: [Double] = []
    for balancer in failoverBalancers {
      for backend in balancer.listedBackends where !backend.fact.isDisabled {
        guard let delay = balancer.check(of: backend)?.secondsUntilConnectionsClose else {
          return .unknown
        }
        closeDelays.append(delay)
      }
    }

    guard let slowestClose = closeDelays.max() else { return .unknown }
    return FailoverTime(earliestSeconds: 0, latestSeconds: min(pingSeconds, slowestClose))
  }

  /// The longest time until a client of the endpoint has left a dead API server. Its own ping ends the
  /// connection if nothing is known to do so earlier.
  ///
  /// - Parameter ifConnectionsAreClosed: Whether to assume that every load balancer closes them.
  func reconnectionSeconds(ifConnectionsAreClosed: Bool = false) -> Double {
    let pingSeconds = Double(Self.clientPingSeconds)
    let checks = backendChecks.map { check in
      var check = check
      if ifConnectionsAreClosed { check?.closesConnections = true }
      return check
    }
    let closeDelays = checks.compactMap { $0?.secondsUntilConnectionsClose }
    let everyCheckCloses = closeDelays.count == checks.count
    guard everyCheckCloses, let slowestClose = closeDelays.max() else { return pingSeconds }

    // The same failure may also take down the load balancer that holds the VIP.
    let balancerRecovery = max(slowestClose, vipFailover.latestSeconds ?? 0)
    return min(pingSeconds, balancerRecovery)
  }

  /// The takeover time of the standbys whose connections the load balancers leave open.
  var takeoverAfterHang: FailoverTime {
    guard !balancersKeepingConnections.isEmpty else { return .unknown }

    let takeovers = failover.componentsUsingEndpoint.map { takeover(of: $0) }
    return .covering(takeovers.filter { $0 != .unknown })
  }
}

extension HealthCheck {
  /// The time until the load balancer closes the connections to a failed backend; `nil` if it leaves
  /// them open, or if the time is unknown.
  fileprivate var secondsUntilConnectionsClose: Double? {
    guard closesConnections == true, let milliseconds = detection else { return nil }
    return Double(milliseconds) / 1000
  }
}
