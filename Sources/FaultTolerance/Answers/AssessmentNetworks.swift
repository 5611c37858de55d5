internal import ClusterModel
internal import Syntax

extension Assessment {
  /// The failure domains that must share one layer 2 network, because a tolerance needs the VIP to move
  /// between them. `nil` if there are none, or if the addresses show that they do.
  package var assumedLayer2Network: (level: String, names: [String])? {
    let outside = cluster.holdersOutsideVIPNetwork
    let holders = cluster.balancers.indices.filter { !outside.contains($0) }.map {
      cluster.balancers[$0]
    }.filter { $0.holdsVIP && !$0.usesBGP }
    let areInOneNetwork = holders.allSatisfy { holder in
      guard let vip = holder.layer2VIP else { return false }
      let network =
        cluster.network(ofVIP: vip) ?? IPNetwork("\(vip)/\(vip.bytes.count == 4 ? 24 : 64)")
      return cluster.machineAddresses(of: holder).contains { network?.contains($0.value) == true }
    }
    guard !areInOneNetwork else { return nil }
    let places = holders.flatMap { cluster.places($0.domains, on: $0.node) }
    return cluster.levelsWidestFirst.firstResult { level in
      let names = places.filter { $0.level == level }.flatMap(\.names).uniqued
      let isRouted = [.distant, .routed].contains(where: DomainType(level).has)
      guard isRouted, names.count > 1 else { return nil }

      // With one holder in each domain, even the loss of a machine moves the VIP to another domain.
      let hasOneHolderEach = names.count == holders.count
      let survivesDomain = (onceStarted ?? self).tolerance(against: .domain(level)).limit ?? 0 > 0
      return hasOneHolderEach || survivesDomain ? (level, names) : nil
    }
  }
}
