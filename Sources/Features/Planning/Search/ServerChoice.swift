internal import Algorithms
internal import ClusterModel
internal import Syntax

/// Chooses the servers for the numbers of machines that the search has put in each zone.
///
/// Counting settles the goals for one failure-domain type. The other types may cross it, as power feeds
/// cross racks, so this backtracks over the servers. Adding a server never reduces a loss, which makes it
/// safe to abandon a partial choice that already loses too much.
struct ServerChoice {
  private typealias Machine = PlanRequest.Machine
  private typealias Kind = (
    count: any WritableKeyPath<ZoneLoad, Int> & Sendable, role: Machine.Role
  )
  private typealias Pick = (zone: Int, machine: Machine, kind: Kind)

  /// The kinds of machine, in the order in which `PlannedCluster` names them.
  private static let kinds: [Kind] = [
    (\.stacked, .controlPlane), (\.nodesWithoutEtcd, .controlPlane), (\.dedicatedMembers, .etcd),
    (\.balancers, .loadBalancer),
  ]
  /// The number of search steps that trying one server counts as.
  private static let stepsPerServer = 20

  private let request: PlanRequest
  private let groups: [Int]
  private let test: SurvivalTest
  /// The goals that counting does not settle.
  private let goals: [Requirements.Survive]
  private let budget: SearchBudget
  /// The machines to choose, each with the zone that the search gave it. Any zone of its group will do.
  private var slots: [(source: Int, kind: Kind)] = []
  private var whole = ZoneLoad()
  private var picks: [Pick] = []

  /// Returns `nil` unless the plan may use only the servers of a list.
  init?(_ request: PlanRequest, groups: [Int], budget: SearchBudget) {
    guard let levels = request.servers?.levels, request.maxNewMachines == 0 else { return nil }
    self.request = request
    self.groups = groups
    self.budget = budget
    test = SurvivalTest(endpoints: request.endpoints, kept: request.kept, uncountedLevels: levels)
    goals = request.crossingGoals
  }

  /// Returns a placement with these loads that meets every goal, if there is one within the budget.
  mutating func placement(for loads: [ZoneLoad]) -> Placement? {
    slots = loads.indices.flatMap { zone in
      Self.kinds.flatMap { Array(repeating: (zone, $0), count: loads[zone][keyPath: $0.count]) }
    }
    whole = slots.reduce(into: ZoneLoad()) { $0[keyPath: $1.kind.count] += 1 }
    picks = []
    guard choose(besides: []) else { return nil }
    var placement = Placement(zones: loads.map { _ in ZoneLoad() }, servers: loads.map { _ in [] })
    for pick in picks {
      placement.zones[pick.zone][keyPath: pick.kind.count] += 1
      placement.servers?[pick.zone].append(pick.machine.name)
    }
    return placement
  }

  /// Fills the remaining slots. The `rejected` servers have already failed in an equal slot.
  private mutating func choose(besides rejected: Set<String>) -> Bool {
    guard picks.count < slots.count else { return true }
    let slot = slots[picks.count]
    let isRepeated =
      slots.dropFirst(picks.count + 1).first.map {
        $0.source == slot.source && $0.kind.count == slot.kind.count
      } == true
    var rejected = rejected
    var tried: Set<[[String]]> = []
    for pick in candidates where !rejected.contains(pick.machine.name) {
      defer { rejected.insert(pick.machine.name) }
      guard tried.insert(test.uncountedLevels.map(pick.machine.names)).inserted else { continue }
      guard budget.take(Self.stepsPerServer, considered: 0, best: nil) else { return false }
      picks.append(pick)
      if goals.allSatisfy({ survives($0, losing: $0.failures.summed[...], lost: []) }),
        choose(besides: isRepeated ? rejected : [])
      {
        return true
      }
      picks.removeLast()
    }
    return false
  }

