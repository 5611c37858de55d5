package import ClusterModel
internal import Syntax

/// Suggests the input that would provide a missing fact.
package enum MissingFactHints {
  /// Returns the suggestion for a missing fact, or `nil` if it already names a file to provide.
  package static func hint(for gap: MissingFact, of cluster: Cluster?) -> String? {
    if gap.file != nil { return nil }
    // Only the provider knows more about a managed control plane.
    if let cluster, cluster.stated.managedProvider != nil, cluster.nodes.isEmpty { return nil }
    switch gap.topic {
    case .nodeCount where cluster?.hasMissingFact(on: .hiddenControlPlane) == true:
      // `kubectl get nodes` has shown no control-plane node, so suggest other sources.
      let isK0s =
        cluster?.stated.versions.contains { $0.version.value.hasSubstring("+k0s") } == true
      return (isK0s ? "`k0s etcd member-list` on a controller, k0sctl.yaml" : "an inventory")
        + ", or a haplan spec with `controlPlane.nodes`"
    case .nodeCount where cluster?.formats.contains(.terraform) == true:
      return "the output of `terraform show -json` for a saved plan"
    case .nodeCount:
      return "an inventory, `kubectl get nodes -o yaml`, or a haplan spec with `controlPlane.nodes`"
    case .members:
      return "`etcdctl member list -w json`, each member's unit or manifest, or a haplan spec "
        + "with `etcd.members`"
    case .etcdEndpoints:
      return "the kube-apiserver unit or manifest, or `etcdEndpoints` in a haplan spec"
    case .clientAccess:
      return "each load balancer's config, or `loadBalancers` in a haplan spec"
    case .vip: return "each load balancer's keepalived.conf, or `vip` in a haplan spec"
    case .kubernetesVersion: return "`kubernetesVersion` in a haplan spec, combined with --merge"
    case .machines: return "the `node` of each etcd member in a haplan spec"
    default:
      // The fact may be a failure-domain type, such as `zone`.
      guard let cluster, cluster.levels.contains(gap.fact) else { return nil }
      return domains(gap.fact, of: cluster)
    }
  }

  /// Returns the inputs that place machines in failure domains of one type.
  static func domains(_ level: String, of cluster: Cluster) -> String {
    "`domains.\(level)` in a haplan spec"
      + (cluster.stated.showsLabels ? "" : ", or `kubectl get nodes -o yaml`")
  }
}
