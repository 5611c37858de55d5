internal import ClusterModel
package import Discovery
internal import FaultTolerance
package import HaplanKit
package import Reporting
internal import Rules
internal import Syntax

/// Adds the findings of `check` to a table, with the fix and the result that `check` shows.
package struct DesignReview {
  /// The report of `check`, with repeated findings merged.
  package let check: CheckReport

  package init(_ list: InputList, reading: Reading, options: Options) {
    let options = options.withConfiguredBaseline
    let advice = FixAdvice(list, reading: reading, options: options)
    check = advice.added(to: Checking.report(of: reading, options: options)).mergingDuplicates
  }

  /// Returns the report with a review of each cluster.
  package func added(to report: TableReport) -> TableReport {
    let clusters = report.clusters.map(\.cluster)
    let checked = Dictionary(check.clusters.map { ($0.name, $0) }) { first, _ in first }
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

    for assessment in report.clusters {
      let cluster = assessment.cluster
      guard var review = reviews[cluster.name] else { continue }
      review.accepted = oneForEachOutage(review.accepted, in: assessment)
      reviews[cluster.name] = review

      let isWeak = assessment.standing == .fatal && review.accepted.isEmpty
      guard isWeak || !review.findings.isEmpty else { continue }

      // A change to the design has to wait until a running cluster is repaired.
      if cluster.failures.isEmpty { checked[cluster.name].map { review.addResult(of: $0) } }
      if review.findings.isEmpty { review.otherChanges = assessment.summary.fix }
      reviews[cluster.name] = review
    }

    var report = report
    report.reviews = reviews
    return report
  }

  /// Returns the accepted findings, without those that repeat a requirement's outage on the same terms.
  private func oneForEachOutage(_ accepted: [SuppressedFinding], in assessment: Assessment)
    -> [SuppressedFinding]
  {
    var repeated: Set<Int> = []
    for (index, entry) in accepted.enumerated() where !repeated.contains(index) {
      guard let outage = RequirementOutage(of: entry.finding, in: assessment) else { continue }

      let others = accepted.indices.filter { $0 != index && accepted[$0].terms == entry.terms }
      repeated.formUnion(others.filter { outage.isReported(by: accepted[$0].finding) })
    }
    return accepted.indices.filter { !repeated.contains($0) }.map { accepted[$0] }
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
}
