internal import ClusterModel
internal import FaultTolerance
package import OutputSupport
internal import Syntax

/// Plans the repair of a cluster that keeps its topology.
extension Migrator {
  /// Returns the steps that replace the `dead` members, or else those for the damage that the input shows.
  /// With `recovers`, they restore a lost quorum.
  package func repair(_ source: MigrationSource, recovers: Bool) throws(Refusal) -> MigrationReport
  {
    let cluster = try Self.cluster(of: source, "FROM")
    var report = try repair(cluster, from: source, recovers: recovers)

    let machines =
      cluster.etcd.members.map { MigrationElement($0, in: cluster) }
      + cluster.controlPlaneNodes.map { MigrationElement(machine: $0, in: cluster) }
    report.explainSharedAddresses(of: machines)
    return report
  }

  private func repair(_ cluster: Cluster, from source: MigrationSource, recovers: Bool)
    throws(Refusal)
    -> MigrationReport
  {
    let (tool, evidence) = chosenTool(for: [cluster])
    guard tool.installer.hasRecoveryPage else { throw unsupported(in: [cluster]) }
    for name in dead { try Self.requireStatedIdentity(of: name, in: cluster) }
    var withMembers = self
    withMembers.dead = dead.filter { cluster.nodeWithoutMember($0) == nil }
    let gone = try withMembers.deadMembers(of: cluster)
    let nodes = dead.compactMap(cluster.nodeWithoutMember).uniqued(by: \.name)
    var report = MigrationReport()
    (report.name, report.from, report.to) = (
      cluster.name, Self.summary(cluster), Self.summary(cluster)
    )
    report.tool = tool == .etcd ? nil : tool.rawValue
    report.toolEvidence = evidence
    let guesses = gone.compactMap(cluster.guessedAddressWarning)
    report.warnings += guesses
    let repair = Repair(cluster: cluster, tool: tool, dead: gone, deadNodes: nodes, report: report)
    if recovers, gone.isEmpty, !nodes.isEmpty {
      throw Refusal("--dead names no etcd member, so quorum is not affected; omit --recover")
    }
    if !nodes.isEmpty, !recovers { return try repair.nodeReplacement() }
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
    runbook.purpose = repair.purpose
    runbook.warnings = guesses + repair.replacementWarnings + runbook.warnings
    // Only the etcdctl steps touch a data directory.
    if tool == .etcd || tool == .kubeadm && cluster.hasExternalMembers {
      runbook.warnings += repair.assumedDataDirectories(
        of: gone.filter { !stale.contains($0.name) })
    }
    return runbook
  }
}

/// The repair of one cluster by one tool.
private struct Repair {
  let cluster: Cluster
  let tool: ManagingTool
  let dead: [Member]
  /// The dead control-plane nodes that have no etcd member.
  let deadNodes: [Node]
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
    let deadNames = Words.listed(names(dead))
    if isStale { return "remove stale etcd \(Words.noun("member", for: dead.count)) \(deadNames)" }

