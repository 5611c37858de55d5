internal import ClusterModel

/// Summarizes a migration per machine. A machine that is removed from one failure domain and added
/// in another is reported as a move.
extension MigrationMatching {
  /// A machine, or an etcd member on a machine that stays, with its failure domain if known.
  private typealias Part = (name: String, place: String?)

  /// The changes as imperatives without a final period.
  func changes(with balancers: BalancerChanges) -> [String] {
    let (old, new) = parts(balancers)
    let moved = old.filter { part in new.contains { $0.name == part.name } }.map(\.name)
    return old.filter { moved.contains($0.name) }.map { part in
      let target = new.first { $0.name == part.name }?.place
      guard target != part.place || target == nil else {
        return "move \(part.name) to another machine in \(target ?? "")"
      }
      return "move \(part.name)" + (part.place.map { " from \($0)" } ?? "")
        + (target.map { " to \($0)" } ?? " to another machine")
    }
      + new.filter { !moved.contains($0.name) }.map { part in
        "add \(part.name)" + (part.place.map { " in \($0)" } ?? "")
      }
      + old.filter { !moved.contains($0.name) }.map { part in
        "remove \(part.name)" + (part.place.map { " from \($0)" } ?? "")
      }
  }

  /// The machines and members that exist on only one side.
  private func parts(_ balancers: BalancerChanges) -> (old: [Part], new: [Part]) {
    let (nodes, members) = (nodes(), members())
    func dedicated(_ sites: [BalancerSite], _ cluster: Cluster) -> [Part] {
      sites.filter { $0.node == nil }.map { ($0.name, Self.place($0.balancer.domains, cluster)) }
    }
    return (
      parts(of: from, besides: Set(nodes.values), Set(members.values))
        + dedicated(balancers.removed, from),
      parts(of: to, besides: Set(nodes.keys), Set(members.keys)) + dedicated(balancers.added, to)
    )
  }

  /// Returns a side's unmatched machines, and the unmatched members that do not run on them.
  private func parts(
    of cluster: Cluster, besides nodes: Set<Int>, _ members: Set<Int>
  ) -> [Part] {
    let isDescribed = !from.apiServers.isEmpty && !to.apiServers.isEmpty
    let own = cluster.controlPlaneNodes.enumerated().filter {
      isDescribed && !nodes.contains($0.offset) && !cluster.isWitness($0.element)
    }.map(\.element)
    let alone = cluster.etcd.members.enumerated().compactMap { index, member -> Part? in
      let node = member.node.map { cluster.nodes[$0] }
      guard !members.contains(index), !own.contains(where: { $0.name == node?.name }) else {
        return nil
      }
      let domains = member.domains + (node?.domains ?? [])
      let witness = node.flatMap { cluster.isWitness($0) ? $0.name : nil }
      return (witness ?? member.name, Self.place(domains, cluster))
    }
    return own.map { ($0.name, Self.place($0.domains, cluster)) } + alone
  }

  private static func place(_ domains: [FailureDomain], _ cluster: Cluster) -> String? {
    domains.first { $0.level == cluster.mainLevel }.map {
      "\(DomainType($0.level).noun) \($0.names.joined(separator: "+"))"
    }
  }
}

extension BalancerChanges {
  /// The changes to the load balancers that share a node, as imperatives.
  var hostedChanges: [String] {
    added.filter { $0.node != nil }.map { "add load balancer \($0.title)" }
      + removed.filter { $0.node != nil }.map { "remove load balancer \($0.title)" }
  }
}
