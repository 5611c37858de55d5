package import ClusterModel
package import FaultTolerance
package import OutputSupport
package import Rules
package import Syntax

/// The result of `haplan check`.
package struct CheckReport {
  package let version: String
  package var clusters: [ClusterReport]
  /// The findings, sorted by path, offset, rule, message and cluster.
  package var findings: [Finding]
  package let problems: ProblemReport
  package let skipped: [Skipped]
  /// The number of recognized files, whether read, invalid or skipped.
  package let fileCount: Int
  /// The rules that ran, sorted by name. Computed on demand, because few formats list them.
  package var rules: [RuleMetadata] { makeRules() }
  private let makeRules: @Sendable () -> [RuleMetadata]
  /// The suppressed findings, which are excluded from all counts.
  package var suppressed: [SuppressedFinding]

  /// The number of requirements that were neither confirmed nor refuted.
  package var unprovenCount = 0
  /// The scope of each requirement that is met only for a part of the path from clients to etcd.
  package var limitedScopes: [RequirementOutcome.Scope] = []
  /// The number of other requirements, if `select` has turned off the rule that checks them.
  package var deselectedCount = 0
  /// Whether any cluster was checked against a requirement.
  var hasRequirements: Bool {
    unprovenCount > 0 || clusters.contains { $0.cluster.stated.requirements != nil }
  }

  /// The scanned files that were not checked, although they may describe a cluster.
  package var unchecked: [Skipped] = []
  /// The paths of those files.
  package var uncheckedPaths: [String] { unchecked.map(\.path) }
  /// The skipped and the unchecked files, each once.
  var allSkipped: [Skipped] {
    (skipped + uncheckedPaths.map { (path: $0, reason: "unrecognized") }).uniqued(by: \.path)
  }
  /// The command that fixes findings, if there is one.
  package private(set) var fixCommand: FixCommand?
  /// The command that shows the unsafe fixes which `fixCommand` omits, if there are any.
  package var previewCommand: SuggestedCommand?

  /// The command that accepts the findings which fail the run, if they are risks to accept.
  package var acceptCommand: SuggestedCommand?
  /// Whether a flag or a config turns off a rule, or sets its severity.
  package var changesRules = false

  /// Notices for standard error.
  package var notices: [String] = []

  /// A command, and its effect when it ran in memory.
  package struct FixCommand {
    package let command: SuggestedCommand
    /// The number of findings that it fixes, counting repeated ones once, as text output does.
    package let fixedCount: Int

    package init(_ command: SuggestedCommand, fixedCount: Int) {
      self.command = command
      self.fixedCount = fixedCount
    }
  }

  /// Recommends a command. `changed` has the clusters whose topology it changes, and `fixed` those that
  /// it leaves in the edited files.
  package mutating func recommend(_ fix: FixCommand, changed: Set<String>, fixed: [Cluster]) {
    fixCommand = fix
    let planned = findings.filter { $0.plannedFix != nil }
    let plannedClusters = Set(planned.map(\.cluster))
    // A finding about a file has no cluster.
    let plannedFiles = Set(planned.filter { $0.cluster == nil }.map(\.span.file))
    let remaining = findings.filter { $0.plannedFix == nil && $0.severity > .note }
    let manual = Dictionary(grouping: remaining, by: \.cluster)
    let byName = Dictionary(fixed.map { ($0.name, $0) }) { first, _ in first }
    for index in clusters.indices {
      let name = clusters[index].name
      if changed.contains(name) { clusters[index].summary.command = fix.command }
      let isPlanned =
        plannedClusters.contains(name)
        || !plannedFiles.isDisjoint(with: clusters[index].cluster.files)
      guard isPlanned, let result = byName[name] else { continue }

      clusters[index].fixedCluster = result
      guard clusters[index].advisedCluster != nil else { continue }

      lazy var isStillFatal = Assessment(result).summaryWithoutFix.overallStanding == .fatal
      let needsMore = manual[name, default: []].contains {
        $0.callsForOtherTopology || isStillFatal
      }
      if !needsMore { clusters[index].advisedCluster = nil }
    }
  }

  /// Drops the result of the advice for each cluster that should not become the advised one.
  package mutating func withdrawAdvice(where isUnwanted: (Cluster, _ advised: Cluster) -> Bool) {
    for (index, report) in clusters.enumerated() {
      guard let advised = report.advisedCluster else { continue }
      if isUnwanted(report.cluster, advised) { clusters[index].advisedCluster = nil }
    }
  }

  /// Returns each cluster's summary for a format that shows the findings with their fixes.
  func summariesBesideFindings(isWhole: Bool = false) -> [SummaryList.Entry] {
    let faulty = Set(findings.filter { $0.severity > .note }.map(\.cluster))
    let advised = Set(findings.filter { !$0.helpSteps.isEmpty }.map(\.cluster))
    let accepted = Dictionary(grouping: suppressed, by: \.finding.cluster)
    return clusters.map { cluster in
      var summary = cluster.summary
      if faulty.contains(cluster.name) || cluster.fixedCluster != nil {
        summary.outlooks = cluster.outlooks.filter { $0.text != summary.title }
      }
      let isExplained =
        faulty.contains(cluster.name) || advised.contains(cluster.name) || !summary.outlooks.isEmpty
      if !isExplained, let fix = summary.fix, accepted[cluster.name] == nil {
        summary.next.insert(.change(fix), at: 0)
      }
      // A baseline may have many findings, so they appear only if they explain the verdict.
      let isFatal = summary.overallStanding == .fatal
      summary.accepted =
        accepted[cluster.name, default: []]
        .filter { $0.finding.severity > .note && ($0.isInSource || isFatal) }
        .map { "\($0.finding.rule), \($0.terms)" }.uniqued
      // The finding about an unedited starter spec already says to edit it.
      if cluster.cluster.stated.isStarter, !findings.isEmpty {
        summary.source = nil
        summary.next.removeAll { $0 == .editStarterSpec }
      }
      summary.fixSteps = []
      summary.listsEveryKey = isWhole
      if isWhole {
        summary.next += summary.furtherSteps
      } else {
        summary.removeRepetition(of: cluster.cluster)
      }
      return (cluster.name, summary)
    }
  }

  /// A file that the directory scan skipped.
  package typealias Skipped = (path: String, reason: String)

  package init(
    version: String, clusters: [ClusterReport], findings: [Finding], problems: ProblemReport,
    skipped: [Skipped], fileCount: Int,
    rules: @autoclosure @escaping @Sendable () -> [RuleMetadata] = [],
    suppressed: [SuppressedFinding] = []
  ) {
    self.version = version
    self.clusters = clusters
    self.findings = Self.sortedByLocation(findings, problems.files).map(problems.files.redacted)
    problems.files.excerptFilter?.add(self.findings, of: clusters.map(\.cluster))
    self.problems = problems
    self.skipped = skipped.sorted { $0.path.precedes($1.path) }
    self.fileCount = fileCount
    makeRules = rules
    self.suppressed = suppressed.map { accepted in
      var accepted = accepted
      accepted.finding = problems.files.redacted(accepted.finding)
      return accepted
    }
  }

  private static func sortedByLocation(_ findings: [Finding], _ files: FileTexts) -> [Finding] {
    let ranks = files.ranks
    func key(_ finding: Finding) -> (Int, UInt32) {
      let index = Int(finding.span.file.rawValue)
      return (ranks.indices.contains(index) ? ranks[index] : index, finding.span.start)
    }
    return findings.sorted { left, right in
      if key(left) != key(right) { return key(left) < key(right) }
      if left.rule != right.rule { return left.rule.precedes(right.rule) }
      if left.span.end != right.span.end { return left.span.end < right.span.end }
      if left.message != right.message { return left.message.precedes(right.message) }
      return (left.cluster ?? "").precedes(right.cluster ?? "")
    }
  }

  /// The files that source ranges refer to.
  package var files: FileTexts { problems.files }

  /// Whether a finding makes `check` exit 1.
  package var fails: Bool { findings.contains(where: \.failsRun) }

  /// The report without the notes about a lab's redundancy, which its summary covers.
  var withoutLabNotes: CheckReport {
    let labs = Set(clusters.filter { $0.profile == .lab }.map(\.name))
    var report = self
    report.findings.removeAll { finding in
      finding.severity == .note && finding.cluster.map(labs.contains) == true
        && finding.concernsTopology && !finding.failsRun && finding.plannedFix == nil
    }
    return report
  }

  /// The names of the clusters that have an error or a warning, or any finding that fails the run.
  var clustersWithFaults: Set<String> {
    let faults = findings.filter { $0.severity > .note || $0.failsRun }
    // A finding about a file names no cluster.
    let files = Set(faults.filter { $0.cluster == nil }.map(\.span.file))
    let readers = clusters.filter { !files.isDisjoint(with: $0.cluster.files) }
    return Set(faults.compactMap(\.cluster) + readers.map(\.name))
  }

  /// Returns the number of findings with this severity.
  package func count(_ severity: Severity) -> Int {
    findings.count { $0.severity == severity }
  }
}

