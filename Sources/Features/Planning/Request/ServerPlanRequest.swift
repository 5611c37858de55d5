package import CheckPipeline
package import ClusterModel
internal import FormatSupport
internal import SpecFormats
package import Syntax

/// Derives a plan request from a list of servers.
package enum ServerPlanRequest {
  /// The facts of a server list besides its usable machines.
  package struct Servers: Sendable {
    /// The failure-domain types, widest first.
    let levels: [String]
    let workers: [String]
    let guesses: [String]
    let unreadKeys: [String]
    /// The size of each server that is too small for kubeadm, by name.
    let undersized: [String: String]
    /// The CPUs and the memory of each server, by name.
    let sizes: [String: [Int]]
    let withHardDisks: Set<String>
    var excluded: [(name: String, reason: String)]
    /// The machines of the existing cluster, which stay unless the goal needs them to move.
    var running: [String] = []
    /// The types whose loss the plan does not survive, because no choice of servers was found that does.
    var uncoveredLevels: [String] = []
  }

  /// Returns the request, or the list's problems. `origin` is the cluster that the plan changes.
  package static func request(
    for reading: ServerListReading, goals: ClusterPlanRequest.Goals = .init(),
    from origin: Cluster? = nil
  )
    -> (request: PlanRequest, problems: [InputProblem])
  {
    let list = reading.list
    var request = PlanRequest(name: origin?.name ?? reading.cluster?.name ?? "")
    guard let cluster = reading.cluster else { return (request, list.problems) }
    request.copyRequirements(of: cluster, goals: goals)
    var machines = cluster.nodes.map { node in
      PlanRequest.Machine(
        name: node.name, address: node.address?.value, role: list.roles[node.name]?.first.map(role),
        domains: node.domains,
        suggestedRoles: ServerList.roles(suggestedBy: node.name)?.map(role))
    }
    let counts = Dictionary(grouping: cluster.nodes.flatMap(\.domains), by: \.level).mapValues {
      Set($0.flatMap(\.names)).count
    }
    request.servers = Servers(
      levels: cluster.levelsWidestFirst,
      workers: list.workers,
      guesses: cluster.stated.guesses.map(\.value.text), unreadKeys: list.unreadKeys,
      undersized: list.undersized, sizes: list.sizes, withHardDisks: list.withHardDisks,
      excluded: list.excluded)
    request.maxNewMachines = 0
    copyLayout(of: list, cluster, roles: machines.compactMap(\.role), to: &request)
    var problems = origin.map { request.grow($0, with: &machines, of: list, goals: goals) } ?? []
    if let vip = goals.virtualAddress { request.setVirtualAddress(vip) }
    let validation = ServerValidation(list: list, cluster: cluster, request: request)
    let outside = validation.serversOutsideVIPNetwork
    let spare = machines.filter { $0.role == nil && outside.contains($0.name) }.map(\.name)
    machines.removeAll { spare.contains($0.name) }
    request.servers?.excluded += spare.map { ($0, "outside the VIP's network") }
    request.level = mainLevel(of: machines, counts: counts, request)
    // A server whose place is unknown may share it with any other.
    let unplaced = machines.filter { $0.role == nil && $0.names(at: request.level).isEmpty }
    if cluster.levels.contains(request.level),
      machines.count - unplaced.count >= ServerValidation.minServers
    {
      machines.removeAll(where: Set(unplaced).contains)
      let reason = "\(DomainType(request.level).noun) unknown"
      request.servers?.excluded += unplaced.map { ($0.name, reason) }
    }
    problems += validation.problems + addZones(of: machines, in: cluster, to: &request)
    if !list.withHardDisks.isEmpty {
      // Among equally good placements, the search keeps the one that fills the first zones.
      func fastServers(in zone: PlanRequest.Zone) -> Int {
        zone.machines.count { !list.withHardDisks.contains($0.name) }
      }
      request.zones.sort { fastServers(in: $0) > fastServers(in: $1) }
    }
    if request.survive.isEmpty, !request.canComputeAvailability(with: goals) {
      request.assumed = [request.goal(losingOne: FailureClass.machine.name)]
      request.survive = request.assumed
    }
    return (request, problems)
  }

  private static func role(_ list: MachineEdit.List) -> PlanRequest.Machine.Role {
    switch list {
    case .nodes: .controlPlane
    case .members: .etcd
    case .balancers: .loadBalancer
    }
  }

  /// Returns the failure-domain type by which the search counts machines: the one that the goals lose most
  /// of, or else the coarsest that has three domains. Each machine must be in exactly one domain of it.
  private static func mainLevel(
    of machines: [PlanRequest.Machine], counts: [String: Int], _ request: PlanRequest
  ) -> String {
    let single = counts.sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map(\.key).filter {
      level in
      machines.allSatisfy { $0.names(at: level).count < 2 }
    }
    let complete = single.filter { level in machines.allSatisfy { !$0.names(at: level).isEmpty } }
    let named = complete.flatMap { level in
      request.survive.flatMap(\.failures).filter { $0.className == level }
    }
    return named.max { $0.count < $1.count }?.className ?? complete.first { counts[$0] ?? 0 >= 3 }
      ?? complete.last ?? single.last ?? "zone"
  }

  private static func addZones(
    of machines: [PlanRequest.Machine], in cluster: Cluster, to request: inout PlanRequest
  ) -> [InputProblem] {
    let level = request.level
    for machine in machines {
      guard
        let zone = cluster.levels.contains(level)
          ? machine.names(at: level).first : PlanRequest.placeholderZone
      else {
        let span = cluster.nodes.first { $0.name == machine.name }?.span
        let step = span == nil ? "add it to the list with its \(DomainType(level).noun)" : "add one"
        return [
          InputProblem(
            "server \(machine.name) has no \(DomainType(level).noun), but others do; \(step)", span)
        ]
      }
      let index = request.zones.firstIndex { $0.name == zone } ?? request.zones.count
      if index == request.zones.count { request.zones.append(.init(name: zone)) }
      request.zones[index].machines.append(machine)
    }
    return request.survive.compactMap { goal in
      goal.failures.first { !(cluster.levels + FailureClass.names).contains($0.className) }.map {
        let known =
          cluster.levels.isEmpty
          ? "" : "; the list has \(Words.listed(cluster.levels.map { "`\($0)`" }))"
        return InputProblem(
          "no server has a `\($0.className)`, which the requirement \"\(goal.failures.described)\" needs\(known)",
          nil)
      }
    }
  }

  private static func copyLayout(
    of list: ServerList, _ cluster: Cluster, roles: [PlanRequest.Machine.Role],
    to request: inout PlanRequest
  ) {
    let hasWitness = list.topology == .stacked && roles.contains(.etcd)
    if let topology = list.topology, !hasWitness {
      request.layout = topology == .external ? .external : .stacked
    }
    request.endpoints = list.part.endpointPolicy?.value ?? request.endpoints
    request.minControlPlaneNodes = list.counts[.nodes] ?? 1
    request.minMembers = list.counts[.members] ?? 1
    request.maxMembers =
      max(request.maxMembers, request.minMembers, request.minControlPlaneNodes, roles.count) | 1
    request.maxNodes = max(request.maxNodes, 2 * request.maxMembers)
    let balancers = max(list.counts[.balancers] ?? 0, roles.count { $0 == .loadBalancer })
    request.balancers = .init(
      atLeast: balancers, atMost: list.counts[.balancers] ?? max(3, balancers))
    request.kept.managed = cluster.balancers.filter { !$0.kind.isSelfHosted }
    let isProxyOnNode = list.roles.values.contains { $0.dropFirst().contains(.balancers) }
    request.balancerKind =
      cluster.balancers.map(\.kind).first { $0.isSelfHosted && $0 != .other }
      ?? (isProxyOnNode ? .haproxy : nil)
  }
}

