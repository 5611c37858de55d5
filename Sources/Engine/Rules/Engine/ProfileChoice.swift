package import ClusterModel
import Syntax

/// Selects the profile that a cluster is checked with.
package enum ProfileChoice {
  /// The reason why `auto` selects the `lab` profile.
  package enum LabReason: Hashable, Sendable {
    /// All nodes of a kind cluster are containers on one machine.
    case kind
    /// A spec or a description with one node names this environment, which is not production.
    case environment(String)
    /// An installer's config, or a list of nodes, has one control-plane node.
    case singleNode
    /// No file gives the number of nodes, and nothing suggests a second one.
    case noSecondNode
  }

  /// Returns the configured profile, or the automatic one if the setting is absent or `auto`.
  package static func profile(of cluster: Cluster) -> Profile {
    cluster.stated.profile?.value ?? (labReason(for: cluster) == nil ? .standard : .lab)
  }

  /// Returns why `auto` makes the cluster a lab, or `nil` if it selects `standard`.
  package static func labReason(for cluster: Cluster) -> LabReason? {
    if cluster.formats.contains(.kind) { return .kind }
    if intendsHighAvailability(cluster) { return nil }

    guard cluster.isControlPlaneComplete else {
      let joinsServer = cluster.stated.starts.contains {
        if case .joins = $0.start { true } else { false }
      }
      let expectsOtherNodes = cluster.endpoint != nil || cluster.stated.joined != nil || joinsServer
      return expectsOtherNodes ? nil : .noSecondNode
    }

    // One node is an installer's default, whereas the author of a spec has to choose a lab.
    guard cluster.spec(stating: cluster.controlPlaneStatedAt) != nil else { return .singleNode }
    guard let environment = cluster.stated.environment?.value,
      !Environment.all(in: environment).contains(.production)
    else {
      return nil
    }
    return .environment(environment)
  }

  /// Returns whether the cluster has several API servers, voting etcd members, load balancer backends or
  /// VRRP peers, or a `survive` requirement. Backends do not count for OpenShift, whose config gives the
  /// number of nodes.
  private static func intendsHighAvailability(_ cluster: Cluster) -> Bool {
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
