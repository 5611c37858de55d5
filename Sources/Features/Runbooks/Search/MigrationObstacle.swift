/// Why no safe order exists.
package enum MigrationObstacle: Sendable, Hashable {
  /// Too few voting members are up for quorum.
  case noQuorum(alive: Int, voters: Int)
  /// The target has no voting member.
  case noVoters
  /// A voting member would have to become a learner, which etcd does not support.
  case demotion(member: Int)
  /// An API server in the target lists no voting member.
  case listsNoVoter(server: Int)
  /// An API server's old and new etcd endpoints are never usable at the same time.
  case stranded(server: Int)
  /// None of the above.
  case other

  init(_ space: MigrationStateSpace) {
    let problem = space.problem
    let voters = Set(problem.members.indices.filter { problem.members[$0].after == .voter })
    let demoted = problem.members.firstIndex {
      $0.before == .voter && $0.after == .learner && $0.isAlive
    }
    let lost = problem.servers.firstIndex { server in
      server.after.map { $0.isDisjoint(with: voters) } ?? false
    }
    if space.margin(space.start) < 0 {
      self = .noQuorum(
        alive: space.liveVoters(space.start).nonzeroBitCount, voters: space.start.voterCount)
    } else if voters.isEmpty {
      self = .noVoters
    } else if let demoted {
      self = .demotion(member: demoted)
    } else if let lost {
      self = .listsNoVoter(server: lost)
    } else {
      let stranded = problem.servers.firstIndex { $0.before != nil && $0.after != $0.before }
      self = stranded.map { .stranded(server: $0) } ?? .other
    }
  }
}