extension PlanRequest.Machine {
  /// Returns its failure domains of one type. With several, it is lost only if all of them are.
  func names(at level: String) -> [String] { domains.first { $0.level == level }?.names ?? [] }
}

extension PlanRequest {
  /// Gives a request without a goal the default ones: to survive the loss of a machine, and of a failure domain if
  /// there are enough. A limit of fewer than three machines rules out both.
  package mutating func assumeGoalsIfNone() {
    guard survive.isEmpty, !canComputeAvailability(), min(maxMembers, maxNodes) >= 3 else { return }
    assumed = ([FailureClass.machine.name] + (zones.count >= 3 ? [level] : [])).map(
      goal(losingOne:))
    survive = assumed
  }

  /// Returns whether an availability is required, and there are failure rates to compute it from. Only then
  /// can it replace the default goals. `goals` has the flags that are not yet part of the request.
  func canComputeAvailability(with goals: ClusterPlanRequest.Goals = .init()) -> Bool {
    (unavailability != nil || goals.hasAvailability)
      && (failureRates != nil || goals.hasFailureRates)
  }

  /// Returns the goal of surviving one failure of a type.
  func goal(losingOne type: String) -> Requirements.Survive {
    .init(
      failures: [.init(className: type, count: 1)], service: .controlPlane,
      span: Span(FileID(0), 0, 0))
  }
}
