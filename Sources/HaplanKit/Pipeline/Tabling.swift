internal import ClusterModel
internal import FaultTolerance
package import Reporting
internal import Syntax
internal import SystemCalls

/// Assesses what was read.
package enum Tabling {
  /// The report of `table`. Of many clusters, what tables ask is answered by up to `jobs` threads;
  /// `nil`: as many as there are processors. `advises`: what would help is asked too.
  package static func report(
    of reading: Reading, jobs: Int? = nil, advises: Bool = true
  ) -> TableReport {
    // A lone fragment, such as a pair of load balancers, still has a table of what is known.
    let clusters = reading.models.count == 1 ? reading.models : reading.describedClusters
    let isMany = clusters.count >= 2 * Parallel.fewestForThread
    let answered = Parallel.map(count: clusters.count, jobs: jobs) { index in
      let assessment = Assessment(clusters[index])
      if isMany { assessment.answerTables(advises: advises) }
      return Answered(assessment: assessment)
    }
    return TableReport(
      clusters: answered.map(\.assessment), files: reading.files, version: HaplanVersion.text)
  }

  /// An assessment on its way from the thread that answers its questions to the one that prints.
  private struct Answered: @unchecked Sendable {
    let assessment: Assessment
  }
}
