internal import Syntax

extension Cluster {
  /// Returns whether a load balancer is a VIP without a proxy. It leads only to the API server of the
  /// node that holds it. kube-vip can forward to others, but its holder needs its own for the lease.
  public func isBareVIP(_ balancer: LoadBalancer) -> Bool {
    if balancer.bypassedListener != nil { return true }
    guard let node = balancer.node, case .all = balancer.backends else { return false }
    switch balancer.kind {
    case .kubeVIP: break
    case .keepalived: if showsProxy(besides: balancer) { return false }
    case .other: if !isTalosVIP(balancer) { return false }
    default: return false
    }
    return apiServers.contains { $0.node == node }
  }

  /// Returns whether a load balancer is the VIP that Talos itself moves between its nodes.
  public func isTalosVIP(_ balancer: LoadBalancer) -> Bool {
    balancer.kind == .other && balancer.vip != nil && balancer.node != nil
      && (balancer.directPort != nil || balancer.format == .talos || managingTool == .talos)
  }

  /// Returns the API servers that clients reach through a load balancer while those are healthy.
  public func apiServers(reachedThrough balancer: LoadBalancer) -> [Int] {
    let servers = apiServers(behind: balancer)
    return isBareVIP(balancer) ? servers.filter { apiServers[$0].node == balancer.node } : servers
  }

  /// Returns whether a keepalived must have a proxy whose config is not on its machine in the input.
  private func showsProxy(besides holder: LoadBalancer) -> Bool {
    let port = endpoint.flatMap { HostPort.parse($0.value)?.port } ?? StandardPort.apiServer
    return holder.vrrp.flatMap(\.scripts).contains(where: \.checksOnlyProxy)
      || balancers.contains { $0.kind.isProxy && $0.vip == nil }
      || port != StandardPort.apiServer
        && !flagSets.contains { $0.flag("secure-port")?.text == String(port) }
  }
}
