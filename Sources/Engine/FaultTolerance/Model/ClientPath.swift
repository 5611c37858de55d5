internal import ClusterModel
internal import Syntax

/// The path by which clients reach the API servers.
enum ClientPath {
  /// The list of load balancers may be incomplete, and these API servers are assumed to be
  /// reachable. Unknown load balancers are assumed to have the same backends as the known ones.
  case open([Int])
  /// The endpoint is the address of one API server's node.
  case server(Int)
  /// Clients can use any of these load balancers, given by index.
  case balancers([Int])
  /// The path is unknown, for the given reason. If `through` has load balancers, clients need one of them.
  case unknown(String, through: [Int] = [])

  /// Determines the path of the clients that use the control-plane endpoint.
  init(of cluster: Cluster) {
    self = Self.configuredPath(in: cluster)

    if let reason = backendDoubt(in: cluster) ?? tlsDoubt(in: cluster) {
      // Only a complete list proves that clients need one of its load balancers.
      let isListComplete = cluster.stated.balancersStatedAt != nil
      if isListComplete, case .balancers(let balancers) = self {
        self = .unknown(reason, through: balancers)
      } else {
        self = .unknown(reason)
      }
    }

    // Clients cannot use an API server whose certificate lacks the endpoint's name.
    guard case .open(let servers) = self else { return }
    let rejected = cluster.serversRejectedByClients
    if !rejected.isEmpty { self = .open(servers.filter { !rejected.contains($0) }) }
  }

  /// Returns the path that the endpoint and the load balancers describe, regardless of certificates.
  private static func configuredPath(in cluster: Cluster) -> ClientPath {
    // Every node has a proxy of its own, so nothing in the cluster depends on the endpoint.
    if cluster.isEndpointExternal { return .open(Array(cluster.apiServers.indices)) }

    if let node = cluster.endpointNode {
      guard let server = cluster.apiServers.firstIndex(where: { $0.node == node }) else {
        return .unknown("the API server that controlPlaneEndpoint points to is not in the input")
      }
      return .server(server)
    }

    // Without controlPlaneEndpoint, kubeadm puts the first node's address in the kubeconfig files.
    // The config is not at fault if haplan only assumes that there are other nodes.
    let isTopologyAssumed = cluster.stated.isSupposed
    if !isTopologyAssumed, cluster.configWithoutEndpoint != nil { return .server(0) }

    // If the endpoint names some of the load balancers, the others get no traffic.
    if !cluster.bypassedBalancers.isEmpty { return .balancers(cluster.endpointBalancers) }

    return pathThroughBalancers(in: cluster)
  }

  /// Returns the path for an endpoint that singles out neither a node nor a load balancer.
  private static func pathThroughBalancers(in cluster: Cluster) -> ClientPath {
    let allBalancers = Array(cluster.balancers.indices)
    let sharedBalancers = allBalancers.filter { cluster.balancers[$0].kind != .nodeLocal }
    // A machine cannot hold a VIP that is in another network.
    if !sharedBalancers.isEmpty, sharedBalancers == cluster.holdersOutsideVIPNetwork {
      return .unknown("no machine is known to be in the VIP's network")
    }

    // The endpoint's port or address may differ from those that the load balancers serve. That does
    // not matter once a proposed change has moved the endpoint to a VIP.
    let isEndpointUnserved = cluster.unservedEndpointPort != nil || cluster.isEndpointUnheld
    let isEndpointMovedToVIP = cluster.stated.isEndpointShared
    if isEndpointUnserved, !isEndpointMovedToVIP {
      return .unknown("nothing is known to listen on the endpoint")
    }

    let isListComplete = cluster.stated.balancersStatedAt != nil
    if isListComplete, !allBalancers.isEmpty {
      // Node-local load balancers serve only their own node, so they are a last resort.
      return failoverGroup(
        among: sharedBalancers.isEmpty ? allBalancers : sharedBalancers, in: cluster)
    }

    // A partial list of load balancers would understate the redundancy. Use it only if all the
    // known ones are broken. That takes one that certainly belongs to this cluster, and no live
    // query that has passed through their VIP and so disproved their configs.
    let certainBalancers = sharedBalancers.filter { !cluster.balancers[$0].isGuessed }
    let areAllBroken =
      !certainBalancers.isEmpty && !cluster.hasDisprovedBalancers
      && sharedBalancers.allSatisfy { routesToNoServer(cluster.balancers[$0], in: cluster) }
    if areAllBroken { return .balancers(sharedBalancers) }
    return .open(assumedServers(behind: certainBalancers, in: cluster))
  }

