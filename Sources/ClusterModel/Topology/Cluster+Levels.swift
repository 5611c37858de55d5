internal import Syntax

extension Cluster {
  /// The well-known failure-domain types, widest first.
  public static let nestedLevels = ["region", "zone", "rack", "hypervisor"]

  /// The failure-domain types in the declared order. Without one, a type with fewer domains is wider.
  public var levelsWidestFirst: [String] {
    if levels.count < 2 || stated.levels.count(where: levels.contains) > 1 { return levels }
    func rank(_ level: String) -> (Int, Int) {
      let count = Set(machineDomains.joined().filter { $0.level == level }.flatMap(\.names)).count
      return (count, Self.nestedLevels.firstIndex(of: level) ?? 0)
    }
    var known = Self.nestedLevels.filter(levels.contains)[...]
    // Racks are narrower than zones, even if only some machines name theirs.
    return levels.sorted { rank($0) < rank($1) }.compactMap {
      Self.nestedLevels.contains($0) ? known.popFirst() : $0
    }
  }

  private var machineDomains: [[FailureDomain]] {
    nodes.map(\.domains) + etcd.members.map(\.domains) + balancers.map(\.domains)
  }

  /// Whether each failure domain belongs to exactly one domain of the next wider type.
  public var areLevelsNested: Bool {
    let order = levelsWidestFirst
    return zip(order, order.dropFirst()).allSatisfy { wide, narrow in
      let pairs = machineDomains.compactMap { domains -> [[String]]? in
        let names = [narrow, wide].compactMap { level in domains.first { $0.level == level }?.names
        }
        return names.count == 2 ? names : nil
      }
      return Set(pairs).count == Set(pairs.map(\.first)).count
    }
  }
}
