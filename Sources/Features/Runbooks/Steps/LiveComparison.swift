internal import ClusterModel
internal import Syntax

/// Determines how far a running etcd has progressed through a migration.
struct LiveComparison {
  /// The result of the comparison.
  enum Answer {
    /// The 1-based step to resume at, and a description of the live state.
    case resume(Int, String)
    /// The live state is not part of the migration. Holds the reason and the remedy.
    case refuse(String, String)
  }

  let context: MigrationContext
  let steps: [MigrationReport.Step]
  let live: LiveMembers

  var answer: Answer {
    guard !live.entries.isEmpty else {
      return .refuse(
        "the --live file has no member list", "pass the output of `etcdctl member list -w json`")
    }
    var found: [MatchedMember] = []
    for entry in live.entries {
      guard let index = index(of: entry) else {
        return .refuse(
          "the running etcd has a member, \(entry.title), that is in neither FROM nor TO",
          "plan from the live state by passing the member list as FROM")
      }
      found.append((entry, index))
    }
    if let unresponsiveNames = found.first(where: {
      $0.entry.didRespond == false && context.isAlive($0.index)
    })?
    .entry, unresponsiveNames.fact.isStarted {
      return .refuse(
        "\(unresponsiveNames.title) is unreachable, but the plan assumes that it is up",
        "bring it back, or run again with --dead \(unresponsiveNames.title) to remove it first")
    }
    if let back = found.first(where: { $0.entry.didRespond == true && isOriginalDeadMember($0) })?
      .entry
    {
      return .refuse(
        "\(back.title) is up, but the plan assumes that it is dead",
        "run again without --dead \(back.title); the member does not need to be removed")
    }
    let voters = UInt32.mask(found.filter { !$0.entry.fact.isLearner }.map(\.index))
    let learners = UInt32.mask(found.filter { $0.entry.fact.isLearner }.map(\.index))
    let states = [context.migration.start] + context.migration.steps.map(\.after)
    let moments = states.indices.filter { moment in
      let state = states[moment]
      return state.voters == voters && state.learners == learners
        && found.allSatisfy { member in
          isReplaced(member).map { $0 == state.removed.hasBit(member.index) } ?? true
        }
    }
    // If several states match, assume the earliest.
    guard let done = moments.first else {
      return .refuse(
        "the running etcd has \(MigrationWords.members(voters: voters.nonzeroBitCount, learners: learners.nonzeroBitCount)) (\(names(found.map(\.index)))), "
          + "which this migration never passes through",
        "plan from the live state by passing the member list as FROM, with the same TO")
    }
    let present = voters | learners
    if let other = moments.first(where: {
      (states[$0].removed ^ states[done].removed) & present != 0
    }) {
      let open = ((states[other].removed ^ states[done].removed) & present).bits
      return .refuse(
        "cannot determine whether \(names(open)) \(open.count == 1 ? "was" : "were") already replaced, because the member list looks the same "
          + "before and after",
        "pass a member list saved before the migration as FROM, so that IDs can be compared, or add the output of "
          + "`etcdctl endpoint status --cluster -w json` to --live")
    }
    return resumption(done, found)
  }

  private typealias MatchedMember = (entry: LiveMembers.Entry, index: Int)

  /// Returns whether this is the original member that the plan assumes is dead.
  private func isOriginalDeadMember(_ found: MatchedMember) -> Bool {
    !context.isAlive(found.index) && context.member(found.index).id != nil
      && isReplaced(found) == false
  }

  /// Returns whether a member has been replaced since the migration began, or `nil` if that is
  /// unknown.
  private func isReplaced(_ found: MatchedMember) -> Bool? {
    guard let before = context.sides.problem.members[found.index].before else { return nil }
    let fact = found.entry.fact
    if let old = context.member(found.index).id, let id = fact.id { return old != id }
    // A voting member never becomes a learner, and a started member never becomes unstarted.
    if before == .voter && fact.isLearner || !fact.isStarted { return true }
    // A dead member that now responds no longer needs to be removed.
    return context.isAlive(found.index) ? nil : found.entry.didRespond
  }

  private func index(of entry: LiveMembers.Entry) -> Int? {
    let hosts = Set((entry.fact.peerURLs + entry.fact.clientURLs).map { LiveMembers.key($0.value) })
    let byPlace = context.sides.members.indices.first { index in
      let member = context.member(index)
      return member.hasAddress
        && [member.peerURL, member.clientURL].contains { hosts.contains(LiveMembers.key($0)) }
    }
    return byPlace
      ?? context.sides.members.indices.first { index in
        let name = entry.fact.name?.value
        return name != nil
          && (context.member(index).name == name
            || context.isStackedByKubeadm(index)
              && context.member(index).node == name)
      }
  }

  private func names(_ indices: [Int]) -> String {
    indices.map { context.member($0).name }.joined(separator: ", ")
  }

  // MARK: Resuming

  /// Returns the first runbook step after `done` moves.
  private func resumption(_ done: Int, _ found: [MatchedMember]) -> Answer {
    let state = done == 0 ? context.migration.start : context.migration.steps[done - 1].after
    let counted = MigrationWords.members(
      voters: state.voterCount, learners: state.learnerCount)
    let seen = "The running etcd has \(counted): \(names(found.map(\.index)))."
    if done == 0 { return .resume(1, "\(seen) No membership change has been made yet.") }
    let figures = context.migration.figures(state)
    let reached = steps.lastIndex { step in
      (step.before.voters, step.before.learners) != (figures.voters, figures.learners)
        && (step.after.voters, step.after.learners) == (figures.voters, figures.learners)
        && isTarget(step, done)
    }
    guard let reached else { return .resume(1, seen) }
    var next = reached + 1
    let isUnstarted = found.contains { $0.entry.fact.isLearner && !$0.entry.fact.isStarted }
    if steps[reached].action == .addLearner, !isUnstarted, steps.indices.contains(next),
      steps[next].action == .startMember
    {
      next += 1
    }
    return .resume(
      next + 1,
      "\(seen) Steps 1 to \(next) are done. etcd does not show later changes to API servers or load "
        + "balancers, so check those yourself.")
  }

  /// Returns whether a step has the same target as the last completed move.
  private func isTarget(_ step: MigrationReport.Step, _ done: Int) -> Bool {
    let target: Int? =
      switch context.migration.steps[done - 1].move {
      case .addLearner(let index), .promote(let index), .removeMember(let index): index
      default: nil
      }
    return target.map { step.target == context.member($0).name } ?? true
  }
}
