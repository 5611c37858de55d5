package import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import InputLoading
internal import OutputSupport
package import Reports
internal import Rules
internal import Syntax

extension RevisionDiff {
  /// The base or the head of a comparison.
  package struct Side {
    package let reading: Reading
    package let report: CheckReport
    /// The path prefix that distinguishes this side's files from the other's.
    let root: String
    /// Whether the side is an earlier commit, whose files can no longer be fixed.
    package var isHistory = false
    let settings: RuleSettings
    let options: Options
    /// The inputs that show a running cluster.
    let observedFiles: Set<FileID>
    private var clustersByFile: [FileID: [Cluster]] = [:]
    private var filesByPath: [Substring: FileID] = [:]
    /// The findings, by the result of `cluster(of:)`.
    private(set) var findings: [String?: [Finding]] = [:]
    private(set) var suppressed: [String?: [SuppressedFinding]] = [:]
    /// For the head, the wordings of the baseline entries that were there before the change.
    var oldBaseline: Set<String> = []
    /// For the head, the wordings of the added comments on which more than one cluster's loss would rely.
    var sharedComments: Set<String> = []
    let baseline: Baseline?
    /// Returns the files of a cluster that can have suppressions.
    let files: (Cluster) -> [FileID]

    package init(_ reading: Reading, options: Options, root: String) {
      var options = options
      // An added or removed cluster has an entry of its own.
      options.allowsEmpty = true
      self.reading = reading
      self.options = options
      observedFiles = Self.observedFiles(in: reading)
      report = Checking.report(of: reading, options: options)
      self.root = InputGatherer.trimmed(root)
      settings = RuleSettings(options, reading)
      baseline = options.baseline
      files = reading.filesWithCompanions()
      for cluster in reading.clusters {
        for file in cluster.files { clustersByFile[file, default: []].append(cluster) }
      }
      for file in reading.files.reversed() where file.origin == nil {
        filesByPath[relativePath(of: file)] = file.id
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
      path == root ? "" : path.trimmingPrefix(root == "/" ? root : root + "/")
    }

    func relativePath(of file: SourceFile) -> Substring { relativePath(file.path) }

    /// Returns the input at a relative path, if the side has read one.
    func file(at path: Substring) -> SourceFile? { filesByPath[path].flatMap(reading.file) }

    /// Returns a relative path with the prefix of the side.
    func fullPath(_ path: Substring) -> String { path.isEmpty ? root : "\(root)/\(path)" }

    /// Returns a relative path as a report shows it.
    func displayPath(_ path: Substring) -> String { path.isEmpty ? root : String(path) }

    func located(_ finding: Finding) -> DiffReport.LocatedFinding {
      .init(finding, place: report.files.place(finding.span))
    }

    func assessment(of cluster: Cluster) -> Assessment {
      Assessment(cluster, rules: reading.ruleCheck(settings))
    }

    /// Returns the view in which the rules check a version of a cluster, by default with the profile of this side.
    func view(of assessment: Assessment, profile: Profile? = nil) -> ClusterView {
      ClusterView(
        cluster: assessment.cluster, assessment: assessment,
        profile: profile ?? settings.profile(of: assessment.cluster), files: reading.files,
        namedFiles: [], offersAdvice: false)
    }

    /// Returns whether a rule, run on its own, reports a finding of at least this severity.
    func reports(_ rule: any Rule.Type, atLeast severity: Severity, in assessment: Assessment)
      -> Bool
    {
      RuleEngine.findings(in: view(of: assessment), rules: [rule]) { _ in [] }.contains {
        $0.severity >= severity
      }
    }
  }
}
