package import ClusterModel
package import Syntax

/// The clients' entry point to the API. The summary, the rules, the tables and the timings all use it.
package struct EntryPoint: Sendable {
  /// How the clients' address is served.
  package enum Kind: Sendable {
    /// A service that has no machines of its own, such as a cloud load balancer.
    case managed
    /// A proxy on each node.
    case nodeLocal
    /// Several machines that can hold one VIP.
    case sharedAddress
    /// Several machines for which the input shows no VIP. They are assumed to share a VIP or a DNS name.
    case separateAddresses
    /// The only load balancer, or else one control-plane node.
    case oneMachine
    /// The input does not show how many load balancers there are, or which of them clients use.
    case unknown
  }

  package let kind: Kind
  /// The known load balancers that clients use.
  package let balancers: [LoadBalancer]
  /// Whether there are no load balancers besides these.
  package let isComplete: Bool
  /// Whether the input only says that there is a load balancer, without a machine or a number.
  package let isUncounted: Bool

  /// Classifies the entry point of the clients that take `path`.
  init(of cluster: Cluster, path: ClientPath) {
    let sharedBalancers = cluster.balancers.filter { $0.kind != .nodeLocal }
    isComplete = cluster.stated.balancersStatedAt != nil

    switch path {
    case .server:
      balancers = []
      kind = .oneMachine
    case .balancers(let indices):
      balancers = indices.map { cluster.balancers[$0] }
      kind = Self.kind(ofCompleteList: balancers, in: cluster)
    case .unknown:
      balancers = sharedBalancers
      // If a complete list has only one machine, there is no second one wherever the endpoint leads.
      let hasOnlyOneMachine =
        isComplete && !sharedBalancers.isEmpty
        && Self.kind(ofCompleteList: sharedBalancers, in: cluster) == .oneMachine
      kind = hasOnlyOneMachine ? .oneMachine : .unknown
    case .open:
      balancers = path.knownBalancers(in: cluster).map { cluster.balancers[$0] }
      let usesLocalProxies = cluster.isEndpointExternal || cluster.hasOnlyLocalProxies
      kind = usesLocalProxies ? .nodeLocal : Self.kind(ofPartialList: balancers, in: cluster)
    }

    let isOnlyMentioned =
      sharedBalancers.isEmpty
      ? cluster.stated.externalBalancer != nil : sharedBalancers.allSatisfy(\.isUnnamed)
    isUncounted = kind == .unknown && !isComplete && isOnlyMentioned
  }

  /// Returns the kind of entry point that these load balancers form, if there are no others.
  private static func kind(ofCompleteList balancers: [LoadBalancer], in cluster: Cluster) -> Kind {
    if balancers.allSatisfy({ $0.kind == .nodeLocal }) { return .nodeLocal }
    if balancers.allSatisfy({ !$0.kind.isSelfHosted }) { return .managed }

    let machines = Set(balancers.map(cluster.machine(of:)))
    if machines.count == 1 {
      // One entry without a node stands for kube-vip on every control-plane node.
      let isOnEveryNode =
        balancers[0].kind == .kubeVIP && balancers[0].node == nil && cluster.apiServers.count > 1
      return isOnEveryNode ? .sharedAddress : .oneMachine
    }

    let distinctVIPs = Set(balancers.map(normalizedVIP))
    let shareOneVIP = distinctVIPs.count == 1 && balancers.allSatisfy(\.holdsVIP)
    return shareOneVIP ? .sharedAddress : .separateAddresses
  }

  /// Returns the kind of entry point that these load balancers form, if there may be others. It is
  /// known only if more entries cannot change it.
  private static func kind(ofPartialList balancers: [LoadBalancer], in cluster: Cluster) -> Kind {
    guard let first = balancers.first else { return .unknown }
    if balancers.allSatisfy({ $0.kind == .cloud && !$0.isGuessed }) { return .managed }

    // Clients must use the VIP. An endpoint that is not an IP address is assumed to resolve to it.
    guard let vip = normalizedVIP(of: first) else { return .unknown }
    let endpoint = cluster.endpoint.map { HostName.addressKey($0.value) }
    let mayLeadToVIP = endpoint == vip || endpoint.flatMap(IPAddress.parse) == nil
    guard mayLeadToVIP else { return .unknown }

    // kube-vip, or a load balancer that a node selector places, runs on a node. If it is unknown on
    // which one, the model lacks that node's failure.
    let hasUnplacedBalancer = balancers.contains { balancer in
      let runsOnSomeNode = balancer.kubeVIP != nil || balancer.placement != nil
      return runsOnSomeNode && balancer.node == nil
    }
    if hasUnplacedBalancer { return .unknown }

    // More holders of a shared VIP change nothing, but a single one may or may not have peers.
    let shareOneVIP =
      balancers.count > 1 && kind(ofCompleteList: balancers, in: cluster) == .sharedAddress
    return shareOneVIP ? .sharedAddress : .unknown
  }

  /// Returns a load balancer's VIP in a form that can be compared with other addresses.
  private static func normalizedVIP(of balancer: LoadBalancer) -> String? {
    balancer.vip.map { HostName.addressKey($0.value) }
  }

  /// Whether a control-plane node may hold the VIP, although no load balancer is known to be on it.
  var mayBeOnAnyNode: Bool {
    balancers.contains { balancer in
      // One entry without a node stands for kube-vip on every control-plane node.
      if balancer.kind == .kubeVIP, balancer.node == nil { return kind != .oneMachine }

      // If the holders are not all known, one that is or may be on a node can have peers on others.
      let mayRunOnNode = balancer.node != nil || balancer.isUnnamed
      return kind == .unknown && balancer.holdsVIP && mayRunOnNode
    }
  }

  /// The load balancers between which the clients' address may have to move.
  var addressHolders: [LoadBalancer] {
    let selfHosted = balancers.filter(\.kind.isSelfHosted)

    switch kind {
    case .sharedAddress, .separateAddresses:
      return selfHosted
    case .unknown:
      let hasSomewhereToMove = mayBeOnAnyNode || Set(selfHosted.map(\.machineName)).count > 1
      return hasSomewhereToMove ? selfHosted : []
    case .managed, .nodeLocal, .oneMachine:
      return []
    }
  }
}

extension Assessment {
  /// The clients' entry point to the API.
  package var entryPoint: EntryPoint { model.entryPoint }

  /// The holders that keep the clients' VIP after their API server has stopped, each with the cause.
  package var holdersKeepingVIP: [(holder: LoadBalancer, cause: Located<VIPRelease.Cause>)] {
    // With one holder, the VIP has nowhere to go.
    guard entryPoint.kind != .oneMachine else { return [] }
    return entryPoint.balancers.compactMap { holder in
      guard case .kept(let cause) = cluster.vipRelease(of: holder) else { return nil }
      return (holder, cause)
    }
  }
}
