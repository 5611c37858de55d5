package import ClusterModel
import Syntax

/// Selects the profile that a cluster is checked with.
package enum ProfileChoice {
  /// The reason why `auto` selects the `lab` profile.
  package enum LabReason: Hashable, Sendable {
    /// All nodes of this tool, kind or k3d, are containers on one machine.
    case containers(tool: String)
    /// The cluster has one node, and this environment is not production.
    case environment(String)
    /// The cluster has one node, and is named after an environment that is not production.
    case name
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
    if let tool = cluster.containerTool { return .containers(tool: tool) }
    if intendsHighAvailability(cluster) || isNamedProduction(cluster) == true { return nil }

    guard cluster.isControlPlaneComplete else {
      let joinsServer = cluster.stated.starts.contains {
        if case .joins = $0.start { true } else { false }
      }
      let expectsOtherNodes = cluster.endpoint != nil || cluster.stated.joined != nil || joinsServer
      return expectsOtherNodes ? nil : .noSecondNode
    }

    // One node is an installer's default, whereas the author of a spec has to choose a lab.
    guard cluster.spec(stating: cluster.controlPlaneStatedAt) != nil else { return .singleNode }
    guard isNamedProduction(cluster) == false else { return nil }

    let environment = cluster.stated.environment?.value
    return environment.flatMap { Environment.isProduction($0) == nil ? nil : .environment($0) }
      ?? .name
  }

  /// Returns what the cluster's `environment`, or else its name, says; `nil` if neither says anything.
  package static func isNamedProduction(_ cluster: Cluster) -> Bool? {
    let name = cluster.identity.isOfCheckout ? nil : cluster.identity.own
    return [cluster.stated.environment?.value, name].compactMap(\.self).firstResult(
      Environment.isProduction)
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

extension Cluster {
  /// The name of the tool, if it runs every node as a container on one machine.
  package var containerTool: String? {
    if formats.contains(.kind) { return Installer.kind.name }
    return installer.flatMap { $0.isThrowaway ? $0.name : nil }
  }
}