  /// Returns why the path is unknown, if it depends on a backend that haplan cannot identify.
  private func backendDoubt(in cluster: Cluster) -> String? {
    // Clients that connect directly to an API server use no load balancer.
    if case .server = self { return nil }

    for balancer in cluster.balancers {
      let backends = balancer.listedBackends
      guard let reason = backends.firstResult({ Self.doubt(about: $0, in: cluster) }) else {
        continue
      }

      // The doubt does not matter if the other backends reach every API server. Nor does it if they
      // are redundant and outnumber the members that etcd can lose, which then limits the tolerance.
      let certainBackends = backends.filter { Self.doubt(about: $0, in: cluster) == nil }
      let reachedCount = Set(certainBackends.compactMap(\.apiServer)).count
      let outlastsEtcd = reachedCount > max(1, cluster.etcd.tolerance)
      let reachesEveryServer = reachedCount == cluster.apiServers.count
      if !outlastsEtcd, !reachesEveryServer { return reason }
    }
    return nil
  }

  /// Returns why a backend that seems to reach no API server may still work, or `nil` if there is
  /// no doubt about it.
  private static func doubt(about backend: Backend, in cluster: Cluster) -> String? {
    // The host is a name that no node has, and no API server is matched with it.
    if backend.isStrayName, backend.isStray {
      return "backend \(backend.fact.host) matches no control-plane node, but may be a DNS alias"
    }

    // An inferred backend is matched with its API server only by elimination, which may be wrong.
    guard backend.isInferred, cluster.blockedListener(of: backend) != nil else { return nil }
    return "no API server listens on backend \(backend.text.value), but it may be another proxy"
  }

  /// Returns why the path is unknown, if kubeadm's endpoint terminates TLS. kubeadm's kubelets and kubeconfig
  /// files authenticate with client certificates, so they work only if they have another way to the API.
  private func tlsDoubt(in cluster: Cluster) -> String? {
    // Clients that connect directly to an API server use no load balancer.
    if case .server = self { return nil }

    let usesKubeadm =
      cluster.formats.contains(.kubeadm) || cluster.stated.management?.tool == .kubeadm
    // Without an endpoint, nothing shows that kubelets connect through a load balancer.
    guard usesKubeadm, cluster.endpoint != nil else { return nil }
    let kubeletsHaveOwnPath = Self.ofKubelets(in: cluster) != nil
    if kubeletsHaveOwnPath { return nil }

    // TLS handling matters only on a proxy that carries the clients' traffic. None does if its
    // listener fails every connection, or if the endpoint has the API server's port instead.
    let working = cluster.balancers.filter { balancer in
      let acceptsConnections = balancer.mismatch == nil
      let isBypassed = balancer.bypassedListener != nil
      return acceptsConnections && !isBypassed
    }
    let passthroughs = working.filter { $0.endsTLS == nil }
    for balancer in working where balancer.endsTLS != nil {
      // A listener that terminates TLS beside one that does not is for other clients, such as those
      // with OIDC. Behind a VIP, both must be on the machine that holds it.
      let hasPassthroughAlternative =
        balancer.vip == nil
        ? !passthroughs.isEmpty : passthroughs.contains { $0.machineName == balancer.machineName }
      if hasPassthroughAlternative { continue }

      return
        "\(balancer.name) terminates TLS, but kubeadm's kubelets authenticate with client certificates"
    }
    return nil
  }

  /// Returns the path that clients would have if the known working load balancers were the only
  /// ones. It is `nil` if there are none, or unless this path allows for unknown load balancers.
  func knownWorkingBalancers(of cluster: Cluster) -> ClientPath? {
    // If only clients outside the cluster use the endpoint, no service needs its load balancers.
    guard case .open = self, !cluster.isEndpointExternal else { return nil }

    let workingBalancers = cluster.balancers.indices.filter { index in
      let balancer = cluster.balancers[index]
      return balancer.kind != .nodeLocal && !cluster.apiServers(behind: balancer).isEmpty
    }
    if workingBalancers.isEmpty { return nil }
    return Self.failoverGroup(among: workingBalancers, in: cluster)
  }

  /// Returns whether a load balancer routes to none of its API servers even when they are healthy.
  private static func routesToNoServer(_ balancer: LoadBalancer, in cluster: Cluster) -> Bool {
    // If no backend matches an API server at all, the input may only lack their addresses.
    guard !cluster.apiServers.isEmpty, balancer.routesToAPIServer(evenDisabled: true) else {
      return false
    }
    return cluster.apiServers(behind: balancer).isEmpty
  }

