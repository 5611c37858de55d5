package import ClusterModel

/// The answer to whether machines can be taken down now.
package enum DrainVerdict: Hashable, Sendable {
  /// The control plane stays up, as the outcome shows.
  case yes(Outcome)
  /// A service would go down. The outcome is that of the first such service.
  case no(Outcome)
  /// The control plane stays up, but tolerates only this many more failures, fewer than requested.
  case leavesLess(Int)
  /// The control plane is already down.
  case isDown(Outcome)
  /// The answer would be yes if these components were confirmed up.
  case unconfirmed([ComponentHealth])
  case unknown(String)
}

extension Assessment {
  /// Returns whether the machines can go down and leave `spare` more failures tolerated. A yes counts only the
  /// components that are confirmed up.
  package func mayGoDown(_ machines: [String], leaving spare: Int = 0) -> DrainVerdict {
    let best = mayGoDownAtBest(machines, leaving: spare)
    guard case .yes = best else { return best }
    let doubtful = unconfirmed(affectedBy: spare > 0 ? nil : machines)
    if !doubtful.isEmpty {
      let worst = mayGoDown(machines, leaving: spare, in: assumingDown(doubtful))
      if case .yes = worst { return checkingMembership(worst) }
      let others = doubtful.filter { !machines.contains($0.machine ?? $0.name) }
      return .unconfirmed(others.isEmpty ? doubtful : others)
    }
    return checkingMembership(best)
  }

  /// Returns the answer if every unconfirmed component is in fact up.
  package func mayGoDownAtBest(_ machines: [String], leaving spare: Int) -> DrainVerdict {
    mayGoDown(machines, leaving: spare, in: now ?? self)
  }

  /// Returns the unconfirmed components that matter when these machines go down; all of them for `nil`.
  ///
  /// An API server that is up proves that etcd has quorum. If the machines run no member, that quorum stays,
  /// whichever members form it.
  package func unconfirmed(affectedBy machines: [String]?) -> [ComponentHealth] {
    let presence = cluster.stated.presence
    guard let machines else { return presence.unconfirmed }
    let leaving =
      machines + (cluster.stated.outages ?? []).filter { $0.cause == .cordoned }.map(\.name)
    let hasQuorum = presence.components.contains {
      $0.failureClass == .apiServer && $0.evidence ?? .nodeReady > .nodeReady
    }
    let losesMember = presence.components.contains { component in
      component.failureClass == .etcdMember && component.state != .down
        && (component.machine.map(leaving.contains) ?? !leaving.isEmpty)
    }
    return presence.unconfirmed.filter {
      $0.failureClass != .etcdMember || losesMember || !hasQuorum
    }
  }

  /// Returns the present state with these components counted as down.
  package func assumingDown(_ components: [ComponentHealth]) -> Assessment {
    let present = now ?? self
    guard !components.isEmpty else { return present }
    return Assessment(
      cluster, without: present.gone.union(components.map { Element($0.failureClass, $0.name) }))
  }

  /// Withholds a yes if etcd may count a member that the input does not show, which would raise the quorum.
  private func checkingMembership(_ answer: DrainVerdict) -> DrainVerdict {
    guard cluster.etcd.basis != .stated,
      let outage = cluster.stated.outages?.first(where: { $0.cause == .notAMember })
    else { return answer }
    return .unknown(
      "\(outage.name) has no etcd pod, but etcd may still count it as a member; to confirm, add the "
        + "output of `etcdctl member list`")
  }

  /// Returns the outage of the dependencies that would lose their last replica with these machines.
  package func dependencyOutage(afterFailing elements: [Element]) -> Outcome? {
    let before = lostDependencies(afterFailing: []).map(\.element)
    let lost = lostDependencies(afterFailing: elements).filter { !before.contains($0.element) }
    return lost.isEmpty
      ? nil
      : Outcome(
        service: .controlPlane, status: .down, why: lost.outageSentence, recovery: lost.recovery)
  }

  /// Components that are already down count, and so do cordoned machines.
  private func mayGoDown(
    _ machines: [String], leaving spare: Int, in present: Assessment
  ) -> DrainVerdict {
    let cordoned = (cluster.stated.outages ?? []).filter { $0.cause == .cordoned }.map(\.name)
    // A member whose machine is unknown is treated as its own machine.
    let apart = cluster.etcd.members.filter { $0.node == nil }.map(\.name)
    let members = present.elements(of: .etcdMember).filter { apart.contains($0.name) }
    let elements = (present.elements(of: .machine) + members).filter {
      machines.contains($0.name) || cordoned.contains($0.name)
    }
    func first(_ outcomes: [Outcome]) -> Outcome? { outcomes.first { $0.status == .down } }
    if let outcome = first(present.outcomes(afterFailing: [])) { return .isDown(outcome) }
    let outcomes = present.outcomes(afterFailing: elements)
    if let outcome = first(outcomes) { return .no(outcome) }
    if let outcome = present.dependencyOutage(afterFailing: elements) { return .no(outcome) }
    if let reason = outcomes.lazy.compactMap(\.status.reason).first { return .unknown(reason) }
    if let doubt = present.doubt(afterFailing: elements) { return .unknown(doubt.sentence) }
    if spare > 0 {
      if let reason = present.tolerance(of: .controlPlane, against: .machine)?.reason {
        return .unknown(reason)
      }
      let others = present.elements(of: .machine).filter { !elements.contains($0) }
      let left = present.left(of: .controlPlane, among: others, afterFailing: elements)
      if let left, left < spare { return .leavesLess(left) }
    }
    // A voting member whose machine is unknown may be on one of these machines.
    let possiblyFailedElements = present.possiblyFailedElements(withFailing: elements)
    guard
      let outcome = possiblyFailedElements?.remaining.outcome(of: .apiWrite)
        ?? outcomes.first(where: { $0.service == .apiWrite })
    else { return .unknown("the input describes no API server") }
    return .yes(outcome)
  }
}
