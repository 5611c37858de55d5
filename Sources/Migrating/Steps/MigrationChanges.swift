internal import ClusterModel

/// What a migration comes to, machine by machine: a machine that leaves one place and comes in another
/// moves, though each of its parts is added and removed by itself.
extension MigrationMatching {
  /// A machine, or a member where the machine stays; `zone a`, or `nil` where nobody says.
  private typealias Part = (name: String, place: String?)

  /// Sentences without a full stop.
  var changes: [String] {
    let (old, new) = parts
    let moved = old.filter { part in new.contains { $0.name == part.name } }.map(\.name)
    return old.filter { moved.contains($0.name) }.map { part in
      let target = new.first { $0.name == part.name }?.place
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

  /// What one side has and the other has not.
  private var parts: (old: [Part], new: [Part]) {
    let (nodes, members) = (nodes(), members())
    let balancers = BalancerChanges(from: from, to: to)
    return (
      parts(of: from, besides: Set(nodes.values), Set(members.values))
        + balancers.removed.map { ($0.name, Self.place($0.domains, from)) },
      parts(of: to, besides: Set(nodes.keys), Set(members.keys))
        + balancers.added.map { ($0.name, Self.place($0.domains, to)) }
    )
  }

  /// Machines, and members that do not come or go with one of these.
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

  private static func place(_ domains: [DomainPlace], _ cluster: Cluster) -> String? {
    let level = cluster.levels.contains("zone") ? "zone" : cluster.levels.first
    return domains.first { $0.level == level }.map {
      "\($0.level) \($0.names.joined(separator: "+"))"
    }
  }
}
