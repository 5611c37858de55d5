internal import ClusterModel

/// The best safe order for a migration, or the reason that there is none. Orders are ranked by the
/// highest minimum margin, then the fewest steps, then the least time in risky states.
package struct Migration: Sendable {
  /// A move with the states before and after it.
  package struct Step: Sendable {
    package let move: MigrationMove
    package let before: MigrationState
    package let after: MigrationState
  }

  package let problem: MigrationProblem
  /// The steps in order, which are empty if none are needed or none are possible.
  package let steps: [Step]
  /// The reason that no order is safe, or `nil` if one is.
  package let obstacle: MigrationObstacle?
  /// Whether every order was evaluated.
  package let isProven: Bool
  private let space: MigrationStateSpace
  private let domains: DomainSurvival

  /// Runs the search. `problem` must not exceed `MigrationProblem.mostElements`.
  package init(_ problem: MigrationProblem) {
    self.problem = problem
    space = MigrationStateSpace(problem)
    domains = DomainSurvival(problem)
    var search = MigrationSearch(space)
    let found = search.run()
    isProven = search.isProven
    obstacle = found == nil ? MigrationObstacle(space) : nil
    steps = found ?? []
  }

  /// The state before the first step.
  package var start: MigrationState { space.start }

  /// Returns how many more voting members can fail, or a negative number if there is no quorum.
  package func tolerates(_ state: MigrationState) -> Int { space.margin(state) }

  /// Returns how many domains of each type etcd can lose, sorted by type. A type is omitted if any
  /// voting member's domain is unknown.
  package func survives(_ state: MigrationState) -> [MigrationReport.Survived] {
    domains.levels.compactMap { level in
      domains.survived(level, voters: state.voters, live: space.liveVoters(state))
        .map { .init(level: level, count: $0) }
    }
  }

  /// Returns the summary of a state for the runbook.
  package func figures(_ state: MigrationState) -> MigrationReport.Figures {
    .init(
      voters: state.voterCount, learners: state.learnerCount,
      quorum: EtcdCluster.quorum(of: state.voterCount), tolerates: tolerates(state),
      survives: survives(state), apiServers: problem.servers.isEmpty ? nil : serving(state).count)
  }

  /// Returns the indices of the API servers that list a live voting member.
  package func serving(_ state: MigrationState) -> [Int] { space.serving(state).bits }

  /// Returns the indices of the live voting members.
  package func liveVoters(_ state: MigrationState) -> [Int] { space.liveVoters(state).bits }
}
