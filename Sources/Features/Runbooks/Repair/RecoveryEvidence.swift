internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Decides whether a forced recovery is justified, and from which member.
///
/// A partitioned member looks like a sole survivor, and forcing it discards the majority's writes. So only
/// the user can declare members gone, and any evidence to the contrary is a reason to refuse.
struct RecoveryEvidence {
  typealias Objection = (reason: String, change: String?)

  let cluster: Cluster
  /// The inputs' own facts, which show member lists that disagree.
  let parts: [ClusterFragment]
  /// The members that the user declared gone for good.
  let dead: [Member]

  /// The voting members that may still have data.
  var survivors: [Member] {
    cluster.etcd.voters.filter { voter in voter.canVote && !dead.contains { $0 === voter } }
  }

  private func name(_ member: Member) -> String { cluster.machine(ofMember: member.name) }

  /// Returns the answer with the highest commit index. Terms say nothing about the data, because an
  /// isolated member keeps raising its own.
  private func position(of member: Member) -> (commit: Int, applied: Int)? {
    cluster.stated.memberStatuses.filter { $0.endpoint.value == member.name }
      .compactMap { status in status.index.map { (commit: $0, applied: status.appliedIndex ?? 0) } }
      .max(by: <)
  }

  /// The survivor with the most data; `nil` if there is none, or several and none can be compared.
  var best: Member? {
    let ranked = survivors.compactMap { member in position(of: member).map { (member, $0) } }
    return ranked.max { $0.1 < $1.1 }?.0 ?? (survivors.count == 1 ? survivors[0] : nil)
  }

  /// The reason not to recover; `nil` if nothing speaks against it.
  var objection: Objection? { otherCause ?? twoClusters ?? workingMajority ?? noSurvivor }

  private var otherCause: Objection? {
    let cause: String? =
      if let fault = cluster.etcdFault?.fault, fault == .noSpace || fault == .corrupt {
        "etcd has raised an alarm"
      } else if cluster.certificates.contains(where: \.hasExpired) {
        "a certificate has expired"
      } else if let moved = cluster.movedNodes.first {
        "\(moved.node) has moved from \(moved.oldAddress) to \(moved.newAddress)"
      } else {
        cluster.stated.maintenance.pressures.first { $0.resource == .disk }?.clause
      }
    return cause.map {
      (
        "\($0), which can look like a lost quorum and needs no recovery",
        "fix that first; `haplan check` shows how"
      )
    }
  }

  private var twoClusters: Objection? {
    let lists = parts.filter {
      $0.isLive && $0.memberList.statedAt != nil && $0.stated.outages == nil
    }
    .map { Set($0.members.compactMap(\.id)) }.filter { !$0.isEmpty }
    let clusterIDs = Set(cluster.stated.memberStatuses.compactMap(\.clusterID))
    guard cluster.etcdFault?.fault == .split || Set(lists).count > 1 || clusterIDs.count > 1 else {
      return nil
    }
    return (
      "the members report different cluster IDs or member lists, so there may be two clusters",
      "save a snapshot of each, and decide which one to keep"
    )
  }

  private var workingMajority: Objection? {
    let etcd = cluster.etcd
    let left = etcd.voters.count { voter in !dead.contains { $0 === voter } }
    guard left < etcd.quorum else {
      return (
        "\(left) of \(etcd.voters.count) voting members are not named by --dead, which is enough for quorum",
        "bring them back, and replace the others without --recover"
      )
    }
    let outdated =
      "if the input is older than the failure, collect it again, or use the spec that `haplan convert` writes"
    let learners = etcd.members.filter(\.isLearner).map(\.name)
    let led = cluster.stated.memberStatuses.first {
      $0.hasLeader && !$0.isLearner && !learners.contains($0.endpoint.value)
    }
    if let led {
      return (
        "\(cluster.machine(ofMember: led.endpoint.value)) reports a leader, so a majority of the members is up",
        outdated
      )
    }
    if cluster.stated.presence.query != nil, cluster.etcdFault == nil {
      return (
        "an API server answered, which takes a quorum", "replace the dead members without --recover"
      )
    }
    return dead.first(where: cluster.showsUp).map {
      (
        "the input shows that \(name($0)) is up, so this may be a network partition",
        "restore the connection; \(outdated)"
      )
    }
  }

  private var noSurvivor: Objection? {
    guard best == nil else { return nil }
    guard !survivors.isEmpty else {
      return (
        "no voting member is left to recover from",
        "omit any member whose disk is intact from --dead, even if it is unhealthy. Only if there is none, "
          + "restore a backup; `haplan explain \((cluster.managingTool ?? .etcd).page)` links to the procedure"
      )
    }
    return (
      "nothing shows which of \(Words.listed(survivors.map(name))) has the newest data",
      "add the output of `\(EtcdQuery.memberStatus.command(for: cluster.managingTool))` for each. If they do not answer, compare `commit:` "
        + "in their last `newRaft` log lines, and name those that are behind in --dead too"
    )
  }

  /// Returns the sentences on the choice of the survivor and on the data that may be lost.
  func warnings(for best: Member) -> [String] {
    let others = survivors.filter { $0 !== best }
    let behind = others.compactMap { member in
      position(of: member).map { "\(name(member)) has \($0.commit)" }
    }
    let unranked = others.filter { position(of: $0) == nil }.map(name)
    let comparison = behind.isEmpty ? "" : " (\(behind.joined(separator: ", ")))"
    let choice =
      others.isEmpty
      ? "\(name(best)) is the only voting member left."
      : "\(name(best)) has the highest commit index that was reported, \(position(of: best)?.commit ?? 0)"
        + "\(comparison)."
    let caution =
      "\(Words.listed(unranked)) could not be compared, and may have newer data. Check `commit:` in "
      + "the last `newRaft` log line there before you start."
    return [
      "\(choice) Writes that it had not committed will be lost, even if clients saw them succeed."
    ]
      + (unranked.isEmpty ? [] : [caution])
  }
}

extension Cluster {
  /// Returns whether the input shows that a member or its machine is up.
  func showsUp(_ member: Member) -> Bool {
    let machine = machine(ofMember: member.name)
    if stated.memberStatuses.contains(where: { $0.endpoint.value == member.name }) { return true }
    guard !silentMembers.contains(where: { $0 === member }) else { return false }
    return stated.presence.components.contains { $0.machine == machine && $0.evidence != nil }
  }
}
