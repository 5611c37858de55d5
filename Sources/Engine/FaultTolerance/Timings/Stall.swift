package import ClusterModel
internal import Syntax

/// A period in which a healthy leader cannot renew its lease. It exits if that exceeds its renew deadline.
package enum Stall: Sendable, Hashable {
  case etcdElection(timeoutMilliseconds: Int64)
  /// An API server that lists several etcd members keeps sending requests to one that has lost power.
  case deadMember
  /// A load balancer keeps routing the leader's requests to a failed API server. The time is `nil` if
  /// the input lacks the health check.
  case healthCheck(detectionMilliseconds: Int64?)
  /// Webhooks that fail open delay each renewal until they time out.
  case webhooks(names: [String], seconds: Int)
  /// The API is briefly slow, which can happen in any cluster.
  case slowRequest

  /// The seconds for which an API server keeps using a dead member. gRPC turns the etcd client's keepalive
  /// timeout into TCP_USER_TIMEOUT, and no flag changes it (apiserver storagebackend/factory/etcd3.go).
  package static let deadMemberSeconds: Int64 = 10

  /// The shortest renew deadline in seconds that leaves room for a slow request.
  private static let slowRequestRenewSeconds: Int64 = 3

  private static let nanosecondsPerMillisecond: Int64 = 1_000_000

  /// The risk that remains with a renew deadline that outlasts only the dead member, as a clause.
  package static let restartAfterLeaderLoss =
    "the controller manager and the scheduler may still restart if etcd's leader loses power, as they "
    + "may with the default timings"

  /// The shortest renew deadline in whole seconds that haplan chooses for this stall.
  var safeRenewSeconds: Int64 {
    // After a stall, the leader still needs time for its request.
    let marginSeconds: Int64 = 1

    switch self {
    case .etcdElection(let timeout):
      // Followers wait up to two election timeouts before they start an election.
      return Self.secondsRoundedUp(milliseconds: 2 * timeout) + marginSeconds
    case .deadMember:
      return Self.deadMemberSeconds + marginSeconds
    case .healthCheck(let detection?):
      return Self.secondsRoundedUp(milliseconds: detection)
    case .healthCheck(nil):
      // Nothing shows that a deadline below the default would be safe.
      return LeaseTimings.standard.renewDeadline / LeaseTimings.second
    case .webhooks(_, let seconds):
      // A request times out after half the renew deadline.
      return Int64(seconds).saturatingMultiply(2).saturatingAdd(marginSeconds)
    case .slowRequest:
      return Self.slowRequestRenewSeconds
    }
  }

  private static func secondsRoundedUp(milliseconds: Int64) -> Int64 {
    milliseconds.saturatingAdd(999) / 1000
  }

  /// Returns whether the stall is known to outlast a renew deadline in nanoseconds, so that a rule reports it.
  /// `safeRenewSeconds` is never outlasted, and for most stalls includes a margin.
  package func outlasts(renewDeadline: Int64) -> Bool {
    switch self {
    case .etcdElection(let timeout):
      // Followers wait up to two election timeouts before they start an election.
      let longestElection = timeout.saturatingMultiply(2 * Self.nanosecondsPerMillisecond)
      return renewDeadline <= longestElection
    case .deadMember:
      // The default deadline equals this stall, and a default is not reported.
      return renewDeadline < Self.deadMemberSeconds * LeaseTimings.second
    case .healthCheck(let detectionMilliseconds?):
      return renewDeadline / Self.nanosecondsPerMillisecond < detectionMilliseconds
    case .webhooks(_, let seconds):
      let requestTimeout = renewDeadline / 2
      return requestTimeout <= Int64(seconds).saturatingMultiply(LeaseTimings.second)
    case .healthCheck(nil), .slowRequest:
      // The length of these stalls is unknown.
      return false
    }
  }

  /// The reason why a renew deadline cannot be shorter, as a clause.
  package var reason: String {
    let prefix = "the renew deadline must outlast"

    switch self {
    case .etcdElection(let timeout):
      return "\(prefix) an etcd election (--\(EtcdTiming.electionFlag)=\(timeout))"
    case .deadMember:
      return "the API servers list several etcd members, and keep using a dead one for "
        + "\(Self.deadMemberSeconds) s"
    case .healthCheck(let detection?):
      let duration = GoDuration.format(detection.saturatingMultiply(Self.nanosecondsPerMillisecond))
      return
        "\(prefix) the load balancer's health check, which takes \(duration) to drop an API server"
    case .healthCheck(nil): return "\(prefix) the load balancer's health check, which is unknown"
    case .webhooks(let names, let seconds):
      return "\(prefix) the \(seconds)s timeout of \(Words.noun("webhook", for: names.count)) "
        + Words.few(names)
    case .slowRequest: return "\(prefix) a slow request"
    }
  }
}

extension Cluster {
  /// Returns the webhooks that fail open, and whose timeouts add up to the longest delay of a request.
  /// Mutating webhooks run one after another, and validating ones in parallel.
  package func failOpenWebhooks(delaying block: Webhook.Block) -> [Webhook] {
    let failOpen = stated.webhooks.filter { !$0.failsClosed && $0.blocks.contains(block) }
    let mutating = failOpen.filter(\.isMutating)
    let validating = failOpen.filter { !$0.isMutating }

    guard let slowestValidating = validating.max(by: { $0.timeoutSeconds < $1.timeoutSeconds })
    else {
      return mutating
    }
    return mutating + [slowestValidating]
  }
}
