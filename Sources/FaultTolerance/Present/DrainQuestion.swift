internal import ClusterModel

/// Whether machines may go down now.
package enum DrainAnswer: Hashable, Sendable {
  /// What shows that the control plane goes on.
  case yes(Outcome)
  /// The first service that would stop, and what shows it.
  case no(Outcome)
  /// It goes on, and then bears fewer further failures than are asked for.
  case leavesLess(Int)
  /// It is down already.
  case isDown(Outcome)
  case unknown(String)
}

extension Assessment {
  /// Whether these machines may go down, so that `spare` further ones may still fail. What is not there
  /// already counts, a cordoned machine too, and what is asked for counts once.
  package func mayGoDown(_ machines: [String], leaving spare: Int = 0) -> DrainAnswer {
    let present = now ?? self
    let cordoned = (cluster.stated.outages ?? []).filter { $0.cause == .cordoned }.map(\.name)
    // A member that is on no machine that is known is a machine of its own.
    let apart = cluster.etcd.members.filter { $0.node == nil }.map(\.name)
    let members = present.elements(of: .etcdMember).filter { apart.contains($0.name) }
    let elements = (present.elements(of: .machine) + members).filter {
      machines.contains($0.name) || cordoned.contains($0.name)
    }
    func first(_ outcomes: [Outcome]) -> Outcome? { outcomes.first { $0.status == .down } }
    if let outcome = first(present.outcomes(afterFailing: [])) { return .isDown(outcome) }
    let outcomes = present.outcomes(afterFailing: elements)
    if let outcome = first(outcomes) { return .no(outcome) }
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
    // A voter may go with them, though nobody knows which.
    let suspects = present.suspects(withFailing: elements)
    guard
      let outcome = suspects?.remaining.outcome(of: .apiWrite)
        ?? outcomes.first(where: { $0.service == .apiWrite })
    else { return .unknown("the input describes no API server") }
    return .yes(outcome)
  }
}
