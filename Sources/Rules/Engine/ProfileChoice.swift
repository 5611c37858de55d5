package import ClusterModel
import Syntax

/// Selects the profile that a cluster is checked with.
package enum ProfileChoice {
  /// Returns the configured profile, or the automatic one if the setting is absent or `auto`.
  package static func profile(of cluster: Cluster) -> Profile {
    cluster.stated.profile?.value ?? automatic(for: cluster)
  }

  /// Returns `standard` if the cluster is meant to be highly available, and `lab` otherwise.
  package static func automatic(for cluster: Cluster) -> Profile {
    // All nodes of a kind cluster are containers on one machine.
    if cluster.formats.contains(.kind) { return .lab }
    return intendsHighAvailability(cluster) ? .standard : .lab
  }

  /// Returns whether the config shows that the cluster is meant to be highly available: it has
  /// several API servers, etcd voters, load balancer backends or VRRP peers, or a `survive`
  /// requirement.
  ///
  /// An endpoint alone does not count, because kind writes one for a single node. Backends do not
  /// count for OpenShift, whose config gives the number of nodes.
  package static func intendsHighAvailability(_ cluster: Cluster) -> Bool {
    cluster.apiServers.count >= 2
      || (cluster.etcd.isComplete && cluster.etcd.voters.count >= 2)
      || !cluster.formats.contains(.openShift)
        && cluster.balancers.contains(where: hasSeveralBackends)
      || cluster.vrrpGroups.contains { $0.members.count >= 2 }
      || cluster.stated.requirements?.survive.isEmpty == false
  }

  /// Ignores OpenShift's bootstrap machine, which often stays in the list after the installation.
  private static func hasSeveralBackends(_ balancer: LoadBalancer) -> Bool {
    guard case .stated(let backends, _) = balancer.backends else { return false }
    return backends.filter { !$0.fact.isBootstrap }.count >= 2
  }
}
