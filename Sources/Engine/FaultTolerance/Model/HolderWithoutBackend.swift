package import ClusterModel
internal import Reliability
internal import Syntax

/// keepalived moves a VIP only for the reasons that it tests. If that is just the proxy's process, the VIP stays on a
/// load balancer whose backends are all down, although a peer has others.
struct HolderWithoutBackend {
  /// The index of the load balancer.
  let balancer: Int
  /// The condition that the load balancer holds the VIP and has no live backend, provided that it runs.
  let condition: Formula
  /// The condition that it does not run. Formulas have no negation, so a scenario has to check this itself.
  let holderDown: Formula
}

extension SystemModel {
  /// Returns a condition for each load balancer on the clients' path that can keep the VIP without a backend.
  func findHoldersWithoutBackend() -> [HolderWithoutBackend] {
    holdersWithFewerBackends.compactMap { index in
      let balancer = cluster.balancers[index]
      guard !balancer.isGuessed, balancer.vrrpWatchesBackends == false, !cannotHoldVIP(index),
        balancersDown[index] != .always,
        let rivals = rivals(outranking: index)
      else { return nil }

      // A failure that also takes the holder down, such as that of its zone, moves the VIP.
      let holderDown = balancersDown[index]
      let fatalEvents = formulas.events(under: holderDown).filter {
        formulas.isDown(holderDown, failed: [$0])
      }
      let condition = formulas.all(
        of: rivals.map { balancersDown[$0] } + [allBackendsDown(behind: index)])
      return HolderWithoutBackend(
        balancer: index,
        condition: formulas.separate(formulas.formula(condition, without: Set(fatalEvents))),
        holderDown: holderDown)
    }
  }

  /// A load balancer on the clients' path that may keep the VIP without a live backend, although no file shows that.
  var doubtfulHolder: LoadBalancer? {
    doubtfulHolders.map { cluster.balancers[$0] }
      .first { cluster.apiServers(behind: $0).count <= max(1, cluster.etcd.tolerance) }
  }

  /// Returns the condition under which no file shows whether the VIP leaves a load balancer without a live backend.
  func findHoldersThatMayStay() -> Formula {
    let conditions = doubtfulHolders.map { index in
      let rivalsDown = (rivals(outranking: index) ?? []).map { balancersDown[$0] }
      return formulas.all(of: rivalsDown + [allBackendsDown(behind: index)])
    }
    return formulas.any(of: conditions)
  }

  /// The proxies with fewer backends whose checks or priorities are unknown.
  private var doubtfulHolders: [Int] {
    holdersWithFewerBackends.filter { index in
      guard let watchesBackends = cluster.balancers[index].vrrpWatchesBackends else { return true }
      return !watchesBackends && rivals(outranking: index) == nil
    }
  }

  private func rivals(outranking index: Int) -> [Int]? {
    cluster.rivals(outranking: index, among: clientPath.knownBalancers(in: cluster))
  }

  /// Evaluates every formula after some failures. A load balancer that is down holds no VIP.
  func states(afterFailing failed: Set<Int>) -> FormulaStates {
    let states = formulas.states(failed: failed)
    guard holdersWithoutBackend.contains(where: { states.holds($0.holderDown) }) else {
      return states
    }

    let running = holdersWithoutBackend.filter { !states.holds($0.holderDown) }
    let released = Set(holdersWithoutBackend.map(\.condition)).subtracting(running.map(\.condition))
    return formulas.states(failed: failed, excluding: released)
  }
}

extension Cluster {
  /// Returns the proxies that share a VIP with a peer that routes to other API servers too.
  func holdersWithFewerBackends(among indices: [Int]) -> [Int] {
    guard indices.count > 1, indices.contains(where: { !balancers[$0].listedBackends.isEmpty })
    else { return [] }

    let holders = indices.filter {
      balancers[$0].vip != nil && balancers[$0].kind.isSelfHosted && !isBareVIP(balancers[$0])
    }
    let servers = holders.map { Set(apiServers(behind: balancers[$0])) }
    return holders.indices.filter { own in
      // Without any backend, a load balancer has a finding of its own, or serves something else.
      !servers[own].isEmpty
        && holders.indices.contains { peer in
          balancers[holders[peer]].vip?.value == balancers[holders[own]].vip?.value
            && !servers[peer].isSubset(of: servers[own])
        }
    }.map { holders[$0] }
  }

  /// Returns the peers that take the VIP from a healthy load balancer, or `nil` if a priority is unknown.
  fileprivate func rivals(outranking index: Int, among indices: [Int]) -> [Int]? {
    guard let own = vrrpCandidate(of: balancers[index]) else { return nil }

    let peers = indices.compactMap { peer -> (index: Int, instance: VRRPInstance)? in
      let candidate = vrrpCandidate(of: balancers[peer])
      return candidate.flatMap { $0.address == own.address ? (peer, $0.instance) : nil }
    }
    guard peers.allSatisfy({ $0.instance.healthyPriority.value != nil }) else { return nil }
    return peers.filter { $0.instance.preempts && $0.instance.outranks(own.instance) }.map(\.index)
  }
}

extension Assessment {
  /// A load balancer that may keep the VIP without a live backend, after a loss that etcd tolerates.
  package var doubtfulHolder: LoadBalancer? { model.doubtfulHolder }
}
