internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The wording of an answer from `can-drain`.
struct DrainWords {
  let verdict: DrainVerdict
  let machines: [String]
  let assessment: Assessment?

  private var cluster: Cluster? { assessment?.cluster }

  /// The whole answer as one sentence that starts with `yes:`, `no:` or `cannot tell:`.
  var sentence: String {
    (["\(answer): \(reason)"] + otherFaults + [nextStep].compactMap(\.self)).joined(separator: "; ")
  }

  var answer: String {
    switch verdict.answer {
    case .yes: "yes"
    case .no: "no"
    case .unknown: "cannot tell"
    }
  }

  var color: Theme.Role {
    switch verdict.answer {
    case .yes: .help
    case .no: .error
    case .unknown: .warning
    }
  }

  var reason: String {
    let names = Words.listed(machines)
    switch verdict {
    case .yes(nil):
      return "\(names) \(machines.count == 1 ? "runs" : "run") no control-plane components"
    case .yes(let outcome?):
      // The second reason is only an example of a path to an API server, and the table shows them all.
      let store = membersLeft(in: outcome).map { "draining \(names) leaves \($0)" }
      let first = isBestCase ? "without \(names), etcd keeps quorum" : store
      let clauses =
        first.map { [$0] + outcome.reasons.dropFirst(2).map(\.text) } ?? [
          "without \(names), \(outcome.why)"
        ]
      return clauses.joined(separator: "; ") + (cluster?.leaderElectionClause(machines) ?? "")
    case .no(let outcome):
      return lostQuorum(in: outcome).map { "draining \(names) would leave \($0)" }
        ?? "without \(names), \(why(outcome))"
    case .leavesLess(0): return "without \(names), \(Margin.machines(0).spoken(nil))"
    case .leavesLess(let left):
      return
        "without \(names), the cluster survives the loss of only \(Words.counted(left, "more machine"))"
    case .isDown(let outcome): return "\(outcome.service.rawValue) is already down: \(why(outcome))"
    case .refused(_, let reason), .unknown(_, let reason): return reason
    case .unconfirmed(let components):
      return components.doubts.map { "\($0.unknown.text); \($0.step.text)" }.joined(separator: "; ")
    case .supposing(let supposed):
      guard let typical = assessment?.assumingTypicalTopology else {
        return
          "the input does not show the whole control plane; to confirm, add the output of `kubectl get nodes -o yaml`"
      }
      let words = DrainWords(verdict: supposed, machines: machines, assessment: typical.assessment)
      return "\(typical.reason); \(typical.words): \(words.sentence)"
    }
  }

  /// The things that are missing besides the drained machines, if they are behind a no.
  var otherFaults: [String] {
    switch verdict {
    case .no, .leavesLess, .isDown:
      cluster.map { $0.nonVoters.map(\.clause) + $0.spoken(otherOutages) } ?? []
    default: []
    }
  }

  var nextStep: String? {
    guard let cluster, !otherFaults.isEmpty, !otherOutages.isEmpty, cluster.refusal == nil else {
      return nil
    }
    let verb = otherOutages.allSatisfy { $0.cause == .cordoned } ? "wait for" : "restore"
    return "\(verb) \(Words.few(otherOutages.map(cluster.machine(of:)).uniqued)), then ask again"
  }

  private var otherOutages: [Outage] {
    guard let cluster else { return [] }
    let hosts = cluster.stated.presence.workerOutages.filter {
      cluster.runsControlPlanePart($0.name)
    }
    return (cluster.primaryOutages + hosts).filter { !machines.contains(cluster.machine(of: $0)) }
  }

  /// Whether the counts include etcd members that are only not known to be down.
  private var isBestCase: Bool {
    cluster?.components(without: machines).contains {
      $0.failureClass == .etcdMember && $0.isUnconfirmed
    } == true
  }

  private func why(_ outcome: Outcome) -> String {
    guard isBestCase, let first = outcome.reasons.first, case .quorum = first else {
      return outcome.why
    }
    return ([first.atBest] + outcome.reasons.dropFirst()).text
  }

  /// Returns the members that are left, if they are too few.
  private func lostQuorum(in outcome: Outcome) -> String? {
    guard let etcd = cluster?.etcd, let left = outcome.votersUp, left < etcd.quorum else {
      return nil
    }
    return membersLeft(in: outcome)
  }

  private func membersLeft(in outcome: Outcome) -> String? {
    guard let etcd = cluster?.etcd, let left = outcome.votersUp else { return nil }
    let noun = etcd.voters.count < etcd.members.count ? "voting member" : "etcd member"
    return
      "\(isBestCase ? "at best " : "")\(left) of \(Words.counted(etcd.voters.count, noun)), and quorum is \(etcd.quorum)"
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
