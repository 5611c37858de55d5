internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import FaultTolerance
internal import Rendering
package import Reporting
internal import Rules
internal import Syntax

/// Compares two sets of inputs, cluster by cluster.
package struct RevisionDiff {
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

  let base: Side
  let head: Side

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
    return RevisionDiff(base: base, head: head).report()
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
      var entry = entry(named: name, from: before, to: after)
      let sides = [before, after].compactMap(\.self)
      guard sides.contains(where: { described.contains(ObjectIdentifier($0)) }) else {
        // `check` has no summary for an incomplete cluster, so only findings and regressions are reported.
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

    let notCompared = (repairs.problems.map(\.path) + uncompared).uniqued
    let problems = [ownProblemsOfBase, head.report.problems].filter { !$0.isEmpty }
    let outcome = DiffVerdict.outcome(
      of: entries, uncompared: notCompared, problems: problems,
      isStrict: head.reading.options.isStrict)

    var report = DiffReport(entries: entries, outcome: outcome)
    report.unreadable = unreadable
    report.repaired = repairs.problems
    report.uncompared = notCompared
    report.problems = problems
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
      facts: [], newFindings: new, gone: changes.gone,
      failure: DiffVerdict.failure(facts: [], newFindings: new, in: nil))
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
  func isUnread(_ cluster: Cluster) -> Bool {
    if hasFile(cluster, among: head.reading.unchecked.map(\.path)) { return true }
    guard base.reading.describedClusters.contains(where: { $0 === cluster }),
      let path = base.reading.file(cluster.anchor.file).map(base.relativePath(of:)),
      let file = head.reading.files.first(where: { head.relativePath(of: $0) == path })
    else { return false }
    // Another cluster may use the file, or a better source may have replaced it.
    let outcome = head.reading.dispositions[file.id]?.outcome
    return !file.bytes.isEmpty && [nil, .ignored].contains(outcome)
  }
}
