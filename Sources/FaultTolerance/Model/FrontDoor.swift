internal import ClusterModel
internal import Syntax

/// Through what clients reach API servers.
enum FrontDoor {
  /// Not every balancer is known: these API servers, by index, are taken to be reachable. Balancers that
  /// nobody names know the same ones as those that are known.
  case open([Int])
  /// The endpoint is the address of one API server's node.
  case server(Int)
  /// Any one of these balancers, by index.
  case balancers([Int])
  /// Which balancer clients depend on is not known; the text says why.
  case unknown(String)

  init(of cluster: Cluster) {
    if let node = cluster.endpointNode {
      if let server = cluster.apiServers.firstIndex(where: { $0.node == node }) {
        self = .server(server)
      } else {
        self = .unknown("the API server that controlPlaneEndpoint points to is not in the input")
      }
      return
    }
    if !cluster.bypassedBalancers.isEmpty {
      self = .balancers(cluster.endpointBalancers)
      return
    }
    // Workers' own balancers are no way in for other clients, unless nothing else is given.
    let all = Array(cluster.balancers.indices)
    let shared = all.filter { cluster.balancers[$0].kind != .nodeLocal }
    // A partial list of balancers would make the front door look weaker than it is, unless none of those
    // that are known lets anybody through.
    guard cluster.stated.balancersStatedAt != nil, !all.isEmpty else {
      let isShut = !shared.isEmpty && shared.allSatisfy { Self.isShut($0, cluster) }
      self = isShut ? .balancers(shared) : .open(Self.known(shared, cluster))
      return
    }
    self = Self.standingIn(shared.isEmpty ? all : shared, cluster)
  }

  /// The balancers that lead clients to API servers, where there may be others.
  static func somePart(of cluster: Cluster) -> FrontDoor? {
    guard case .open = FrontDoor(of: cluster) else { return nil }
    let known = cluster.balancers.indices.filter {
      cluster.balancers[$0].kind != .nodeLocal
        && !cluster.apiServers(behind: cluster.balancers[$0]).isEmpty
    }
    return known.isEmpty ? nil : standingIn(known, cluster)
  }

  /// Whether a balancer sends to none of the API servers behind it, however well they are.
  private static func isShut(_ balancer: Int, _ cluster: Cluster) -> Bool {
    let balancer = cluster.balancers[balancer]
    return !cluster.apiServers.isEmpty && balancer.leadsSomewhere(evenDisabled: true)
      && cluster.apiServers(behind: balancer).isEmpty
  }

  /// The API servers that these balancers send to; all of them where one may know any.
  private static func known(_ balancers: [Int], _ cluster: Cluster) -> [Int] {
    let all = Array(cluster.apiServers.indices)
    guard case .balancers(let balancers) = standingIn(balancers, cluster) else { return all }
    let servers = balancers.map { cluster.balancers[$0] }.flatMap { balancer in
      // One that is only assumed is taken to be behind it.
      let missing = cluster.apiServers(missingBehind: balancer).filter { server in
        cluster.controlPlaneBasis == .stated
          || cluster.apiServers[server].node.map { !cluster.nodes[$0].addresses.isEmpty } ?? false
      }
      return missing.isEmpty ? all : cluster.apiServers(behind: balancer)
    }
    return servers.isEmpty ? all : Set(servers).sorted()
  }

  /// Of balancers with virtual addresses, those that hold the one that clients use.
  private static func standingIn(_ balancers: [Int], _ cluster: Cluster) -> FrontDoor {
    let vips = Set(balancers.compactMap { cluster.balancers[$0].vip.map { host(of: $0.value) } })
    if vips.isEmpty { return .balancers(balancers) }
    let endpoint = cluster.endpoint.map { host(of: $0.value) }
    if let endpoint, vips.contains(endpoint) {
      return .balancers(
        balancers.filter { cluster.balancers[$0].vip.map { host(of: $0.value) } == endpoint })
    }
    guard vips.count > 1 else { return .balancers(balancers) }
    let names = vips.sorted(by: Element.precedes).joined(separator: ", ")
    return .unknown("the endpoint matches none of the load balancers' VIPs (\(names))")
  }

  /// Through what kubelets reach API servers, where that is not the way of all clients.
  static func ofKubelets(in cluster: Cluster) -> FrontDoor? {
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

  /// The host of an address with or without a port, in one comparable form.
  private static func host(of endpoint: String) -> String {
    let host = EndpointURL.parse(endpoint)?.host ?? endpoint
    return IPAddress.parse(host).map { String(describing: $0) } ?? host.lowercased()
  }
}
