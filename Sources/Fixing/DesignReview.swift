internal import ClusterModel
package import Discovery
internal import FaultTolerance
package import HaplanKit
package import Reporting
internal import Rules
internal import Syntax

/// Adds the findings and their fix to a table, by running `check` and `improve --write` in memory.
package struct DesignReview {
  /// The report of `check`, with repeated findings merged.
  package let check: CheckReport
  private let list: InputList
  private let reading: Reading
  private let options: Options

  package init(_ list: InputList, reading: Reading, options: Options) {
    self.list = list
    self.reading = reading
    self.options = options.withConfiguredBaseline
    check =
      FixAdvice(list, reading: reading, options: self.options)
      .added(to: Checking.report(of: reading, options: self.options)).mergingDuplicates
  }

  /// Returns the report with a review of each cluster.
  package func added(to report: TableReport) -> TableReport {
    let clusters = report.clusters.map(\.cluster)
    var reviews = Dictionary(clusters.map { ($0.name, ClusterReview()) }) { first, _ in first }
    for finding in check.findings where finding.severity > .note {
      for name in owners(of: finding, among: clusters) {
        reviews[name]?.findings.append(finding)
      }
    }
    for entry in check.suppressed where entry.finding.severity > .note {
      for name in owners(of: entry.finding, among: clusters) {
        reviews[name]?.accepted.append(entry)
      }
    }
    lazy var fix = Fix(
      Fixer.fix(
        list, reading: reading, options: options, way: .improve(surviving: [], unsafe: true)
      ) {
        _ in nil
      })
    for assessment in report.clusters {
      let cluster = assessment.cluster
      guard var review = reviews[cluster.name] else { continue }
      let isWeak = assessment.standing == .fatal && review.accepted.isEmpty
      guard isWeak || !review.findings.isEmpty else { continue }
      // A change to the design has to wait until a running cluster is repaired.
      if cluster.failures.isEmpty { fix.add(to: &review, of: cluster, files: check.files) }
      if review.findings.isEmpty, review.fixed == nil {
        review.otherChanges = assessment.summary.fix
      }
      reviews[cluster.name] = review
    }
    var report = report
    report.reviews = reviews
    return report
  }

  /// Returns the clusters that a finding concerns. One on a file belongs to the clusters that use the
  /// file, or to the nearest one if the file describes several.
  private func owners(of finding: Finding, among clusters: [Cluster]) -> [String] {
    let users = clusters.filter { clusters.count == 1 || $0.files.contains(finding.span.file) }
    if let name = finding.cluster, clusters.contains(where: { $0.name == name }) { return [name] }
    let nearest = users.filter { $0.anchor.file == finding.span.file && $0.anchor <= finding.span }
      .max { $0.anchor < $1.anchor }
    return (nearest.map { [$0] } ?? users).map(\.name)
  }

  /// The result of the fix loop, by cluster.
  private struct Fix {
    private let steps: [String: [String]]
    private let applied: [String: [FixResult.Entry]]
    private let remaining: [String?: [Finding]]
    private let clusters: [String: Cluster]

    init(_ result: FixResult) {
      let changes = result.topologyChanges + result.unwritten.map(\.change)
      steps = Dictionary(changes.map { ($0.cluster, $0.steps) }, uniquingKeysWith: +)
      applied = Dictionary(grouping: result.applied, by: \.rule)
      remaining = Dictionary(grouping: result.report.findings, by: \.cluster)
      var clusters = Dictionary(result.reading.models.map { ($0.name, $0) }) { first, _ in first }
      // The changes that haplan cannot write are part of the fix too.
      for entry in result.answers {
        guard case .change(_, let best, _) = entry.answer else { continue }
        clusters[entry.name] = best.cluster
      }
      self.clusters = clusters
    }

    func add(to review: inout ClusterReview, of cluster: Cluster, files: FileTexts) {
      let changes = steps[cluster.name].map { $0.joined(separator: "; ") }
      var isFixed = changes != nil
      review.otherChanges = changes
      for finding in review.findings {
        let path = files.path(finding.span.file)
        let isEdited = applied[finding.rule, default: []].contains { $0.changed.contains(path) }
        let isGone = !remaining[finding.cluster, default: []].contains { $0.rule == finding.rule }
        isFixed = isFixed || isEdited && isGone
        if finding.concernsTopology || !finding.helpSteps.isEmpty || isGone && !isEdited {
          review.otherChanges = nil
        }
      }
      review.fixed = isFixed ? clusters[cluster.name].map { Assessment($0) } : nil
    }
  }
}
