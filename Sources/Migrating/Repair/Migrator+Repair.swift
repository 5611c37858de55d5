internal import ClusterModel
internal import FaultTolerance
package import Reporting
internal import Syntax

/// Plans the repair of a cluster that keeps its topology.
extension Migrator {
  /// Returns the steps that replace the `dead` members, or else those for the damage that the input shows.
  /// With `recovers`, they restore a lost quorum.
  package func repair(_ source: MigrationSource, recovers: Bool) throws(Refusal) -> MigrationReport
  {
    let cluster = try Self.cluster(of: source, "FROM")
    guard let repairer = tool?.repairer ?? cluster.repairer else {
      throw unsupported(in: [cluster])
    }
    let gone = try deadMembers(of: cluster)
    var report = MigrationReport()
    (report.name, report.from, report.to) = (
      cluster.name, Self.summary(cluster), Self.summary(cluster)
    )
    report.tool = repairer == .etcd ? nil : repairer.rawValue
    let repair = Repair(cluster: cluster, repairer: repairer, dead: gone, report: report)
    if gone.isEmpty { return try repair.maintenance() }
    guard cluster.etcd.isComplete else { throw MigrationSides.incomplete(cluster, side: "FROM") }
    if recovers {
      return repair.recovery(RecoveryEvidence(cluster: cluster, parts: source.parts, dead: gone))
    }
    try repair.requireDown()
    if let refusal = repair.quorumRefusal { return refusal }
    if let report = repair.replacement { return report }
    let stale = gone.filter { !$0.canVote && $0.node == nil }.map(\.name)
    var runbook = try self.report(from: source, to: ([cluster.forgetting(stale)], parts: []))
    (runbook.purpose, runbook.warnings) = (repair.purpose, repair.replacementWarnings)
    return runbook
  }
}

/// The repair of one cluster by one tool.
private struct Repair {
  let cluster: Cluster
  let repairer: Repairer
  let dead: [Member]
  /// The report without any steps.
  let report: MigrationReport

  private func names(_ members: [Member]) -> [String] {
    members.map { cluster.machine(ofMember: $0.name) }
  }
  private func isDead(_ member: Member) -> Bool { dead.contains { $0 === member } }
  private var isStale: Bool { dead.allSatisfy { !$0.canVote && $0.node == nil } }
  /// The members that are down without being named by `--dead`.
  private var alsoDown: [Member] { cluster.silentMembers.filter { !isDead($0) } }
  private var healthy: [Member] {
    cluster.etcd.voters.filter { voter in !isDead(voter) && !alsoDown.contains { $0 === voter } }
  }

  var purpose: String {
    isStale
      ? "remove stale etcd \(Words.noun("member", for: dead.count)) \(Words.listed(names(dead)))"
      : "remove \(Words.listed(names(dead))) from the cluster, and join \(dead.count == 1 ? "a replacement" : "replacements")"
  }

  /// Returns the procedure for a state, in the user's names; `nil` if the table has none.
  private func report(_ state: RepairProcedure.State, from survivor: Member?, _ purpose: String)
    -> MigrationReport?
  {
    guard let procedure = table(for: state).procedures[state] else { return nil }
    var subjects = RepairSubjects.example(repairer)
    let live = cluster.etcd.members.filter { !isDead($0) && $0.canVote }
    if let survivor = survivor.map({ MigrationElement($0, in: cluster) }) {
      subjects = RepairSubjects(
        survivor: survivor, live: live.map { MigrationElement($0, in: cluster) },
        dead: dead.map { MigrationElement($0, in: cluster) },
        controlPlane: ["every control-plane node"],
        paths: RepairPaths(repairer, of: cluster, survivor: survivor))
    }
    if !cluster.controlPlaneNodes.isEmpty {
      subjects.controlPlane = cluster.controlPlaneNodes.map(\.name).filter {
        !names(dead).contains($0)
      }
    }
    var report = report
    (report.script, report.purpose) = (subjects.script(procedure, repairer, state), purpose)
    return report
  }