    let replacements = dead.count == 1 ? "a replacement" : "replacements"
    return "remove \(deadNames) from the cluster, and join \(replacements)"
  }

  /// Returns the procedure for a state, in the user's names; `nil` if the table has none.
  private func report(_ state: RepairProcedure.State, from survivor: Member?, _ purpose: String)
    -> MigrationReport?
  {
    guard var procedure = table(for: state).procedures[state] else { return nil }
    if state == .lostQuorum, tool == .kubespray, cluster.stated.delegatesEtcdToKubeadm {
      procedure = .kubesprayStaticPodRecovery
    }
    // The plain etcd recovery has been run only on units.
    if state == .lostQuorum, table(for: state) == .etcd,
      cluster.formats.contains(.staticPod)
    {
      procedure.isTested = false
    }
    var subjects = RepairSubjects.example(tool)
    let live = cluster.etcd.members.filter { !isDead($0) && $0.canVote }
    if let survivor = survivor.map({ element($0).withReachablePeerURL }) {
      subjects = RepairSubjects(
        survivor: survivor, live: live.map(element),
        dead: dead.map(element),
        controlPlane: ["every control-plane node"],
        tool: tool, moved: moved, cluster: cluster)
    }
    if !cluster.controlPlaneNodes.isEmpty {
      subjects.controlPlane = cluster.controlPlaneNodes.map(\.name).filter {
        !(names(dead) + deadNodes.map(\.name)).contains($0)
      }
    }
    var report = report
    report.outcome = .procedure(subjects.script(procedure, for: state))
    report.purpose = purpose
    return report
  }

  /// Returns the tool whose steps apply. kubeadm does not manage an external etcd.
  private func table(for state: RepairProcedure.State) -> ManagingTool {
    state == .lostQuorum && tool == .kubeadm && cluster.hasExternalMembers ? .etcd : tool
  }

  private func element(_ member: Member) -> MigrationElement {
    MigrationElement(member, in: cluster, tool: tool)
  }

  private func element(_ node: Node) -> MigrationElement {
    MigrationElement(node, in: cluster, tool: tool)
  }

  /// The nodes that have left a dead member behind at their old address.
  private var moved: [MigrationElement] {
    let names = cluster.movedNodes.filter { dead.map(\.name).contains($0.member) }.map(\.node)
    return cluster.nodes.filter { names.contains($0.name) }.map(element)
  }

  /// Returns the warning that ssh will reject the replacements of these machines.
  private func hostKeyWarning(_ machines: [MigrationElement]) -> [String] {
    guard tool != .talos, tool.procedures[.lostQuorum]?.owner == nil else { return [] }
    let commands = machines.map {
      "`ssh-keygen -R \(ShellWord.quoted(cluster.sshHost(for: $0.host)))`"
    }
    return [
      "A reinstalled machine has a new SSH host key. Run \(Words.listed(commands)), and verify the new key when you log in."
    ]
  }

  private func refusing(_ objection: RecoveryEvidence.Objection, to purpose: String)
    -> MigrationReport
  {
    var report = report
    report.outcome = .refusal(reason: objection.reason, smallestChange: objection.change)
    report.purpose = purpose
    return report
  }

  /// Returns a warning for each data directory that no config gives.
  func assumedDataDirectories(of members: [Member]) -> [String] {
    let assumed = members.map { member in
      (
        member: member,
        setup: MemberSetup(of: MigrationElement(member, in: cluster), in: cluster, tool: tool)
      )
    }.filter(\.setup.isDataDirectoryAssumed)
    return assumed.map(\.setup.dataDirectory).uniqued.map { directory in
      let machines = names(assumed.filter { $0.setup.dataDirectory == directory }.map(\.member))
      return
        "The data directory on \(Words.listed(machines)) is assumed to be \(directory). If it is "
        + "elsewhere, add the machine's config to the input."
    }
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
        + (assessment.repairAdvice.map { ". To repair this cluster, \($0)" } ?? ""))
  }

  // MARK: With quorum

  func nodeReplacement() throws(Refusal) -> MigrationReport {
    let lost = deadNodes.map(\.name)
    guard dead.isEmpty else {
      throw Refusal(
        "replace \(Words.listed(names(dead))) first, and \(Words.listed(lost)) in a second run")
    }
    let failed = cluster.failures.map(cluster.machine(of:))
    let others = cluster.controlPlaneNodes.filter { !(lost + failed).contains($0.name) }
    if cluster.stated.presence.query != nil, let name = lost.first(where: { !failed.contains($0) })
    {
      throw Refusal(
        "--dead \(name): FROM shows that this node is up; to remove it, omit it from TO")
    }
    guard let survivor = others.first.map(element) else {
      throw Refusal(
        "no control-plane node is left to join; restore one from a backup of its certificates")
    }
    guard let procedure = tool.procedures[.deadNode] else {
      throw Refusal("\(Words.listed(lost)) has no etcd member in FROM; add the current member list")
    }
    let subjects = RepairSubjects(
      survivor: survivor, live: [survivor], dead: deadNodes.map(element),
      controlPlane: others.map(\.name), tool: tool, cluster: cluster)
    var report = report
    report.outcome = .procedure(subjects.script(procedure, for: .deadNode))
    report.purpose = "replace \(Words.listed(lost))"
    report.warnings =
      [
        "First try to bring \(Words.listed(lost)) back. If a replacement has another address, update the load balancers."
      ]
      + hostKeyWarning(subjects.dead) + cluster.traps(emptied: lost, survivor: nil, tool)
    return report
  }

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
    guard healthy.count < etcd.quorum, tool.procedures[.lostQuorum]?.owner == nil else {
      return nil
    }
    return refusing(
      MigrationObstacle.noQuorumWords(alive: healthy.count, voters: etcd.voters.count), to: purpose)
  }

  /// The installer's own procedure; `nil` if `migrate` plans a full runbook for it.
  var replacement: MigrationReport? {
    // These tools' steps for a stale member also let a moved node join again.
    let rejoins = [.k3s, .rke2, .talos].contains(tool) && moved.count == dead.count
    var report = report(
      isStale || rejoins ? .staleMember : .deadMember, from: healthy.first, purpose)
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
      + (isStale || !moved.isEmpty ? [] : hostKeyWarning(dead.map(element)))
      + cluster.traps(emptied: names(dead) + moved.map(\.machine), survivor: nil, tool)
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
      ] + evidence.warnings(for: best) + hostKeyWarning(dead.map(element))
      + cluster.traps(emptied: emptied, survivor: names([best])[0], tool)
    let survivor = element(best)
    // kubeadm names the members that join, and the distributions name all of theirs.
    switch table(for: .lostQuorum) {
    case .etcd, .kubespray: report.warnings += cluster.etcd.members.map(element).nameRequest
    case .kubeadm: report.warnings += [survivor].nameRequest
    default: break
    }
    // Talos has a fixed data directory.
    if tool != .talos, report.script?.owner == nil {
      report.warnings += assumedDataDirectories(of: cluster.etcd.members.filter(\.canVote))
    }
    let peerURL = survivor.withReachablePeerURL.peerURL
    if peerURL != survivor.peerURL {
      report.warnings.append(
        "No member can join \(survivor.machine) at \(survivor.peerURL), so the steps use \(peerURL). Before you "
          + "start etcd, set its listen and advertised peer URLs to that.")
    }
    return report
  }
}

