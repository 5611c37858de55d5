internal import ClusterModel
internal import Syntax

/// Searches sets of changes in order of size. Candidates that pass a quick counting test are fully
/// assessed, best first, until one meets every goal.
struct ImprovementSearch: Sendable {
  /// The most changes to consider. Anything larger is a redesign, for which there is `plan`.
  private static let maxChanges = 12
  /// The most candidates to assess for the best option.
  private static let maxAssessmentsForBest = 150
  /// The most candidates to assess for the alternative.
  private static let maxAssessmentsForAlternative = 24

  let layout: MachineLayout
  let goals: ImprovementGoals
  private(set) var isComplete = true
  /// The rules whose errors ruled out the first candidate that met the goals.
  private(set) var blockingRules: [String] = []
  let verifier: ChangeVerifier
  private let test: SpreadTest
  private let settings: [TopologyChange]

  init(_ layout: MachineLayout, _ goals: ImprovementGoals, _ verifier: ChangeVerifier) {
    self.verifier = verifier
    self.layout = layout
    self.goals = goals
    test = SpreadTest(goals, layout)
    settings = Self.settings(of: layout)
  }

  /// Whether the failure domains that may be lost always contain at least half of the voting
  /// members.
  var hasTooFewDomains: Bool {
    // A cluster without failure domains has one unnamed placeholder.
    let placeholder = [""]
    let count = layout.places.count { $0 != placeholder }
    return count > 0 && test.maxDomainsLost > 0 && count <= 2 * test.maxDomainsLost
  }

  /// Returns the changes to settings that a candidate may have, besides its corrections.
  private static func settings(of layout: MachineLayout) -> [TopologyChange] {
    let cluster = layout.cluster
    var settings: [TopologyChange] = []
    let unplacedMembers = cluster.etcd.members.filter(\.hasUnknownMachine).map(\.name)
    if !unplacedMembers.isEmpty { settings.append(.assumeDedicatedMachines(unplacedMembers)) }
    let servers = cluster.apiServers
    let isListShort = cluster.balancers.contains { balancer in
      if case .stated(let backends, _) = balancer.backends {
        !Set(servers.indices).isSubset(of: backends.compactMap(\.apiServer))
      } else {
        false
      }
    }
    if isListShort { settings.append(.completeBackends) }
    if !cluster.holdersOutsideVIPNetwork.isEmpty { settings.append(.announceByBGP) }
    let shut = cluster.balancers.filter { balancer in
      !Set(balancer.listedBackends.compactMap(\.apiServer))
        .isSubset(of: cluster.apiServers(behind: balancer))
        || balancer.routesToAPIServer(evenDisabled: true)
          && cluster.apiServers(behind: balancer).isEmpty
    }
    if !shut.isEmpty {
      let isWhole = shut.allSatisfy { cluster.apiServers(behind: $0).isEmpty }
      settings.append(.fixBalancers(shut.map(\.name), isShut: isWhole))
    }
    if cluster.soleVIPHolder != nil { settings.append(.holdVIPOnEveryNode) }
    if (cluster.schedulers + cluster.controllerManagers).contains(where: {
      $0.remoteAPIServer != nil
    }
    ) {
      settings.append(.useLocalAPIServers)
    }
    let hasLocalList = servers.contains { $0.servers.members.count < cluster.etcd.members.count }
    if hasLocalList, layout.faultyLists.isEmpty { settings.append(.listMembers) }
    if cluster.balancers.contains(where: { cluster.leaseLoop(of: $0) != nil }) {
      settings.append(.leaseLocally)
    }
    if cluster.endpointNode != nil || cluster.stated.hasKubeletsOnOneMachine
      || !cluster.endpointBalancers.isEmpty || cluster.isKubeadmWithoutEndpoint
    {
      settings.append(.shareEndpoint)
    }
    return settings
  }

  // MARK: The search

  /// The bounds of one search, and the candidates that it skips.
  private struct Scope {
    var maxChanges = ImprovementSearch.maxChanges
    let maxAssessments: Int
    var mayAddDomains = true
    /// Whether to reject an option that also works without one of its changes.
    var rejectsNeedlessChanges = false
    /// Set if the endpoint is the address of a single load balancer, which a candidate must change.
    var endpointMachines: EndpointMachines?
    /// The combination of changes that was already offered, as `kinds` returns it.
    var excludedKinds: [String]?
  }

