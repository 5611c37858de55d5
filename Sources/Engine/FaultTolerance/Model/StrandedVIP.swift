internal import ClusterModel
internal import Reliability
internal import Syntax

/// A load balancer that takes part in a VRRP election.
private struct VRRPCandidate {
  /// The index in `Cluster.balancers`.
  let balancer: Int
  let address: String
  let instance: VRRPInstance

  /// Returns whether `other` is another load balancer that can hold the same VIP.
  func competes(with other: VRRPCandidate) -> Bool {
    other.balancer != balancer && other.address == address
  }
}

/// The conditions under which a VIP is stranded: it stays on a running machine that cannot serve
/// requests, so that clients are cut off although other machines could serve them.
extension SystemModel {
  /// Returns a condition for each way in which one of these load balancers can strand the VIP.
  func strandedVIPConditions(among balancers: [Int]) -> [Formula] {
    // kube-vip and Talos elect the holder with a lease.
    var conditions = balancers.compactMap { strandedLeasedVIP(on: $0) }

    // keepalived elects it by VRRP priority, so the outcome depends on the other candidates.
    var candidates: [VRRPCandidate] = []
    for balancer in balancers {
      guard let own = cluster.vrrpCandidate(of: cluster.balancers[balancer]) else { continue }
      candidates.append(
        VRRPCandidate(balancer: balancer, address: own.address, instance: own.instance))
    }
    for holder in candidates where !cannotHoldVIP(holder.balancer) {
      let condition =
        cluster.isBareVIP(cluster.balancers[holder.balancer])
        ? strandedBareVIP(on: holder, among: candidates)
        : strandedProxyVIP(on: holder, among: candidates)
      if let condition { conditions.append(condition) }
    }
    return conditions
  }

  /// Returns the condition under which keepalived keeps the VIP on a machine whose proxy cannot
  /// serve, or `nil` if that machine always releases it.
  private func strandedProxyVIP(on holder: VRRPCandidate, among candidates: [VRRPCandidate])
    -> Formula?
  {
    guard holder.instance.onProxyFailure != .releases else { return nil }

    // The holder keeps the VIP only if every peer that would take it is out of the election.
    var rivalsOut: [Formula] = []
    for peer in candidates where holder.competes(with: peer) {
      // The machine that was seen with the VIP outranks the one that the priorities suggest.
      let hasAlreadyTakenOver =
        isGone(balancer: holder.balancer) && cluster.isSeenWithVIP(cluster.balancers[peer.balancer])
      guard holder.instance.yields(to: peer.instance) || hasAlreadyTakenOver else { continue }

      // A peer whose own proxy is down cannot take over if the holder then still outranks it.
      // Any other peer is out only when its machine is down.
      let needsWorkingProxy = holder.instance.winsVIP(over: peer.instance)
      rivalsOut.append(
        needsWorkingProxy ? balancersDown[peer.balancer] : balancerHostsDown[peer.balancer])
    }

    // `HolderWithoutBackend` covers a holder whose checks do not notice the loss of its backends.
    let noticesBackends = cluster.balancers[holder.balancer].vrrpWatchesBackends != false
    let holderCannotServe = formulas.any(of: [
      processFailed(ofBalancer: holder.balancer),
      noticesBackends ? allBackendsDown(behind: holder.balancer) : .never,
    ])
    return formulas.all(of: rivalsOut + [holderCannotServe])
  }

