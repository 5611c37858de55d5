package import ClusterModel
package import Reporting

/// The clusters and per-file fragments read from FROM, TO or the live etcd output.
package typealias MigrationSource = (clusters: [Cluster], parts: [ClusterFragment])

/// Plans a migration from one cluster configuration to another.
package struct Migrator {
  /// The names of the unreachable members of FROM.
  package var dead: [String] = []
  /// The management tool, or `nil` to detect it from the inputs.
  package var tool: MigrationTool?
  /// Whether to allow steps in which the tool unavoidably loses quorum for a moment.
  package var acceptsOutage = false
  /// The live etcd state, for resuming an interrupted migration.
  package var live: MigrationSource?
  /// Whether the planner generated the names in TO.
  package var isPlanned = false

  /// Changes to settings that the runbook must include, as imperatives.
  package var configChanges: [String] = []

  package init() {}

  /// Returns the name of the installer that manages these clusters, if `migrate` does not support it.
  package func unsupportedInstaller(of clusters: [Cluster]) -> String? {
    (tool ?? MigrationTool.detected(in: clusters)) == nil
      ? MigrationTool.unsupportedTool(in: clusters) : nil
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

  private static func cluster(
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

  private func report(
    _ matching: MigrationMatching, source: MigrationSource
  ) throws(Refusal) -> MigrationReport {
    let (from, to) = (matching.from, matching.to)
    let known = from.etcd.members.map(\.name)
    for name in dead where !known.contains(name) {
      throw Refusal(
        "--dead \(name): no such member in FROM (available: \(known.joined(separator: ", ")))")
    }
    let live = LiveMembers(source)
    if let name = dead.first(where: live.respondingEndpoints.contains) {
      throw Refusal(
        "--dead \(name): FROM shows that this member is up; to remove it, omit it from TO")
    }
    if let unsupportedTool = unsupportedInstaller(of: [from, to]) {
      throw Refusal(
        "migrate does not support \(unsupportedTool), which manages etcd itself. --tool none shows the "
          + "order of steps, but do not run its commands")
    }
    let tool = self.tool ?? MigrationTool.detected(in: [from, to]) ?? .none
    let sides = try MigrationSides(
      matching, dead: Set(dead + live.unresponsiveNames + from.membersDown), tool: tool)
    let migration = Migration(sides.problem)
    let context = MigrationContext(
      migration: migration, sides: sides, tool: tool, from: from, to: to,
      configChanges: configChanges)
    return baseReport(context, matching.changes)
  }

  private func baseReport(_ context: MigrationContext, _ changes: [String]) -> MigrationReport {
    var report = MigrationReport()
    report.changes = changes
    report.name = context.to.name
    report.from = Self.summary(context.from)
    report.to = Self.summary(context.to)
    report.tool = context.tool == .none ? nil : context.tool.title
    report.notices = context.sides.notices
    report.unknowns = context.sides.unknowns
    report.isProven = context.migration.isProven
    if let refusal = context.refusal {
      (report.reason, report.smallestChange) = refusal
      return report
    }
    guard context.hasWork else { return report }
    report.environment = context.environment
    report.goNoGo = context.goNoGo
    report.freeze = context.automationToDisable
    report.abortConditions = context.abortConditions
    report.afterwards = context.afterwards
    report.steps = context.steps
    if !acceptsOutage, let refusal = context.outage(report.steps) {
      (report.reason, report.smallestChange) = refusal
      report.steps = []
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
      report.reason = reason
      report.smallestChange = change
      report.steps = []
    }
  }

  /// Returns a summary such as `3 voting members (stacked) and 3 API servers`.
  private static func summary(_ cluster: Cluster) -> String {
    let etcd = cluster.etcd
    let voters = etcd.voters.count
    let learners = etcd.members.count - voters
    let nodes = etcd.members.compactMap { $0.node.map { cluster.nodes[$0] } }
      .map { $0.isControlPlane && !cluster.isWitness($0) }
    let topology =
      nodes.count < etcd.members.count
      ? nil : nodes.allSatisfy(\.self) ? "stacked" : nodes.contains(true) ? "mixed" : "external"
    let members = MigrationWords.members(voters: voters, learners: learners)
    let servers = cluster.isControlPlaneComplete ? cluster.apiServers.count : 0
    return members + (topology.map { " (\($0))" } ?? "")
      + (servers == 0 ? "" : " and \(Wording.counted(servers, "API server"))")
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
