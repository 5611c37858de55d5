internal import ClusterModel
internal import Syntax

/// An existing load balancer without a machine of its own, which a plan keeps instead of placing.
struct KeptBalancer: Sendable {
  let name: String
  var kind: LoadBalancer.Kind
  let address: String?
  var vip: String?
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

/// The load balancers that a plan does not have to place, because they need no machine of their own.
struct KeptBalancers: Sendable {
  /// Cloud, DNS and node-local load balancers.
  var managed: [LoadBalancer] = []
  /// The load balancers that share a node, such as kube-vip, each with the name of that node.
  var hosted: [(balancer: LoadBalancer, node: String?)] = []
  /// Whether every planned control-plane node gets one of `hosted`.
  var isOnEveryNode = false

  /// The kind and the VIP that replace those of `hosted`.
  var kind: LoadBalancer.Kind?
  var vip: String?

  var isEmpty: Bool { managed.isEmpty && hosted.isEmpty }

  /// Gives every planned control-plane node a new load balancer.
  mutating func hostOnEveryNode(_ kind: LoadBalancer.Kind, vip: String) {
    var fact = LoadBalancerFact(name: "", span: Span(FileID(0), 0, 0))
    fact.kind = kind
    hosted = [(LoadBalancer(fact, name: "", format: .haplan, node: nil, backends: .all), nil)]
    isOnEveryNode = true
    self.vip = vip
  }

  /// Returns them as they appear in the planned cluster. One whose node is not part of it moves to
  /// the node's replacement, or else to any node without a load balancer.
  func all(in cluster: PlannedCluster) -> [KeptBalancer] {
    let machines = (cluster.nodes + cluster.members).map(\.name)
    let homes = hosted.map { _, node in
      node.flatMap { machines.contains($0) ? $0 : cluster.replacements[$0] }
    }
    var free = cluster.nodes.map(\.name).filter { !homes.contains($0) }[...]
    var all = managed.map { KeptBalancer($0) }
    func add(_ like: LoadBalancer, named name: String?, on node: String) {
      let kind = kind ?? like.kind
      var name = name ?? "\(kind == .other ? "vip" : kind.rawValue)-\(node)"
      while all.contains(where: { $0.name == name }) { name += "-2" }
      var balancer = KeptBalancer(like, name: name, node: node)
      balancer.kind = kind
      balancer.vip = vip ?? balancer.vip
      all.append(balancer)
    }
    for ((balancer, old), home) in zip(hosted, homes) {
      guard let node = home ?? free.popFirst() else { continue }
      let isOutdated = node != old && old.map(balancer.name.hasSubstring) ?? true
      add(balancer, named: isOutdated ? nil : balancer.name, on: node)
    }
    if isOnEveryNode, let like = hosted.first?.balancer {
      for node in free { add(like, named: nil, on: node) }
    }
    return all
  }
}

extension KeptBalancers {
  init(of cluster: Cluster) {
    managed = cluster.balancers.filter { !$0.kind.isSelfHosted }
    hosted = cluster.balancers.filter { $0.kind.isSelfHosted && !cluster.hasOwnMachine($0) }
      .map { ($0, $0.node.map { cluster.nodes[$0].name }) }
    // A partial list shows only some of the nodes that run one.
    isOnEveryNode =
      !hosted.isEmpty
      && (cluster.stated.balancersStatedAt == nil || hosted.contains { $0.node == nil }
        || hosted.count > 1
          && cluster.controlPlaneNodes.allSatisfy { node in hosted.contains { $0.node == node.name }
          })
  }
}

extension Cluster {
  /// Returns whether a load balancer runs on a dedicated machine.
  func hasOwnMachine(_ balancer: LoadBalancer) -> Bool {
    balancer.kind.isSelfHosted && balancer.kind != .kubeVIP && balancer.node == nil
      // A description that gives only a VIP names no machine for it.
      && !(stated.isDescription && stated.balancersStatedAt == nil && balancer.kind == .other
        && balancer.vip != nil)
  }
}
