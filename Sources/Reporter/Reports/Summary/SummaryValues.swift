package import ClusterModel

// The qualifications of a headline. Code decides from these cases, and only `SummaryWords.swift` turns
// them into text.

/// A missing fact that limits a headline.
package enum Unknown: Hashable, Sendable {
  /// Only etcd's config was found.
  case apiServers
  case nodeCount
  /// Whether another group or file is the control plane.
  case rival(Rival)
  /// Whether a real cluster has the outage that the input shows.
  case outage
  /// The result of any failure besides the single points of failure in the headline.
  case otherFailures(reason: String)
  /// A reader could not resolve a fact.
  case input(MissingFact)
  /// The number of further facts that readers could not resolve.
  case moreInputs(Int)
  /// The release is outside the range whose flags haplan knows.
  case flags(release: String, covered: String)
  /// The path from clients to the API servers, of which some load balancers may have been found.
  case clientAccess(balancersFound: Int)
  /// The input names a load balancer, but not its machines or their number.
  case balancerRedundancy
  /// Whether keepalived's priorities let the VIP move after a failed check.
  case vrrpPriority
  /// Whether the VIP leaves this load balancer if all of its backends are down.
  case vipHolder(String)
  /// The address that clients use, given that there is no load balancer or VIP.
  case endpoint
  /// No machine has a failure domain.
  case zones
  /// The tolerance for one type of failure domain, because machines lack one or for another reason.
  case tolerance(level: String, unplaced: [String], reason: String?)
  /// The machines that these dependencies run on.
  case placement(dependencies: [String])
  /// Whether these components are up.
  case unconfirmed([ComponentHealth], reason: String)
  case failedRequest(reason: String)

  /// Whether the fact concerns failure domains, which an answer about named failures does not need.
  var isAboutDomains: Bool {
    switch self {
    case .zones, .tolerance: true
    default: false
    }
  }

  var isUnreadSetting: Bool {
    if case .input(let fact) = self { fact.topic == .unreadSetting } else { false }
  }

  var isAboutClientAccess: Bool {
    switch self {
    case .clientAccess, .balancerRedundancy, .endpoint: true
    default: false
    }
  }
}

/// A check that the inputs had no evidence for.
package enum Unchecked: Hashable, Sendable {
  /// The state of machines that only the machines themselves can show.
  package enum Upkeep: Hashable, Sendable {
    /// The certificates of these nodes, or of all nodes for `nil`.
    case certificates(on: [String]?)
    /// The certificates of the etcd members on these machines.
    case etcdCertificates(on: [String])
    case etcdSpace
    /// etcd's size was compared with this assumed quota.
    case etcdQuota(assumed: String)
  }

  /// A way to collect evidence from the machines.
  package enum Collector: Hashable, Sendable {
    case talosctl
    /// Only the provider of a managed control plane has the evidence.
    case provider
    case ssh(hosts: [String])
    /// The manual explains what the machines need.
    case manual
  }

  case upkeep([Upkeep], Collector)
  /// The API servers that kubelets and controllers use. The collector is `nil` if another line gives it.
  case kubeconfigs(Collector?)
  /// Whether the load balancers on these machines are running, and whether `--ssh` would show that.
  case balancers(hosts: [String], canAsk: Bool)
  /// Only hosts were read.
  case api
  /// An optional request failed.
  case request(LiveQuery.Failure)
  case webhooks(wasQueried: Bool)
  case hostedControlPlane(MissingFact)
  case template(UncheckedTemplate)
  case group(UncheckedGroup)
  case file(SkippedFile)
}
