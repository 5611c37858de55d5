package import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Derives a plan request from an existing cluster: the same zones, topology and requirements.
package enum ClusterPlanRequest {
  /// The options that change which goals a request has.
  package struct Goals {
    /// Replaces the failures that the cluster is required to survive, unless it is empty.
    package var survive: [Requirements.Survive] = []
    /// Whether an availability is required on the command line.
    package var hasAvailability = false
    /// Whether the command line gives failure rates.
    package var hasFailureRates = false
    /// Whether the plan should change as little as possible. It then has the goals of `improve`.
    package var isFewestChanges = false
    /// Whether the cluster is to be emitted as it is, so that no goal or zone is added.
    package var isAsWritten = false
    /// The VIP from the command line.
    package var virtualAddress: String?

    package init() {}
  }

  /// Returns the request. A cluster without requirements gets the default goals and does not shrink.
  package static func request(for cluster: Cluster, goals: Goals = Goals()) -> PlanRequest {
    var request = PlanRequest(name: cluster.name)
    request.copyRequirements(of: cluster, goals: goals)
    let assessment = Assessment(cluster)
    let asked = request.survive.flatMap(\.failures).map(\.className)
    request.level =
      asked.first(where: cluster.levels.contains) ?? assessment.levelsWithSinglePointOfFailure.first
      ?? cluster.mainLevel
      ?? "zone"
    request.zones = zones(of: cluster, request.level).map { PlanRequest.Zone(name: $0) }
    if goals.isAsWritten, request.hasDomains {
      request.zones.insert(.init(name: PlanRequest.unknownZone), at: 0)
    }
    copyNames(of: &request, cluster)
    request.zones.removeAll { $0.name == PlanRequest.unknownZone && $0.machines.isEmpty }
    request.present = present(in: cluster, request)
    copyLayout(of: &request, cluster)
    let whole = Placement(zones: Array(request.present.values))
    if goals.isFewestChanges { request.existingEvenMemberCount = whole.members }
    let plansForAvailability = request.canComputeAvailability(with: goals)
    let hasGoalFlag = !goals.survive.isEmpty || (goals.hasAvailability && plansForAvailability)
    guard !hasGoalFlag, !goals.isAsWritten else { return request }

    if request.survive.isEmpty, !plansForAvailability {
      assumeGoals(for: &request, assessment)
      if !goals.isFewestChanges { forbidShrinking(&request, below: whole) }
    } else if goals.isFewestChanges, assessment.toleranceGoals?.isRequirement == false {
      assumeGoals(for: &request, assessment)
    }
    return request
  }

  /// Adds the default goals, and the failure domains that they need.
  private static func assumeGoals(for request: inout PlanRequest, _ assessment: Assessment) {
    let stated = request.survive
    request.assumed = assessment.defaultGoals(at: request.level).filter { goal in
      !stated.contains { $0.failures == goal.failures && $0.service == goal.service }
    }
    request.survive += request.assumed
    guard assessment.cluster.levels.contains(request.level), request.zones.count < 3 else { return }
    let names = request.zones.map(\.name)
    request.zones += names.nextDomainNames(3 - names.count, level: request.level).map {
      PlanRequest.Zone(name: $0)
    }
  }

  private static func forbidShrinking(_ request: inout PlanRequest, below whole: Placement) {
    request.minMembers = max(1, whole.members)
    request.maxMembers = max(request.maxMembers, whole.members | 1)
    request.minControlPlaneNodes = max(1, whole.controlPlane)
    request.maxNodes = max(request.maxNodes, 2 * whole.nodes)
    request.balancers.atLeast = max(request.balancers.atLeast, whole.balancers)
    request.balancers.atMost = max(request.balancers.atMost, whole.balancers)
  }

  /// Keeps the etcd topology, the witnesses and the kind of load balancer.
  private static func copyLayout(of request: inout PlanRequest, _ cluster: Cluster) {
    if let topology = cluster.etcd.topology {
      request.layout = topology.value == .external ? .external : .stacked
    }
    let whole = Placement(zones: Array(request.present.values))
    if whole.stacked > 0 {
      var isMixed = whole.nodesWithoutEtcd > 0
      for (index, zone) in request.zones.enumerated() {
        guard let load = request.present[zone.name], load.dedicatedMembers > 0 else { continue }
        request.zones[index].isWitness = load.controlPlane + load.balancers == 0
        isMixed = isMixed || !request.zones[index].isWitness
      }
      request.layout = isMixed ? .any : .stacked
      let members = cluster.etcd.members.count
      let listsAll = cluster.apiServers.allSatisfy { $0.servers.members.count == members }
      if whole.nodesWithoutEtcd > 0 || members > 1 && listsAll { request.endpoints = .all }
    }
    request.keepBalancers(of: cluster)
    guard let own = cluster.balancers.first(where: cluster.hasOwnMachine) else { return }
    // A redundant load balancer stays redundant, even if no requirement covers it.
    request.balancers = PlanRequest.Balancers(atLeast: max(1, min(2, whole.balancers)))
    request.balancerKind = own.kind
  }

  /// Returns the existing machine counts, keyed by zone.
  private static func present(in cluster: Cluster, _ request: PlanRequest) -> [String: ZoneLoad] {
    var present: [String: ZoneLoad] = [:]
    let members = Set(cluster.etcd.members.compactMap(\.node).map { cluster.nodes[$0].name })
    for zone in request.zones {
      for machine in zone.machines {
        let kind: WritableKeyPath<ZoneLoad, Int> =
          switch machine.role {
          case .controlPlane, nil: members.contains(machine.name) ? \.stacked : \.nodesWithoutEtcd
          case .etcd: \.dedicatedMembers
          case .loadBalancer: \.balancers
          }
        present[zone.name, default: ZoneLoad()][keyPath: kind] += 1
      }
    }
    return present
  }

  /// Copies the existing names and addresses into the request.
  private static func copyNames(of request: inout PlanRequest, _ cluster: Cluster) {
    var seen: Set<String> = []
    func addMachine(
      _ name: String, _ address: String?, _ places: [FailureDomain],
      _ role: PlanRequest.Machine.Role
    ) {
      let zone = places.first { $0.level == request.level }?.names.first
      let index = zone.map { name in request.zones.firstIndex { $0.name == name } } ?? 0
      guard let index, request.zones.indices.contains(index), seen.insert(name).inserted else {
        return
      }
      request.zones[index].machines.append(
        PlanRequest.Machine(name: name, address: address, role: role))
    }
    // A plan puts the members on the first nodes of a zone.
    let stacked = Set(cluster.etcd.members.compactMap(\.node))
    let nodes = cluster.nodes.indices.filter(cluster.isControlPlaneNode)
    for node in (nodes.filter(stacked.contains) + nodes).map({ cluster.nodes[$0] }) {
      addMachine(node.name, node.address?.value, node.domains, .controlPlane)
    }
    for member in cluster.etcd.members {
      let node = member.node.map { cluster.nodes[$0] }
      guard member.node.map(cluster.isControlPlaneNode) != true else { continue }
      let host = member.clientURLs.first.flatMap { EndpointURL.parse($0.value)?.host }
      addMachine(
        node?.name ?? member.name, node?.address?.value ?? host,
        member.domains + (node?.domains ?? []), .etcd)
    }
    for balancer in cluster.balancers where cluster.hasOwnMachine(balancer) {
      addMachine(balancer.name, balancer.address?.value, balancer.domains, .loadBalancer)
    }
  }

  /// Returns the cluster's zones in source order, or one placeholder zone if it has none.
  private static func zones(of cluster: Cluster, _ level: String) -> [String] {
    let places =
      cluster.nodes.flatMap(\.domains) + cluster.etcd.members.flatMap(\.domains)
      + cluster.balancers.flatMap(\.domains)
    let names = places.filter { $0.level == level }.flatMap(\.names).uniqued
    return names.isEmpty ? [PlanRequest.placeholderZone] : names
  }
}
