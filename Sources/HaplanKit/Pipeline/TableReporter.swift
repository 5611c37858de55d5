internal import ClusterModel
internal import FaultTolerance
package import Reporting
internal import SystemCalls

/// Assesses the fault tolerance of the clusters that were read.
package enum TableReporter {
  /// Returns the report for `table`. For many clusters, the results are precomputed on up to `jobs`
  /// threads, including the recommended changes if `advises` is set.
  package static func report(
    of reading: Reading, jobs: Int? = nil, advises: Bool = true
  ) -> TableReport {
    let clusters = reading.describedClusters
    let isMany = clusters.count >= 2 * Parallel.minItemsPerThread
    let rules = reading.ruleChecks(for: clusters)
    let answered = Parallel.map(count: clusters.count, jobs: jobs) { index in
      let assessment = Assessment(clusters[index], rules: rules[index])
      if isMany { assessment.precomputeTables(advises: advises) }
      return Answered(assessment: assessment)
    }
    return TableReport(
      clusters: answered.map(\.assessment), files: reading.files, version: HaplanVersion.text)
  }

  /// Compares designs, and evaluates the requirements of each for all of them. The designs must have been
  /// read with `Options.comparesDesigns`. `premises` has the assumptions behind `GeneratedDesigns`.
  package static func comparison(
    of reports: [(path: String, table: TableReport)], premises: [String]? = nil
  ) -> DesignComparison {
    let designs = reports.flatMap(\.table.clusters)
    return DesignComparison(reports, premises: premises) { design in
      var evaluated = Set(RequirementResult.all(of: design).map(\.id))
      return designs.compactMap { other in
        let stated = RequirementResult.all(of: other).map(\.id)
        if evaluated.isSuperset(of: stated) { return nil }

        evaluated.formUnion(stated)
        return other.cluster.stated.requirements.map {
          Assessment(design.cluster.requiringOnly($0))
        }
      }
    }
  }

  /// A box that passes an assessment from its worker thread to the main thread.
  private struct Answered: @unchecked Sendable {
    let assessment: Assessment
  }
}
