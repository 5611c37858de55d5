package import ClusterModel
package import Syntax

/// The effect that an excluded file would have on a cluster's verdict.
extension Exclusion {
  /// Returns the number of control-plane nodes that the file gives, if the cluster has another.
  package func otherNodeCount(than cluster: Cluster) -> Located<Int>? {
    guard isRealConfig, disposition.rule != .olderVersion, cluster.isControlPlaneComplete else {
      return nil
    }
    let ownCount = cluster.controlPlaneNodes.count

    return documents.firstResult { document in
      let count = document.part.nodes.count { !$0.runsOnlyEtcd }
      // A script may list only the nodes that join the first one.
      let isComplete = document.isScriptList ? count > ownCount : document.part.nodesStatedAt != nil
      guard isComplete, count > 0, count != ownCount else { return nil }
      return Located(count, document.part.nodesStatedAt ?? document.part.anchor)
    }
  }

  /// Returns whether the file is Terraform that creates a cluster's machines. It is assumed to, unless
  /// both have IP addresses and share none.
  package func createsMachines(of cluster: Cluster) -> Bool {
    func ipAddresses(_ hosts: [Located<String>]) -> Set<String> {
      Set(hosts.map(\.value).filter { IPAddress.parse($0) != nil })
    }
    guard disposition.rule == .terraformCount else { return false }

    let created = ipAddresses(documents.flatMap(\.part.nodes).flatMap(\.addresses))
    let known = ipAddresses(cluster.nodes.flatMap(\.addresses))
    return created.isEmpty || known.isEmpty || !created.isDisjoint(with: known)
  }
}

extension [Document] {
  /// Returns whether these show the nodes, the etcd members or the load balancers, and a cluster lacks the same facts.
  package func mayComplete(_ cluster: Cluster) -> Bool {
    let lacksNodes = !cluster.isControlPlaneComplete || cluster.controlPlaneBasis == .seen
    let lacksEtcd = !cluster.etcd.isComplete && cluster.stated.otherDatastore == nil
    let lacksBalancers = cluster.balancers.isEmpty && cluster.stated.balancersStatedAt == nil

    return contains { document in
      let part = document.part
      return lacksNodes && (!part.nodes.isEmpty || part.machineHint != nil)
        || lacksEtcd && (document.locatesEtcd || !part.members.isEmpty)
        || lacksBalancers && !part.balancers.isEmpty
    }
  }
}
