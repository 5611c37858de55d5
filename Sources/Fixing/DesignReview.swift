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
  /// The same before the merge, and without a recommended command.
  private let unmerged: CheckReport
  private let list: InputList
  private let reading: Reading
  private let options: Options

  package init(_ list: InputList, reading: Reading, options: Options) {
    self.list = list
    self.reading = reading
    self.options = options.withConfiguredBaseline
    unmerged = Checking.report(of: reading, options: self.options)
    check =
      FixAdvice(list, reading: reading, options: self.options).added(to: unmerged).mergingDuplicates
  }

  /// Returns the report with a review of each cluster.
  package func added(to report: TableReport) -> TableReport {
    lazy var fix = Fix(of: unmerged, list: list, reading: reading, options: options)
    let clusters = report.clusters.map(\.cluster)
    var reviews = Dictionary(clusters.map { ($0.name, ClusterReview()) }) { first, _ in first }

    let hasFaults = check.findings.contains { $0.severity > .note }
    for finding in hasFaults ? fix.findings : [] where finding.severity > .note {
      for name in owners(of: finding, among: clusters) {
        reviews[name]?.findings.append(finding)
      }
    }
    for entry in check.suppressed where entry.finding.severity > .note {
      for name in owners(of: entry.finding, among: clusters) {
        reviews[name]?.accepted.append(entry)
      }
    }

    for assessment in report.clusters {
      let cluster = assessment.cluster
      guard var review = reviews[cluster.name] else { continue }
      let isWeak = assessment.standing == .fatal && review.accepted.isEmpty
      guard isWeak || !review.findings.isEmpty else { continue }

      // A change to the design has to wait until a running cluster is repaired.
      if cluster.failures.isEmpty { fix.add(to: &review, of: cluster.name) }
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

  /// The result of `improve --write --unsafe-fixes`, by cluster.
  private struct Fix {
    /// The merged findings, each with its part of the fix.
    let findings: [Finding]
    private let otherChanges: [String?: [String]]
    private let unwritten: [String: [String]]
    private let written: [String: [String]]
    private var clusters: [String: Cluster]

    init(of check: CheckReport, list: InputList, reading: Reading, options: Options) {
      func steps(of changes: [FixResult.TopologyChange]) -> [String: [String]] {
        Dictionary(changes.map { ($0.cluster, $0.steps) }, uniquingKeysWith: +)
      }

      let result = Fixer.fix(
        list, reading: reading, options: options, way: .improve(surviving: [], unsafe: true),
        refusal: { _ in nil })
      let attribution = FixAttribution(result, to: check, of: reading, leaving: result.report)
      var planned = check
      planned.findings = attribution.findings
      findings = planned.mergingDuplicates.findings
      otherChanges = attribution.otherChanges
      unwritten = steps(of: result.unwritten.map(\.change))
      written = steps(of: result.topologyChanges)

      clusters = Dictionary(result.reading.models.map { ($0.name, $0) }) { first, _ in first }
      // The changes that haplan cannot write are part of the fix too.
      for entry in result.answers {
        guard case .change(_, let best, _) = entry.answer else { continue }
        clusters[entry.name] = best.cluster
      }
    }

    func add(to review: inout ClusterReview, of name: String) {
      let hasPlannedFix = review.findings.contains { $0.plannedFix != nil }
      let isAdvised = review.findings.contains(where: \.callsForOtherTopology)
      // Without a planned fix, only notes have the changes, and the table omits them.
      var others = (hasPlannedFix || isAdvised ? otherChanges[name] : written[name]) ?? []
      if !isAdvised { others += unwritten[name] ?? [] }
      review.otherChanges = others.isEmpty ? nil : others.joined(separator: "; ")

      let isFixed = hasPlannedFix || written[name] != nil || unwritten[name] != nil
      review.fixed = isFixed ? clusters[name].map { Assessment($0) } : nil
    }
  }
}
