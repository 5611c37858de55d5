internal import ClusterModel
internal import Syntax

/// Explains why a migration is impossible, and the smallest change that would allow it.
extension MigrationContext {
  /// The reason and remedy, or `nil` if there is a safe order that the tool supports.
  var refusal: (reason: String, change: String?)? {
    migration.obstacle.map(words) ?? toolRefusal ?? portRefusal
  }

  private func words(of obstacle: MigrationObstacle) -> (reason: String, change: String?) {
    switch obstacle {
    case .noQuorum(let alive, let voters):
      return MigrationObstacle.noQuorumWords(alive: alive, voters: voters)
    case .noVoters:
      return ("TO has no voting member", "add a voting member to TO")
    case .demotion(let member):
      let name = self.member(member).label
      return (
        "\(name) is a voting member in FROM and a learner in TO, but etcd cannot demote a member",
        "make another member the learner in TO, or keep \(name) as a voting member"
      )
    case .listsNoVoter(let server):
      let name = self.server(server).name
      return (
        "the API server on \(name) lists no voting member in TO, so it could not serve requests",
        "add a voting member to its --etcd-servers in TO"
      )
    case .stranded(let server):
      let name = self.server(server).name
      return (
        "no order keeps the API up, because the old and new etcd members of the API server on \(name) never "
          + "vote at the same time, or no other API server can serve during the switch",
        "keep one etcd member and one API server from FROM in TO, and remove them in a second migration"
      )
    case .other:
      return (
        "no order of steps keeps both quorum and a live voting member for each API server",
        "keep a voting member from FROM in TO, and remove it in a second migration"
      )
    }
  }

  /// The reason and remedy if the cluster's management tool cannot perform the moves.
  private var toolRefusal: (reason: String, change: String?)? {
    let moves = migration.steps.map(\.move)
    switch tool {
    case .clusterAPI:
      let joins = moves.count { if case .joinMachine = $0 { true } else { false } }
      let leaves = moves.count { if case .leaveMachine = $0 { true } else { false } }
      guard joins + leaves == moves.count else {
        return (
          "Cluster API can change only the number of control-plane machines; its webhook "
            + "rejects a switch between local and external etcd",
          "create a new cluster that matches TO, and move the workloads to it"
        )
      }
      guard joins == 0 || leaves == 0 else {
        return (
          "Cluster API replaces machines itself, during a rollout or when a Machine is deleted",
          "keep the number of machines, and use `clusterctl alpha rollout restart`"
        )
      }
      let voters = migration.steps.last?.after.voterCount ?? 1
      return voters % 2 == 1
        ? nil
        : (
          "Cluster API rejects an even number of control-plane machines with stacked etcd",
          "use \(max(1, voters - 1)) or \(voters + 1) machines"
        )
    case .kops:
      return addsMembersManually
        ? (
          "kOps runs etcd only on the control-plane instance groups listed under etcdMembers",
          "list the groups there, then run `kops update cluster` and `kops rolling-update cluster`"
        ) : nil
    case .kubespray:
      return nodeWithMemberOnlyChange(moves).map { name in
        (
          "kubespray adds and removes an etcd member only together with its machine, so "
            + "it cannot separate etcd from the API server on \(name)",
          "add or remove each machine's etcd member and API server together, or use --tool none and update the "
            + "inventory afterward"
        )
      }
    case .kubeadm, .etcdctl: return nil
    }
  }

  /// Returns a node that gains or loses an etcd member while its API server stays.
  private func nodeWithMemberOnlyChange(_ moves: [MigrationMove]) -> String? {
    for move in moves {
      let member: MigrationElement
      switch move {
      case .addLearner(let index), .removeMember(let index): member = self.member(index)
      default: continue
      }
      let stays = sides.problem.servers.indices.contains { index in
        let server = sides.problem.servers[index]
        return self.server(index).name == member.node && server.before != nil
          && server.after != nil
      }
      if member.isStacked, stays, let node = member.node { return node }
    }
    return nil
  }

  /// Returns the reason and remedy if the tool would briefly lose quorum in one of the steps.
  func outage(_ steps: [MigrationReport.Step]) -> (reason: String, change: String?)? {
    guard let step = steps.first(where: { $0.toleratesDuringStep < 0 }) else { return nil }
    return (
      "\(tool.title) adds \(step.target) as a voting member before starting it. With "
        + "\(Words.counted(step.before.voters, "voting member")), etcd has no quorum until "
        + "the new one starts, so writes stop for seconds to minutes",
      "schedule a maintenance window and pass --accept-outage"
    )
  }
}

extension MigrationObstacle {
  /// Returns the reason and remedy for a cluster without quorum.
  static func noQuorumWords(alive: Int, voters: Int) -> (reason: String, change: String?) {
    let quorum = EtcdCluster.quorum(of: voters)
    return (
      "etcd has no quorum (\(alive) of \(voters) voting members up, \(quorum) required), so members cannot "
        + "be added or removed",
      "bring back \(Words.counted(quorum - alive, "more voting member")). A recovery can lose writes, and is justified "
        + "only if the others are gone for good, not just unreachable. In that case, run `haplan migrate FROM --recover` "
        + "with all of them in --dead"
    )
  }
}
