internal import ClusterModel
internal import Syntax

extension Assessment {
  /// The health checks of the backends that get traffic; an entry is `nil` if its check is unknown.
  var backendChecks: [HealthCheck?] {
    failoverBalancers.filter { $0.kind != .kubeVIP || !$0.listedBackends.isEmpty }.flatMap {
      balancer -> [HealthCheck?] in
      let backends = balancer.listedBackends.filter { !$0.fact.isDisabled }
      return backends.isEmpty ? [balancer.check] : backends.map(balancer.check)
    }
  }

  /// The time until every load balancer has marked a failed API server down.
  var balancerEjection: FailoverTime {
    .covering(
      backendChecks.map { check in
        check?.ejection.map {
          FailoverTime(
            earliestSeconds: Double($0.lowerBound) / 1000,
            latestSeconds: Double($0.upperBound) / 1000)
        } ?? .unknown
      })
  }

  /// The load balancers that can hold the clients' VIP; empty unless it can move.
  var vipHolders: [LoadBalancer] { entryPoint.addressHolders }

  /// Whether Talos itself moves the VIP.
  var hasTalosVIP: Bool { vipHolders.first.map(cluster.isTalosVIP) == true }

  /// The VRRP instances of the VIP's holders.
  var vipInstances: [VRRPInstance] {
    vipHolders.flatMap { holder in
      holder.vrrp.filter { $0.addresses.contains { $0.value == holder.vip?.value } }
    }
  }

  /// The time until another machine has the VIP after its holder loses power.
  var vipFailover: FailoverTime {
    if hasTalosVIP {
      // Talos elects the holder in etcd, with a 60 s lease that it renews every 20 s. A new etcd leader
      // restarts that lease (internal/app/machined/pkg/controllers/network/operator/vip.go).
      return FailoverTime(
        earliestSeconds: 40, latestSeconds: timing(.etcdElection).latestSeconds.map { $0 + 60 })
    }
    // The time depends on the backups' priorities, which one keepalived config does not show.
    if vipHolders.count == 1, vipHolders[0].kubeVIP == nil { return .unknown }
    // A machine without a config of its own is assumed to be like the others.
    return .covering(
      vipInstances.map(\.masterDownTime) + vipHolders.compactMap(\.kubeVIP).map(\.takeover))
  }

  /// The time until the VIP moves after only its holder's proxy has failed, or its API server if there
  /// is no proxy. A track script has to notice first. Without a weight, the holder then resigns at once.
  var vipFailoverAfterProxy: FailoverTime {
    let scripts = vipInstances.flatMap(\.scripts)
    guard let slowest = scripts.compactMap(\.detection).max(),
      scripts.allSatisfy({ $0.detection != nil }),
      let latest = vipFailover.latestSeconds
    else { return vipInstances.isEmpty ? vipFailover : .unknown }
    return FailoverTime(earliestSeconds: 0, latestSeconds: latest + Double(slowest) / 1000)
  }
}

extension VRRPInstance {
  /// A backup waits three advert intervals plus a skew of (256 − priority) / 256, which counts seconds in
  /// VRRPv2 and intervals in v3 (keepalived vrrp.h, `VRRP_MS_DOWN_TIMER`). The last advert is up to one interval old.
  fileprivate var masterDownTime: FailoverTime {
    guard let milliseconds = advertInterval.value, milliseconds > 0, !isIncomplete else {
      return .unknown
    }
    let interval = Double(milliseconds) / 1000
    let unit = comparesIntervals ? 1 : interval
    let skew = healthyPriority.value.map { Double(256 - min(255, max(1, $0))) / 256 * unit }
    return FailoverTime(
      earliestSeconds: 2 * interval + (skew ?? 0), latestSeconds: 3 * interval + (skew ?? unit))
  }
}

extension KubeVIPFact {
  /// kube-vip elects the holder with client-go, and announces the VIP up to 3 s later (pkg/arp/arp.go).
  /// In ARP mode it holds the election even without `vip_leaderelection` (pkg/manager/worker/arp.go).
  fileprivate var takeover: FailoverTime {
    guard electsLeader.value == true || usesBGP.value == false,
      let lease = lease.value.map(Double.init),
      let retry = retryPeriod.value.map(Double.init), lease > retry, retry > 0
    else { return .unknown }
    return FailoverTime(
      earliestSeconds: lease - retry,
      latestSeconds: lease + 2 * (1 + LeaseTimings.jitterFactor) * retry + 3)
  }
}
