internal import ClusterModel
internal import Syntax

/// An existing load balancer without a machine of its own, which a plan keeps instead of placing.
struct KeptBalancer: Sendable {
  let name: String
  let kind: LoadBalancer.Kind
  let address: String?
  let vip: String?
  let domains: [FailureDomain]
  /// The control-plane node that it runs on; `nil` for a cloud, DNS or node-local load balancer.
  let node: String?

  init(_ balancer: LoadBalancer, name: String? = nil, node: String? = nil) {
    self.name = name ?? balancer.name
    self.node = node
    kind = balancer.kind
    address = node == nil ? balancer.address?.value : nil
    vip = balancer.vip?.value
    domains = node == nil ? balancer.domains : []
  }
}

/// The load balancers of an existing cluster that a plan does not have to place.
struct KeptBalancers: Sendable {
  /// Cloud, DNS and node-local load balancers.
  var managed: [LoadBalancer] = []
  /// A load balancer that runs on the control-plane nodes, such as kube-vip. Every planned node gets one.
  var onNodes: LoadBalancer?

  var isEmpty: Bool { managed.isEmpty && onNodes == nil }

  /// Returns them as they appear in the planned cluster.
  func all(in cluster: PlannedCluster) -> [KeptBalancer] {
    let hosted = onNodes.map { like in
      cluster.nodes.map {
        KeptBalancer(like, name: "\(like.kind.rawValue)-\($0.name)", node: $0.name)
      }
    }
    return managed.map { KeptBalancer($0) } + (hosted ?? [])
  }
}

extension KeptBalancers {
  init(of cluster: Cluster) {
    managed = cluster.balancers.filter { !$0.kind.isSelfHosted }
    guard !cluster.balancers.contains(where: cluster.hasOwnMachine) else { return }
    onNodes = cluster.balancers.first(where: \.kind.isSelfHosted)
  }
}

extension Cluster {
  /// Returns whether a load balancer runs on a dedicated machine.
  func hasOwnMachine(_ balancer: LoadBalancer) -> Bool {
    balancer.kind.isSelfHosted && balancer.kind != .kubeVIP && balancer.node == nil
  }
}