  /// Returns the API servers that are assumed to be reachable when only these load balancers are
  /// known. An API server is left out only if it is certain that each of them omits it.
  private static func assumedServers(behind balancers: [Int], in cluster: Cluster) -> [Int] {
    let allServers = Array(cluster.apiServers.indices)
    // If it is unknown which load balancers clients use, no omission is certain.
    guard case .balancers(let usedBalancers) = failoverGroup(among: balancers, in: cluster) else {
      return allServers
    }

    var servers: [Int] = []
    for index in usedBalancers {
      let balancer = cluster.balancers[index]
      // An API server that haplan only assumes to exist is also assumed to be a backend.
      let omitsServer = cluster.apiServers(missingBehind: balancer).contains { server in
        isKnownToExist(server: server, in: cluster)
      }
      servers += omitsServer ? cluster.apiServers(behind: balancer) : allServers
    }

    // If no known load balancer leads anywhere, clients are assumed to use an unknown one.
    return servers.isEmpty ? allServers : Set(servers).sorted()
  }

  /// Returns whether the input states an API server, or at least an address of its node.
  private static func isKnownToExist(server: Int, in cluster: Cluster) -> Bool {
    if cluster.controlPlaneBasis == .stated { return true }
    guard let node = cluster.apiServers[server].node else { return false }
    return !cluster.nodes[node].addresses.isEmpty
  }

  /// Returns the path through those of `balancers` that can hold the VIP that clients use, or
  /// through all of them if there is no VIP. It is unknown if the endpoint does not show which.
  private static func failoverGroup(among balancers: [Int], in cluster: Cluster) -> ClientPath {
    let vipOfEachBalancer = balancers.map { index -> String? in
      guard let vip = cluster.balancers[index].vip else { return nil }
      return host(of: vip.value)
    }
    let distinctVIPs = vipOfEachBalancer.compactMap(\.self).uniqued
    if distinctVIPs.isEmpty { return .balancers(balancers) }

    let endpoint = cluster.stated.endpointAddress ?? cluster.endpoint
    let endpointHost = endpoint.map { host(of: $0.value) }
    if let endpointHost, distinctVIPs.contains(endpointHost) {
      let holders = zip(balancers, vipOfEachBalancer).compactMap { balancer, vip in
        vip == endpointHost ? balancer : nil
      }
      return .balancers(holders)
    }

    // The endpoint is none of the VIPs, but DNS or NAT may translate it to one, so a single VIP is
    // assumed to be its target. The exception is an IP address that the user has declared together
    // with the load balancers, unless one of them has no VIP and so may have that address itself.
    let declaration = cluster.stated.declaration
    let isEndpointDeclared = declaration?.coversBalancers == true && declaration?.endpoint != nil
    let isEndpointElsewhere =
      isEndpointDeclared && endpointHost.flatMap(IPAddress.parse) != nil
      && !vipOfEachBalancer.contains(nil)
    if distinctVIPs.count == 1, !isEndpointElsewhere { return .balancers(balancers) }

    let vipList = distinctVIPs.sorted(by: Element.precedes).joined(separator: ", ")
    return .unknown("the endpoint matches none of the load balancers' VIPs (\(vipList))")
  }

  /// Returns the kubelets' path to the API servers, if it differs from that of other clients.
  static func ofKubelets(in cluster: Cluster) -> ClientPath? {
    let localBalancers = cluster.balancers.indices.filter {
      cluster.balancers[$0].kind == .nodeLocal
    }
    if !localBalancers.isEmpty { return .balancers(localBalancers) }

    switch cluster.stated.kubeletPath?.value {
    case .everyServer:
      return .open(Array(cluster.apiServers.indices))
    case .machine(let host):
      guard let server = apiServer(atHost: host, in: cluster) else {
        return .unknown("kubelets connect to \(host), which is not a known API server")
      }
      return .server(server)
    case nil:
      return nil
    }
  }

  /// Returns the index of the API server that has this name, or whose node has this address.
  private static func apiServer(atHost host: String, in cluster: Cluster) -> Int? {
    cluster.apiServers.firstIndex { server in
      if server.name == host { return true }
      guard let node = server.node else { return false }
      return cluster.nodes[node].addresses.contains { $0.value == host }
    }
  }

  /// Returns the normalized host of an address with or without a port.
  private static func host(of endpoint: String) -> String {
    let host = EndpointURL.parse(endpoint)?.host ?? endpoint

    // An IPv6 address has many spellings. An IPv4 address has only one, and needs no parsing.
    if host.hasSubstring(":"), let address = IPAddress.parse(host) { return address.description }
    return host.inLowercase
  }
}
