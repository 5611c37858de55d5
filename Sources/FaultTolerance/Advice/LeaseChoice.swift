package import ClusterModel
internal import Syntax

/// The leader election timings that meet a limit on the takeover time.
package enum LeaseChoice: Sendable, Equatable {
  /// The current timings meet the limit.
  case keep
  /// These components need other timings.
  case set(LeaseTimings, on: [Component])
  /// No safe timings meet the limit.
  case impossible(ShortestTakeover)
  /// etcd's timings are unresolved, so no renew deadline is known to be safe.
  case unknown
}

/// The shortest limit on the takeover time that safe timings can meet.
package struct ShortestTakeover: Sendable, Equatable {
  /// The limit in nanoseconds, rounded up to a tenth of a second.
  package let limit: Int64
  package let obstacle: Stall

  /// The limit and its cause, as a clause.
  package var reason: String {
    "the shortest possible limit is \(GoDuration.format(limit)), because the renew deadline must "
      + "outlast \(obstacle.text)"
  }
}

/// A period in which a healthy leader cannot renew its lease. It exits if that exceeds its renew deadline.
package enum Stall: Sendable, Equatable {
  case etcdElection(timeoutMilliseconds: Int64)
  /// A load balancer keeps routing the leader's requests to a failed API server.
  case healthCheck(detectionMilliseconds: Int64)
  /// Webhooks that fail open delay each renewal until they time out.
  case webhooks(names: [String], seconds: Int)
  /// The API is briefly slow, which can happen in any cluster.
  case slowRequest

  /// The shortest renew deadline in whole seconds that outlasts the stall.
  fileprivate var renewSeconds: Int64 {
    func roundedUp(milliseconds: Int64) -> Int64 { milliseconds.saturatingAdd(999) / 1000 }

    return switch self {
    // Followers wait up to two timeouts, and the leader then needs time for its request.
    case .etcdElection(let timeout): roundedUp(milliseconds: 2 * timeout) + 1
    case .healthCheck(let detection): roundedUp(milliseconds: detection)
    // A request times out after half the renew deadline.
    case .webhooks(_, let seconds): Int64(seconds).saturatingMultiply(2).saturatingAdd(1)
    case .slowRequest: 3
    }
  }

  fileprivate var text: String {
    switch self {
    case .etcdElection(let timeout):
      return "an etcd election (--\(EtcdTiming.electionFlag)=\(timeout))"
    case .healthCheck(let detection):
      let duration = GoDuration.format(detection.saturatingMultiply(1_000_000))
      return "the load balancer's health check, which takes \(duration) to drop an API server"
    case .webhooks(let names, let seconds):
      return "the \(seconds)s timeout of \(Words.noun("webhook", for: names.count)) "
        + Words.few(names)
    case .slowRequest: return "a slow request"
    }
  }
}

extension Assessment {
  /// Chooses the longest timings that meet a limit in nanoseconds, and that no rule reports. It never
  /// changes etcd's timings, which may be long because a disk or a link is slow.
  ///
  /// - Parameter proposed: Timings to consider in place of the current ones.
  package func leaseChoice(within limit: Int64, proposing proposed: LeaseTimings? = nil)
    -> LeaseChoice
  {
    guard let election = cluster.electionBeforeTakeover else { return .unknown }

    let limitSeconds = Double(limit) / 1e9
    func seconds(_ replicas: [LeaseTimings]) -> Double {
      TakeoverTimes.latestSeconds(of: replicas, afterElection: election) ?? .infinity
    }

    var current: [Component: Double] = [:]
    for component in Component.electing {
      current[component] = (proposed.map { [$0] } ?? replicaTimings(of: component)).map(seconds)
    }
    let slow = Component.electing.filter { (current[$0] ?? 0) > limitSeconds }
    if slow.isEmpty { return .keep }

    guard let stall = longestStall(of: slow) else { return .unknown }
    let candidates = Self.candidateTimings(minRenewSeconds: stall.renewSeconds)
    if let longest = candidates.first(where: { seconds([$0]) <= limitSeconds }) {
      return .set(longest, on: slow)
    }

    // Timings that the user has tuned may be quicker than any candidate.
    let quickest = candidates.suffix(1).map { seconds([$0]) } + [current.values.max() ?? .infinity]
    let milliseconds = Int64(((quickest.min() ?? 0) * 1000).rounded())
    let tenths = (milliseconds + 99) / 100
    return .impossible(ShortestTakeover(limit: tenths * 100_000_000, obstacle: stall))
  }

  /// Returns the stall that needs the longest renew deadline, or `nil` if etcd's timings are unresolved.
  private func longestStall(of components: [Component]) -> Stall? {
    guard let elections = cluster.etcdElections else { return nil }
    var stalls: [Stall] = elections.map {
      .etcdElection(timeoutMilliseconds: $0.timeoutMilliseconds)
    }

    if components.contains(where: componentsUsingEndpoint.contains) {
      let detections = failoverBalancers.flatMap { balancer in
        balancer.listedBackends.compactMap { balancer.check(of: $0)?.detection }
      }
      stalls += detections.map { .healthCheck(detectionMilliseconds: $0) }
    }

    let webhooks = cluster.failOpenWebhooks(delaying: .leases)
    let delay = webhooks.map(\.timeoutSeconds).reduce(0, +)
    stalls += [.webhooks(names: webhooks.map(\.name), seconds: delay), .slowRequest]

    // The first one wins a tie, so that etcd's setting is named.
    return stalls.max { $0.renewSeconds < $1.renewSeconds }
  }

  /// The longest renew deadline that haplan chooses. It is far above OpenShift's 107 seconds.
  private static let maxRenewSeconds: Int64 = 400

  /// Returns timings from the longest to the shortest. No duration grows from one to the next.
  ///
  /// They first shrink in the upstream ratio of 15:10:2, until the renew deadline reaches its minimum.
  /// Then the retry period drops to a second, and the lease shrinks until it only has room for one retry
  /// and a second of clock drift. Last, the retry period is halved twice. A Lease stores whole seconds.
  private static func candidateTimings(minRenewSeconds: Int64) -> [LeaseTimings] {
    let second = LeaseTimings.second
    let minRenew = min(minRenewSeconds, maxRenewSeconds)
    func timings(lease: Int64, renew: Int64, maxRetry: Int64 = .max) -> LeaseTimings {
      LeaseTimings(
        lease: lease * second, renewDeadline: renew * second,
        retryPeriod: min(renew * second / 5, maxRetry))
    }

    let minProportionalLease = (3 * minRenew + 1) / 2
    let minLease = minRenew + 2
    let proportional = (minProportionalLease...maxRenewSeconds * 3 / 2).reversed().map {
      timings(lease: $0, renew: $0 * 2 / 3)
    }
    let shorterLeases = (minLease...minProportionalLease).reversed().map {
      timings(lease: $0, renew: minRenew, maxRetry: second)
    }
    let quickerRetries = [second / 2, second / 4].map {
      timings(lease: minLease, renew: minRenew, maxRetry: $0)
    }
    return proportional + shorterLeases + quickerRetries
  }
}

extension Cluster {
  /// Returns the webhooks that fail open, and whose timeouts add up to the longest delay of a request.
  /// Mutating webhooks run one after another, and validating ones in parallel.
  package func failOpenWebhooks(delaying block: Webhook.Block) -> [Webhook] {
    let open = stated.webhooks.filter { !$0.failsClosed && $0.blocks.contains(block) }
    let validating = open.filter { !$0.isMutating }.max { $0.timeoutSeconds < $1.timeoutSeconds }
    return open.filter(\.isMutating) + [validating].compactMap(\.self)
  }
}
