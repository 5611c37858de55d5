internal import ClusterAssembly
internal import ClusterFormats
internal import ClusterModel
internal import FaultTolerance
package import Syntax

/// Derives a plan request from a list of servers.
package enum ServerPlanRequest {
  /// The parts of a server list that a plan only reports.
  package struct Remarks: Sendable {
    let workers: [String]
    let guesses: [String]
    let unreadKeys: [String]
  }

  /// Returns the request and the file's problems, or `nil` if the file is not a server list.
  package static func read(
    _ file: SourceFile, named name: String, goals: ClusterPlanRequest.Goals
  ) -> (request: PlanRequest, problems: [InputProblem])? {
    guard let list = ServerList(file) else { return nil }
    var request = PlanRequest(name: list.part.name?.value ?? name)
    guard list.problems.isEmpty else { return (request, list.problems) }
    let cluster = Cluster(merging: [list.part], name: request.name) { _ in file }
    request.copyRequirements(of: cluster, goals: goals)
    request.servers = Remarks(
      workers: list.workers, guesses: list.part.stated.guesses.map(\.value),
      unreadKeys: list.unreadKeys)
    request.maxNewMachines = 0
    request.level = level(of: cluster, goals: request.survive)
    let problems = addZones(of: cluster, roles: list.roles, to: &request)
    copyLayout(of: list, cluster, to: &request)
    if request.survive.isEmpty, request.unavailability == nil, !goals.hasAvailability {
      let types = [FailureClass.machine.name] + (request.zones.count >= 3 ? [request.level] : [])
      request.assumed = types.map {
        .init(
          failures: [.init(className: $0, count: 1)], service: .controlPlane, span: cluster.anchor)
      }
      request.survive = request.assumed
    }
    return (request, problems)
  }

  /// Returns the widest failure-domain type that a goal names, or else the widest that has three domains.
  private static func level(of cluster: Cluster, goals: [Requirements.Survive]) -> String {
    let domains = cluster.nodes.flatMap(\.domains)
    let levels = cluster.levels.map { level in
      (name: level, count: Set(domains.filter { $0.level == level }.flatMap(\.names)).count)
    }.sorted { $0.count < $1.count }
    let named = goals.flatMap(\.failures).map(\.className)
    return
      (levels.first { named.contains($0.name) } ?? levels.first { $0.count >= 3 } ?? levels.last)?
      .name ?? "zone"
  }

  private static func addZones(
    of cluster: Cluster, roles: [String: [MachineEdit.List]], to request: inout PlanRequest
  ) -> [InputProblem] {
    let level = request.level
    let hasDomains = !cluster.levels.isEmpty
    for node in cluster.nodes {
      let own = node.domains.first { $0.level == level }?.names.first
      guard let zone = own ?? (hasDomains ? nil : PlanRequest.placeholderZone) else {
        return [InputProblem("this server has no \(level), but others do; add one", node.span)]
      }
      let index = request.zones.firstIndex { $0.name == zone } ?? request.zones.count
      if index == request.zones.count { request.zones.append(.init(name: zone)) }
      let role: PlanRequest.Machine.Role? =
        switch roles[node.name]?.first {
        case .nodes: .controlPlane
        case .members: .etcd
        case .balancers: .loadBalancer
        case nil: nil
        }
      request.zones[index].machines.append(
        .init(
          name: node.name, address: node.address?.value, role: role,
          otherDomains: node.domains.filter { $0.level != level }.map { [$0.level] + $0.names }))
    }
    return request.survive.compactMap { goal in
      goal.failures.first { !(cluster.levels + FailureClass.names).contains($0.className) }.map {
        InputProblem(
          "no server has a `\($0.className)`, which the requirement \"\(goal.failures.described)\" needs",
          nil)
      }
    }
  }

  private static func copyLayout(
    of list: ServerList, _ cluster: Cluster, to request: inout PlanRequest
  ) {
    let roles = request.zones.flatMap(\.machines).compactMap(\.role)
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
