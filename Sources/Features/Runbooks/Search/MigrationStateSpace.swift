internal import ClusterModel

/// A migration problem as a state machine over bit sets, with its goal and allowed moves.
struct MigrationStateSpace {
  let problem: MigrationProblem
  let start: MigrationState
  private let goalVoters: UInt32
  private let goalLearners: UInt32
  private let goalServers: UInt32
  /// The members that must be removed because they are dead or not in the target.
  private let membersToRemove: UInt32
  private let alive: UInt32
  private let endpointsBefore: [UInt32]
  private let endpointsAfter: [UInt32]
  /// The API servers that stay but need a different `--etcd-servers`.
  private let serversToReconfigure: UInt32
  /// Members that a tool adds and removes together with an API server.
  private let companions: UInt32

  init(_ problem: MigrationProblem) {
    self.problem = problem
    func bits(_ test: (MigrationProblem.Member) -> Bool) -> UInt32 {
      .mask(problem.members.indices.filter { test(problem.members[$0]) })
    }
    func servers(_ test: (MigrationProblem.Server) -> Bool) -> UInt32 {
      .mask(problem.servers.indices.filter { test(problem.servers[$0]) })
    }
    alive = bits { $0.before == nil || $0.isAlive }
    goalVoters = bits { $0.after == .voter }
    goalLearners = bits { $0.after == .learner }
    membersToRemove = bits { $0.before != nil && ($0.after == nil || !$0.isAlive) }
    goalServers = servers { $0.after != nil }
    serversToReconfigure = servers { $0.before != nil && $0.after != nil && $0.before != $0.after }
    endpointsBefore = problem.servers.map { .mask($0.before ?? []) }
    endpointsAfter = problem.servers.map { .mask($0.after ?? []) }
    companions = .mask(problem.servers.compactMap(\.companion))
    start = MigrationState(
      voters: bits { $0.before == .voter }, learners: bits { $0.before == .learner },
      servers: servers { $0.before != nil })
  }

  // MARK: State queries

  func isGoal(_ state: MigrationState) -> Bool {
    state.voters == goalVoters && state.learners == goalLearners && state.servers == goalServers
      && serversToReconfigure & ~state.reconfiguredServers == 0
      && liveMembers(state) == state.voters | state.learners
  }

  /// Returns the members that are present and up.
  func liveMembers(_ state: MigrationState) -> UInt32 {
    (state.voters | state.learners) & (alive | state.removed)
  }

  func liveVoters(_ state: MigrationState) -> UInt32 { state.voters & liveMembers(state) }

  /// Returns how many more voting members can fail, or a negative number if there is no quorum.
  func margin(_ state: MigrationState) -> Int {
    liveVoters(state).nonzeroBitCount - EtcdCluster.quorum(of: state.voterCount)
  }

  /// Returns the members that an API server lists in a state.
  func list(of server: Int, _ state: MigrationState) -> UInt32 {
    let isNew = problem.servers[server].before == nil || state.reconfiguredServers.hasBit(server)
    return isNew ? endpointsAfter[server] : endpointsBefore[server]
  }

  /// Returns the present API servers that list a live voting member. One whose companion is dead has died
  /// with its machine.
  func serving(_ state: MigrationState) -> UInt32 {
    let live = liveVoters(state)
    let dead = (state.voters | state.learners) & ~liveMembers(state)
    return .mask(
      state.servers.bits.filter { server in
        list(of: server, state) & live != 0
          && problem.servers[server].companion.map(dead.hasBit) != true
      })
  }

  /// Returns the learners that still need to be promoted.
  func promotable(_ state: MigrationState) -> UInt32 { state.learners & goalVoters }

  // MARK: Moves

  /// Returns the safe moves that make progress, each with its resulting state.
  func moves(from state: MigrationState) -> [(move: MigrationMove, state: MigrationState)] {
    var found: [(move: MigrationMove, state: MigrationState)] = []
    let dead = (state.voters | state.learners) & ~liveMembers(state)
    for move in candidates(state, dead: dead) {
      let next = self.state(after: move, state)
      if isSafe(next, after: state) { found.append((move, next)) }
    }
    return found
  }

