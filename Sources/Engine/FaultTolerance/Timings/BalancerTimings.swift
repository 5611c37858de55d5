internal import ClusterModel
internal import Syntax

extension Assessment {
  /// The health checks of the backends that get traffic; an entry is `nil` if its check is unknown.
  var backendChecks: [HealthCheck?] {
    var checks: [HealthCheck?] = []
    for balancer in failoverBalancers {
      // Without backends, kube-vip only moves the VIP and has nothing to check.
      if balancer.kind == .kubeVIP, balancer.listedBackends.isEmpty { continue }

      let enabledBackends = balancer.listedBackends.filter { !$0.fact.isDisabled }
      if enabledBackends.isEmpty {
        // With no backend to override it, the load balancer's own check applies.
        checks.append(balancer.check)
      } else {
        for backend in enabledBackends { checks.append(balancer.check(of: backend)) }
      }
    }
    return checks
  }

  /// The time until every load balancer has marked a failed API server down.
  var balancerEjection: FailoverTime {
    let ejectionTimes = backendChecks.map { check -> FailoverTime in
      guard let milliseconds = check?.ejection else { return .unknown }
      return FailoverTime(
        earliestSeconds: Double(milliseconds.lowerBound) / 1000,
        latestSeconds: Double(milliseconds.upperBound) / 1000)
    }
    return .covering(ejectionTimes)
  }

  /// The load balancers that can hold the clients' VIP; empty unless it can move.
  var vipHolders: [LoadBalancer] { entryPoint.addressHolders }

  /// Whether Talos itself moves the VIP.
  var hasTalosVIP: Bool { vipHolders.first.map(cluster.isTalosVIP) == true }

  /// The VRRP instances that carry the clients' VIP. Its holders may have others, for other addresses.
  var vipInstances: [VRRPInstance] {
    var instances: [VRRPInstance] = []
    for holder in vipHolders {
      for instance in holder.vrrp {
        let carriesVIP = instance.addresses.contains { $0.value == holder.vip?.value }
        if carriesVIP { instances.append(instance) }
      }
    }
    return instances
  }

  /// The time until another machine has the VIP after its holder loses power.
  var vipFailover: FailoverTime {
    if hasTalosVIP { return talosVIPFailover }

    // The time depends on the backups' priorities, which one keepalived config does not show.
    // kube-vip has no priorities, so one manifest is enough.
    if vipHolders.count == 1, vipHolders[0].kubeVIP == nil { return .unknown }

    // A machine without a config of its own is assumed to be like the others.
    let keepalivedTimes = vipInstances.map(\.masterDownTime)
    let kubeVIPTimes = vipHolders.compactMap(\.kubeVIP).map(\.takeover)
    return .covering(keepalivedTimes + kubeVIPTimes)
  }

  /// The time until Talos has moved the VIP. It elects the holder with a lease in etcd
  /// (internal/app/machined/pkg/controllers/network/operator/vip.go).
  private var talosVIPFailover: FailoverTime {
    let leaseSeconds = 60.0
    let renewIntervalSeconds = 20.0

    // At best, the holder fails just before a renewal. At worst it was also etcd's leader, and the
    // next leader restarts the lease.
    let longestElection = timing(.etcdElection).latestSeconds
    return FailoverTime(
      earliestSeconds: leaseSeconds - renewIntervalSeconds,
      latestSeconds: longestElection.map { $0 + leaseSeconds })
  }

  /// The time until the VIP moves after only its holder's proxy has failed. Without a proxy, the same
  /// applies to the holder's API server.
  var vipFailoverAfterProxy: FailoverTime {
    // Only keepalived has track scripts, which add to the time.
    let instances = vipInstances
    if instances.isEmpty { return vipFailover }

    let scripts = instances.flatMap(\.decidingScripts)
    let detectionMilliseconds = scripts.compactMap(\.detection)
    guard detectionMilliseconds.count == scripts.count,
      let slowestDetection = detectionMilliseconds.max(),
      let latestMove = vipFailover.latestSeconds
    else { return .unknown }

    // A script has to notice first. If it has no weight, the holder then resigns at once.
    return FailoverTime(
      earliestSeconds: 0, latestSeconds: latestMove + Double(slowestDetection) / 1000)
  }
}

extension VRRPInstance {
  /// The time from the holder's failure until this instance takes over as a backup. It waits three
  /// advert intervals plus a skew time (keepalived vrrp.h, `VRRP_MS_DOWN_TIMER`).
  fileprivate var masterDownTime: FailoverTime {
    guard let milliseconds = advertInterval.value, milliseconds > 0, !isIncomplete else {
      return .unknown
    }
    let interval = Double(milliseconds) / 1000

    // The skew lets the backup with the highest priority go first. It is (256 − priority) / 256 of
    // a second in VRRPv2, and of an interval in VRRPv3. Only VRRPv2 compares its peers' intervals.
    let isVersion2 = comparesIntervals
    let maxSkew = isVersion2 ? 1 : interval
    let skew = healthyPriority.value.map { priority in
      let validPriority = min(Self.ownerPriority, max(1, priority))
      return Double(256 - validPriority) / 256 * maxSkew
    }

    // The last advert is up to one interval old when the holder fails.
    return FailoverTime(
      earliestSeconds: 2 * interval + (skew ?? 0), latestSeconds: 3 * interval + (skew ?? maxSkew))
  }
}

extension KubeVIPFact {
  /// The time from the holder's failure until another kube-vip has won client-go's leader election
  /// and announced the VIP.
  fileprivate var takeover: FailoverTime {
    // In ARP mode it holds the election even without `vip_leaderelection` (pkg/manager/worker/arp.go).
    let usesARP = usesBGP.value == false
    let holdsElection = electsLeader.value == true || usesARP

    // client-go rejects a retry period that is not positive, or not shorter than the lease.
    guard holdsElection,
      let lease = lease.value.map(Double.init),
      let retry = retryPeriod.value.map(Double.init), lease > retry, retry > 0
    else { return .unknown }

    // A standby needs one poll to see the last renewal, and another one to see the expiry.
    let twoLongestPolls = 2 * (1 + LeaseTimings.jitterFactor) * retry
    // The new holder announces the VIP up to this many seconds later (pkg/arp/arp.go).
    let announcementDelay = 3.0

    // At best, the holder fails just before a renewal.
    return FailoverTime(
      earliestSeconds: lease - retry, latestSeconds: lease + twoLongestPolls + announcementDelay)
  }
}