extension String {
  /// Returns whether this string sorts before `other` by UTF-8 bytes, without normalization.
  package func precedes(_ other: String) -> Bool { ByteSearch.isOrdered(self, other) }
}

/// The errors in the input files, with the files needed to display them.
package struct ProblemReport {
  /// An error and the path of the input it occurs in.
  package struct Problem: Sendable {
    package let path: String
    package let problem: InputProblem

    package init(path: String, problem: InputProblem) {
      self.path = path
      self.problem = problem
    }
  }

  /// The problems, sorted by path and offset.
  package let problems: [Problem]
  package let files: FileTexts

  package init(problems: [Problem], files: [SourceFile]) {
    let files = FileTexts(files)
    let redacted = problems.map { Problem(path: $0.path, problem: files.redacted($0.problem)) }
    self.problems = redacted.sorted { left, right in
      left.path == right.path
        ? (left.problem.span?.start ?? 0, left.problem.message)
          < (right.problem.span?.start ?? 0, right.problem.message)
        : left.path.precedes(right.path)
    }
    files.excerptFilter = ExcerptFilter(problems: redacted.map(\.problem))
    self.files = files
  }

  /// Whether every input could be read.
  package var isEmpty: Bool { problems.isEmpty }
}

/// The per-cluster part of a check report.
package struct ClusterReport: Sendable {
  package let name: String
  package let sources: [String]
  package let profile: Profile
  /// The reason why `auto` would make the cluster a lab, whatever `profile` is.
  let labReason: ProfileChoice.LabReason?
  /// Whether the control plane is down without any failure.
  package let isDown: Bool
  package let etcd: EtcdFacts
  /// The summary, which has no fix until `addFix` is called.
  @CopyOnWrite package var summary: Summary
  package let conditions: [Condition]
  package let cluster: Cluster
  /// Whether `addFix` has searched for a change of topology, and found none.
  package private(set) var isSearchExhausted = false
  /// The cluster that the recommended command leaves, if it fixes one of the cluster's findings.
  fileprivate(set) var fixedCluster: Cluster?
  /// The cluster once the advice is followed, unless the recommended command does all of that.
  package fileprivate(set) var advisedCluster: Cluster?
  /// The results of the fix.
  var outlooks: [LabeledLine] {
    .outlooks(ofCommand: fixedCluster.map { Assessment($0) }, ofAdvice: advisedCluster)
  }
  /// Whether the verdict calls for a fix.
  package var needsFix: Bool { summary.overallStanding == .fatal }

  package init(_ cluster: Cluster, assessment: Assessment, profile: Profile, paths: [String]) {
    name = cluster.name
    sources = paths
    self.profile = profile
    labReason = ProfileChoice.labReason(for: cluster)
    isDown = assessment.status(of: .controlPlane) == .down
    etcd = EtcdFacts(cluster)
    summary = assessment.summaryWithoutFix
    conditions = cluster.conditions
    self.cluster = cluster
    summary.failover = assessment.failoverWithinLimit
    if profile == .lab { summary.lab = labLine }
    // This fix needs no search, so it does not count toward the limit.
    if summary.standing == .open, assessment.isStandaloneServer { addFix(from: assessment) }
  }

  /// The profile of a lab, with the reason unless the user has set it.
  private var labLine: String {
    let isChosen = cluster.stated.selectedProfile != nil || cluster.stated.profile?.value != nil
    guard !isChosen, let labReason else { return "lab" }
    return switch labReason {
    case .containers(let tool): "lab, because \(tool) runs all nodes on one machine"
    case .name: "lab, because it has one control-plane node and a non-production name"
    case .environment(let name): "lab, because the environment is \(Visible.text(name))"
    case .singleNode: "lab, because there is only one control-plane node"
    case .noSecondNode: "lab, because the config has no endpoint or joining node"
    }
  }

  /// Searches for the smallest fix, and adds it to the summary. `isPrinted` is whether a finding has it.
  package mutating func addFix(from assessment: Assessment, isPrinted: Bool = false) {
    summary.fixSteps = assessment.smallestFix
    // A change to the machines counts only if a finding prints it.
    if !summary.fixSteps.isEmpty, let advice = assessment.fixAdvice {
      let changesMachines = advice.topology?.option.changes.contains { $0.machine != nil } == true
      if isPrinted || !changesMachines { advisedCluster = advice.cluster }
    }
    isSearchExhausted =
      summary.fixSteps.isEmpty && cluster.nodes.count <= Assessment.maxMachinesForFix
      && cluster.stated.outages == nil && assessment.improvement.map { $0.best == nil } == true
  }

  /// The name that stored tables and baselines may have for the cluster, if it differs.
  package var formerName: String? { cluster.stated.formerName?.text }
  /// The headline of the summary.
  package var verdict: String { summary.headline }
}

extension CheckReport {
  /// Each fix needs a search, so a report has at most this many; `improve` gives the others.
  package static let maxFixes = 20
}