  private func candidates(_ state: MigrationState, dead: UInt32) -> [MigrationMove] {
    let present = state.voters | state.learners
    let leaving = present & membersToRemove & ~state.removed
    // etcd up to 3.6 rejects additions while a member is unreachable, so remove dead members first.
    if dead != 0 { return (leaving & dead).bits.map { removalMove($0, state) } }
    var moves: [MigrationMove] = []
    let wanted = (goalVoters | goalLearners) & ~present & ~leaving
    for index in problem.servers.indices { moves += serverMoves(index, state, wanted) }
    if state.learners & ~goalLearners == 0 {
      // By default, etcd allows only one learner.
      if state.learners == 0 || goalLearners.nonzeroBitCount > 1 {
        moves += (wanted & (~companions | goalLearners)).bits.map { .addLearner($0) }
      }
    }
    // A learner that stays has to make room for a new voting member, and is added again afterward.
    if wanted & goalVoters != 0 {
      moves += (state.learners & goalLearners & ~state.removed & start.learners).bits.map {
        .removeMember($0)
      }
    }
    moves += promotable(state).bits.map { .promote($0) }
    moves += (leaving & ~companions).bits.map { .removeMember($0) }
    return moves
  }

  private func removalMove(_ member: Int, _ state: MigrationState) -> MigrationMove {
    let server = problem.servers.indices.first {
      problem.servers[$0].companion == member && state.servers.hasBit($0)
    }
    return server.map { .leaveMachine($0) } ?? .removeMember(member)
  }

  private func serverMoves(
    _ index: Int, _ state: MigrationState, _ wanted: UInt32
  ) -> [MigrationMove] {
    let server = problem.servers[index]
    let isPresent = state.servers.hasBit(index)
    if let companion = server.companion {
      if isPresent, server.after == nil { return [.leaveMachine(index)] }
      if !isPresent, server.after != nil, wanted.hasBit(companion), state.learners == 0 {
        return [.joinMachine(index)]
      }
    } else {
      if isPresent, server.after == nil { return [.removeServer(index)] }
      if !isPresent, server.after != nil, server.before == nil { return [.addServer(index)] }
    }
    return isPresent && serversToReconfigure.hasBit(index)
      && !state.reconfiguredServers.hasBit(index)
      ? [.setServers(index)] : []
  }

  func state(after move: MigrationMove, _ state: MigrationState) -> MigrationState {
    var next = state
    func remove(_ member: Int) {
      next.voters &= ~.bit(member)
      next.learners &= ~.bit(member)
      next.removed |= .bit(member)
    }
    switch move {
    case .addLearner(let member): next.learners |= .bit(member)
    case .promote(let member):
      next.learners &= ~.bit(member)
      next.voters |= .bit(member)
    case .removeMember(let member): remove(member)
    case .setServers(let server): next.reconfiguredServers |= .bit(server)
    case .addServer(let server): next.servers |= .bit(server)
    case .removeServer(let server): next.servers &= ~.bit(server)
    case .joinMachine(let server):
      next.servers |= .bit(server)
      if let member = problem.servers[server].companion { next.voters |= .bit(member) }
    case .leaveMachine(let server):
      next.servers &= ~.bit(server)
      if let member = problem.servers[server].companion { remove(member) }
    }
    return next
  }

  /// Returns whether a transition keeps quorum, leaves every new or previously serving API server
  /// with a live voting member, and does not take the API down.
  func isSafe(_ next: MigrationState, after state: MigrationState) -> Bool {
    guard margin(next) >= 0 else { return false }
    let before = serving(state)
    let after = serving(next)
    let added = next.servers & ~state.servers
    let mustServe = before & next.servers | added
    let keepsAPIUp = after != 0 || before == 0
    return mustServe & ~after == 0 && keepsAPIUp
  }
}
