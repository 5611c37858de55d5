internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension HealthEvidence {
  /// The evidence as a phrase that fits one component or several.
  var spoken: String {
    switch self {
    case .nodeReady: "node is Ready"
    case .podReady: "pod is Ready"
    case .voterCondition: "node has the EtcdIsVoter condition"
    case .reportedHealthy: "reported healthy by the cluster"
    case .inService: "endpoint of the kubernetes Service"
    case .leaseCurrent: "identity lease is current"
    case .servesAPIServer: "only etcd endpoint of an API server that is up"
    case .answered: "responded to a status request"
    case .leaseRenewed: "identity lease renewed during this check"
    case .committedRenewal: "only etcd endpoint of an API server that renewed its lease"
    }
  }
}

extension ComponentHealth {
  /// The state as JSON and Prometheus name it.
  enum Word: String, CaseIterable { case up, down, unconfirmed }

  /// The class and name, as in `etcd-member:m1`.
  var identifier: String { "\(failureClass.name):\(name)" }

  var word: Word {
    switch state {
    case .up: .up
    case .down: .down
    case .unconfirmed: .unconfirmed
    }
  }

  var doubt: (reason: String, remedy: String)? {
    if case .unconfirmed(let reason, let remedy) = state { (reason, remedy) } else { nil }
  }
}

extension [ComponentHealth] {
  /// The components as a noun phrase, such as "etcd members m2 and m3".
  var spoken: String {
    let members = filter { $0.failureClass == .etcdMember }
    let servers = filter { $0.failureClass == .apiServer }.map(\.name)
    let serverPhrase =
      "the \(Words.noun("API server", for: servers.count)) on \(Words.listed(servers))"
    if members.isEmpty { return serverPhrase }
    if members.map(\.machine) == servers { return "etcd and \(serverPhrase)" }
    let memberPhrase =
      "\(Words.noun("etcd member", for: members.count)) \(Words.listed(members.map(\.name)))"
    return servers.isEmpty ? memberPhrase : "\(memberPhrase), plus \(serverPhrase),"
  }

  /// The unconfirmed components, grouped by reason, each group with the step that would confirm it.
  var doubts: [(unknown: Unknown, step: NextStep)] {
    compactMap(\.doubt).uniqued(by: \.reason).map { reason, remedy in
      (
        .unconfirmed(filter { $0.doubt?.reason == reason }, reason: reason),
        .collect(remedy: remedy)
      )
    }
  }

  /// One line for each kind of evidence, such as "etcd members m2 and m3: pod is Ready".
  var evidenceLines: [String] {
    compactMap(\.evidence).uniqued.flatMap { evidence in
      [FailureClass.etcdMember, .apiServer].compactMap { failureClass in
        let group = filter { $0.evidence == evidence && $0.failureClass == failureClass }
        return group.isEmpty ? nil : "\(group.spoken): \(evidence.spoken)"
      }
    }
  }
}

extension Cluster {
  /// Clauses for the members that etcd lists and that cannot vote, with the advice that fits the installer.
  var nonVoters: [(member: Member, clause: String)] {
    etcd.members.filter { !$0.canVote || $0.isLearner }.map { member in
      let subject = "etcd member \(member.name)"
      if let moved = movedNodes.first(where: { $0.member == member.name }) {
        return (member, moved.clause)
      }
      if member.isMachineGone {
        return (member, "\(subject) has no node but still counts toward quorum")
      }
      if !member.isStarted { return (member, "\(subject) was added but never started") }
      let advice =
        stated.presence.learnerPromoter.map { "\($0.rawValue) promotes it once it has caught up" }
        ?? "promote it with `etcdctl member promote \(ShellWord.quoted(member.id ?? "ID"))`"
      return (member, "\(subject) is a learner and does not vote (\(advice))")
    }
  }

  /// The outages that are not just a consequence of a learner, whose API server cannot start.
  var primaryOutages: [Outage] {
    let learners = etcd.members.filter(\.isLearner).map { machine(ofMember: $0.name) }
    return (stated.outages ?? []).filter { outage in
      outage.failureClass == .node || !learners.contains(machine(of: outage))
    }
  }

  /// The note for an answer that comes from a file; `nil` for a live query or a design.
  var dumpAssumption: Assumption? {
    guard stated.outages != nil, stated.presence.query == nil else { return nil }
    let newest = stated.presence.leases.max { $0.seconds < $1.seconds }
    return .dumpIsCurrent(time: newest.map { "\($0.renewTime.value.prefix(19))Z" })
  }
}
