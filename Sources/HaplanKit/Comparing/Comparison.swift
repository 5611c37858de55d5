internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import FaultTolerance
package import Reporting
internal import Rules
internal import Syntax

/// Compares two sets of inputs, cluster by cluster.
package struct Comparison {
  /// The base or the head of a comparison.
  package struct Side {
    package let reading: Reading
    package let report: CheckReport
    /// The path prefix that distinguishes this side's files from the other's.
    let root: String
    /// Whether the side is an earlier commit, whose files can no longer be fixed.
    package var isHistory = false
    let settings: RuleSettings
    private var clustersByFile: [FileID: [Cluster]] = [:]
    /// The findings, by the result of `cluster(of:)`.
    private(set) var findings: [String?: [Finding]] = [:]
    private(set) var suppressed: [String?: [SuppressedFinding]] = [:]
    /// For the head, the wordings of the baseline entries that were there before the change.
    fileprivate(set) var oldBaseline: Set<String> = []
    fileprivate let baseline: Baseline?
    /// Returns the files of a cluster that can have suppressions.
    let files: (Cluster) -> [FileID]

    package init(_ reading: Reading, options: Options, root: String) {
      var options = options
      // An added or removed cluster has an entry of its own.
      options.allowsEmpty = true
      self.reading = reading
      report = Checking.report(of: reading, options: options)
      self.root = InputGatherer.trimmed(root)
      settings = RuleSettings(options, reading)
      baseline = options.baseline
      files = reading.filesWithCompanions()
      for cluster in reading.clusters {
        for file in cluster.files { clustersByFile[file, default: []].append(cluster) }
      }
      findings = Dictionary(grouping: report.findings, by: cluster)
      suppressed = Dictionary(grouping: report.suppressed) { cluster(of: $0.finding) }
    }

    /// Returns the cluster that a finding belongs to, even if its rule is about the file.
    func cluster(of finding: Finding) -> String? {
      if let name = finding.cluster { return name }
      let all = clustersByFile[finding.span.file] ?? []
      return all.count == 1
        ? all[0].name : all.first { $0.stated.marks.contains { $0.span == finding.span } }?.name
    }

    /// Returns a path without the prefix of the side. It is empty if the side is that one file.
    func relativePath(_ path: String) -> Substring {
      path == root ? "" : path.trimmingPrefix(root + "/")
    }

    func relativePath(of file: SourceFile) -> Substring { relativePath(file.path) }

    func located(_ finding: Finding) -> DiffReport.LocatedFinding {
      .init(finding, place: report.files.place(finding.span))
    }

    func assessment(of cluster: Cluster) -> Assessment {
      Assessment(cluster, rules: reading.ruleCheck(settings))
    }
  }

  private let base: Side
  private let head: Side

  /// Returns the changes from `base` to `head`. Without the `oldBaseline` of the base, an entry counts
  /// as old if it was written for one of the base's findings.
  package static func report(from base: Side, to head: Side, oldBaseline: Baseline? = nil)
    -> DiffReport
  {
    var head = head
    let messages = Set(base.report.findings.map(\.message))
    let entries =
      oldBaseline?.entries ?? head.baseline?.entries.filter { messages.contains($0.message) } ?? []
    head.oldBaseline = Set(entries.map(\.wording))
    return Comparison(base: base, head: head).report()
  }

  /// Returns the figures that get worse from one cluster to another.
  static func regressions(from before: Assessment, to after: Assessment) -> [DiffReport.Fact] {
    let old = ClusterFigures.figures(of: before, besides: after.cluster)
    let new = ClusterFigures.figures(of: after, besides: before.cluster)
    var changes = excusingNewCertificates(facts(old, new), before.cluster, after.cluster)
    changes = addingCertainLosses(to: changes, from: before, to: after)
    return (changes + domainFacts(before.cluster, after.cluster)).filter {
      $0.direction == .worse
    }
  }

  private func report() -> DiffReport {
    var pairs = ClusterPairs(base, head).pairs
    pairs.sort { ByteSearch.isOrdered($0.name, $1.name) }
    let broken = head.reading.problems.map(\.path)
    let unreadable = pairs.filter { $0.after == nil && hasFile($0.before, among: broken) }.map(
      \.name)
    pairs.removeAll { $0.after == nil && unreadable.contains($0.name) }
    let repairs = RepairedFiles(from: base, to: head)
    let repaired = pairs.filter { repairs.preventsComparing($0.before, with: $0.after) }
    pairs.removeAll { repairs.preventsComparing($0.before, with: $0.after) }
    let uncompared = UncomparedFiles.changed(from: base, to: head)
    let described = Set(
      (base.reading.describedClusters + head.reading.describedClusters).map(ObjectIdentifier.init))
    var entries = pairs.compactMap { name, before, after -> DiffReport.Entry? in
      var entry = entry(name, before, after)
      let sides = [before, after].compactMap(\.self)
      guard sides.contains(where: { described.contains(ObjectIdentifier($0)) }) else {
        // `check` has no summary for a fragment, so only its findings and regressions are reported.
        entry.isCounted = false
        let findings = entry.newFindings + entry.gone + entry.suppressed + entry.revealed
        return entry.isWorse || !findings.isEmpty ? entry : nil
      }
      let isPartlyRead = sides.contains {
        !$0.unevaluated.isEmpty || !$0.isControlPlaneComplete || $0.stated.declaration != nil
      }
      entry.isCounted = !(entry.isUnchanged && isPartlyRead && !uncompared.isEmpty)
      return entry
    }
    entries += repaired.compactMap {
      repairs.entryForCut(in: $0.name, from: $0.before, to: $0.after)
    }
    entries.sort { ByteSearch.isOrdered($0.name, $1.name) }
    if let entry = entryOutsideClusters(besides: repairs) { entries.append(entry) }

    var report = DiffReport(entries: entries)
    report.unreadable = unreadable
    report.repaired = repairs.problems
    report.uncompared = (repairs.problems.map(\.path) + uncompared).uniqued
    report.problems = [ownProblemsOfBase, head.report.problems].filter { !$0.isEmpty }
    report.isStrict = head.reading.options.isStrict
    return report
  }

  /// The problems of the base that the user can fix, and that the head does not repeat.
  private var ownProblemsOfBase: ProblemReport {
    func identity(of item: ProblemReport.Problem, in side: Side) -> [Substring] {
      [side.relativePath(item.path), item.problem.message[...]]
    }
    let shared = Set(head.reading.problems.map { identity(of: $0, in: head) })
    let own = base.reading.problems.filter { !shared.contains(identity(of: $0, in: base)) }
    return ProblemReport(problems: base.isHistory ? [] : own, files: base.reading.files)
  }

  /// Returns the changes to the findings that belong to no cluster, if there are any.
  private func entryOutsideClusters(besides repairs: RepairedFiles) -> DiffReport.Entry? {
    let changes = FindingChanges(
      base: base, baseName: nil, head: head, headName: nil,
      acceptance: Acceptance(base: base, nil, head: head, nil))
    let new = changes.new.filter { !repairs.contains($0.finding.span.file) }
    if new.isEmpty, changes.gone.isEmpty { return nil }

    var entry = DiffReport.Entry(
      name: "files", change: .changed, before: nil, after: nil, isSummaryChanged: false,
      facts: [], newFindings: new, gone: changes.gone)
    entry.acceptance = head.acceptance(of: new, in: nil)
    return entry
  }

  /// Returns whether a cluster of the base has one of these files of the head.
  private func hasFile(_ cluster: Cluster?, among paths: [String]) -> Bool {
    let own = (cluster?.files ?? []).compactMap {
      base.reading.file($0).map(base.relativePath(of:))
    }
    return paths.contains { own.contains(head.relativePath($0)) }
  }

  /// Returns whether the head still has the main file of a cluster that it no longer reads.
  private func isUnread(_ cluster: Cluster) -> Bool {
    if hasFile(cluster, among: head.reading.unchecked.map(\.path)) { return true }
    guard base.reading.describedClusters.contains(where: { $0 === cluster }),
      let path = base.reading.file(cluster.anchor.file).map(base.relativePath(of:)),
      let file = head.reading.files.first(where: { head.relativePath(of: $0) == path })
    else { return false }
    // Another cluster may use the file, or a better source may have replaced it.
    let outcome = head.reading.dispositions[file.id]?.outcome
    return !file.bytes.isEmpty && [nil, .ignored].contains(outcome)
  }

  private func entry(_ name: String, _ before: Cluster?, _ after: Cluster?) -> DiffReport.Entry {
    let old = before.map { ClusterFigures(base.assessment(of: $0), besides: after) }
    let new = after.map { ClusterFigures(head.assessment(of: $0), besides: before) }
    var facts: [DiffReport.Fact] = []
    var hidden: HiddenFindings?
    if let before, let after, let old, let new {
      facts = Self.excusingNewCertificates(Self.facts(old.figures, new.figures), before, after)
      facts = Self.excusingFirstVIP(facts, before, after)
      facts = Self.addingCertainLosses(to: facts, from: old.described, to: new.described)
      facts += Self.domainFacts(before, after) + policyFacts(before, after)
      facts += KopsMemberMoves.facts(from: before, to: after) + Self.hiddenRemovals(before, after)
      facts += removedHolder(before, after)
      facts += Self.lossesOnceStarted(before, after, besides: facts)
      if Self.hasNewUnknown(from: (before, old), to: new) { facts = facts.map(Self.withoutGain) }
      if !before.isObserved, !after.isObserved, Self.hasEvidenceToLose(before, becoming: after) {
        let losses = Self.lossesOfEvidence(from: (before, old), to: (after, new))
        // A figure that only rises because it no longer covers the path to the API is no improvement.
        if losses.contains(where: { $0.metric == .balancersFound }) {
          facts.removeAll {
            $0.direction == .better && [.apiWrite, .controlPlane].contains($0.service)
          }
        }
        facts +=
          losses.isEmpty ? Self.unknownDomains(from: (before, old), to: (after, new)) : losses
      }
      if !facts.contains(where: { $0.direction == .worse }) {
        hidden = HiddenFindings(
          before: before, in: base, after: head.assessment(of: after),
          hasOtherFigures: !facts.isEmpty)
      }
      facts =
        (after.listsNodesOnlyAsBackends ? facts : Self.excusingSpares(facts))
        + Self.unreadChanges(before, after)
      facts += EnforcedRules(for: after, in: head).relaxations(
        since: EnforcedRules(for: before, in: base))
    } else if let before {
      if isUnread(before) { facts.append(Self.lossOfCheck("cluster", becoming: "not recognized")) }
      // Without the cluster, nothing checks its requirements any more.
      if before.stated.requirements != nil {
        facts.append(Self.lossOfCheck("cluster with requirements", becoming: "removed"))
      }
    }
    let acceptance = Acceptance(base: base, before, head: head, after)
    let findings = FindingChanges(
      base: base, baseName: before?.name, head: head, headName: after?.name, acceptance: acceptance,
      hiddenInBase: hidden)
    let isSummaryChanged = old?.claims(below: base.root) != new?.claims(below: head.root)
    let isSame =
      facts.isEmpty && !isSummaryChanged && findings.new.allSatisfy { $0.severity < .warning }
    let change: DiffReport.Entry.Change =
      switch (before, after) {
      case (nil, _): .added
      case (_, nil): .removed
      default: isSame ? .same : .changed
      }
    let accepted = findings.accepted.map(\.finding)
    let reasons =
      findings.accepted.map { $0.expiry == nil ? $0.reason : $0.terms } + acceptance.generalReasons
    var entry = DiffReport.Entry(
      name: name, change: change, before: old?.summary, after: new?.summary,
      isSummaryChanged: isSummaryChanged, facts: acceptance.marking(facts, findings: accepted),
      newFindings: findings.new, gone: findings.gone, suppressed: accepted.map(head.located),
      reasons: reasons.filter { !$0.isEmpty }.uniqued)
    entry.revealed = findings.revealed
    entry.acceptance = head.acceptance(of: findings.new, in: after)
    entry.hasUnexplainedRegression = acceptance.marking(
      facts, findings: accepted + findings.new.map(\.finding)
    )
    .contains { $0.direction == .worse && !$0.isAccepted }
    return entry
  }

  /// Returns the other figures that get worse in a cluster whose components do not start. Its services
  /// are down, so that one fault would hide every later loss.
  private static func lossesOnceStarted(
    _ before: Cluster, _ after: Cluster, besides known: [DiffReport.Fact]
  ) -> [DiffReport.Fact] {
    guard let old = Assessment(before).onceStarted else { return [] }
    let new = Assessment(after)
    return regressions(from: old, to: new.onceStarted ?? new).filter { fact in
      fact.metric == .tolerance
        && !known.contains {
          $0.direction == .worse && $0.service == fact.service
            && $0.failureClass == fact.failureClass
        }
    }
  }

  private func policyFacts(_ before: Cluster, _ after: Cluster) -> [DiffReport.Fact] {
    // A running cluster cannot state requirements, so it is held to those of the design.
    if after.isObserved, !before.isObserved {
      let held = after.requiring(
        [before.stated.requirements].compactMap(\.self), profile: after.stated.selectedProfile)
      return RequirementChanges.facts(ofDesign: Assessment(before), running: Assessment(held))
    }
    return RequirementChanges.facts(from: before.stated.requirements, to: after.stated.requirements)
      + RequirementChanges.facts(
        fromProfile: base.settings.chosenProfile(of: before), to: head.settings.profile(of: after))
  }

  /// Returns a fact for each failure-domain type in which the cluster moves into, or out of, a single
  /// domain. Two zones and one zone both tolerate no failure, but two survive the loss of one of them.
  private static func domainFacts(_ before: Cluster, _ after: Cluster) -> [DiffReport.Fact] {
    before.levels.filter(after.levels.contains).compactMap { level in
      let counts = [before, after].map { cluster in
        Set(cluster.places.filter { $0.level == level }.flatMap(\.names)).count
      }
      guard counts.contains(1), counts[0] != counts[1] else { return nil }
      return .init(
        .domains, subject: "\(Words.plural(DomainType(level).noun)) in use",
        failureClass: .domain(level),
        before: .init("\(counts[0])"), after: .init("\(counts[1])"),
        direction: counts[1] == 1 ? .worse : .better)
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

  /// Returns a fact for each unread key that could change the verdict, and whose value has changed.
  private static func unreadChanges(_ before: Cluster, _ after: Cluster) -> [DiffReport.Fact] {
    let old = before.stated.unreadKeys.filter { $0.concern != nil }
    return after.stated.unreadKeys.compactMap { name, concern in
      guard let to = concern?.value,
        let from = old.first(where: { $0.name.value == name.value })?.concern?.value, from != to
      else { return nil }
      // Anything but a short number or duration may be a secret.
      let isShown = [from, to].allSatisfy { $0.count < 6 && $0.first?.isNumber == true }
      return .init(
        .unreadKey, subject: "`\(name.value)` (not read)",
        before: .init(isShown ? from : "old value"),
        after: .init(isShown ? to : "new value"), direction: .changed)
    }
  }

  static func direction(
    _ old: ClusterFigures.Figure?, _ new: ClusterFigures.Figure
  ) -> DiffReport.Direction {
    guard let old, let oldNumber = old.value.number, let newNumber = new.value.number else {
      return .changed
    }
    let (before, after) = (old.rank ?? oldNumber, new.rank ?? newNumber)
    guard before != after else { return .changed }

    switch new.meaning {
    case .neither: return .changed
    case .upperBound: return after > before ? .changed : .worse
    case .moreIsBetter: return after > before ? .better : .worse
    case .lessIsBetter: return after < before ? .better : .worse
    }
  }
}
