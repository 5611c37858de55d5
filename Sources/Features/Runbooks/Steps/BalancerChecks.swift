internal import ClusterModel
internal import Syntax

/// Checks that a new load balancer works. A request to the endpoint does not show that, because an old
/// one may answer it.
extension MigrationContext {
  /// Returns a load balancer's address; `nil` if it is unknown, or its node is down or has to join first.
  func reachableHost(of site: BalancerSite) -> String? {
    guard let node = site.node else { return site.address }
    return needsJoinedNode(site) || isDown(node.name, in: migration.start) ? nil : node.host
  }

  /// Returns a request that goes through one new proxy. A new endpoint is checked in a step of its own.
  func proxyChecks(of site: BalancerSite) -> [Check] {
    guard endpoint == nil, site.balancer.kind.isProxy else {
      return []
    }

    let address = (to.endpoint ?? from.endpoint).flatMap { HostPort.parse($0.value) }
    guard let host = reachableHost(of: site), let port = address?.port else {
      return [Check(nil, expect: "a request sent directly to \(site.title) reaches an API server")]
    }

    // Every API server's certificate has the name `kubernetes`, but not the proxy's address.
    let server = ShellWord.quoted("https://" + HostPort(host: host, port: port).text)
    return [
      Check(
        "kubectl --server \(server) --tls-server-name kubernetes get --raw=/readyz",
        expect: "ok, through \(site.title) itself; if it listens only on the VIP, check its "
          + "backends' status instead")
    ]
  }

  /// Returns `steps` with a check that each new keepalived can take the VIP, because its unit stays active
  /// in the FAULT state. On a new node, its health check may fail until the node has joined.
  func addingKeepalivedChecks(to steps: [Step]) -> [Step] {
    // If the health check has failed since the last start, keepalived logs no state at all.
    let showsHealthyState =
      "sudo journalctl -b -u keepalived | grep -iE 'starting keepalived|entering [a-z]+ state'"
      + " | tail -n 1 | grep -E 'MASTER|BACKUP'"
    let expectation =
      "BACKUP, or MASTER if no other machine has the VIP; otherwise, fix keepalived's config or "
      + "health check before you continue"

    var steps = steps
    for site in balancers.added where site.usesKeepalived {
      let lastSetupStep = steps.lastIndex { $0.joins(site.node?.name) || $0.adds(site) }
      guard let lastSetupStep, let host = reachableHost(of: site) else { continue }

      steps[lastSetupStep].verify.append(Check(on(host, showsHealthyState), expect: expectation))
    }
    return steps
  }

  /// The new nodes whose keepalived replaces one that holds the same VIP.
  var joiningKeepalivedNodes: [String] {
    guard endpoint == nil else { return [] }
    return balancers.added.filter { $0.usesKeepalived && reachableHost(of: $0) != nil }
      .compactMap(\.node?.name)
      .filter { name in !from.nodes.contains { $0.name == name } }
  }
}

extension Step {
  fileprivate func adds(_ site: BalancerSite) -> Bool {
    action == .addLoadBalancer && target == site.name && machine == site.node?.name
  }
}
