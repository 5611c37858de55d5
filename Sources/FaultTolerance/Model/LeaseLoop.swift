internal import ClusterModel
internal import Reliability

extension SystemModel {
  /// Returns the condition under which the VIP is lost because no remaining kube-vip can reach the lease.
  /// Any instance may be the holder, so the loss of each one counts.
  func unreachableLease() -> Formula {
    let shared = cluster.balancers.indices.filter { cluster.balancers[$0].kind != .nodeLocal }
    let looped = shared.filter { cluster.leaseLoop(of: cluster.balancers[$0]) != nil }
    if looped.isEmpty { return .never }
    let holders: [Formula]
    var others: [Formula] = []
    switch clientPath {
    case .server, .unknown: return .never
    case .balancers(let balancers):
      holders = balancers.filter(looped.contains).map { balancersDown[$0] }
      others = balancers.filter { !looped.contains($0) }.map { balancersDown[$0] }
    case .open:
      // The manifests that were not found are assumed to match the known ones.
      guard looped.count == shared.count else { return .never }
      holders = serversDown
    }
    return formulas.all(of: others + [formulas.any(of: holders)])
  }
}
