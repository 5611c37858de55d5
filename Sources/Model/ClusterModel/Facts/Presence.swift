public import Syntax

/// The positive evidence about a running cluster. `Outage` is the negative counterpart.
///
/// Formats fill in the observations. Building the cluster merges them and derives `components`.
public struct Presence: Sendable {
  /// The observations that something is up.
  public var sightings: [Sighting] = []
  /// The identity leases of the API servers.
  public var leases: [IdentityLease] = []
  /// The record of the live query; `nil` for a saved dump.
  @Boxed public var query: LiveQuery?
  /// The distribution that promotes etcd learners by itself.
  public var learnerPromoter: ManagingTool?
  /// Whether the datastore runs as part of the node's own service, so that a Ready node vouches for it.
  public var embedsDatastore = false

  /// Whether the versions are those after an upgrade, which no running process has proven.
  public var awaitsUpgrade = false

  /// The machines, and for etcd also the members, on which each component was seen running.
  public var running: [Component: Set<String>] = [:]
  /// The running components whose config would keep them from starting again.
  public var failsAtRestart: [Invocation] = []
  /// The processes and addresses of the machines that `--ssh` has read, by name.
  public var hosts: [String: HostState] = [:]
  /// The state of each etcd member and API server.
  public var components: [ComponentHealth] = []
  /// The leases that should renew if their API servers are up.
  public var awaitedLeases: [AwaitedLease] = []
  /// Whether every control-plane node is cordoned or down, in which case cordons do not count as outages.
  public var isFullyCordoned = false
  /// The workers that are NotReady or cordoned.
  public var workerOutages: [Outage] = []
  /// The worker that each load balancer machine also is, by the load balancer's name.
  public var workersOfBalancers: [String: String] = [:]
  /// The etcd members that count as external only because their addresses match no node. They may
  /// run on control-plane nodes, on a second network.
  public var unlocatedMembers: [String] = []
  /// The webhooks with an unknown match, as they would be if it held.
  public var possibleWebhooks: [Dependency] = []

  /// An error message that was pasted with the cluster's output.
  @Boxed public var pastedError: Located<KnownError>?

  public init() {}

  /// Returns whether a component was seen running on the machine of this command line, or on any
  /// machine if all of them share it.
  public func isRunning(_ invocation: Invocation) -> Bool {
    guard !awaitsUpgrade, let machines = running[invocation.component] else { return false }
    return invocation.machine.map(machines.contains) ?? !machines.isEmpty
  }

  /// The components that are neither confirmed up nor known to be down.
  public var unconfirmed: [ComponentHealth] { components.filter(\.isUnconfirmed) }
}

/// The reason to believe that a component is up, weakest first.
public enum HealthEvidence: Comparable, Sendable {
  case nodeReady
  case podReady
  /// The `EtcdIsVoter` node condition of k3s and RKE2.
  case voterCondition
  /// OpenShift's etcd operator.
  case reportedHealthy
  case inService
  case leaseCurrent
  /// The member is the only etcd endpoint of an API server that is up.
  case servesAPIServer
  /// The member answered `etcdctl` or `talosctl`.
  case answered
  case leaseRenewed
  /// The member is the only etcd endpoint of an API server whose lease was seen to renew.
  case committedRenewal

  /// Whether a component showed this itself, or something else reported it.
  public var authority: Authority { self <= .reportedHealthy ? .reported : .observed }
}

/// One observation that a node or component is up.
public struct Sighting: Hashable, Sendable {
  public let failureClass: FailureClass
  /// A name, address or URL. An empty name stands for every component of the class without an outage.
  public let name: String
  public let evidence: HealthEvidence

  public init(_ failureClass: FailureClass, _ name: String, _ evidence: HealthEvidence) {
    self.failureClass = failureClass
    self.name = name
    self.evidence = evidence
  }
}

/// The Lease that each API server renews every ten seconds, stamped with its own clock
/// (k8s.io/kubernetes pkg/controlplane/apiserver/server.go).
public struct IdentityLease: Hashable, Sendable {
  public let host: String
  public let renewTime: Located<String>
  /// `renewTime` in seconds since 1970.
  public let seconds: Int

  /// Returns `nil` if `renewTime` is not a timestamp.
  public init?(host: String, renewTime: Located<String>) {
    guard let seconds = Timestamp.seconds(renewTime.value) else { return nil }
    self.host = host
    self.renewTime = renewTime
    self.seconds = seconds
  }
}

/// A lease whose renewal would confirm an API server.
public struct AwaitedLease: Hashable, Sendable {
  public let host: String
  /// The node of the API server; `nil` if the host name matches none.
  public let machine: String?
  /// Whether the lease looks stale, and nothing rules out a skewed clock as the cause.
  public let isDisputed: Bool

  public init(host: String, machine: String?, isDisputed: Bool) {
    self.host = host
    self.machine = machine
    self.isDisputed = isDisputed
  }
}

/// The state of one etcd member or API server.
public struct ComponentHealth: Hashable, Sendable {
  /// The possible states of a component.
  public enum State: Hashable, Sendable {
    case up(HealthEvidence)
    case down
    /// `reason` is a clause that names the missing fact, and `remedy` an imperative that would provide it.
    case unconfirmed(reason: String, remedy: String)
  }

  public let failureClass: FailureClass
  public let name: String
  /// The machine it runs on, if known.
  public let machine: String?
  public let state: State

  public init(_ failureClass: FailureClass, _ name: String, on machine: String?, _ state: State) {
    self.failureClass = failureClass
    self.name = name
    self.machine = machine
    self.state = state
  }

  /// The evidence that it is up; `nil` if it is down or unconfirmed.
  public var evidence: HealthEvidence? {
    if case .up(let evidence) = state { evidence } else { nil }
  }

  /// Whether the component is neither confirmed up nor known to be down.
  public var isUnconfirmed: Bool { if case .unconfirmed = state { true } else { false } }
}
