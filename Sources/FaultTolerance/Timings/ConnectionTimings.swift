package import ClusterModel

extension Assessment {
  /// Seconds until client-go abandons a silent connection: it pings after 30 s and waits 15 s for the
  /// reply (k8s.io/apimachinery pkg/util/net/http.go `readIdleTimeoutSeconds`, `pingTimeoutSeconds`).
  package static let clientPingSeconds = 45

  /// The load balancers in front of the API that leave connections to a dead API server open.
  package var balancersKeepingConnections: [LoadBalancer] {
    failoverBalancers.filter { balancer in
      balancer.listedBackends.contains {
        !$0.fact.isDisabled && balancer.check(of: $0)?.closesConnections == false
      }
    }
  }

  /// The known load balancers that have another API server to fail over to.
  var failoverBalancers: [LoadBalancer] {
    model.clientPath.knownBalancers(in: cluster).filter { Set(model.backends[$0]).count > 1 }
      .map { cluster.balancers[$0] }
  }

  /// A reset ends a connection at once. After a power loss it lasts until the load balancer closes it
  /// or the client's ping times out.
  var clientReconnect: FailoverTime {
    let limit = Double(Self.clientPingSeconds)
    guard balancersKeepingConnections.isEmpty else {
      return FailoverTime(earliestSeconds: 0, latestSeconds: limit)
    }
    let delays = failoverBalancers.flatMap { balancer in
      balancer.listedBackends.filter { !$0.fact.isDisabled }.map { backend in
        balancer.check(of: backend).flatMap { $0.closesConnections == true ? $0.detection : nil }
      }
    }
    guard !delays.contains(nil), let longest = delays.compactMap(\.self).max() else {
      return .unknown
    }
    return FailoverTime(earliestSeconds: 0, latestSeconds: min(limit, Double(longest) / 1000))
  }

  /// The longest time until a client of the endpoint has left a dead API server. Its own ping ends the
  /// connection if nothing is known to do so earlier.
  var reconnectionSeconds: Double {
    let limit = Double(Self.clientPingSeconds)
    let checks = backendChecks
    let detections = checks.compactMap { $0?.closesConnections == true ? $0?.detection : nil }
    guard detections.count == checks.count, let slowest = detections.max() else { return limit }

    // The same failure may also take down the load balancer that holds the VIP.
    return min(limit, max(Double(slowest) / 1000, vipFailover.latestSeconds ?? 0))
  }

  /// The takeover time of the standbys whose connections the load balancers leave open.
  var takeoverAfterHang: FailoverTime {
    guard !balancersKeepingConnections.isEmpty else { return .unknown }

    let takeovers = failover.componentsUsingEndpoint.map { takeover(of: $0) }
    return .covering(takeovers.filter { $0 != .unknown })
  }
}
