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

  init(of cluster: Cluster) {
    self.init(ignoringCertificatesOf: cluster)
    if let reason = backendDoubt(in: cluster) ?? tlsDoubt(in: cluster) {
      let balancers: [Int] = if case .balancers(let used) = self { used } else { [] }
      let areAllListed = cluster.stated.balancersStatedAt != nil
      self = .unknown(reason, through: areAllListed ? balancers : [])
    }
    guard case .open(let servers) = self else { return }
    let rejected = cluster.serversRejectedByClients
    if !rejected.isEmpty { self = .open(servers.filter { !rejected.contains($0) }) }
  }

  private init(ignoringCertificatesOf cluster: Cluster) {
    if cluster.isEndpointExternal {
      self = .open(Array(cluster.apiServers.indices))
      return
    }
    if let node = cluster.endpointNode {
      if let server = cluster.apiServers.firstIndex(where: { $0.node == node }) {
        self = .server(server)
      } else {
        self = .unknown("the API server that controlPlaneEndpoint points to is not in the input")
      }
      return
    }
    if !cluster.stated.isSupposed, cluster.configWithoutEndpoint != nil {
      self = .server(0)
      return
    }
    if !cluster.bypassedBalancers.isEmpty {
      self = .balancers(cluster.endpointBalancers)
      return
    }
    // Node-local load balancers serve only their own node, so they are a last resort.
    let all = Array(cluster.balancers.indices)
    let shared = all.filter { cluster.balancers[$0].kind != .nodeLocal }
    if !shared.isEmpty, shared == cluster.holdersOutsideVIPNetwork {
      self = .unknown("no machine is known to be in the VIP's network")
      return
    }
    if cluster.unservedEndpointPort != nil || cluster.isEndpointUnheld,
      !cluster.stated.isEndpointShared
    {
      self = .unknown("nothing is known to listen on the endpoint")
      return
    }
    // A partial list of load balancers would understate the redundancy. Use it only if all the
    // known ones are broken.
    guard cluster.stated.balancersStatedAt != nil, !all.isEmpty else {
      let certain = shared.filter { !cluster.balancers[$0].isGuessed }
      let routesToNoServer =
        !certain.isEmpty && !cluster.hasDisprovedBalancers
        && shared.allSatisfy { Self.routesToNoServer($0, cluster) }
      self = routesToNoServer ? .balancers(shared) : .open(Self.known(certain, cluster))
      return
    }
    self = Self.failoverGroup(shared.isEmpty ? all : shared, cluster)
  }

  /// Returns why the path is unknown, if it depends on whether a backend is a DNS alias or another proxy. It
  /// does not if the other backends reach more API servers than etcd can lose members.
  private func backendDoubt(in cluster: Cluster) -> String? {
    if case .server = self { return nil }

    func doubt(about backend: Backend) -> String? {
      if backend.isStrayName, backend.isStray {
        return "backend \(backend.fact.host) matches no control-plane node, but may be a DNS alias"
      }
      guard backend.isInferred, cluster.blockedListener(of: backend) != nil else { return nil }
      return "no API server listens on backend \(backend.text.value), but it may be another proxy"
    }

    return cluster.balancers.firstResult { balancer in
      guard let reason = balancer.listedBackends.firstResult(doubt) else { return nil }

      let others = balancer.listedBackends.filter { doubt(about: $0) == nil }
      let reached = Set(others.compactMap(\.apiServer)).count
      let isEnough = reached > max(1, cluster.etcd.tolerance) || reached == cluster.apiServers.count
      return isEnough ? nil : reason
    }
  }

  /// Returns why the path is unknown, if kubeadm's endpoint terminates TLS. kubeadm's kubelets and kubeconfig
  /// files authenticate with client certificates, so they work only if they have another way to the API.
  private func tlsDoubt(in cluster: Cluster) -> String? {
    if case .server = self { return nil }
    let usesKubeadm =
      cluster.formats.contains(.kubeadm) || cluster.stated.management?.tool == .kubeadm
    guard usesKubeadm, cluster.endpoint != nil, Self.ofKubelets(in: cluster) == nil else {
      return nil
    }

    let working = cluster.balancers.filter { $0.mismatch == nil && $0.bypassedListener == nil }
    let passing = working.filter { $0.endsTLS == nil }
    // A listener that terminates TLS beside one that does not is for other clients, such as those with OIDC.
    let terminating = working.first { balancer in
      guard balancer.endsTLS != nil else { return false }
      guard balancer.vip != nil else { return passing.isEmpty }
      return !passing.contains { $0.machineName == balancer.machineName }
    }
    return terminating.map {
      "\($0.name) terminates TLS, but kubeadm's kubelets authenticate with client certificates"
    }
  }

  /// Returns the known working load balancers, if this path means that the list may be incomplete.
  func knownWorkingBalancers(of cluster: Cluster) -> ClientPath? {
    guard case .open = self, !cluster.isEndpointExternal else { return nil }
    let known = cluster.balancers.indices.filter {
      cluster.balancers[$0].kind != .nodeLocal
        && !cluster.apiServers(behind: cluster.balancers[$0]).isEmpty
    }
    return known.isEmpty ? nil : Self.failoverGroup(known, cluster)
  }

  /// Returns whether a load balancer routes to none of its API servers even when they are healthy.
  private static func routesToNoServer(_ balancer: Int, _ cluster: Cluster) -> Bool {
    let balancer = cluster.balancers[balancer]
    return !cluster.apiServers.isEmpty && balancer.routesToAPIServer(evenDisabled: true)
      && cluster.apiServers(behind: balancer).isEmpty
  }

  /// Returns the API servers behind these load balancers, or all of them if a backend list is
  /// uncertain.
  private static func known(_ balancers: [Int], _ cluster: Cluster) -> [Int] {
    let all = Array(cluster.apiServers.indices)
    guard case .balancers(let balancers) = failoverGroup(balancers, cluster) else { return all }
    let servers = balancers.map { cluster.balancers[$0] }.flatMap { balancer in
      // An assumed API server is also assumed to be a backend.
      let missing = cluster.apiServers(missingBehind: balancer).filter { server in
        cluster.controlPlaneBasis == .stated
          || cluster.apiServers[server].node.map { !cluster.nodes[$0].addresses.isEmpty } ?? false
      }
      return missing.isEmpty ? all : cluster.apiServers(behind: balancer)
    }
    return servers.isEmpty ? all : Set(servers).sorted()
  }

  /// Returns the load balancers that can hold the VIP that clients use, or all if there is no VIP.
  private static func failoverGroup(_ balancers: [Int], _ cluster: Cluster) -> ClientPath {
    let hosts = balancers.map { cluster.balancers[$0].vip.map { host(of: $0.value) } }
    let vips = hosts.compactMap(\.self).uniqued
    if vips.isEmpty { return .balancers(balancers) }
    let endpoint = (cluster.stated.endpointAddress ?? cluster.endpoint).map { host(of: $0.value) }
    if let endpoint, vips.contains(endpoint) {
      return .balancers(zip(balancers, hosts).filter { $1 == endpoint }.map(\.0))
    }
    // Only a declared address is known to be the one that clients use. Others may be translated.
    let isElsewhere =
      cluster.stated.declaration?.coversBalancers == true
      && cluster.stated.declaration?.endpoint != nil
      && endpoint.flatMap(IPAddress.parse) != nil && !hosts.contains(nil)
    guard vips.count > 1 || isElsewhere else { return .balancers(balancers) }
    let names = vips.sorted(by: Element.precedes).joined(separator: ", ")
    return .unknown("the endpoint matches none of the load balancers' VIPs (\(names))")
  }

  /// Returns the kubelets' path to the API servers, if it differs from that of other clients.
  static func ofKubelets(in cluster: Cluster) -> ClientPath? {
    let local = cluster.balancers.indices.filter { cluster.balancers[$0].kind == .nodeLocal }
    if !local.isEmpty { return .balancers(local) }
    switch cluster.stated.kubeletPath?.value {
    case .everyServer: return .open(Array(cluster.apiServers.indices))
    case .machine(let name):
      let server = cluster.apiServers.firstIndex { server in
        let node = server.node.map { cluster.nodes[$0] }
        return server.name == name || node?.addresses.contains { $0.value == name } == true
      }
      return server.map { .server($0) }
        ?? .unknown("kubelets connect to \(name), which is not a known API server")
    case nil: return nil
    }
  }

  /// Returns the normalized host of an address with or without a port.
  private static func host(of endpoint: String) -> String {
    let host = EndpointURL.parse(endpoint)?.host ?? endpoint
    // An IPv4 address has only one spelling.
    return (host.hasSubstring(":") ? IPAddress.parse(host)?.description : nil) ?? host.inLowercase
  }
}
