internal import Algorithms
internal import ClusterModel

/// Decides by counting whether a placement survives failures. Apart from zones, each failure
/// removes at most one etcd member, API server or load balancer. The worst case therefore loses the
/// fullest zones and then one kind of component, so counting is exact.
struct SurvivalTest {
  /// The etcd endpoints of API servers that have a local member.
  let endpoints: EndpointPolicy
  /// The load balancers that the placement does not include.
  let kept: KeptBalancers
  /// The failure-domain types whose losses the caller accounts for.
  var uncountedLevels: [String] = []

  /// The failure counts of one requirement, by component type.
  private struct Failures {
    var zones = 0
    var nodes = 0
    var members = 0
    var servers = 0
    var schedulers = 0
    var managers = 0
    var balancers = 0
    /// Failures of any machine, including load balancer hosts.
    var machines = 0
  }

  /// A dependency whose loss takes a service down.
  enum Need: CaseIterable { case quorum, servers, balancers, schedulers, managers }

  /// Returns the dependencies of a service.
  static func needs(of service: Service) -> Set<Need> {
    switch service {
    case .etcdQuorum: [.quorum]
    case .apiWrite, .nodeHeartbeats: [.quorum, .servers, .balancers]
    case .scheduling: [.quorum, .schedulers]
    case .reconciliation: [.quorum, .managers]
    case .controlPlane: Set(Need.allCases)
    }
  }

  /// Returns whether the service's dependencies in `needs` survive every combination of the entry's
  /// failures. `whole` is the size of the cluster, if `zones` has only what is left of it.
  func survives(
    _ entry: Requirements.Survive, _ zones: [ZoneLoad], of whole: ZoneLoad? = nil,
    needs: Set<Need> = Set(Need.allCases)
  ) -> Bool {
    let failures = count(entry.failures)
    let wanted = Self.needs(of: entry.service).intersection(needs)
    return wanted.allSatisfy { isSatisfied($0, failures, zones, of: whole) }
  }

  private func count(_ list: [Requirements.Failures]) -> Failures {
    var failures = Failures()
    for failure in list {
      switch failure.failureClass {
      case .node: failures.nodes += failure.count
      case .etcdMember: failures.members += failure.count
      case .apiServer: failures.servers += failure.count
      case .scheduler: failures.schedulers += failure.count
      case .controllerManager: failures.managers += failure.count
      case .loadBalancer: failures.balancers += failure.count
      case .machine: failures.machines += failure.count
      case .domain(let level): failures.zones += uncountedLevels.contains(level) ? 0 : failure.count
      case .dependency: break
      }
    }
    return failures
  }

  private func isSatisfied(
    _ need: Need, _ failures: Failures, _ zones: [ZoneLoad], of whole: ZoneLoad?
  ) -> Bool {
    let machines = failures.nodes + failures.machines
    switch need {
    case .quorum:
      let total = whole?.members ?? zones.reduce(0) { $0 + $1.members }
      let left = remaining(zones.map(\.members), failures.zones) - machines - failures.members
      return total > 0 && left >= EtcdCluster.quorum(of: total)
    case .balancers:
      if kept.managed.contains(where: { $0.kind != .nodeLocal }) { return true }
      if !kept.hosted.isEmpty {
        return remaining(zones.map(\.controlPlane), failures.zones) > failures.balancers + machines
      }
      let total = whole?.balancers ?? zones.reduce(0) { $0 + $1.balancers }
      // Without load balancers, clients connect to the API servers directly.
      guard total > 0 else { return failures.balancers == 0 }
      let left = remaining(zones.map(\.balancers), failures.zones)
      return left > failures.balancers + failures.machines
    case .servers: return workingServerCount(failures, zones) > machines + failures.servers
    case .schedulers:
      return workingServerCount(failures, zones) > machines + failures.servers + failures.schedulers
    case .managers:
      return workingServerCount(failures, zones) > machines + failures.servers + failures.managers
    }
  }

  /// Returns the total that remains after losing the fullest zones.
  private func remaining(_ counts: [Int], _ fallen: Int) -> Int {
    counts.sorted().dropLast(min(fallen, counts.count)).reduce(0, +)
  }

  /// Returns the worst-case number of working API servers after zone and etcd member failures. An
  /// API server that lists only its local member fails with it.
  private func workingServerCount(_ failures: Failures, _ zones: [ZoneLoad]) -> Int {
    let members = endpoints == .local ? failures.members : 0
    guard members > 0 else { return remaining(zones.map(\.controlPlane), failures.zones) }
    return zones.combinations(ofCount: max(0, zones.count - failures.zones)).map { left in
      let stacked = left.reduce(0) { $0 + $1.stacked }
      let nodesWithoutEtcd = left.reduce(0) { $0 + $1.nodesWithoutEtcd }
      return nodesWithoutEtcd + max(0, stacked - members)
    }.min() ?? 0
  }
}

extension SurvivalTest {
  /// Creates the test for the `countableGoals` of a request.
  init(for request: PlanRequest) {
    self.init(
      endpoints: request.endpoints, kept: request.kept, uncountedLevels: request.crossingLevels)
  }
}
