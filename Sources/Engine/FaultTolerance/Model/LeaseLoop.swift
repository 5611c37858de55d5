internal import ClusterModel
internal import Reliability

extension SystemModel {
  /// Returns the condition under which the VIP is lost because no remaining kube-vip can reach the
  /// lease.
  ///
  /// An instance that requests the lease through the VIP itself is in a lease loop: once the holder
  /// has failed, it cannot reach the API to take over.
  func unreachableLease() -> Formula {
    let sharedBalancers = cluster.balancers.indices.filter {
      cluster.balancers[$0].kind != .nodeLocal
    }
    let loopedBalancers = sharedBalancers.filter {
      cluster.leaseLoop(of: cluster.balancers[$0]) != nil
    }
    if loopedBalancers.isEmpty { return .never }

    let loopedDown: [Formula]
    var unloopedDown: [Formula] = []
    switch clientPath {
    case .server, .unknown:
      // Clients are not known to depend on the VIP.
      return .never
    case .balancers(let balancers):
      loopedDown = balancers.filter(loopedBalancers.contains).map { balancersDown[$0] }
      unloopedDown = balancers.filter { !loopedBalancers.contains($0) }.map { balancersDown[$0] }
    case .open:
      // The manifests that were not found are assumed to match the known ones, so every API server
      // has a looped instance beside it.
      guard loopedBalancers.count == sharedBalancers.count else { return .never }
      loopedDown = serversDown
    }

    // Any looped instance may be the holder, and only one without a loop can take over from it.
    let holderDown = formulas.any(of: loopedDown)
    return formulas.all(of: unloopedDown + [holderDown])
  }
}
