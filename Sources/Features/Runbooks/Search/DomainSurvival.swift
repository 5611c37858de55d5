internal import ClusterModel

/// How many failure domains etcd can lose in one state of a migration.
struct DomainSurvival {
  private let members: [MigrationProblem.Member]
  /// The failure-domain types, sorted by name.
  let levels: [String]

  /// The maximum number of domains for which all subsets are enumerated.
  private static let maxDomains = 16

  init(_ problem: MigrationProblem) {
    members = problem.members
    levels = Set(problem.members.flatMap(\.places.keys)).sorted()
  }

  /// Returns the largest n such that etcd survives the loss of any n domains of a type. Returns
  /// `nil` if there are no voting members, one has no such domain, or there are too many domains to
  /// search.
  func survived(_ level: String, voters: UInt32, live: UInt32) -> Int? {
    let groups = voters.bits.map { members[$0].places[level] ?? [] }
    guard !groups.isEmpty, groups.allSatisfy({ !$0.isEmpty }) else { return nil }
    let quorum = EtcdCluster.quorum(of: groups.count)
    let memberDomains = live.bits.map { members[$0].places[level] ?? [] }
    guard memberDomains.count >= quorum else { return 0 }
    if memberDomains.allSatisfy({ $0.count == 1 && $0[0].count == 1 }) {
      var counts: [String: Int] = [:]
      for place in memberDomains { counts[place[0][0], default: 0] += 1 }
      var left = memberDomains.count
      for (failed, count) in counts.values.sorted(by: >).enumerated() {
        left -= count
        if left < quorum { return failed }
      }
      return counts.count
    }
    return exhaustiveTolerance(memberDomains, quorum)
  }

  private func exhaustiveTolerance(_ memberDomains: [[[String]]], _ quorum: Int) -> Int? {
    let domains = Set(memberDomains.flatMap { $0.flatMap(\.self) }).sorted()
    guard domains.count <= Self.maxDomains else { return nil }
    let index = Dictionary(uniqueKeysWithValues: domains.enumerated().map { ($1, $0) })
    let masks = memberDomains.map { groups in
      groups.map { group in UInt32.mask(group.map { index[$0] ?? 0 }) }
    }
    var least = domains.count + 1
    for failed in UInt32(0)..<(UInt32(1) << UInt32(domains.count))
    where failed.nonzeroBitCount < least {
      let left = masks.count { groups in groups.allSatisfy { $0 & ~failed != 0 } }
      if left < quorum { least = failed.nonzeroBitCount }
    }
    return least - 1
  }
}