  /// Returns the tool whose steps apply. kubeadm does not manage an external etcd, and kubespray's playbook
  /// skips kubeadm's etcd and restores with a command that etcd 3.6 lacks, which comes with Kubernetes 1.35.
  private func table(for state: RepairProcedure.State) -> Repairer {
    guard state == .lostQuorum else { return repairer }
    if repairer == .kubeadm {
      return cluster.etcd.members.allSatisfy { MigrationElement($0, in: cluster).isStacked }
        ? .kubeadm : .etcd
    }
    guard repairer == .kubespray else { return repairer }
    let version = cluster.kubernetesVersion.flatMap { KubernetesVersion.parse($0.value) }
    let isNew =
      version.map { $0.minor >= 35 } == true
      || cluster.stated.versions.contains {
        $0.program == .etcd && $0.version.value.trimmingPrefix("v").hasPrefix("3.6")
      }
    return cluster.stated.delegatesEtcdToKubeadm ? .kubeadm : isNew ? .etcd : .kubespray
  }

  private func refusing(_ objection: RecoveryEvidence.Objection, to purpose: String)
    -> MigrationReport
  {
    var report = report
    (report.reason, report.smallestChange, report.purpose) = (
      objection.reason, objection.change, purpose
    )
    return report
  }

  // MARK: Faults that no member is to blame for

  func maintenance() throws(Refusal) -> MigrationReport {
    let assessment = Assessment(cluster)
    let found: MigrationReport? =
      switch assessment.damage {
      case .rejectsWrites(.noSpace): report(.noSpace, from: healthy.first, "free space in etcd")
      case .expiredCertificates:
        report(.expiredCertificates, from: healthy.first, "renew the expired certificates")
      default: nil
      }
    if let found { return found }
    throw Refusal(
      "pass a target cluster, --survive or --dead"
        + (assessment.repairStep.map { ". To repair this cluster, \($0.text)" } ?? ""))
  }

  // MARK: With quorum

  /// Throws if the input shows that a member is up, unless it is a saved copy from before any failure.
  func requireDown() throws(Refusal) {
    guard cluster.etcdFault?.fault != .corrupt, let member = dead.first(where: cluster.showsUp),
      cluster.stated.presence.query != nil || !alsoDown.isEmpty
        || !cluster.stated.memberStatuses.isEmpty
    else { return }
    let hint =
      alsoDown.isEmpty
      ? "to remove it, omit it from TO" : "did you mean \(Words.listed(names(alsoDown)))?"
    throw Refusal("--dead \(names([member])[0]): FROM shows that this member is up; \(hint)")
  }

  var quorumRefusal: MigrationReport? {
    let etcd = cluster.etcd
    guard healthy.count < etcd.quorum, repairer.procedures[.lostQuorum]?.owner == nil else {
      return nil
    }
    return refusing(
      MigrationObstacle.noQuorumWords(alive: healthy.count, voters: etcd.voters.count), to: purpose)
  }

  /// The installer's own procedure; `nil` if `migrate` plans a full runbook for it.
  var replacement: MigrationReport? {
    var report = report(isStale ? .staleMember : .deadMember, from: healthy.first, purpose)
    report?.warnings = replacementWarnings
    return report
  }

  var replacementWarnings: [String] {
    let subject = (isStale ? "etcd member " : "") + Words.listed(names(dead))
    let waiting =
      "\(Words.listed(names(alsoDown))) must be back or removed before etcd accepts a new member."
    return [
      "First try to bring \(subject) back. These steps are for a machine or disk that is gone for good."
    ]
      + (alsoDown.isEmpty || isStale ? [] : [waiting])
      + cluster.traps(emptied: names(dead), survivor: nil, repairer)
  }

  // MARK: Without quorum

  func recovery(_ evidence: RecoveryEvidence) -> MigrationReport {
    let purpose = "recover from the loss of \(Words.listed(names(dead)))"
    if let objection = evidence.objection { return refusing(objection, to: purpose) }
    guard let best = evidence.best, var report = report(.lostQuorum, from: best, purpose) else {
      return report
    }
    let needed = cluster.etcd.quorum - evidence.survivors.count
    let emptied = names(cluster.etcd.members.filter { $0 !== best })
    report.warnings =
      [
        "First try to bring back \(Words.counted(needed, "voting member")), which restores quorum without any loss. "
          + "Go on only if you know that \(Words.listed(names(dead))) \(dead.count == 1 ? "is" : "are") gone for good, and not just unreachable."
      ] + evidence.warnings(for: best)
      + cluster.traps(emptied: emptied, survivor: names([best])[0], repairer)
    return report
  }
}
