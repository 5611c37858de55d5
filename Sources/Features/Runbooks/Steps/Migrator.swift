package import ClusterModel
package import FaultTolerance
package import OutputSupport
internal import Syntax

/// The clusters and per-file fragments read from FROM, TO or the live etcd output.
package typealias MigrationSource = (clusters: [Cluster], parts: [ClusterFragment])

/// Plans a migration from one cluster configuration to another.
package struct Migrator {
  /// The names of the unreachable members of FROM.
  package var dead: [String] = []
  /// The management tool, or `nil` to detect it from the inputs.
  package var tool: ManagingTool?
  /// Whether to allow steps in which the tool unavoidably loses quorum for a moment.
  package var acceptsOutage = false
  /// The live etcd state, for resuming an interrupted migration.
  package var live: MigrationSource?
  /// Whether the planner generated the names in TO.
  package var isPlanned = false
  /// The path of TO, from which `plan` can generate the load balancers' config.
  package var targetPath: String?
  /// The changes that lead to TO, if `improve` derived it from FROM.
  private var advice: [(change: TopologyChange, text: String)]?

  package init() {}

  /// Returns the name of the installer that manages these clusters, if `migrate` does not support it.
  package func unsupportedInstaller(of clusters: [Cluster]) -> String? {
    let tool = chosenTool(for: clusters).tool
    guard tool.installer.runbook == nil else { return nil }
    let format = clusters.flatMap(\.formats).first { $0.has(.managesEtcd) }
    return (tool == .other ? format?.rawValue : nil) ?? tool.rawValue
  }

  /// Returns the tool whose commands to print, and the evidence for it. Without any, that is plain etcd.
  func chosenTool(for clusters: [Cluster]) -> (tool: ManagingTool, evidence: String?) {
    if let tool { return (tool, "--tool") }
    guard let found = clusters.firstResult(\.stated.management) else {
      // The steps for etcdctl manage a systemd unit, which a static pod does not have.
      let hasEtcdPods = clusters.flatMap(\.stated.presence.sightings).contains {
        $0.failureClass == .etcdMember && $0.evidence == .podReady
      }
      return hasEtcdPods
        ? (.kubeadm, "the static etcd pods; if another installer manages them, pass --tool")
        : (.etcd, nil)
    }
    return (
      found.tool, "\(found.evidence.rawValue) in \(Visible.text(found.fileName ?? "the input"))"
    )
  }

  /// Returns the runbook. Each side must contain exactly one cluster.
  package func report(from: MigrationSource, to: MigrationSource) throws(Refusal) -> MigrationReport
  {
    let (old, new) = (try Self.cluster(of: from, "FROM"), try Self.cluster(of: to, "TO"))
    let counted = to.parts.flatMap(\.nodes).filter(\.hasGeneratedName)
    let matching = MigrationMatching(from: old, to: new, isPlanned: isPlanned) { node in
      counted.contains { $0.name == node.name }
    }
    return try report(matching, source: from)
  }

  /// Returns the runbook that applies an improvement to the one cluster of `from`.
  package func report(
    from: MigrationSource, applying option: Improvement.Option, of improvement: Improvement
  ) throws(Refusal) -> MigrationReport {
    var migrator = self
    migrator.advice = ImprovementWording(improvement, option).steps.map { ($0.change, $0.text) }
    let target = improvement.clusterOfNewMachines(option) ?? option.cluster
    return try migrator.report(from: from, to: ([target], parts: []))
  }

  /// Returns the changes to settings that no other step makes, as imperatives.
  private func configChanges(from: Cluster, to: Cluster) -> [String] {
    let advised = (advice ?? []).filter { step in
      switch step.change {
      case .assumeDedicatedMachines, .addStackedMembers, .listMembers, .promote, .forget,
        .shareEndpoint, .addControlPlane:
        false
      default: step.change.machine == nil
      }
    }
    // A plan's flags and backends are those of its own files, not changes to FROM.
    if isPlanned { return advised.map(\.text) + backendChanges(from) }
    if advice != nil { return advised.map(\.text) }

    let settings = SettingChanges(from: from, to: to)
    return settings.flags + settings.backends
  }

  /// A plan assumes that every load balancer routes to every API server.
  private func backendChanges(_ from: Cluster) -> [String] {
    let names = from.balancers.filter {
      $0.kind != .nodeLocal && from.apiServers(behind: $0).count < from.apiServers.count
    }.map(\.name)
    return names.isEmpty
      ? [] : ["make \(Words.listed(names)) route to every API server; `haplan check` shows how"]
  }

  /// Returns the notes on machines that are replaced under another name.
  private func replacementNotices(_ sides: MigrationSides) -> [String] {
    let notices = sides.replacements.map { old, new in
      "\(new) replaces \(old), and needs its own name and address because both exist for a while. You can "
        + "choose another name."
    }
    let moved = (advice ?? []).compactMap { step -> String? in
      if case .move(let machine, _, _) = step.change { machine.name } else { nil }
    }
    guard !moved.isEmpty else { return notices }
    return notices + [
      "These steps replace \(Words.listed(moved)). A virtual machine that can keep its address "
        + "needs no replacement: move it, one at a time, and update its failure domain in the config."
    ]
  }

  static func cluster(
    of source: MigrationSource, _ side: String
  ) throws(Refusal) -> Cluster {
    guard let cluster = source.clusters.first else {
      throw Refusal("no cluster found in \(side)")
    }
    guard source.clusters.count == 1 else {
      let names = source.clusters.map(\.name).joined(separator: ", ")
      throw Refusal("\(side) contains several clusters (\(names)); migrate one at a time")
    }
    return cluster
  }

  /// Returns the members that `dead` names by member, node or address.
  func deadMembers(of cluster: Cluster) throws(Refusal) -> [Member] {
    let members = cluster.etcd.members
    return try dead.map { text throws(Refusal) in
      try Self.requireStatedIdentity(of: text, in: cluster)
      let name =
        MachineNames([cluster]).member(text) ?? cluster.movedNodes.first { $0.node == text }?.member
      if let member = members.first(where: { $0.name == name }) { return member }
      guard !members.isEmpty else { throw MigrationSides.incomplete(cluster, side: "FROM") }
      let known = members.map { cluster.machine(ofMember: $0.name) }.uniqued.joined(separator: ", ")
      let hint =
        cluster.etcd.basis == .stated
        ? "" : "; add the output of `etcdctl member list` to the input, and pass --merge"
      throw Refusal(
        "--dead \(text): no such node or etcd member in FROM (available: \(known))\(hint)")
    }.uniqued(by: \.name)
  }

  /// Refuses a name that only a guess connects to its etcd member, because a removal cannot be undone.
  static func requireStatedIdentity(of name: String, in cluster: Cluster) throws(Refusal) {
    if let guess = MachineNames([cluster]).guess(about: name) {
      throw Refusal("--dead \(name): \(guess)")
    }
  }

  func unsupported(in clusters: [Cluster]) -> Refusal {
    if tool == nil,
      clusters.contains(where: { $0.managingTool == .other && $0.formats.contains(.k3s) })
    {
      return Refusal("the config fits both k3s and RKE2; pass --tool k3s or --tool rke2")
    }
    return Refusal(
      "migrate does not support \(unsupportedInstaller(of: clusters) ?? "this installer"), which manages etcd itself. --tool none shows the "
        + "order of steps, but do not run its commands")
  }

  private func report(
    _ matching: MigrationMatching, source: MigrationSource
  ) throws(Refusal) -> MigrationReport {
    let (from, to) = (matching.from, matching.to)
    let dead = try deadMembers(of: from).map(\.name)
    let live = LiveMembers(source)
    if let name = dead.first(where: live.respondingNames.contains),
      from.etcdFault?.fault != .corrupt
    {
      throw Refusal(
        "--dead \(name): FROM shows that this member is up; to remove it, omit it from TO")
    }
    guard let tool = chosenTool(for: [from, to]).tool.installer.runbook else {
      throw unsupported(in: [from, to])
    }
    let sides = try MigrationSides(
      matching, dead: Set(dead + live.unresponsiveNames + from.membersDown), tool: tool)
    let migration = Migration(sides.problem)
    let context = MigrationContext(
      migration: migration, sides: sides, balancers: BalancerChanges(matching, sides),
      tool: tool, from: from, to: to, configChanges: configChanges(from: from, to: to),
      endpoint: EndpointChange(matching), targetPath: targetPath)
    return baseReport(context, advice?.map(\.text) ?? matching.changes(with: context.balancers))
  }

  private func baseReport(_ context: MigrationContext, _ changes: [String]) -> MigrationReport {
    var report = MigrationReport()
    report.changes = changes + context.balancers.hostedChanges
    report.name = context.to.name
    report.from = Self.summary(context.from)
    report.to = Self.summary(context.to)
    report.tool = context.tool == .etcdctl ? nil : context.tool.title
    report.toolEvidence = chosenTool(for: [context.from, context.to]).evidence
    report.notices =
      context.sides.notices + replacementNotices(context.sides) + context.balancerNotices
    report.unknowns = context.sides.unknowns
    report.isProven = context.migration.isProven
    report.remainingWork = context.unsupportedWork
    if !isPlanned, advice == nil {
      report.remainingWork += SettingChanges(from: context.from, to: context.to)
        .remainingWork(besides: context.balancers, retired: context.sides.retiredMachines)
    }
    report.remainingWork += context.remainingEndpointWork
    if let (reason, change) = context.refusal {
      report.outcome = .refusal(reason: reason, smallestChange: change)
      return report
    }
    guard context.hasWork else { return report }
    report.explainSharedAddresses(of: context.sides.members + context.sides.servers)
    if context.addsMembersManually, context.tool == .etcdctl || context.tool == .kubeadm {
      report.warnings += context.sides.members.nameRequest
    }
    report.environment =
      context.environment + (context.tool == .kubeadm ? context.endpoint?.variables ?? [] : [])
    report.goNoGo = context.goNoGo
    report.joinsWithoutEndpoint = context.joinsWithoutEndpoint
    report.addsKubeVIP = context.balancers.added.contains { $0.balancer.kind == .kubeVIP }
    report.freeze = context.automationToDisable
    report.abortConditions = context.abortConditions
    report.afterwards = context.afterwards
    report.outcome = .runbook(context.steps)
    if !acceptsOutage, let (reason, change) = context.outage(report.steps) {
      report.outcome = .refusal(reason: reason, smallestChange: change)
      return report
    }
    if let live { compare(LiveMembers(live), context, &report) }
    return report
  }

  private func compare(
    _ live: LiveMembers, _ context: MigrationContext, _ report: inout MigrationReport
  ) {
    switch LiveComparison(context: context, steps: report.steps, live: live).answer {
    case .resume(let number, let remark):
      report.resumeAt = number
      report.liveSummary = remark
    case .refuse(let reason, let change):
      report.outcome = .refusal(reason: reason, smallestChange: change)
    }
  }

  /// Returns a summary such as `3 voting members (stacked) and 3 API servers`.
  static func summary(_ cluster: Cluster) -> String {
    let etcd = cluster.etcd
    let voters = etcd.voters.count
    let learners = etcd.members.count - voters
    let nodes = etcd.members.compactMap { $0.node.map { cluster.nodes[$0] } }
    let stackedCount = nodes.count { $0.isControlPlane && !cluster.isWitness($0) }
    let topology: String? =
      if nodes.count < etcd.members.count {
        nil
      } else if stackedCount == nodes.count {
        "stacked"
      } else if stackedCount > 0 {
        "mixed"
      } else {
        "external"
      }
    let members = MigrationWords.members(voters: voters, learners: learners)
    let servers = cluster.isControlPlaneComplete ? cluster.apiServers.count : 0
    return members + (topology.map { " (\($0))" } ?? "")
      + (servers == 0 ? "" : " and \(Words.counted(servers, "API server"))")
  }
}

extension Cluster {
  /// The etcd members reported as down. Machine outages are excluded, because the member may return
  /// with its machine.
  fileprivate var membersDown: [String] {
    let unresponsiveNames = (stated.outages ?? []).filter { $0.failureClass == .etcdMember }.map(
      \.name)
    return etcd.members.map(\.name).filter(unresponsiveNames.contains)
  }
}
