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

  /// The risk that remains with a renew deadline that outlasts only the dead member, as a clause.
  package static let restartAfterLeaderLoss =
    "the controller manager and the scheduler may still restart if etcd's leader loses power, as they "
    + "may with the default timings"

  /// The shortest renew deadline in whole seconds that haplan chooses for this stall.
  var safeRenewSeconds: Int64 {
    func roundedUp(milliseconds: Int64) -> Int64 { milliseconds.saturatingAdd(999) / 1000 }

    return switch self {
    // Followers wait up to two timeouts, and the leader then needs time for its request.
    case .etcdElection(let timeout): roundedUp(milliseconds: 2 * timeout) + 1
    case .deadMember: Self.deadMemberSeconds + 1
    case .healthCheck(let detection?): roundedUp(milliseconds: detection)
    // Nothing shows that a deadline below the default would be safe.
    case .healthCheck(nil): LeaseTimings.standard.renewDeadline / LeaseTimings.second
    // A request times out after half the renew deadline.
    case .webhooks(_, let seconds): Int64(seconds).saturatingMultiply(2).saturatingAdd(1)
    case .slowRequest: 3
    }
  }

  /// Returns whether the stall is known to outlast a renew deadline in nanoseconds, so that a rule reports it.
  /// `safeRenewSeconds` adds a margin to that.
  package func outlasts(renewDeadline: Int64) -> Bool {
    let millisecond: Int64 = 1_000_000

    return switch self {
    case .etcdElection(let timeout): renewDeadline <= timeout.saturatingMultiply(2 * millisecond)
    // The default deadline equals this stall, and a default is not reported.
    case .deadMember: renewDeadline < Self.deadMemberSeconds * LeaseTimings.second
    case .healthCheck(let detection?): renewDeadline / millisecond < detection
    case .webhooks(_, let seconds):
      renewDeadline / 2 <= Int64(seconds).saturatingMultiply(LeaseTimings.second)
    case .healthCheck(nil), .slowRequest: false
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
      let duration = GoDuration.format(detection.saturatingMultiply(1_000_000))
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
    let open = stated.webhooks.filter { !$0.failsClosed && $0.blocks.contains(block) }
    let validating = open.filter { !$0.isMutating }.max { $0.timeoutSeconds < $1.timeoutSeconds }
    return open.filter(\.isMutating) + [validating].compactMap(\.self)
  }
}
