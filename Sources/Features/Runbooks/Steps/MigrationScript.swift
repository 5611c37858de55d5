internal import ClusterModel
internal import Syntax

/// Converts a migration's moves into runbook steps.
extension MigrationContext {
  var steps: [Step] {
    let end = migration.steps.last?.after ?? migration.start
    var steps =
      provisioning + openingSteps + balancerSteps + configSteps
      + storedConfigSteps(storedSettings, migration.start)
      + addingDependencySteps(to: addingLateBalancerSteps(to: moves)) + closing(end)
    steps = addingKeepalivedChecks(to: steps)
    markHighestRisk(&steps)
    return steps
  }

  private var openingSteps: [Step] {
    let start = migration.start
    var steps = [snapshot(start), freeze(start)]
    guard tool == .etcdctl || tool == .kubeadm else { return steps }
    // Prepare every new machine before the first membership change.
    for step in migration.steps {
      if case .addLearner(let index) = step.move { steps.append(certificates(index, start)) }
    }
    return steps
  }

  private var moves: [Step] {
    guard tool == .etcdctl || tool == .kubeadm else { return operatorMoves }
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
        steps += [promotion] + restoreServer(beside: index, after)
      case .removeMember(let index): steps += removeMember(index, before, after)
      case .setServers(let index): steps += setServers(index, before, after)
      case .addServer(let index): steps += addServer(index, before, after)
      case .removeServer(let index): steps += removeServer(index, before, after)
      case .joinMachine(let index): steps += joinMachine(index, before, after)
      case .leaveMachine(let index): steps += leaveMachine(index, before, after)
      }
    }
    return steps + listsAfterJoins
  }

  /// The changes to `--etcd-servers` that kOps and Cluster API have no command for.
  var unsupportedWork: [String] {
    let names = migration.steps.compactMap { step -> String? in
      if case .setServers(let index) = step.move { server(index).name } else { nil }
    }
    let isDropped = tool == .kops || tool == .clusterAPI
    return isDropped && !names.isEmpty
      ? ["change --etcd-servers on \(Words.listed(names)) through \(tool.title)"] : []
  }

  /// If no old member stays, returns the commands that point etcdctl at the new voting members.
  private func newEndpoints(_ state: MigrationState) -> [String] {
    guard retained.isEmpty else { return [] }
    let urls = migration.liveVoters(state).filter {
      sides.problem.members[$0].after == .voter
    }.map { member($0).clientURL }
    let line = "export ETCDCTL_ENDPOINTS=\(ShellWord.quoted(urls.joined(separator: ",")))"
    if case .directAccess = etcdAccess { return [line] }
    let files = certificateFiles
    return [
      "# from here on, the local etcdctl and etcdutl connect to the new members",
      "unset -f etcdctl etcdutl", line,
      "export ETCDCTL_CACERT=\(ShellWord.quoted(files.ca)) "
        + "ETCDCTL_CERT=\(ShellWord.quoted(files.client)) "
        + "ETCDCTL_KEY=\(ShellWord.quoted(files.clientKey))  # replace: your certificate paths",
    ]
  }

  // MARK: Declarative tools

  /// The moves grouped into one step per command. Cluster API and kOps make consecutive moves of
  /// one kind together. kubespray changes one machine at a time, and updates `--etcd-servers` after
  /// the last join.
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
        found += kubesprayBackends(.addBackend, states)
        // Before any removal, point the API servers at the new members, and the workers at the new
        // control-plane nodes.
        let isLast = rest.first.map { Self.kind(of: $0.move) != .join } ?? true
        if tool == .kubespray, isLast, let last = run.last { found.append(listMembers(last.after)) }
      case .leave:
        found += kubesprayBackends(.removeBackend, states)
        found.append(leave(names, states))
      // `unsupportedWork` lists these.
      case .set: break
      }
    }
    return found
  }

  /// Returns the backend steps for the API servers that join or leave between `states`. kOps and
  /// Cluster API update their load balancers themselves.
  private func kubesprayBackends(
    _ action: MigrationReport.Action, _ states: [MigrationState]
  ) -> [Step] {
    guard tool == .kubespray, let first = states.first, let last = states.last else { return [] }
    return (first.servers ^ last.servers).bits.flatMap {
      backend(action, $0, action == .addBackend ? last : first)
    }
  }

  private enum Kind { case join, leave, set }

  private static func kind(of move: MigrationMove) -> Kind {
    switch move {
    case .addLearner, .promote, .addServer, .joinMachine: .join
    case .removeMember, .removeServer, .leaveMachine: .leave
    case .setServers: .set
    }
  }

  /// Returns how many moves one kubespray run makes: two if it adds and promotes a learner.
  private static func length(of steps: ArraySlice<Migration.Step>) -> Int {
    guard let first = steps.first, let second = steps.dropFirst().first,
      case .addLearner(let added) = first.move, case .promote(let promoted) = second.move
    else { return 1 }
    return added == promoted ? 2 : 1
  }

  private func name(of move: MigrationMove) -> String {
    switch move {
    case .addLearner(let index), .promote(let index), .removeMember(let index):
      member(index).machine
    case .setServers(let index), .addServer(let index), .removeServer(let index),
      .joinMachine(let index), .leaveMachine(let index):
      server(index).name
    }
  }

  // MARK: Riskiest states

  /// Marks the steps whose states tolerate the fewest failures, preferring those with more voters.
  private func markHighestRisk(_ steps: inout [Step]) {
    // Mark nothing unless some state is riskier than both the start and the end.
    let ends = [migration.start, migration.steps.last?.after ?? migration.start]
    guard let worst = steps.map(\.weakestState.strength).min(by: <),
      ends.allSatisfy({ worst < migration.figures($0).strength })
    else { return }
    for index in steps.indices {
      steps[index].isHighestRisk = steps[index].weakestState.strength == worst
    }
  }
}
