internal import ClusterModel
internal import Syntax

extension Assessment {
  /// The failure domains that must share one layer 2 network, because a tolerance needs the VIP to move
  /// between them. `nil` if there are none, or if the addresses show that they do.
  package var assumedLayer2Network: (level: String, names: [String])? {
    // A VIP moves only within a layer 2 network, unless it is announced over BGP.
    let outside = cluster.holdersOutsideVIPNetwork
    let candidates = cluster.balancers.indices.filter { !outside.contains($0) }
    let holders = candidates.map { cluster.balancers[$0] }.filter { $0.holdsVIP && !$0.usesBGP }
    if holders.allSatisfy(hasAddressInVIPNetwork) { return nil }

    let domains = holders.flatMap { cluster.places($0.domains, on: $0.node) }
    return cluster.levelsWidestFirst.firstResult { level in
      let names = domains.filter { $0.level == level }.flatMap(\.names).uniqued
      // Only domains that are far apart, or often separate networks, make the assumption doubtful.
      let isRouted = [.distant, .routed].contains(where: DomainType(level).has)
      guard isRouted, names.count > 1 else { return nil }

      // With one holder in each domain, even the loss of a machine moves the VIP to another domain.
      let hasOneHolderEach = names.count == holders.count
      let tolerance = (onceStarted ?? self).tolerance(against: .domain(level))
      let maySurviveDomain = (tolerance.limit ?? 0) > 0
      guard hasOneHolderEach || maySurviveDomain else { return nil }
      return (level, names)
    }
  }

  /// Returns whether a load balancer's machine has an address in its VIP's network. If no file states
  /// that network, it is assumed to be a /24, or a /64 for IPv6.
  private func hasAddressInVIPNetwork(_ holder: LoadBalancer) -> Bool {
    guard let vip = holder.layer2VIP else { return false }

    let isIPv4 = vip.bytes.count == 4
    let network = cluster.network(ofVIP: vip) ?? IPNetwork("\(vip)/\(isIPv4 ? 24 : 64)")
    return cluster.machineAddresses(of: holder).contains { network?.contains($0.value) == true }
  }
}
