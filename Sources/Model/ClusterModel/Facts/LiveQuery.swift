/// The record of one query of a running cluster: the requests that failed, and the leases that renewed.
///
/// It travels with the cluster's objects as one more object of kind `kind`, so every command that accepts
/// `live:` sees it.
public struct LiveQuery: Hashable, Sendable {
  /// The object kind under which the record is serialized.
  public static let kind = "HaplanLiveQuery"

  /// A request that was refused, timed out or was truncated.
  public struct Failure: Hashable, Sendable {
    /// The noun phrase for the data, such as "the control-plane pods".
    public let subject: String
    /// An imperative that would make the request succeed.
    public let remedy: String
    /// The component types whose state the request would have shown.
    public let affects: [FailureClass]
    /// Whether the request was only about admission webhooks.
    public let concernsWebhooks: Bool

    public init(subject: String, remedy: String, affects: [FailureClass], concernsWebhooks: Bool) {
      self.subject = subject
      self.remedy = remedy
      self.affects = affects
      self.concernsWebhooks = concernsWebhooks
    }

    /// The failure as a clause.
    public var reason: String { "\(subject) could not be read" }
  }

  /// The subject of the request for the leases of nodes.
  public static let nodeLeases = "the node leases"

  /// The observations to make before a cluster is read.
  public struct Plan: Hashable, Sendable {
    /// The hosts whose identity leases must renew.
    public var hosts: [String] = []
    /// The nodes whose leases must renew.
    public var nodes: [String] = []
    /// Whether to find out which API servers the load balancer routes to.
    public var probesLoadBalancer = false
    /// A node to read repeatedly, which shows a frozen member if API servers list several.
    public var probedNode: String?

    public init() {}
  }

  /// The result of observing the cluster over time.
  public struct Watch: Hashable, Sendable {
    /// A healthy API server or kubelet renews its lease every 10 s, plus up to 4% of jitter.
    public static let seconds = 13

    /// The hosts whose identity lease changed during the watch.
    public var renewed: Set<String> = []
    /// Whether the watch lasted for `seconds`, so that every other lease has missed a renewal.
    public var isComplete = false
    /// Whether the watch ended while an awaited lease could still have been renewed in time.
    public var isCutShort = false
    /// The nodes whose lease changed during the watch.
    public var renewedNodes: Set<String> = []
    /// The awaited nodes whose lease did not change.
    public var silentNodes: Set<String> = []
    /// The awaited nodes that have no lease.
    public var nodesWithoutLease: Set<String> = []
    /// The address of the API server that answered each request through the load balancer.
    public var reached: [String] = []
    /// The number of reads from etcd that timed out.
    public var hungReads = 0

    public init() {}
  }

  /// The failed requests that could have changed an answer.
  public let failures: [Failure]
  /// The optional requests that the user's role does not allow.
  public let omissions: [Failure]
  /// `nil` for a single snapshot.
  public let watch: Watch?

  public init(failures: [Failure], omissions: [Failure], watch: Watch?) {
    self.failures = failures
    self.omissions = omissions
    self.watch = watch
  }
}
