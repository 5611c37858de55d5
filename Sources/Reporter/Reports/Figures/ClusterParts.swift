package import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The parts that a cluster consists of, as far as the input shows them. A change is described in these terms.
package struct ClusterParts: Sendable {
  package var nodes = 0
  package var etcdMembers = 0
  /// The number of load balancers, apart from kube-vip and the proxies that serve a single node.
  package var loadBalancers = 0
  package var hasKubeVIP = false
  package var vips: [String] = []
  /// The number of failure domains of each type.
  package var domains: [String: Int] = [:]

  package init() {}

  package init(_ cluster: Cluster) {
    let shared = cluster.balancers.filter { $0.kind != .nodeLocal }
    nodes = cluster.controlPlaneNodes.count
    etcdMembers = cluster.etcd.members.count
    loadBalancers = Set(shared.filter { $0.kind != .kubeVIP }.map(\.machineName)).count
    hasKubeVIP = shared.contains { $0.kind == .kubeVIP }
    vips = shared.compactMap(\.vip).map(\.value).uniqued.sorted()
    domains = Dictionary(grouping: cluster.places, by: \.level).mapValues {
      Set($0.flatMap(\.names)).count
    }
  }

  /// Returns a phrase such as `load balancers 2 → 1` for each part that differs from an earlier version.
  package func changes(since old: ClusterParts) -> [String] {
    func change(of noun: String, _ before: Int, _ after: Int) -> String? {
      before == after ? nil : "\(noun) \(before) → \(after)"
    }
    // A single node may have no etcd, and haplan does not look for the load balancers in front of it.
    let isCutToOne = nodes == 1 && old.nodes > 1
    let membersFollowNodes =
      old.etcdMembers == old.nodes && (etcdMembers == nodes || isCutToOne || nodes == 0)
    let balancersFollowNodes =
      isCutToOne || old.loadBalancers == old.nodes && loadBalancers == nodes

    // A count that haplan cannot evaluate is not zero.
    let nodeCounts = [old.nodes, nodes].map { $0 == 0 ? "unknown" : String($0) }
    let counts = [
      old.nodes == nodes ? nil : "control-plane nodes \(nodeCounts[0]) → \(nodeCounts[1])",
      membersFollowNodes ? nil : change(of: "etcd members", old.etcdMembers, etcdMembers),
      balancersFollowNodes ? nil : change(of: "load balancers", old.loadBalancers, loadBalancers),
      isCutToOne ? nil : vipChange(since: old),
    ]
    return counts.compactMap(\.self) + domainChanges(since: old)
  }

  private func domainChanges(since old: ClusterParts) -> [String] {
    let levels = Set(old.domains.keys).union(domains.keys).filter { old.domains[$0] != domains[$0] }
    return levels.sorted().map { level in
      let counts = [old, self].map { $0.domains[level].map { String($0) } ?? "unknown" }
      return "\(Words.plural(DomainType(level).noun)) \(counts[0]) → \(counts[1])"
    }
  }

  private func vipChange(since old: ClusterParts) -> String? {
    if old.hasKubeVIP != hasKubeVIP { return "kube-vip turned \(hasKubeVIP ? "on" : "off")" }

    let removed = old.vips.filter { !vips.contains($0) }
    let added = vips.filter { !old.vips.contains($0) }
    return switch (removed.isEmpty, added.isEmpty) {
    case (true, true): nil
    case (false, true): "VIP \(Words.few(removed)) removed"
    case (true, false): "VIP \(Words.few(added)) added"
    case (false, false): "VIP \(Words.few(removed)) → \(Words.few(added))"
    }
  }
}

extension JSONForm<ClusterParts> {
  /// The parts of a cluster.
  static var parts: Self {
    .object("The parts of the cluster that the input shows.") {
      $0.key("nodes", .count, "The number of control-plane nodes.") { $0.nodes }
      $0.key("etcdMembers", .count, "The number of etcd members.") { $0.etcdMembers }
      $0.key("loadBalancers", .count, "The number of shared load balancers, apart from kube-vip.") {
        $0.loadBalancers
      }
      $0.key("kubeVIP", .boolean, "Whether kube-vip holds a VIP.") { $0.hasKubeVIP }
      $0.key("vips", .texts, "The VIPs.") { $0.vips }
      $0.key(
        "domains", .map(of: .count, keys: "class"), "The number of failure domains of each type."
      ) {
        $0.domains.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
      }
    }
  }
}
