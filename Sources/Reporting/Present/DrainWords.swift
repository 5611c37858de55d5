internal import ClusterModel
package import FaultTolerance
internal import Syntax

extension DrainAnswer {
  /// The answer in one sentence. `outages` are what is not there already.
  package func sentence(_ machines: [String], _ assessment: Assessment) -> String {
    let names = Wording.listed(machines)
    let cluster = assessment.cluster
    let outages = cluster.spoken(
      (cluster.stated.outages ?? []).filter { !machines.contains(cluster.machine(of: $0)) })
    let missing = outages.isEmpty ? "" : "; " + Wording.listed(outages)
    let first = outages.isEmpty ? "" : ", so restore \(outages.count == 1 ? "it" : "them") first"
    switch self {
    case .yes(let outcome):
      return "yes: without \(names), \(outcome.why)" + cluster.handover(machines)
    case .no(let outcome): return "no: without \(names), \(outcome.why)\(missing)\(first)"
    case .leavesLess(let left):
      let spare = left == 0 ? "no other machine" : "only \(Wording.counted(left, "more machine"))"
      return "no: without \(names), \(spare) can fail\(missing)\(first)"
    case .isDown(let outcome):
      return "no: \(outcome.service.rawValue) is already down: \(outcome.why)\(missing)"
    case .unknown(let reason): return "cannot tell: \(reason)"
    }
  }
}

extension Cluster {
  /// That etcd's leader is among the machines that go.
  fileprivate func handover(_ machines: [String]) -> String {
    guard let leader = stated.leader?.value else { return "" }
    let machine = machine(ofMember: leader)
    return machines.contains(machine)
      ? "; \(machine) is the etcd leader, so expect a leader election" : ""
  }
}
