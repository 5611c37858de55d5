internal import ClusterModel

/// What becomes of the control plane after some failures, and what decides it.
package struct Aftermath: Sendable, Hashable {
  /// Things of which enough have to be left, as people call one.
  package enum Tier: String, Sendable {
    case voter = "voting member", apiServer = "API server", balancer = "load balancer"
  }

  /// How many of them are left.
  package struct Count: Sendable, Hashable {
    package let tier: Tier
    package let left: Int
    package let total: Int
    package let needed: Int
  }

  package let status: ServiceStatus
  /// Of what stops it, else of the votes; `nil` where it stops for another reason, or is not known.
  package let count: Count?
  /// The witness, as a sentence without a full stop.
  package let why: String
}

extension Assessment {
  /// The control plane after all of these have failed.
  package func aftermath(of elements: [Element]) -> Aftermath {
    let remaining = Remaining(model, failed: events(of: elements))
    var status = remaining.status(of: .controlPlane)
    // What has no name at a level is drawn apart; a machine that nobody knows is not.
    if status == .works, machineGap != nil, let doubt = doubt(afterFailing: elements) {
      status = .unknown(doubt.sentence)
    }
    let first = Service.allCases.first { remaining.status(of: $0).name == status.name }
    return Aftermath(
      status: status, count: remaining.count(after: status),
      why: status.reason ?? remaining.outcome(of: first ?? .controlPlane).why)
  }
}

extension Remaining {
  fileprivate func count(after status: ServiceStatus) -> Aftermath.Count? {
    if case .unknown = status { return nil }
    guard status == .down else { return voters(of: 0) }
    guard dependencies(stopping: .controlPlane).isEmpty else { return nil }
    return stores(of: .apiWrite).lazy.compactMap(voters).first { $0.left < $0.needed } ?? closedDoor
  }

  private func voters(of store: Int) -> Aftermath.Count? {
    let etcd = cluster.etcdClusters[store]
    let total = etcd.voters.count
    guard etcd.isComplete, total > 0 else { return nil }
    // Two machines that fence each other go on with one.
    let isFenced = store == 0 && total == 2 && cluster.stated.fencing != nil
    return .init(
      tier: .voter, left: votersUp(of: store).count, total: total,
      needed: isFenced ? 1 : etcd.quorum)
  }

  /// With quorum: the API servers where none serves, else the balancers where none leads to one.
  private var closedDoor: Aftermath.Count? {
    if serving.isEmpty {
      return .init(tier: .apiServer, left: 0, total: cluster.apiServers.count, needed: 1)
    }
    for door in [model.frontDoor, model.kubeletDoor] {
      guard case .balancers(let balancers) = door, way(through: door) == nil else { continue }
      return .init(tier: .balancer, left: 0, total: balancers.count, needed: 1)
    }
    return nil
  }
}
