public import Syntax

/// The behavior of a VIP without a proxy when its holder's API server stops, but the node stays up.
public enum VIPRelease: Hashable, Sendable {
  /// The reason why the holder keeps the VIP.
  public enum Cause: Hashable, Sendable {
    /// kube-vip renews its lease through the `kubernetes` Service, which routes to the other API servers.
    case leaseThroughService
    /// kube-vip announces the route from every node, without an election or a health check.
    case uncheckedRoute
    /// Talos renews its lease in etcd for as long as the API server's pod exists
    /// (internal/app/machined/pkg/controllers/network/operator/vip.go).
    case talosLease
  }

  /// Clients reach another API server.
  case released
  /// The VIP stays, because of the setting at this location.
  case kept(Located<Cause>)
  /// keepalived's checks are known, so its priorities and weights decide.
  case byPriority
  case unknown
}

extension KubeVIPFact {
  /// The behavior with these settings. In ARP mode, kube-vip always elects a leader
  /// (pkg/manager/worker/arp.go and bgp.go).
  public var vipRelease: VIPRelease {
    guard let forwards = forwardsToOtherNodes.value, let isBGP = usesBGP.value,
      usesRoutingTable.value == false
    else { return .unknown }
    if forwards { return .released }
    if isBGP, let routeCheck { return routeCheck.kind.value == nil ? .unknown : .released }
    if isBGP, electsLeader.value != true {
      return electsLeader.value == nil
        ? .unknown : .kept(Located(.uncheckedRoute, usesBGP.span ?? span))
    }
    guard let server = leaseServer else { return .unknown }
    if server.value == .service { return .kept(Located(.leaseThroughService, server.span)) }
    return server.value.isLocal ? .released : .unknown
  }
}

extension Cluster {
  /// Returns what a load balancer does with its VIP when the API server on its node stops. That matters
  /// only if no proxy is behind the VIP.
  public func vipRelease(of balancer: LoadBalancer) -> VIPRelease {
    if balancer.usesBGP, let check = balancer.kubeVIP?.routeCheck, answer(to: check).passes != true
    {
      return .unknown
    }
    if let known = balancer.installedVIPRelease ?? balancer.kubeVIP?.vipRelease { return known }
    if let vip = balancer.vip, isTalosVIP(balancer) || balancer.format == .talos {
      return .kept(Located(.talosLease, vip.span))
    }
    let isProbed = balancer.vrrp.flatMap(\.scripts).contains {
      $0.check != nil || $0.probesOnlyAPIServer
    }
    guard vrrpCandidate(of: balancer) != nil else { return isProbed ? .released : .unknown }
    return isProbed || balancer.vrrpIgnoresAPIServer ? .byPriority : .unknown
  }
}

extension LoadBalancer {
  /// Whether a check of keepalived fails while the proxy runs but has no live backend; `nil` if that is unknown.
  public var vrrpWatchesBackends: Bool? {
    let answers = vrrp.flatMap { instance in
      instance.scripts.map(\.watchesBackends)
        + (instance.isIncomplete || instance.tracksOutsideState ? [nil] : [])
    }
    if answers.contains(true) { return true }
    return vrrp.isEmpty || answers.contains(nil) ? nil : false
  }

  /// Whether nothing that keepalived tracks can notice that the local API server has stopped.
  public var vrrpIgnoresAPIServer: Bool {
    vrrp.allSatisfy { $0.ignoresAPIServer && (bypassedListener != nil || !$0.tracksOutsideState) }
  }
}