  /// The servers for the next slot. Those that are large enough come first, then those that share the
  /// least with the others, then those that give etcd the SSDs, then those whose names suggest the role,
  /// and then the smallest, which leaves the large ones for workloads.
  private var candidates: [Pick] {
    let (source, kind) = slots[picks.count]
    let isSameZone = !picks.isEmpty && slots[picks.count - 1].source == source
    let zones = groups.indices.filter { zone in
      isSameZone
        ? zone == picks.last?.zone
        : groups[zone] == groups[source] && !picks.contains { $0.zone == zone }
    }
    let peers = picks.filter { $0.kind.role == kind.role }.flatMap(\.machine.domains)
    let open = slots[picks.count...].count { $0.source == source && $0.kind.role == kind.role }
    let all = zones.flatMap { zone -> [Pick] in
      let unused = request.zones[zone].machines.filter { machine in
        !picks.contains { $0.machine.name == machine.name }
      }
      let assigned = unused.filter { $0.role == kind.role }
      // A stated role is kept, so those servers must get the last slots at the latest.
      return (assigned + (assigned.count < open ? unused.filter { $0.role == nil } : [])).map {
        (zone, $0, kind)
      }
    }

    let runsEtcd = kind.count == \.stacked || kind.count == \.dedicatedMembers
    let ranks = all.map { _, machine, _ -> [Int] in
      let isUndersized = request.servers?.undersized[machine.name] != nil
      let sharedDomains = peers.count { machine.names(at: $0.level) == $0.names }
      let nameRank = machine.suggestedRoles.map { $0.contains(kind.role) ? 0 : 2 } ?? 1
      let size = isUndersized ? [] : request.servers?.sizes[machine.name] ?? []
      let diskRank = request.servers?.withHardDisks.contains(machine.name) == runsEtcd ? 1 : 0
      return [machine.role == nil ? 1 : 0, isUndersized ? 1 : 0, sharedDomains, diskRank, nameRank]
        + size
    }
    return all.indices.sorted { ranks[$0].lexicographicallyPrecedes(ranks[$1]) }.map { all[$0] }
  }

  /// Returns whether enough machines would be left after the worst of these failures, if no later
  /// choice were lost too. `lost` has the indices of the picks that are already down.
  private func survives(
    _ goal: Requirements.Survive, losing failures: ArraySlice<Requirements.Failures>, lost: Set<Int>
  ) -> Bool {
    guard let failure = failures.first else {
      let left = lost.reduce(into: whole) { $0[keyPath: picks[$1].kind.count] -= 1 }
      return test.survives(goal, [left], of: whole)
    }
    guard test.uncountedLevels.contains(failure.className), failure.count > 0 else {
      return survives(goal, losing: failures.dropFirst(), lost: lost)
    }
    let names = picks.map { $0.machine.names(at: failure.className) }
    let used = names.flatMap(\.self).uniqued
    // A server without a domain of this type may be in any, so it is always lost.
    return used.combinations(ofCount: min(failure.count, used.count)).allSatisfy { down in
      survives(
        goal, losing: failures.dropFirst(),
        lost: lost.union(names.indices.filter { names[$0].allSatisfy(down.contains) }))
    }
  }
}

extension PlanRequest {
  /// The failure-domain types of a server list besides the one that the search counts by.
  var crossingLevels: [String] { servers?.levels.filter { $0 != level } ?? [] }

  /// The goals that include the loss of a domain of a crossing type.
  var crossingGoals: [Requirements.Survive] {
    survive.filter { $0.failures.contains { crossingLevels.contains($0.className) } }
  }

  /// The goals as counting can test them. Losing a domain of a crossing type loses at least one machine,
  /// unless a server is in several.
  var countableGoals: [Requirements.Survive] {
    let machines = zones.flatMap(\.machines)
    let single = crossingLevels.filter { level in
      machines.allSatisfy { $0.names(at: level).count < 2 }
    }
    return survive.map { goal in
      let failures = goal.failures.map {
        single.contains($0.className)
          ? .init(className: FailureClass.machine.name, count: $0.count) : $0
      }
      return .init(failures: failures, service: goal.service, span: goal.span)
    }
  }

  /// Returns whether a type has too few domains for a quorum to survive a goal, whichever servers are chosen.
  func lacksDomains(for goal: Requirements.Survive) -> Bool {
    goal.failures.summed.contains { failure in
      guard servers?.levels.contains(failure.className) == true else { return false }
      let names = zones.flatMap(\.machines).map { $0.names(at: failure.className) }
      return names.allSatisfy { $0.count < 2 } && Set(names.joined()).count <= 2 * failure.count
    }
  }
}
