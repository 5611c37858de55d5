internal import Reporting
internal import Syntax

/// The moves of a migration as the steps of a page.
extension MigrationContext {
  var steps: [Step] {
    let end = migration.steps.last?.after ?? migration.start
    var steps = provisioning + opening + balancerSteps + configSteps + moves + closing(end)
    markWeakest(&steps)
    return steps
  }

  private var opening: [Step] {
    let start = migration.start
    var steps = [snapshot(start), freeze(start)]
    guard tool == .none || tool == .kubeadm else { return steps }
    // Every new machine is ready before the first one counts.
    for step in migration.steps {
      if case .addLearner(let index) = step.move { steps.append(certificates(index, start)) }
    }
    return steps
  }

  private var moves: [Step] {
    guard tool == .none || tool == .kubeadm else { return operatorMoves }
    let lastPromotion = migration.steps.lastIndex {
      if case .promote = $0.move { true } else { false }
    }
    var steps: [Step] = []
    for (number, step) in migration.steps.enumerated() {
      let (before, after) = (step.before, step.after)
      switch step.move {
      case .addLearner(let index): steps += addMember(index, before, after)
      case .promote(let index):
        var promotion = promote(index, before, after)
        if number == lastPromotion { promotion.run += newEndpoints(after) }
        steps.append(promotion)
      case .removeMember(let index): steps += removeMember(index, before, after)
      case .setServers(let index): steps += setServers(index, before, after)
      case .addServer(let index): steps += addServer(index, before, after)
      case .removeServer(let index): steps += removeServer(index, before, after)
      case .joinMachine(let index): steps += joinMachine(index, before, after)
      case .leaveMachine(let index): steps += leaveMachine(index, before, after)
      }
    }
    return steps
  }

  /// Where every old member goes, commands ask the new ones once they vote.
  private func newEndpoints(_ state: MigrationState) -> [String] {
    guard lasting.isEmpty else { return [] }
    let urls = migration.liveVoters(state).filter {
      sides.problem.members[$0].after == .voter
    }.map { member($0).clientURL }
    let line = "export ETCDCTL_ENDPOINTS=\(ShellWord.quoted(urls.joined(separator: ",")))"
    if case .direct = etcdAccess { return [line] }
    let files = certificateFiles
    return [
      "# from here on, the local etcdctl and etcdutl connect to the new members",
      "unset -f etcdctl etcdutl", line,
      "export ETCDCTL_CACERT=\(ShellWord.quoted(files.ca)) "
        + "ETCDCTL_CERT=\(ShellWord.quoted(files.client)) "
        + "ETCDCTL_KEY=\(ShellWord.quoted(files.clientKey))  # replace: your certificate paths",
    ]
  }

  // MARK: Tools that work from a description

  /// Moves that one command makes: of Cluster API and kOps all of a kind in a row, of kubespray one
  /// machine at a time, and what API servers list when the last has joined.
  private var operatorMoves: [Step] {
    var found: [Step] = []
    var rest = migration.steps[...]
    while let first = rest.first {
      let kind = Self.kind(of: first.move)
      let limit = tool == .kubespray ? Self.length(of: rest) : rest.count
      let run = rest.prefix(while: { Self.kind(of: $0.move) == kind }).prefix(limit)
      rest = rest.dropFirst(run.count)
      let states = [first.before] + run.map(\.after)
      let names = run.map { name(of: $0.move) }.uniqued
      switch kind {
      case .join:
        found.append(join(names, states))
        // Before any machine goes, the API servers know the new members and the workers the new masters.
        let isLast = rest.first.map { Self.kind(of: $0.move) != .join } ?? true
        if tool == .kubespray, isLast, let last = run.last { found.append(listMembers(last.after)) }
      case .leave:
        let isAlive = migration.liveVoters(first.before).count == first.before.voterCount
        found.append(leave(names, states, isAlive: isAlive))
      // Only members of other machines than the tool's: it has no command for that.
      case .set: break
      }
    }
    return found
  }

  private enum Kind { case join, leave, set }

  private static func kind(of move: MigrationMove) -> Kind {
    switch move {
    case .addLearner, .promote, .addServer, .joinMachine: .join
    case .removeMember, .removeServer, .leaveMachine: .leave
    case .setServers: .set
    }
  }

  /// Adding a learner and promoting it are one move of kubespray's.
  private static func length(of steps: ArraySlice<Migration.Step>) -> Int {
    guard let first = steps.first, let second = steps.dropFirst().first,
      case .addLearner(let added) = first.move, case .promote(let promoted) = second.move
    else { return 1 }
    return added == promoted ? 2 : 1
  }

  private func name(of move: MigrationMove) -> String {
    switch move {
    case .addLearner(let index), .promote(let index), .removeMember(let index):
      member(index).node ?? member(index).name
    case .setServers(let index), .addServer(let index), .removeServer(let index),
      .joinMachine(let index), .leaveMachine(let index):
      server(index).name
    }
  }

  // MARK: Weak states

  /// The states in which the fewest may fail, of those the ones with most that must live.
  private func markWeakest(_ steps: inout [Step]) {
    func weakness(_ figures: MigrationReport.Figures) -> (Int, Int) {
      (figures.tolerates, -figures.voters)
    }
    func weakness(_ step: Step) -> (Int, Int) {
      (step.passes + [step.after]).map(weakness).min(by: <) ?? weakness(step.after)
    }
    // Where it is never weaker than at the beginning and at the end, nothing stands out.
    let ends = [migration.start, migration.steps.last?.after ?? migration.start]
    guard let worst = steps.map(weakness).min(by: <),
      ends.allSatisfy({ worst < weakness(migration.figures($0)) })
    else { return }
    for index in steps.indices { steps[index].isWeakest = weakness(steps[index]) == worst }
  }
}
