internal import ClusterModel

/// The status of the control plane after some failures, and the deciding count.
package struct Aftermath: Sendable, Hashable {
  /// A tier of which enough instances must remain. The raw value is its noun.
  package enum Tier: String, Sendable {
    case voter = "voting member", apiServer = "API server", balancer = "load balancer"
  }

  /// The number of instances that remain in a tier.
  package struct Count: Sendable, Hashable {
    package let tier: Tier
    package let left: Int
    package let total: Int
    package let needed: Int
  }

  package let status: ServiceStatus
  /// The count for the tier that is down, or else for the voting members; `nil` if the status is
  /// unknown or has another cause.
  package let count: Count?
  /// The explanation, as a sentence without a period.
  package let why: String
}

extension Assessment {
  /// Returns the state of the control plane after the elements fail.
  package func aftermath(of elements: [Element]) -> Aftermath {
    let remaining = ScenarioState(model, failed: events(of: elements))
    var status = remaining.status(of: .controlPlane)
    // Diagrams show unplaced machines separately, but cannot show a member's unknown machine.
    if status == .works, unknownMachinesReason != nil, let doubt = doubt(afterFailing: elements) {
      status = .unknown(doubt.sentence)
    }
    let first = model.includedServices.first { remaining.status(of: $0).name == status.name }
    return Aftermath(
      status: status, count: remaining.count(after: status),
      why: status.reason ?? remaining.outcome(of: first ?? .controlPlane).why)
  }
}

extension ScenarioState {
  fileprivate func count(after status: ServiceStatus) -> Aftermath.Count? {
    if case .unknown = status { return nil }
    guard status == .down else { return voters(of: 0) }
    guard dependencies(stopping: .controlPlane).isEmpty else { return nil }
    return requiredEtcdClusters(of: .apiWrite).compactMap(voters).first { $0.left < $0.needed }
      ?? blockingCount
  }

  private func voters(of store: Int) -> Aftermath.Count? {
    let etcd = cluster.etcdClusters[store]
    let total = etcd.voters.count
    guard etcd.isComplete, total > 0 else { return nil }
    // Two nodes with fencing keep running on one.
    let isFenced = store == 0 && total == 2 && cluster.stated.fencing != nil
    return .init(
      tier: .voter, left: votersUp(of: store).count, total: total,
      needed: isFenced ? 1 : etcd.quorum)
  }

  /// The count of API servers if none is serving, or of load balancers if none reaches one.
  private var blockingCount: Aftermath.Count? {
    if serving.isEmpty {
      return .init(tier: .apiServer, left: 0, total: cluster.apiServers.count, needed: 1)
    }
    let paths = [(Service.apiWrite, model.clientPath), (.nodeHeartbeats, model.kubeletClientPath)]
    for (service, path) in paths where !model.excludedServices.contains(service) {
      guard case .balancers(let balancers) = path, firstWorkingRoute(through: path) == nil else {
        continue
      }
      return .init(tier: .balancer, left: 0, total: balancers.count, needed: 1)
    }
    return nil
  }
}
