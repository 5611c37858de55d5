package import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The distribution of an etcd cluster's voters over the failure domains of one type.
package struct VoterDistribution {
  let level: String
  /// The number of voters lost with each domain, sorted by name. Redundant domains, such as dual
  /// power feeds, are excluded because losing one of them loses no voter.
  let voters: [(domain: String, count: Int, place: Span)]
  /// The number of voters with no known domain of this type.
  let unnamed: Int

  package init(_ etcd: EtcdCluster, at level: String, in cluster: Cluster) {
    self.level = level
    var voters: [(domain: String, count: Int, place: Span)] = []
    var unnamed = 0
    for member in etcd.voters {
      let places = cluster.places(member.domains, on: member.node)
      if !places.contains(where: { $0.level == level }) { unnamed += 1 }
      for place in places.uniqued(by: { [$0.level] + $0.names })
      where place.level == level && place.names.count == 1 {
        if let index = voters.firstIndex(where: { $0.domain == place.names[0] }) {
          voters[index].count += 1
        } else {
          voters.append((place.names[0], 1, place.span))
        }
      }
    }
    self.voters = voters.sorted { $0.domain < $1.domain }
    self.unnamed = unnamed
  }

  /// The distribution for a message, such as `a: 2, b: 1`.
  var counts: String { voters.map { "\($0.domain): \($0.count)" }.joined(separator: ", ") }

  /// The number of voters in each domain, largest first.
  package var sizes: [Int] { voters.map(\.count).sorted(by: >) }

  /// The domain with the most voters. Ties go to the first by name.
  var largestDomain: (domain: String, count: Int, place: Span)? {
    voters.max { ($0.count, $1.domain) < ($1.count, $0.domain) }
  }

  /// Returns the domain type in the singular or plural, such as "zone" or "zones".
  func title(_ count: Int) -> String { Words.noun(DomainType(level).noun, for: count) }
}

extension ClusterView {
  /// Returns how an etcd cluster's voting members are spread over one type of failure domain.
  func voterDistribution(of etcd: EtcdCluster, at level: String) -> VoterDistribution {
    let known = voterDistributions.first { $0.etcd === etcd && $0.distribution.level == level }
    if let known { return known.distribution }
    let distribution = VoterDistribution(etcd, at: level, in: cluster)
    voterDistributions.append((etcd, distribution))
    return distribution
  }
}
