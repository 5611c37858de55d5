package import ClusterModel
internal import FormatSupport
package import Syntax

/// The load balancers that installers provide. `Installer` has the setting for each installer.
extension ClusterFragment {
  /// Adds a managed load balancer as the only one.
  package mutating func addManagedBalancer(
    _ name: String, kind: LoadBalancer.Kind = .cloud, at place: Span
  ) {
    balancers.append(LoadBalancerFact(kind, name, at: place))
    stated.balancersStatedAt = place
  }

  /// Adds a VIP holder for every control-plane node, even if the nodes or the VIP are not known yet.
  package mutating func addHolders(
    of vip: Located<String>?, _ kind: LoadBalancer.Kind, release: VIPRelease? = nil, at place: Span
  ) {
    var fact = LoadBalancerFact(kind, kind.rawValue, at: place)
    fact.vip = vip
    fact.installedVIPRelease = release
    fact.placement = .controlPlane(at: place)
    balancers.append(fact)
    if nodesStatedAt != nil { stated.balancersStatedAt = place }
  }
}
