extension Cluster {
  /// The failure-domain types, widest first, and then those that cross them. A declared order outranks
  /// `DomainType.rank`. Where neither decides, the type with fewer domains is wider.
  public var levelsWidestFirst: [String] {
    let declared = stated.levels.filter(levels.contains)
    if levels.count < 2 || declared.count == levels.count { return levels }
    // Counting the domains is slow, and cannot change the order if each type has its own rank.
    let isRanked = Set(levels.compactMap { DomainType($0).rank }).count == levels.count
    let types = levels.map { (type: DomainType($0), count: isRanked ? 0 : domainCount(of: $0)) }
    let byCount = types.sorted {
      ($0.type.has(.crossing) ? 1 : 0, $0.count) < ($1.type.has(.crossing) ? 1 : 0, $1.count)
    }.map(\.type)
    let byRank = byCount.filter { $0.rank != nil }.sorted { $0.rank ?? 0 < $1.rank ?? 0 }
    return [byRank.map(\.name), declared].reduce(byCount.map(\.name)) { order, fixed in
      var rest = fixed[...]
      return order.compactMap { fixed.contains($0) ? rest.popFirst() : $0 }
    }
  }

  /// The failure-domain type that leads headlines, diagrams and advice: the widest with several domains.
  /// It is never narrower than the zones or the first declared type, and a tie goes to the zones.
  public var mainLevel: String? {
    guard levels.count > 1 else { return levels.first }
    let hasZones = levels.contains("zone")
    let narrowest = hasZones ? "zone" : stated.levels.first(where: levels.contains)
    let order = levelsWidestFirst
    return order.first { level in
      level == narrowest
        || domainCount(of: level) > 1
          && (!hasZones || domainCount(of: level) < domainCount(of: "zone"))
    } ?? order.first
  }

  private func domainCount(of level: String) -> Int {
    Set(machineDomains.joined().filter { $0.level == level }.flatMap(\.names)).count
  }

  /// The failure domains of every machine, followed by the additional ones. A domain may repeat.
  public var allDomains: [FailureDomain] {
    (machineDomains + stated.additionalDomains).flatMap { $0 }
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
