package import ClusterModel
internal import Syntax

/// The member counts of a cluster's main etcd. A count is `nil` if no input states it.
package struct EtcdFacts: Sendable, Hashable {
  /// One of `topologies`.
  package let topology: String
  static let topologies = ["stacked", "external", "mixed", "unknown"]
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
    topology = Self.topology(cluster)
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

  /// Returns the topology implied by member placement if that is fully known, and otherwise the
  /// stated one.
  ///
  /// Placement wins because a config may call etcd external although it runs on control-plane
  /// nodes. Members on other machines imply `external` only if the control plane was found
  /// elsewhere, since its unit files may just be missing from the input.
  private static func topology(_ cluster: Cluster) -> String {
    let hosts = cluster.etcd.members.map { member in
      member.node.flatMap { cluster.nodes.indices.contains($0) ? cluster.nodes[$0] : nil }
    }
    let isStacked = hosts.contains { $0?.isControlPlane == true }
    let isExternal = hosts.contains { $0?.isControlPlane == false }
    if isStacked, isExternal { return "mixed" }
    let isPlaced = cluster.etcd.isComplete && hosts.allSatisfy { $0 != nil }
    if isStacked, isPlaced { return EtcdCluster.Topology.stacked.rawValue }
    if let stated = cluster.etcd.topology?.value { return stated.rawValue }
    let isControlPlaneSeen = cluster.isControlPlaneComplete || !cluster.apiServers.isEmpty
    return isExternal && isPlaced && isControlPlaneSeen
      ? EtcdCluster.Topology.external.rawValue : "unknown"
  }
}