  /// Returns the option that meets the goals with the least work. It does not search for options with
  /// more than `limit` changes.
  mutating func bestOption(atMost limit: Int?) -> Improvement.Option? {
    // Using the machines that already exist is the least work.
    if let option = promotingLearners() ?? completingExistingNodes() { return option }

    let scope = Scope(
      maxAssessments: Self.maxAssessmentsForBest, endpointMachines: endpointMachines)
    let best = search(scope, atMost: limit)
    return best.flatMap { addingFewerMachines(than: $0, in: scope) } ?? best
  }

  /// Returns an option that first gives every control-plane node an etcd member, if it then needs fewer new machines.
  private mutating func addingFewerMachines(than best: Improvement.Option, in scope: Scope)
    -> Improvement.Option?
  {
    let completion = [TopologyChange.addStackedMembers(layout.nodesWithoutEtcdMember)]
    guard best.newMachineCount > 1, !layout.nodesWithoutEtcdMember.isEmpty, layout.gone.isEmpty,
      let completed = TopologyEditor.result(of: completion, layout)
    else { return nil }

    var rest = ImprovementSearch(
      MachineLayout(completed, level: layout.level, usedNames: layout.usedNames), goals, verifier)
    var scope = scope
    scope.endpointMachines = rest.endpointMachines
    guard let option = rest.search(scope, atMost: best.count),
      option.newMachineCount < best.newMachineCount
    else { return nil }
    return verifiedOption(completion + option.changes)
  }

  /// Returns an option without new failure domains if `best` needs some. Otherwise returns one with
  /// other kinds of changes, and at most one change more.
  mutating func alternative(to best: Improvement.Option) -> Improvement.Option? {
    var scope = Scope(
      maxAssessments: Self.maxAssessmentsForAlternative, rejectsNeedlessChanges: true)
    if best.addsDomains {
      if hasTooFewDomains { return nil }
      scope.mayAddDomains = false
    } else {
      let chosen = best.changes.filter { !isCorrection($0) }
      scope.maxChanges = chosen.count(where: \.requiresWork) + 1
      scope.excludedKinds = Self.kinds(chosen)
    }
    return search(scope, atMost: nil)
  }

  /// Returns the option without guessed failure domains, if no goal is about those. Machines of a kind that
  /// grows or moves keep theirs, because a count cannot place only some machines.
  mutating func withoutNeedlessPlacements(_ option: Improvement.Option) -> Improvement.Option {
    let placedKinds = option.changes.filter { $0.requiresWork && $0.target != nil }.map(
      \.machine?.kind)
    let needed = option.changes.filter {
      $0.action != "place" || placedKinds.contains($0.machine?.kind)
    }
    guard goals.unmetLevels.isEmpty, needed.count < option.changes.count else { return option }
    return verifiedOption(needed) ?? option
  }

  private mutating func promotingLearners() -> Improvement.Option? {
    let learners = layout.cluster.etcd.members.filter { $0.isLearner && $0.canVote }.map(\.name)
    return learners.isEmpty ? nil : verifiedOption([.promote(learners)])
  }

  /// Removes the etcd members that are gone. Then adds as few members as possible to control-plane nodes
  /// that have none, or else the control plane to as few workers as possible that have one.
  private mutating func completingExistingNodes() -> Improvement.Option? {
    let nodes = layout.nodesWithoutEtcdMember
    let workers = layout.workersWithEtcdMember
    let candidates: [[TopologyChange]] =
      nodes.indices.map { [.addStackedMembers(Array(nodes[...$0]))] }
      + workers.indices.map { workers[...$0].map(TopologyChange.addControlPlane) }

    for additions in candidates {
      guard let option = verifiedOption(missingMemberRemovals + additions) else { continue }
      // The corrections alone may be enough.
      return verifiedOption([]) ?? option
    }
    return nil
  }

  /// Returns the first candidate that meets the goals, trying those with the fewest changes first.
  /// Clears `isComplete` if a budget runs out.
  private mutating func search(_ scope: Scope, atMost limit: Int?) -> Improvement.Option? {
    var spreadSearch = SpreadSearch(layout, test, mayAddDomains: scope.mayAddDomains)
    defer { isComplete = isComplete && spreadSearch.isComplete }

    let maxChanges = max(0, min(scope.maxChanges, limit ?? .max))
    var assessedCount = 0
    for changeCount in 0...maxChanges {
      // Those with more changes to settings come first, because they are less work.
      for settingCount in (0...changeCount).reversed() {
        for draft in drafts(
          changeCount: changeCount, settingCount: settingCount, using: &spreadSearch)
        {
          guard assessedCount < scope.maxAssessments else {
            isComplete = false
            return nil
          }
          guard let changes = changes(of: draft, in: scope) else { continue }

          assessedCount += 1
          if let option = assess(changes, in: scope) { return option }
        }
      }
      if !spreadSearch.isComplete { break }
    }
    return nil
  }

