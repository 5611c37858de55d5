package import ClusterModel

/// The member counts of a cluster's main etcd. A count is `nil` if no input states it.
package struct EtcdFacts: Sendable, Hashable {
  /// One of `topologies`.
  package let topology: String
  static let topologies = EtcdCluster.Placement.allCases.map(\.rawValue)
  package let members: Int?
  package let voters: Int?
  package let quorum: Int?
  package let tolerates: Int?
  /// A lower bound on the number of members, if the exact number is unknown.
  package let atLeast: Int?
  /// The source of the counts.
  package let basis: Basis

  package init(_ cluster: Cluster) {
    let etcd = cluster.etcd
    topology = cluster.placement(of: etcd).rawValue
    basis = etcd.basis
    if case .atLeast(let count) = etcd.membership {
      (members, voters, quorum, tolerates) = (nil, nil, nil, nil)
      atLeast = count
    } else {
      members = etcd.members.count
      voters = etcd.voters.count
      quorum = etcd.quorum
      tolerates = etcd.tolerance
      atLeast = nil
    }
  }
}
