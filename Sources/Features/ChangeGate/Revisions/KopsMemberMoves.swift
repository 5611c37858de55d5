internal import CheckPipeline
internal import ClusterModel
internal import Reports

/// Detects kOps etcd members whose zone is edited in place. A member's volume stays in the old zone, so
/// the new machine starts without etcd (kubernetes/kops#2069, kubernetes/kops#8311).
enum KopsMemberMoves {
  /// Returns a fact for each moved member. The facts are regressions if the remaining members are too
  /// few for quorum.
  static func facts(from before: Cluster, to after: Cluster) -> [DiffReport.Fact] {
    guard before.formats.contains(.kops), after.formats.contains(.kops) else { return [] }
    let moves = before.etcd.voters.compactMap { old -> (name: String, from: String, to: String)? in
      guard let new = after.etcd.voters.first(where: { $0.name == old.name }),
        let from = zone(of: old, in: before), let to = zone(of: new, in: after), from != to
      else { return nil }
      return (old.name, from, to)
    }
    let losesQuorum = before.etcd.voters.count - moves.count < before.etcd.quorum
    return moves.map { move in
      DiffReport.Fact(
        .memberZone,
        subject: "zone of etcd member \(move.name) (kOps cannot move its volume, so replace the "
          + "member instead; see `haplan migrate`)",
        before: .init(move.from), after: .init(move.to), direction: losesQuorum ? .worse : .changed)
    }
  }

  private static func zone(of member: Member, in cluster: Cluster) -> String? {
    let places = member.node.map { cluster.nodes[$0].domains } ?? member.domains
    let names = places.first { $0.level == "zone" }?.names ?? []
    return names.count == 1 ? names.first : nil
  }
}
