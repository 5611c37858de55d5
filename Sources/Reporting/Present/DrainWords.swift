internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension DrainVerdict {
  /// Returns the answer as one sentence that starts with `yes:`, `no:` or `cannot tell:`.
  func sentence(_ machines: [String], _ assessment: Assessment) -> String {
    let names = Wording.listed(machines)
    let cluster = assessment.cluster
    let others = cluster.primaryOutages.filter { !machines.contains(cluster.machine(of: $0)) }
    let outages = cluster.spoken(others)
    let nonVoters = cluster.nonVoters.map { "; \($0.clause)" }.joined()
    let missing = nonVoters + (outages.isEmpty ? "" : "; " + Wording.listed(outages))
    let verb = others.allSatisfy { $0.cause == .cordoned } ? "wait for" : "restore"
    let first = outages.isEmpty ? "" : ", so \(verb) \(outages.count == 1 ? "it" : "them") first"
    switch self {
    case .yes(let outcome):
      return "yes: without \(names), \(outcome.why)" + cluster.leaderElectionClause(machines)
    case .no(let outcome): return "no: without \(names), \(outcome.why)\(missing)\(first)"
    case .leavesLess(let left):
      let spare = left == 0 ? "no other machine" : "only \(Wording.counted(left, "more machine"))"
      return "no: without \(names), \(spare) can fail\(missing)\(first)"
    case .isDown(let outcome):
      return "no: \(outcome.service.rawValue) is already down: \(outcome.why)\(missing)"
    case .unconfirmed(let components):
      return "cannot tell: "
        + components.doubts.map { "\($0.sentence); \($0.remedy)" }.joined(separator: "; ")
    case .unknown(let reason): return "cannot tell: \(reason)"
    }
  }

  var status: DrainRequest.Status {
    switch self {
    case .yes: .yes
    case .no, .leavesLess, .isDown: .no
    case .unconfirmed, .unknown: .unknown
    }
  }
}

extension Cluster {
  /// Returns a clause that warns of an election if the etcd leader is among the drained machines.
  fileprivate func leaderElectionClause(_ machines: [String]) -> String {
    guard let leader = stated.leader?.value else { return "" }
    let machine = machine(ofMember: leader)
    return machines.contains(machine)
      ? "; \(machine) is the etcd leader, so expect a leader election" : ""
  }
}
