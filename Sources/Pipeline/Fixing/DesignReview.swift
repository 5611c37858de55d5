package import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
package import InputLoading
package import Reports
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
    let checked = Dictionary(check.clusters.map { ($0.name, $0) }) { first, _ in first }
    var reviews = reviewsWithFindings(of: report.clusters.map(\.cluster))

    for assessment in report.clusters {
      let cluster = assessment.cluster
      guard var review = reviews[cluster.name] else { continue }
      review.accepted = oneForEachOutage(review.accepted, in: assessment)
      reviews[cluster.name] = review

      // Show a fix only for a finding, or for a single point of failure that is not suppressed.
      let hasUnacceptedSinglePoint = assessment.standing == .fatal && review.accepted.isEmpty
      guard hasUnacceptedSinglePoint || !review.findings.isEmpty else { continue }

      // A change to the design has to wait until a running cluster is repaired.
      if cluster.failures.isEmpty, let clusterReport = checked[cluster.name] {
        review.addResult(of: clusterReport)
      }
      // Without a finding to list the fix under, it is shown separately.
      if review.findings.isEmpty { review.otherChanges = assessment.summary.fix }
      reviews[cluster.name] = review
    }

    var report = report
    report.reviews = reviews
    return report
  }

  /// Returns a review with the reported and suppressed errors and warnings, by cluster name.
  private func reviewsWithFindings(of clusters: [Cluster]) -> [String: ClusterReview] {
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
    return reviews
  }

  /// Returns the suppressed findings without duplicates. A duplicate reports the same outage as an
  /// unmet requirement, such as the loss of zone a, and is suppressed on the same terms.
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
    if let name = finding.cluster, clusters.contains(where: { $0.name == name }) { return [name] }

    let file = finding.span.file
    let usingFile = clusters.filter { clusters.count == 1 || $0.files.contains(file) }
    let startingAbove = usingFile.filter { $0.anchor.file == file && $0.anchor <= finding.span }
    if let nearest = startingAbove.max(by: { $0.anchor < $1.anchor }) { return [nearest.name] }
    return usingFile.map(\.name)
  }
}