  /// Returns the changes of a candidate, or `nil` if the scope skips it.
  private func changes(of draft: Draft, in scope: Scope) -> [TopologyChange]? {
    if let machines = scope.endpointMachines, keepsEndpoint(draft, on: machines) { return nil }

    let changes = draft.changes(to: layout)
    if let excluded = scope.excludedKinds, Self.kinds(changes) == excluded { return nil }
    return changes
  }

  /// Returns the option to offer, or `nil` if the changes miss a goal or the scope rejects them.
  private mutating func assess(_ changes: [TopologyChange], in scope: Scope) -> Improvement.Option?
  {
    guard let option = verifiedOption(changes) else { return nil }
    if scope.rejectsNeedlessChanges, !isMinimal(option) { return nil }
    return removingLeastUsedMachines(in: option)
  }

  /// A candidate: changes to settings, and a distribution of the machines over failure domains.
  private struct Draft {
    let settings: [TopologyChange]
    let spread: Spread

    /// Returns the changes in the order to apply them: member removals, machines, other settings.
    func changes(to layout: MachineLayout) -> [TopologyChange] {
      func isRemoval(_ change: TopologyChange) -> Bool {
        if case .forget = change { true } else { false }
      }
      return settings.filter(isRemoval) + ChangeList(layout, spread).changes
        + settings.filter { !isRemoval($0) }
    }
  }

  /// The machines of the same type as the load balancer whose own address is the endpoint.
  private struct EndpointMachines {
    let typeIndex: Int
    let count: Int
  }

  /// `nil` unless the endpoint is one load balancer's own address, and a goal is to survive its loss.
  private var endpointMachines: EndpointMachines? {
    guard let balancer = layout.cluster.endpointBalancers.first,
      let machine = layout.machines.first(where: { $0.balancers.contains(balancer) }),
      test.losesBalancer(on: machine)
    else { return nil }
    guard let typeIndex = layout.types.firstIndex(of: machine.type) else { return nil }
    return EndpointMachines(
      typeIndex: typeIndex, count: layout.machines.count { $0.type == machine.type })
  }

  /// Returns whether a candidate leaves the endpoint on one machine. That machine stays a single point of
  /// failure, so the candidate is not worth assessing.
  private func keepsEndpoint(_ draft: Draft, on machines: EndpointMachines) -> Bool {
    if draft.settings.contains(.shareEndpoint) { return false }

    let countsByDomain = draft.spread.loads[machines.typeIndex]
    let removesMachine = countsByDomain.reduce(0, +) < machines.count
    return !removesMachine
  }

  /// Returns the candidates that pass the counting test, best first.
  ///
  /// Each has `changeCount` changes. Of these, `settingCount` edit a setting or remove a missing member
  /// from etcd, and the rest add, move or remove machines.
  private func drafts(changeCount: Int, settingCount: Int, using spreadSearch: inout SpreadSearch)
    -> [Draft]
  {
    let machineChangeCount = changeCount - settingCount
    let removals = missingMemberRemovals
    var drafts: [Draft] = []

    // Each bit mask selects a subset of `settings`. Removals make up the rest of `settingCount`.
    for mask in 0..<(1 << settings.count) {
      let removalCount = settingCount - mask.nonzeroBitCount
      guard (0...removals.count).contains(removalCount) else { continue }

      // Machines can change only after all missing members are removed, because etcd rejects a new
      // member while a voting member is unreachable.
      let stillMissingCount = removals.count - removalCount
      if stillMissingCount > 0, machineChangeCount > 0 { continue }

      let selected = settings.indices.filter { (mask >> $0) & 1 == 1 }.map { settings[$0] }
      let settingChanges = selected + Array(removals.prefix(removalCount))
      drafts += spreadSearch.spreads(changes: machineChangeCount, gone: stillMissingCount)
        .map { Draft(settings: settingChanges, spread: $0) }
    }

    // Without settings there is only one subset, whose spreads are already sorted.
    guard settingCount > 0 else { return drafts }
    return drafts.sorted { $0.spread.rank.lexicographicallyPrecedes($1.spread.rank) }
  }

