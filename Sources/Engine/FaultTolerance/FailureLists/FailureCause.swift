internal import ClusterModel
internal import Reliability
internal import Syntax

/// The reason why a failure causes an outage, or why its result is unknown.
package enum FailureCause: Hashable, Sendable {
  case noQuorum(Remainder, quorum: Int)
  case noAPIServer
  /// etcd has quorum, but the API servers that still run list only the members on these lost machines.
  case listedMembersLost([String])
  /// Every load balancer that clients use is lost. These are their indices.
  case balancersLost([Int])
  case dependency(Element)
  /// The known load balancers are lost, but there may be others.
  case knownBalancersLost
  /// A node may keep the VIP after its API server has stopped.
  case vipMayStay
  /// The result depends on whether these machines are in the lost failure domain.
  case unplaced([Element], Quantifier)
  /// Any other reason, as a clause.
  case other(String)

  /// The number of unplaced machines that the control plane cannot lose along with a failure domain.
  package enum Quantifier: Sendable { case anyOne, all, several }

  /// Returns whether two causes differ only in their counts.
  func isSameFault(as other: FailureCause) -> Bool {
    guard case .noQuorum(let own, _) = self, case .noQuorum(let others, _) = other else {
      return self == other
    }
    return own.tier == others.tier
  }
}

/// The instances of one tier that are still up after a failure.
package struct Remainder: Hashable, Sendable {
  /// A set of instances of which enough must stay up.
  package enum Tier: Hashable, Sendable {
    /// The voting members of an etcd cluster. Position 0 is the main one.
    case etcd(position: Int)
    case apiServers, balancers
  }

  package let tier: Tier
  package let count: Int
  package let total: Int
  /// Whether the count assumes that every unplaced machine is lost too.
  package var isLowerBound = false

  /// Whether the instances are etcd members.
  package var isOfEtcd: Bool { if case .etcd = tier { true } else { false } }
}

extension ScenarioState {
  /// The reasons why the control plane is down, the main one first.
  var outageCauses: [FailureCause] {
    if let lost = dependencies(stopping: .controlPlane).first { return [.dependency(lost.element)] }

    let causes = [lostQuorum ?? lostAPIServers, lostBalancers].compactMap(\.self)
    guard causes.isEmpty else { return causes }

    let service = model.includedServices.first { status(of: $0) == .down } ?? .controlPlane
    return outcome(of: service).reasons.prefix(1).map { .other($0.text) }
  }

  /// The reason why the status of the control plane is unknown, if it is.
  var doubt: FailureCause? {
    guard let reason = status(of: .controlPlane).reason else { return nil }
    guard model.status(of: .controlPlane, in: states) == .works else { return .other(reason) }
    if states.holds(model.vipMayStay) { return .vipMayStay }
    if states.holds(model.holderMayStay) { return .other(reason) }
    return proxies.contains(where: isUp(balancer:))
      ? .other("no known load balancer takes over, but the input may not show all of them")
      : .knownBalancersLost
  }

  /// Returns the tiers that lack an instance. `worst` is the state if unplaced machines are lost too.
  func remainders(atWorst worst: ScenarioState?) -> [Remainder] {
    let after = tiers
    return (worst?.tiers ?? after).filter { $0.count < $0.total }.map { tier in
      Remainder(
        tier: tier.tier, count: tier.count, total: tier.total, isLowerBound: !after.contains(tier))
    }
  }

  private var tiers: [Remainder] {
    let servers = Remainder(
      tier: .apiServers, count: serving.count, total: cluster.apiServers.count)
    let proxies = proxies
    let balancers = Remainder(
      tier: .balancers, count: proxies.count(where: isUp(balancer:)), total: proxies.count)
    return cluster.etcdClusters.indices.compactMap(members) + [servers, balancers]
  }

  /// The load balancers that clients use. A VIP without a proxy counts as part of its node.
  private var proxies: [Int] {
    model.clientPath.knownBalancers(in: cluster).filter {
      !cluster.isBareVIP(cluster.balancers[$0])
    }
  }

  private func members(of position: Int) -> Remainder? {
    let etcd = cluster.etcdClusters[position]
    guard etcd.isComplete, !etcd.voters.isEmpty else { return nil }
    return Remainder(
      tier: .etcd(position: position), count: votersUp(of: position).count, total: etcd.voters.count
    )
  }

  private var lostQuorum: FailureCause? {
    requiredEtcdClusters(of: .controlPlane).firstResult { position in
      let isLost = position == 0 ? status(of: .etcdQuorum) == .down : !hasQuorum(of: position)
      guard isLost, let left = members(of: position) else { return nil }
      return .noQuorum(left, quorum: cluster.membersNeeded(in: cluster.etcdClusters[position]))
    }
  }

  private var lostAPIServers: FailureCause? {
    guard serving.isEmpty else { return nil }
    let listed = cluster.apiServers.indices.filter(isListening)
      .flatMap { cluster.apiServers[$0].servers.members }.uniqued
    let voters = listed.filter { !cluster.etcd.members[$0].isLearner }
    guard !voters.isEmpty, voters.allSatisfy({ states.holds(model.membersDown[0][$0]) }) else {
      return .noAPIServer
    }
    return .listedMembersLost(
      voters.map { cluster.machine(ofMember: cluster.etcd.members[$0].name) })
  }

  private var lostBalancers: FailureCause? {
    guard case .balancers(let used) = model.clientPath, !proxies.isEmpty,
      !used.contains(where: isUp(balancer:))
    else { return nil }
    return .balancersLost(used)
  }
}

extension Assessment {
  /// Returns the condition on unplaced machines under which a survived failure is an outage after all.
  func placementDoubt(afterFailing elements: [Element]) -> FailureCause {
    if let unknownMachinesReason { return .other(unknownMachinesReason) }

    let hosts = model.processHosts
    let machines = elements.flatMap { unplaced(at: $0.failureClass.name) }.map { element in
      hosts[element] ?? (element.failureClass == .node ? Element(.machine, element.name) : element)
    }.uniqued
    func survives(alsoLosing others: [Element]) -> Bool {
      ScenarioState(model, failed: events(of: elements + others)).status(of: .controlPlane)
        == .works
    }

    let needed = machines.filter { !survives(alsoLosing: [$0]) }
    if !needed.isEmpty, survives(alsoLosing: machines.filter { !needed.contains($0) }) {
      return .unplaced(needed, .anyOne)
    }
    let sufficient = machines.filter { kept in survives(alsoLosing: machines.filter { $0 != kept })
    }
    return survives(alsoLosing: sufficient)
      ? .unplaced(machines, .several) : .unplaced(sufficient, .all)
  }
}
