internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import ProjectConfig
internal import Reports
internal import Rules
internal import Syntax

/// Applies the contract of `diff` to one cluster. It fails if:
///
/// - something that both revisions describe gets worse;
/// - an error or warning is new or gets worse;
/// - haplan can see less than before;
/// - a requirement or profile is relaxed.
extension RevisionDiff {
  /// Returns the entry of a cluster. `before` or `after` is `nil` if only one side has it.
  func entry(
    named name: String, from before: Cluster?, to after: Cluster?, configChanges: ConfigChanges?
  )
    -> DiffReport.Entry
  {
    var changes = changes(from: before, to: after)
    let ownFindings = changes.findings.new
    if before != nil, let after, let configChanges {
      for inConfig in configChanges.changes(in: after, of: head) { changes.addLosses(of: inConfig) }
    }

    let (old, new, acceptance) = (changes.old, changes.new, changes.acceptance)
    let newFindings = explained(changes.allNewFindings, from: before, to: new?.described)
    let isSummaryChanged = old?.claims(below: base.root) != new?.claims(below: head.root)
    let isSame =
      changes.facts.isEmpty && !isSummaryChanged
      && newFindings.allSatisfy { $0.severity < .warning }
    let change: DiffReport.Entry.Change =
      switch (before, after) {
      case (nil, _): .added
      case (_, nil): .removed
      default: isSame ? .same : .changed
      }

    let accepted = changes.findings.accepted.map(\.finding)
    let reasons =
      changes.findings.accepted.map { $0.expiry == nil ? $0.reason : $0.terms }
      + acceptance.generalReasons
    let facts = acceptance.marking(changes.facts, findings: accepted)
    var entry = DiffReport.Entry(
      name: name, change: change, before: old?.summary, after: new?.summary,
      isSummaryChanged: isSummaryChanged, facts: facts,
      newFindings: newFindings, gone: changes.findings.gone, suppressed: accepted.map(head.located),
      reasons: reasons.filter { !$0.isEmpty }.uniqued,
      failure: DiffVerdict.failure(facts: facts, newFindings: newFindings, in: after))
    entry.revealed = changes.findings.revealed
    entry.notices = changes.notices
    entry.files = files(behind: facts, from: before, to: after)
    entry.fileForComment = fileForComment(from: before, to: after, causes: entry.files)
    if !entry.isHarmless, let before, let after {
      let summary = ChangeSummary(from: before, to: after, in: self)
      entry.causes = summary.causes(of: facts)
      entry.removedMachines = summary.removedMachines
    } else if let before, let after {
      entry.causes = ChangeSummary(from: before, to: after, in: self).harmlessChanges(of: entry)
    }
    if let state = before.flatMap({ pairs.unread[ObjectIdentifier($0)] }) {
      entry.causes = ["its file still exists, but is \(state)"]
    }
    entry.acceptance = head.acceptance(of: ownFindings, in: after)

    let ifAllAreSuppressed = acceptance.marking(
      changes.facts, findings: accepted + ownFindings.map(\.finding))
    entry.hasUnexplainedRegression =
      ifAllAreSuppressed.contains(where: \.isRegression) || !changes.configFindings.isEmpty
    return entry
  }

  /// Returns the changes to a cluster, before any of them is accepted.
  func changes(from before: Cluster?, to after: Cluster?) -> ClusterChanges {
    let acceptance = Acceptance(base: base, before, head: head, after)
    var changes = ClusterChanges(
      old: before.map { ClusterFigures(base.assessment(of: $0)) },
      new: after.map { ClusterFigures(head.assessment(of: $0)) }, acceptance: acceptance,
      findings: FindingChanges(
        base: base, baseName: before?.name, head: head, headName: after?.name,
        acceptance: acceptance))
    guard let before, let after, let old = changes.old, let new = changes.new else {
      changes.facts = before.map(lossesOfRemoved) ?? []
      return changes
    }

    let repairs = TimingRepairs(
      gone: changes.findings.resolved, from: before, in: base, to: after, in: head)
    let figures = FigureChanges(from: old.described, to: new.described, repairs: repairs)
    var facts = figures.facts + otherLosses(from: before, to: after, besides: figures.facts)
    facts += lossesOfEvidence(from: old, to: new, sharedHead: figures.sharedHead)
    facts += relaxedPolicy(from: before, to: after)

    if !facts.contains(where: { $0.direction == .worse }) {
      changes.findings.reveal(
        HiddenFindings(
          before: before, in: base, after: new.described, hasOtherFigures: !facts.isEmpty))
    }
    if !after.listsNodesOnlyAsBackends { facts = facts.excusingSpares }

    let replacement = ReplacedMembers(from: before, to: after)
    changes.facts =
      facts + neutralChanges(from: before, to: after) + [replacement?.fact].compactMap(\.self)

    // Beside a regression, a note that excuses other figures would read as if it excused that one.
    let isWorse = facts.contains { $0.direction == .worse }
    changes.notices = ChangeNotices.all(
      from: before, to: after, newlyStated: isWorse ? [] : figures.newlyStated)
    changes.notices += [replacement?.notice].compactMap(\.self)
    return changes
  }

  // MARK: Losses that the figures miss

  private func otherLosses(
    from before: Cluster, to after: Cluster, besides known: [DiffReport.Fact]
  )
    -> [DiffReport.Fact]
  {
    KopsMemberMoves.facts(from: before, to: after) + Self.hiddenRemovals(before, after)
      + removedHolder(before, after) + Self.lossesOnceStarted(before, after, besides: known)
  }

