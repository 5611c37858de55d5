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
    let settings: RuleSettings
    private var clustersByFile: [FileID: [Cluster]] = [:]
    /// The findings, by the result of `cluster(of:)`.
    private(set) var findings: [String?: [Finding]] = [:]

    package init(_ reading: Reading, options: Options, root: String) {
      var options = options
      // An added or removed cluster has an entry of its own.
      options.allowsEmpty = true
      self.reading = reading
      report = Checking.report(of: reading, options: options)
      self.root = InputGatherer.trimmed(root)
      settings = RuleSettings(options, reading)
      for cluster in reading.clusters {
        for file in cluster.files { clustersByFile[file, default: []].append(cluster) }
      }
      findings = Dictionary(grouping: report.findings, by: cluster)
    }

    /// Returns the cluster that a finding belongs to, even if its rule is about the file.
    func cluster(of finding: Finding) -> String? {
      if let name = finding.cluster { return name }
      let all = clustersByFile[finding.span.file] ?? []
      return all.count == 1
        ? all[0].name : all.first { $0.stated.marks.contains { $0.span == finding.span } }?.name
    }

    func assessment(of cluster: Cluster) -> Assessment {
      Assessment(cluster, rules: reading.ruleCheck(settings))
    }
  }

  private let base: Side
  private let head: Side

  /// Returns the changes from `base` to `head`.
  package static func report(from base: Side, to head: Side) -> DiffReport {
    Comparison(base: base, head: head).report()
  }

  /// Returns the figures that get worse from one cluster to another.
  static func regressions(from before: Assessment, to after: Assessment) -> [DiffReport.Fact] {
    let old = ClusterFigures.figures(of: before, besides: after.cluster)
    let new = ClusterFigures.figures(of: after, besides: before.cluster)
    return (facts(old, new) + domainFacts(before.cluster, after.cluster)).filter {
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
    var entries = pairs.map { entry($0.name, $0.before, $0.after) }
    let files = findings(nil, nil)
    if !files.newFindings.isEmpty || !files.gone.isEmpty {
      entries.append(
        .init(
          name: "files", change: .changed, before: nil, after: nil, isSummaryChanged: false,
          facts: [],
          newFindings: files.newFindings, gone: files.gone))
    }
    var report = DiffReport(entries: entries)
    report.unreadable = unreadable
    return report
  }

  /// Returns whether a cluster of the base has one of these files of the head.
  private func hasFile(_ cluster: Cluster?, among paths: [String]) -> Bool {
    func relative(_ path: String, _ side: Side) -> Substring {
      path == side.root ? "" : path.trimmingPrefix(side.root + "/")
    }
    let own = (cluster?.files ?? []).compactMap {
      base.reading.file($0).map { relative($0.path, base) }
    }
    return paths.contains { own.contains(relative($0, head)) }
  }

  private func entry(_ name: String, _ before: Cluster?, _ after: Cluster?) -> DiffReport.Entry {
    let old = before.map { ClusterFigures(base.assessment(of: $0), besides: after) }
    let new = after.map { ClusterFigures(head.assessment(of: $0), besides: before) }
    var facts = old.flatMap { old in new.map { Self.facts(old.figures, $0.figures) } } ?? []
    if let before, let after {
      facts += Self.domainFacts(before, after) + policyFacts(before, after)
      facts += KopsMemberMoves.facts(from: before, to: after) + Self.hiddenRemovals(before, after)
      facts = Self.excusingSpares(facts) + Self.unreadChanges(before, after)
    }
    if after == nil, hasFile(before, among: head.reading.unchecked.map(\.path)) {
      facts.append(
        .init(
          .cluster, subject: "cluster", before: .init("checked"), after: .init("not recognized"),
          direction: .worse))
    }
    // Without the cluster, nothing checks its requirements any more.
    if after == nil, before?.stated.requirements != nil {
      facts.append(
        .init(
          .cluster, subject: "cluster with requirements", before: .init("checked"),
          after: .init("removed"),
          direction: .worse))
    }
    let acceptance = Acceptance(base: base, before, head: head, after)
    let hidden =
      facts.contains { $0.direction == .worse }
      ? nil
      : before.flatMap { before in
        after.map { HiddenFindings(base, before, head, $0) }
      }
    let (newFindings, gone, revealed) = findings(before?.name, after?.name, hidden: hidden)
    let isSummaryChanged = old?.claims(below: base.root) != new?.claims(below: head.root)
    let isSame =
      facts.isEmpty && !isSummaryChanged && newFindings.allSatisfy { $0.severity < .warning }
    let change: DiffReport.Entry.Change =
      before == nil
      ? .added
      : after == nil
        ? .removed : isSame ? .same : .changed
    var entry = DiffReport.Entry(
      name: name, change: change, before: old?.summary, after: new?.summary,
      isSummaryChanged: isSummaryChanged,
      facts: acceptance.marking(facts), newFindings: newFindings, gone: gone,
      suppressed: acceptance.findings.map { Self.findingFact($0, head) },
      reasons: acceptance.reasons)
    entry.revealed = revealed
    return entry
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
  /// keeps the figures from showing that.
  private static func hiddenRemovals(_ before: Cluster, _ after: Cluster) -> [DiffReport.Fact] {
    guard let new = after.stated.declaration else { return [] }
    let old = before.stated.declaration
    func fact(_ metric: DiffReport.Metric, _ noun: String, from: Int?, to: Int?, declared: Int?)
      -> DiffReport.Fact?
    {
      guard let from, let to, let declared, to < min(from, declared) else { return nil }
      return .init(
        metric, subject: "\(noun) in the files", before: .init("\(from)"), after: .init("\(to)"),
        direction: .worse)
    }
    return [
      fact(
        .nodesFound, "control-plane nodes",
        from: old?.nodesInFiles ?? before.controlPlaneNodes.count, to: new.nodesInFiles,
        declared: new.machines?.value.zones.count),
      fact(
        .balancersFound, "load balancers", from: old?.balancersInFiles, to: new.balancersInFiles,
        declared: new.balancers?.value.count),
    ].compactMap(\.self)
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

  // MARK: Figures

  /// Losing a spare component is not a regression, unless another figure also gets worse.
  private static func excusingSpares(_ facts: [DiffReport.Fact]) -> [DiffReport.Fact] {
    func isSpare(_ fact: DiffReport.Fact) -> Bool {
      fact.metric == .tolerance && fact.after.number ?? 0 >= 1
        && [.apiServer, .controllerManager, .scheduler, .loadBalancer, .etcdMember].contains(
          fact.failureClass)
    }
    guard facts.allSatisfy({ $0.direction != .worse || isSpare($0) }) else { return facts }
    return facts.map { fact in
      var fact = fact
      if fact.direction == .worse { fact.direction = .changed }
      return fact
    }
  }

  private static func facts(_ old: [ClusterFigures.Figure], _ new: [ClusterFigures.Figure])
    -> [DiffReport.Fact]
  {
    struct Key: Hashable {
      let metric: DiffReport.Metric
      let service: Service?
      let failureClass: FailureClass?
    }
    func key(_ figure: ClusterFigures.Figure) -> Key {
      Key(metric: figure.metric, service: figure.service, failureClass: figure.failureClass)
    }
    func fact(
      _ figure: ClusterFigures.Figure, _ before: DiffReport.Value?, _ after: DiffReport.Value?,
      _ direction: DiffReport.Direction
    ) -> DiffReport.Fact {
      .init(
        figure.metric, subject: figure.subject, service: figure.service,
        failureClass: figure.failureClass, before: before ?? .init("not there"),
        after: after ?? .init("not there"), direction: direction)
    }
    let before = Dictionary(old.map { (key($0), $0) }, uniquingKeysWith: { $1 })
    let after = Set(new.map(key))
    let changed = new.compactMap { figure -> DiffReport.Fact? in
      let old = before[key(figure)]
      guard old?.value.text != figure.value.text else { return nil }
      return fact(figure, old?.value, figure.value, direction(old, figure))
    }
    let lost = old.filter { !after.contains(key($0)) }
    return changed + lost.map { fact($0, $0.value, nil, .changed) }
  }

  private static func direction(
    _ old: ClusterFigures.Figure?, _ new: ClusterFigures.Figure
  ) -> DiffReport.Direction {
    guard let before = old?.value.number, let after = new.value.number, before != after else {
      return .changed
    }
    switch new.meaning {
    case .neither: return .changed
    case .moreIsBetter: return after > before ? .better : .worse
    case .lessIsBetter: return after < before ? .better : .worse
    }
  }

  // MARK: Findings

  /// Returns the findings that only one side has. A finding of the same rule with another message
  /// is neither new nor resolved, unless it is more severe.
  private func findings(
    _ before: String?, _ after: String?, hidden masked: HiddenFindings? = nil
  ) -> (
    newFindings: [DiffReport.LocatedFinding], gone: [DiffReport.LocatedFinding],
    revealed: [DiffReport.LocatedFinding]
  ) {
    let isAboutFiles = before == nil && after == nil
    func findings(_ side: Side, _ cluster: String?) -> [Finding] {
      cluster == nil && !isAboutFiles
        ? [] : side.findings[cluster] ?? []
    }
    var (old, new) = (findings(base, before), findings(head, after))
    Self.removeMatchingPairs(&old, &new) { left, right in
      left.rule == right.rule && left.message == right.message && left.severity >= right.severity
    }
    // A finding that is only suppressed now has not been resolved.
    var hidden = head.report.suppressed.map(\.finding).filter { head.cluster(of: $0) == after }
    Self.removeMatchingPairs(&old, &hidden) { $0.rule == $1.rule && $0.message == $1.message }
    Self.removeMatchingPairs(&old, &new) { $0.rule == $1.rule && $0.severity >= $1.severity }
    // Going from one zone to two replaces the general finding with a specific one for the same risk.
    Self.removeMatchingPairs(&old, &new) { left, right in
      left.rule == OutageCause.fallbackRule && left.severity >= right.severity
        && right.category == .failureDomain
        && OutageCause.canExplain(right.rule, lossOf: .domain(""))
    }
    let isRevealed = new.map { masked?.contains($0) == true }
    func located(revealed: Bool) -> [DiffReport.LocatedFinding] {
      zip(new, isRevealed).filter { $1 == revealed }.map { Self.findingFact($0.0, head) }
    }
    return (
      located(revealed: false), old.map { Self.findingFact($0, base) }, located(revealed: true)
    )
  }

  private static func removeMatchingPairs(
    _ old: inout [Finding], _ new: inout [Finding], where isSame: (Finding, Finding) -> Bool
  ) {
    new.removeAll { finding in
      guard let index = old.firstIndex(where: { isSame($0, finding) }) else { return false }
      old.remove(at: index)
      return true
    }
  }

  private static func findingFact(_ finding: Finding, _ side: Side) -> DiffReport.LocatedFinding {
    (
      finding.rule, finding.severity, finding.message, side.report.files.place(finding.span)
    )
  }
}