  /// One `etcdctl member remove` for each member that is missing but still counts toward quorum size.
  private var missingMemberRemovals: [TopologyChange] {
    layout.gone.map { .forget(member: layout.cluster.etcd.members[$0].name) }
  }

  /// Returns the actions and machine kinds of the changes, without names.
  private static func kinds(_ changes: [TopologyChange]) -> [String] {
    changes.filter(\.requiresWork).map { $0.action + ($0.machine?.kind.rawValue ?? "") }.sorted()
  }

  // MARK: Evaluation

  /// Returns the changes and their corrections as an option, if the resulting cluster meets the goals and
  /// has no new errors. Otherwise records the first rules that block a candidate, to explain an empty result.
  private mutating func verifiedOption(_ chosen: [TopologyChange]) -> Improvement.Option? {
    let changes = addingCorrections(to: chosen)
    guard let cluster = TopologyEditor.result(of: changes, layout) else { return nil }
    let result = verifier.evaluate(cluster) { $0.keeps(goals) }
    if case .causesErrors(let rules) = result, blockingRules.isEmpty { blockingRules = rules }
    guard result == .verified else { return nil }
    return Improvement.Option(changes: changes, cluster: cluster)
  }

  /// Returns the changes with the fixes to settings that their result needs. Those are never a choice.
  private func addingCorrections(to chosen: [TopologyChange]) -> [TopologyChange] {
    var changes = chosen.filter { !isCorrection($0) }
    if leavesFaultyList(changes) { changes.append(.listMembers) }

    let refused = layout.cluster.startupFailurePhrase
    return refused.isEmpty ? changes : changes + [.start(refused)]
  }

  /// Returns whether a faulty list stays so. Removing the one unlisted member completes it, for example.
  private func leavesFaultyList(_ changes: [TopologyChange]) -> Bool {
    if layout.faultyLists.isEmpty { return false }
    guard let result = TopologyEditor.result(of: changes, layout) else { return true }
    return result.apiServers.contains {
      $0.hasList(among: layout.faultyLists) && !$0.servers.isExact(for: result.etcd.members)
    }
  }

  private func isCorrection(_ change: TopologyChange) -> Bool {
    if case .start = change { true } else { change == .listMembers && !layout.faultyLists.isEmpty }
  }

  /// Returns the option with each removal applied to a machine that fewer API servers use, if that also
  /// meets the goals.
  private mutating func removingLeastUsedMachines(in found: Improvement.Option)
    -> Improvement.Option
  {
    var best = found
    for case (let index, .remove(let machine, _)) in found.changes.enumerated() {
      for removal in layout.removals(ofMachinesUsedLessThan: machine) {
        let isAlreadyChanged = best.changes.contains { $0.machine == removal.machine }
        if isAlreadyChanged { continue }

        var changes = best.changes
        changes[index] = removal
        guard let improved = verifiedOption(changes) else { continue }
        best = improved
        break
      }
    }
    return best
  }

  /// Returns whether every change in the option is necessary.
  private mutating func isMinimal(_ option: Improvement.Option) -> Bool {
    let chosen = option.changes.filter { !isCorrection($0) }
    return chosen.indices.filter { chosen[$0].requiresWork }.allSatisfy { index in
      var fewer = chosen
      fewer.remove(at: index)
      return verifiedOption(fewer) == nil
    }
  }
}

extension Cluster {
  /// The components that reject their config, as in `kube-scheduler on m1 and m2`; empty if all
  /// start.
  fileprivate var startupFailurePhrase: String {
    let balancers = balancers.filter { $0.kubeVIP?.isRefused == true }.map {
      (LoadBalancer.Kind.kubeVIP.rawValue, Optional($0.name))
    }
    let programs = Dictionary(
      grouping: refused.map { ($0.component.program, $0.machine) } + balancers, by: \.0)
    return Words.listed(
      programs.sorted { $0.key < $1.key }.map { program, found in
        let machines = Set(found.compactMap(\.1)).sorted(by: Element.precedes)
        let isNamed = !machines.isEmpty && machines.count < 4
        return program + (isNamed ? " on \(Words.listed(machines))" : "")
      })
  }
}