  /// Returns the condition under which keepalived keeps a VIP without a proxy on a node whose API
  /// server has stopped, or `nil` if that node always releases it.
  private func strandedBareVIP(on holder: VRRPCandidate, among candidates: [VRRPCandidate])
    -> Formula?
  {
    // The VIP can stay if no track script notices, or if the script only lowers the priority.
    // Without a proxy, the holder's only backend is its own API server.
    let ignoresAPIServer = cluster.balancers[holder.balancer].vrrpIgnoresAPIServer
    let staysInElection = ignoresAPIServer || holder.instance.onProxyFailure != .releases
    guard staysInElection, let localServer = backends[holder.balancer].first else { return nil }

    // The holder keeps the VIP only if every peer that would take it is out of the election.
    var rivalsOut: [Formula] = []
    for peer in candidates where holder.competes(with: peer) {
      // If no script notices, no priority drops. An unknown priority is assumed not to win.
      let hasHigherPriority = peer.instance.outranks(holder.instance)
      let winsElection =
        ignoresAPIServer ? hasHigherPriority : holder.instance.yields(to: peer.instance)
      guard winsElection || cluster.isSeenWithVIP(cluster.balancers[peer.balancer]) else {
        continue
      }

      // If scripts track the API servers, a peer also drops out when its own one stops.
      let peerCheckFails = ignoresAPIServer ? .never : allBackendsDown(behind: peer.balancer)
      rivalsOut.append(formulas.any(of: [balancersDown[peer.balancer], peerCheckFails]))
    }
    return formulas.all(of: rivalsOut + [stopsOnRunningNode(localServer)])
  }

  /// Returns the condition under which kube-vip or Talos keeps the VIP on a node whose API server
  /// has stopped, or `nil` if this load balancer is not known to do so.
  private func strandedLeasedVIP(on index: Int) -> Formula? {
    let balancer = cluster.balancers[index]
    guard cluster.isBareVIP(balancer), case .kept(let cause) = cluster.vipRelease(of: balancer)
    else { return nil }

    // Any instance may be the holder, unless its own API server, the only backend, is already down.
    guard let localServer = backends[index].first, serversDown[localServer] != .always else {
      return nil
    }

    // Talos renews its lease through the local etcd member, so the VIP leaves if that stops.
    if cause.value == .talosLease { return failed(inventory.apiServers[localServer]) }
    return stopsOnRunningNode(localServer)
  }

  /// The working API servers whose nodes may hold a VIP without a proxy, and are not known to
  /// release it.
  var serversThatMayKeepVIP: [Int] {
    // Keeping the VIP does harm only if another API server could serve the clients.
    guard cluster.apiServers.count > 1, !cluster.balancers.isEmpty else { return [] }

    var servers: [Int] = []
    for holder in entryPoint.addressHolders {
      let release = cluster.vipRelease(of: holder)
      if cluster.isBareVIP(holder) {
        // A VIP that is known to stay is a certain outage, which `strandedVIPConditions` covers.
        if release == .unknown { servers += cluster.apiServers(reachedThrough: holder) }
        continue
      }

      // An entry without a node may stand for an instance on every control-plane node.
      let isUncountedKeepalived = holder.kind == .keepalived && entryPoint.isUncounted
      let mayLackProxy = holder.kind == .kubeVIP || isUncountedKeepalived
      if mayLackProxy, holder.node == nil, release != .released {
        servers += cluster.apiServers.indices
      }
    }
    return servers.uniqued.filter { serversDown[$0] != .always }
  }

  /// Returns the condition that an API server stops serving for a reason other than its node's
  /// failure. It is `.never` if the node is already down, because the VIP has then left.
  func stopsOnRunningNode(_ index: Int) -> Formula {
    let server = cluster.apiServers[index]
    guard down(node: server.node) != .always else { return .never }

    let processFailed = failed(inventory.apiServers[index])

    // An API server that lists only its local etcd member, as with kubeadm, stops with that member.
    let members = cluster.etcd.members
    let listedMembers = server.servers.members.filter(members.indices.contains)
    let listsOnlyLocalMember =
      listedMembers.count == 1 && members[listedMembers[0]].node == server.node
    let mainMemberEvents = inventory.members[0]
    let memberFailed = listsOnlyLocalMember ? failed(mainMemberEvents[listedMembers[0]]) : .never

    return formulas.any(of: [processFailed, memberFailed])
  }
}
