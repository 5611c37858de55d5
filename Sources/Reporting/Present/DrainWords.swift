internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension DrainVerdict {
  /// Returns the answer as one sentence that starts with `yes:`, `no:` or `cannot tell:`.
  func sentence(_ machines: [String], _ assessment: Assessment?) -> String {
    let names = Words.listed(machines)
    let cluster = assessment?.cluster
    let (missing, first) = cluster?.outageClauses(besides: machines) ?? ("", "")
    // The counts of a no include the members that are only not known to be down.
    let isBestCase = cluster?.components(without: machines).contains {
      $0.failureClass == .etcdMember && $0.isUnconfirmed
    }
    func why(_ outcome: Outcome) -> String {
      guard isBestCase == true, let first = outcome.reasons.first, case .quorum = first else {
        return outcome.why
      }
      return ([first.atBest] + outcome.reasons.dropFirst()).text
    }
    switch self {
    case .yes(nil):
      return "yes: \(names) \(machines.count == 1 ? "runs" : "run") no control-plane components"
    case .yes(let outcome?):
      let kept = [.cause("etcd keeps quorum")] + outcome.reasons.dropFirst()
      return
        "yes: without \(names), \(isBestCase == true ? kept.text : outcome.why)"
        + (cluster?.leaderElectionClause(machines) ?? "")
    case .no(let outcome): return "no: without \(names), \(why(outcome))\(missing)\(first)"
    case .leavesLess(let left):
      let margin =
        left == 0
        ? Margin.machines(0).spoken(nil)
        : "the cluster survives the loss of only \(Words.counted(left, "more machine"))"
      return "no: without \(names), \(margin)\(missing)\(first)"
    case .isDown(let outcome):
      return "no: \(outcome.service.rawValue) is already down: \(why(outcome))\(missing)"
    case .refused(_, let reason): return "no: \(reason)"
    case .unconfirmed(let components):
      return "cannot tell: "
        + components.doubts.map { "\($0.unknown.text); \($0.step.text)" }.joined(separator: "; ")
    case .supposing(let verdict):
      guard let typical = assessment?.assumingTypicalTopology else {
        return "cannot tell: the input does not show the whole control plane; to confirm, add the "
          + "output of `kubectl get nodes -o yaml`"
      }
      return "cannot tell: \(typical.reason); \(typical.words): "
        + verdict.sentence(machines, typical.assessment)
    case .unknown(_, let reason): return "cannot tell: \(reason)"
    }
  }
}

extension Cluster {
  /// Returns the clauses that name what else is missing, and that say to bring it back first.
  fileprivate func outageClauses(besides machines: [String]) -> (missing: String, first: String) {
    let hosts = stated.presence.workerOutages.filter { runsControlPlanePart($0.name) }
    let others = (primaryOutages + hosts).filter { !machines.contains(machine(of: $0)) }
    let outages = spoken(others)
    let missing = nonVoters.map { "; \($0.clause)" }.joined()
    guard !outages.isEmpty else { return (missing, "") }
    let verb = others.allSatisfy { $0.cause == .cordoned } ? "wait for" : "restore"
    return (
      "\(missing); \(Words.listed(outages))",
      ", so \(verb) \(outages.count == 1 ? "it" : "them") first"
    )
  }

  /// Returns a clause that warns of an election if the etcd leader is among the drained machines.
  fileprivate func leaderElectionClause(_ machines: [String]) -> String {
    guard let leader = stated.leader?.value else { return "" }
    let machine = machine(ofMember: leader)
    return machines.contains(machine)
      ? "; \(machine) is the etcd leader, so expect a leader election" : ""
  }
}