extension Cluster {
  /// Whether the input shows that a member runs outside the control-plane nodes.
  var hasExternalMembers: Bool {
    etcd.members.contains { !MigrationElement($0, in: self).isStacked }
      && (isControlPlaneComplete && !controlPlaneNodes.isEmpty || etcd.topology?.value == .external)
  }

  /// Returns the control-plane node with this name or address, if it is known to have no etcd member.
  fileprivate func nodeWithoutMember(_ text: String) -> Node? {
    let names = MachineNames([self])
    guard names.member(text) == nil, !movedNodes.contains(where: { $0.node == text }),
      etcd.isComplete && etcd.members.allSatisfy({ $0.node != nil })
        || etcd.topology?.value == .external || stated.otherDatastore != nil
    else { return nil }
    return controlPlaneNodes.first { $0.name == names.machine(text) }
  }

  /// Returns a warning if only the order of etcd's endpoints gives a member the address by which the
  /// steps find it.
  fileprivate func guessedAddressWarning(for member: Member) -> String? {
    guard member.hasGuessedURL, let url = member.clientURLs.first?.value else { return nil }
    return "The etcd member on \(machine(ofMember: member.name)) is assumed to be \(url), because "
      + "no input gives its address. Confirm that with `etcdctl member list` before you start."
  }
}
