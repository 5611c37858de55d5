package import ClusterModel
package import FaultTolerance
package import Rules
package import Syntax

/// What `check` found.
package struct CheckReport {
  package let version: String
  package let clusters: [ClusterReport]
  /// By path, offset, rule, then message and cluster.
  package var findings: [Finding]
  package let problems: ProblemReport
  package let skipped: [Skipped]
  /// How many files are haplan's: read, broken or skipped.
  package let fileCount: Int
  /// The rules that were asked, by name: made only for the formats that list them.
  package var rules: [RuleAbout] { makeRules() }
  private let makeRules: @Sendable () -> [RuleAbout]
  /// Findings that somebody accepted; they count nowhere.
  package var suppressed: [Suppressed]

  /// What standard error should say.
  package var remarks: [String] = []

  /// A finding that a comment, an annotation or a baseline accepts; whether that stands in the input itself,
  /// and why, in the author's words, which may be empty.
  package typealias Suppressed = (finding: Finding, isInSource: Bool, reason: String)

  /// A file that a walk left out.
  package typealias Skipped = (path: String, reason: String)

  package init(
    version: String, clusters: [ClusterReport], findings: [Finding], problems: ProblemReport,
    skipped: [Skipped], fileCount: Int,
    rules: @autoclosure @escaping @Sendable () -> [RuleAbout] = [], suppressed: [Suppressed] = []
  ) {
    self.version = version
    self.clusters = clusters
    self.findings = Self.inOrder(findings, problems.files).map(problems.files.redacted)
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

  private static func inOrder(_ findings: [Finding], _ files: FileTexts) -> [Finding] {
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

  /// The files that places are in.
  package var files: FileTexts { problems.files }

  /// How many findings have this severity.
  package func count(_ severity: Severity) -> Int {
    findings.reduce(0) { $0 + ($1.severity == severity ? 1 : 0) }
  }
}

extension String {
  /// In the order of Unicode scalars, whatever they mean.
  func precedes(_ other: String) -> Bool { utf8.lexicographicallyPrecedes(other.utf8) }
}

/// What could not be read, with the files that places are in.
package struct ProblemReport {
  /// One problem, and the input that has it.
  package struct Problem: Sendable {
    package let path: String
    package let problem: InputProblem

    package init(path: String, problem: InputProblem) {
      self.path = path
      self.problem = problem
    }
  }

  /// By path, then offset.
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
    self.files = files
  }

  /// Whether every input could be read.
  package var isEmpty: Bool { problems.isEmpty }
}

/// A cluster as reports name it.
package struct ClusterReport {
  package let name: String
  package let sources: [String]
  package let profile: Profile
  package let etcd: EtcdFacts
  /// The summary without the fix; see `CheckReport.summaries`.
  package let summary: Summary
  package let conditions: [Condition]
  let cluster: Cluster

  package init(_ cluster: Cluster, assessment: Assessment, profile: Profile, paths: [String]) {
    name = cluster.name
    sources = paths
    self.profile = profile
    etcd = EtcdFacts(cluster)
    summary = assessment.summaryWithoutFix
    conditions = cluster.conditions
    self.cluster = cluster
  }

  /// The name that earlier releases gave the cluster, if it differs.
  package var formerName: String? { cluster.stated.formerName }
  /// The headline of the summary.
  package var verdict: String { summary.headline }
  /// The components that are unavailable right now, if any.
  package var present: String? { summary.now }
}

extension CheckReport {
  /// Each fix needs a search, so a report has at most this many; `improve` gives the others.
  private static let mostFixes = 20

  /// The clusters with their complete summaries.
  var summaries: [(cluster: ClusterReport, summary: Summary)] {
    var fixes = 0
    return clusters.map { report in
      var summary = report.summary
      if summary.standing != .sound, fixes < Self.mostFixes {
        summary.fix = Assessment(report.cluster).smallestFix
        if summary.standing == .fatal { fixes += 1 }
      }
      return (report, summary)
    }
  }
}
