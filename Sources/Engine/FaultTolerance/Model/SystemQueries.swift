internal import ClusterModel
internal import Reliability

/// Queries on a model that has been built.
extension SystemModel {
  /// Returns the events in the variable order for decision diagrams.
  func inOrder(_ wanted: some Sequence<Int>) -> [Int] {
    var isWanted = Array(repeating: false, count: events.count)
    for event in wanted { isWanted[event] = true }
    return order.filter { isWanted[$0] }
  }

  /// The processes whose own failure makes no difference while their machine is down, each with the
  /// condition that it is.
  ///
  /// A failed process can strand the VIP on a running machine, but the VIP always leaves a failed
  /// machine. Formulas have no negation, so callers have to discard such failures themselves.
  var maskedProcesses: [(event: Int, hostDown: Formula)] {
    var processes: [(event: Int, hostDown: Formula)] = []
    for (event, hostDown) in zip(inventory.balancers, balancerHostsDown) {
      if let event { processes.append((event, hostDown)) }
    }

    // Without a proxy, a failed API server or its local etcd member can strand the VIP too.
    if isVIPReleaseUnknown || cluster.balancers.contains(where: cluster.isBareVIP) {
      for (event, server) in zip(inventory.apiServers, cluster.apiServers) {
        processes.append((event, down(node: server.node)))
      }
      for (event, member) in zip(inventory.members[0], cluster.etcd.members) {
        processes.append((event, down(node: member.node)))
      }
    }
    return processes
  }

  /// Returns the failed events without those of `maskedProcesses` whose machines are down too.
  func droppingMaskedProxyFailures(_ failed: Set<Int>) -> Set<Int> {
    // Masking takes two failures, the process and its machine, and matters only for a VIP.
    guard failed.count > 1, !cluster.balancers.isEmpty else { return failed }
    let failedProcesses = maskedProcesses.filter { failed.contains($0.event) }
    guard !failedProcesses.isEmpty else { return failed }

    let states = formulas.states(failed: failed)
    let processesOnFailedHosts = failedProcesses.filter { states.holds($0.hostDown) }
    return failed.subtracting(processesOnFailedHosts.map(\.event))
  }

  /// Returns the status of a service, given the evaluated formulas.
  func status(of service: Service, in states: FormulaStates) -> ServiceStatus {
    if states.holds(downCondition(of: service)) { return .down }
    // A best-case condition that does not hold does not prove that the service is up.
    if case .when? = failing[service] { return .works }
    return .unknown(unknownReason(of: service))
  }

  /// Returns the condition under which a service is certainly down, whatever is unknown.
  func downCondition(of service: Service) -> Formula {
    switch failing[service] {
    case .when(let formula), .unknown(_, bestCase: let formula): formula
    case nil: .never
    }
  }

  /// Returns the reason why a service has no known failure condition.
  func unknownReason(of service: Service) -> String {
    if case .unknown(let reason, _)? = failing[service] { return reason }
    return "the failure conditions of this service are unknown"
  }

  /// The reason why a service is unknown while `knownBalancersLost` holds.
  static let balancersLostReason =
    "no known load balancer routes to an API server, but others may exist"

  /// Whether a node may keep the VIP after its API server has stopped.
  var isVIPReleaseUnknown: Bool { vipMayStay != .never }

  /// The reason why a service is unknown while `vipMayStay` holds.
  static let vipMayStayReason =
    "the input does not show whether the VIP leaves a node whose API server has stopped"

  /// The conditions under which it is unknown whether clients reach the API, each with its reason.
  var clientPathDoubts: [(when: Formula, reason: String)] {
    [
      (vipMayStay, Self.vipMayStayReason), (knownBalancersLost, Self.balancersLostReason),
      (
        holderMayStay,
        "the input does not show whether the VIP leaves a load balancer without a live backend"
      ),
    ]
  }
}