  /// Returns the other figures that get worse in a cluster whose components do not start. Its services
  /// are down, so that one fault would hide every later loss.
  private static func lossesOnceStarted(
    _ before: Cluster, _ after: Cluster, besides known: [DiffReport.Fact]
  ) -> [DiffReport.Fact] {
    guard let old = Assessment(before).onceStarted else { return [] }

    let new = Assessment(after)
    return FigureChanges(from: old, to: new.onceStarted ?? new).regressions.filter { fact in
      let isKnown = known.contains { $0.direction == .worse && $0.isSameFigure(as: fact) }
      return fact.metric == .tolerance && !isKnown
    }
  }

  /// Returns a fact for each kind of machine that the files have lost, if the cluster's declaration
  /// or its list of hosts keeps the figures from showing that.
  private static func hiddenRemovals(_ before: Cluster, _ after: Cluster) -> [DiffReport.Fact] {
    let old = before.stated.declaration
    let new = after.stated.declaration
    func fact(_ metric: DiffReport.Metric, _ noun: String, from: Int?, to: Int?, declared: Int?)
      -> DiffReport.Fact?
    {
      guard let from, let to, let declared, to < min(from, declared) else { return nil }
      return .init(
        metric, subject: noun, before: .init("\(from)"), after: .init("\(to)"),
        direction: .worse)
    }
    return [
      fact(
        .nodesFound, "control-plane nodes in the files",
        from: old?.nodesInFiles ?? before.controlPlaneNodes.count, to: new?.nodesInFiles,
        declared: new?.machines?.value.zones.count),
      fact(
        .nodesFound, "control-plane machines in Terraform", from: before.stated.provisionedNodes,
        to: after.stated.provisionedNodes, declared: after.controlPlaneNodes.count),
      fact(
        .balancersFound, "load balancers in the files", from: old?.balancersInFiles,
        to: new?.balancersInFiles, declared: new?.balancers?.value.count),
    ].compactMap(\.self)
  }

  /// Returns a fact if the line that seemed to define the holder of the API's address is gone. It is a regression
  /// only if the cluster is known to use that address.
  private func removedHolder(_ before: Cluster, _ after: Cluster) -> [DiffReport.Fact] {
    var old = EndpointHolders(files: base.reading.files, clusters: base.reading.models)
    var new = EndpointHolders(files: head.reading.files, clusters: head.reading.models)
    guard let holder = old.holder(of: before), new.holder(of: after) == nil,
      after.balancers.count <= before.balancers.count
    else { return [] }

    let used = (after.balancers.compactMap(\.vip) + [after.endpoint].compactMap(\.self)).map {
      HostName.addressKey($0.value)
    }
    return [
      .init(
        .balancersFound, subject: "likely definition of VIP \(holder.address)",
        before: .init(PathName.base(holder.place)), after: .init("none"),
        direction: used.contains(holder.address) ? .worse : .changed)
    ]
  }

  // MARK: Policy

  private func relaxedPolicy(from before: Cluster, to after: Cluster) -> [DiffReport.Fact] {
    // A running cluster cannot state requirements, so it is held to those of the design.
    if comparesDesign(before, withRunning: after) {
      let held = after.requiring(
        [before.stated.requirements].compactMap(\.self), profile: after.stated.selectedProfile)
      return RequirementChanges.facts(ofDesign: Assessment(before), running: Assessment(held))
    }
    return RequirementChanges.facts(from: before.stated.requirements, to: after.stated.requirements)
      + RequirementChanges.facts(
        fromProfile: base.settings.chosenProfile(of: before), to: head.settings.profile(of: after))
  }

  // MARK: Changes that never fail

  private func neutralChanges(from before: Cluster, to after: Cluster) -> [DiffReport.Fact] {
    Self.unreadChanges(before, after)
      + EnforcedRules(for: after, in: head).relaxations(since: EnforcedRules(for: before, in: base))
  }

  /// Returns a fact for each unread key that could change the verdict, and whose value has changed.
  private static func unreadChanges(_ before: Cluster, _ after: Cluster) -> [DiffReport.Fact] {
    func keys(of cluster: Cluster) -> [(name: String, value: String)] {
      Assessment(cluster).doubtsInFiles.compactMap {
        if case .unreadKey(let name, let value) = $0.kind { (name, value) } else { nil }
      }
    }

    let old = keys(of: before)
    return keys(of: after).compactMap { name, to in
      guard let from = old.first(where: { $0.name == name })?.value, from != to else { return nil }

      // Anything but a short number or duration may be a secret.
      let isShown = [from, to].allSatisfy { $0.count < 6 && $0.first?.isNumber == true }
      return .init(
        .unreadKey, subject: "`\(name)` (not read)",
        before: .init(isShown ? from : "old value"),
        after: .init(isShown ? to : "new value"), direction: .changed)
    }
  }
}

extension Cluster {
  /// Whether the backends of the load balancers are the only list of nodes, so that dropping one drops a node.
  var listsNodesOnlyAsBackends: Bool {
    let backends = balancers.flatMap(\.listedBackends).map(\.fact.entry)
    return !backends.isEmpty
      && controlPlaneNodes.allSatisfy { node in backends.contains(where: node.span.overlaps) }
  }
}
