package import ClusterModel
package import Syntax

/// The fault of a running cluster that has to be repaired first.
package enum Damage: Hashable, Sendable {
  /// etcd rejects writes for a reason that no change of membership repairs.
  case rejectsWrites(EtcdFault)
  case expiredCertificates
  /// `needed` of the `silent` voting members would restore quorum. They are named by machine.
  case noQuorum(silent: [String], needed: Int)
  /// No member is known to be up. Without quorum, those that are running fail health checks too.
  case noHealthyMember
  case moved(MovedNode)
  /// An error that was pasted, or that `live:` returned, is the only sign of a fault.
  case reported(KnownError, next: String)
  /// Quorum holds. `stale` are the members that have no machine or never started, and `replaceable`
  /// the machines or members that `migrate --dead` can replace or remove.
  case down([Outage], stale: [String], replaceable: [String])
}

/// A control-plane node whose etcd member is still listed at another address.
package struct MovedNode: Hashable, Sendable {
  package let node: String
  package let member: String
  package let oldAddress: String
  package let newAddress: String

  /// The fault as a clause.
  package var clause: String {
    "\(node) has moved from \(oldAddress) to \(newAddress), but its etcd member has not"
  }
}

extension Cluster {
  /// The nodes whose etcd member is listed at an address that they no longer have. A node that is up may
  /// just use a second network for etcd, as may all nodes if no member has its node's address.
  package var movedNodes: [MovedNode] {
    func address(_ member: Member) -> String? {
      member.peerURLs.first.flatMap { EndpointURL.parse($0.value)?.host }
    }
    func isAtHome(_ member: Member) -> Bool {
      member.node.map { nodes[$0].addresses.contains { $0.value == address(member) } } ?? false
    }
    guard stated.outages != nil || etcd.members.contains(where: \.isMachineGone),
      etcd.members.contains(where: isAtHome)
    else { return [] }
    return etcd.members.filter { !isAtHome($0) }.compactMap { member in
      let isDown = member.id != nil && silentMembers.contains { $0 === member }
      let index: Int? =
        if member.isMachineGone {
          nodes.indices.first { index in
            nodes[index].isControlPlane && member.isNamed(after: nodes[index].name)
              && !etcd.members.contains { $0.node == index }
          }
        } else {
          isDown ? member.node : nil
        }
      guard let node = index.map({ nodes[$0] }), let new = node.address?.value,
        let old = address(member),
        [old, new].allSatisfy({ IPAddress.parse($0)?.isLoopback == false })
      else { return nil }
      return MovedNode(node: node.name, member: member.name, oldAddress: old, newAddress: new)
    }
  }

  /// The reason why etcd rejects every write, if it does.
  package var etcdFault: (fault: EtcdFault, span: Span)? {
    for outage in stated.outages ?? [] {
      if case .refusing(let fault, _) = outage.cause { return (fault, outage.span) }
    }
    return nil
  }

  /// The outages that show a failure, as opposed to maintenance, drift or a lack of evidence.
  package var failures: [Outage] {
    let learners = etcd.members.filter(\.isLearner).map { machine(ofMember: $0.name) }
    let stale = etcd.members.filter { !$0.canVote }.map(\.name)
    return (stated.outages ?? []).filter { outage in
      switch outage.cause {
      case .cordoned, .unreported, .absent, .notAMember, .missingPod: false
      case .refusing: true
      case .notReady, .silent, .behind, .unheard, .unlisted, .stopped, .silentStore:
        // A learner fails health checks, and so does its API server.
        outage.failureClass == .node
          || !learners.contains(machine(of: outage)) && !stale.contains(outage.name)
      }
    }
  }

  /// Returns the machine that an outage affects, or the member's name if that is unknown.
  package func machine(of outage: Outage) -> String {
    outage.failureClass == .etcdMember ? machine(ofMember: outage.name) : outage.name
  }

  /// The etcd members that the input shows to be down or gone.
  package var silentMembers: [Member] {
    let answering = stated.memberStatuses.map(\.endpoint.value)
    let isLeaderless = etcdFault?.fault == .noLeader
    let lost = (stated.outages ?? []).filter { outage in
      switch outage.cause {
      case .notReady, .silent, .unheard, .absent:
        [.node, .etcdMember].contains(outage.failureClass)
      default: false
      }
    }
    return etcd.members.filter { member in
      let isLost = lost.contains {
        $0.name == ($0.failureClass == .node ? machine(ofMember: member.name) : member.name)
      }
      return !member.canVote || !answering.contains(member.name) && (isLeaderless || isLost)
    }
  }
}

extension Assessment {
  /// The fault to repair first; `nil` if the input shows none.
  package var damage: Damage? {
    let fault = cluster.etcdFault?.fault
    if let fault, fault != .noLeader { return .rejectsWrites(fault) }
    if cluster.certificates.contains(where: \.stopsComponent) { return .expiredCertificates }
    let (etcd, failures) = (cluster.etcd, cluster.failures)
    let stale = etcd.members.filter { !$0.canVote }.map(\.name)
    guard !failures.isEmpty || !stale.isEmpty else {
      let error = cluster.stated.presence.pastedError?.value ?? cluster.stated.site?.queryError
      let hasHosts = cluster.stated.site?.input.destinations.isEmpty == false
      return error.map {
        .reported($0, next: $0.next(for: cluster.managingTool, hasHosts: hasHosts))
      }
    }
    let silent = cluster.silentMembers
    func names(_ members: [Member]) -> [String] {
      members.map { cluster.machine(ofMember: $0.name) }.uniqued
    }
    if let moved = cluster.movedNodes.first { return .moved(moved) }
    let voters = silent.filter { !$0.isLearner }
    let needed = etcd.quorum - (etcd.voters.count - voters.count)
    let hasOnlyFailedChecks =
      !failures.isEmpty
      && failures.allSatisfy { $0.failureClass == .etcdMember && $0.cause == .silent }
      && cluster.stated.memberStatuses.isEmpty
      && cluster.stated.presence.components.allSatisfy { $0.evidence == nil }
    if etcd.isComplete, !voters.isEmpty, voters.count == etcd.voters.count || hasOnlyFailedChecks {
      return .noHealthyMember
    }
    if etcd.isComplete, needed > 0 { return .noQuorum(silent: names(voters), needed: needed) }
    if fault == .noLeader { return .rejectsWrites(.noLeader) }
    return .down(failures, stale: stale, replaceable: etcd.isComplete ? names(silent) : [])
  }
}

extension Cluster {
  /// Returns the cluster without these etcd members, which must have no machine.
  package func forgetting(_ members: [String]) -> Cluster {
    let changes = members.map { TopologyChange.forget(member: $0) }
    return members.isEmpty
      ? self : TopologyEditor.result(of: changes, MachineLayout(self, level: nil)) ?? self
  }
}
