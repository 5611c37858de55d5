internal import ClusterModel
internal import FaultTolerance
package import Reports
internal import SystemCalls

/// Assesses the fault tolerance of the clusters that were read.
package enum TableReporter {
  /// Returns the report for `table`. For many clusters, the results are precomputed on up to `jobs`
  /// threads, including the recommended changes if `advises` is set.
  package static func report(
    of reading: Reading, jobs: Int? = nil, advises: Bool = true
  ) -> TableReport {
    let clusters = reading.describedClusters
    // An assessment computes its results on demand, so doing that early pays only on several threads.
    let usesSeveralThreads = clusters.count >= 2 * Parallel.minItemsPerThread
    let ruleChecks = reading.ruleChecks(for: clusters)

    let boxes = Parallel.map(count: clusters.count, jobs: jobs) { index in
      let assessment = Assessment(clusters[index], rules: ruleChecks[index])
      if usesSeveralThreads { assessment.precomputeTables(advises: advises) }
      return AssessmentBox(assessment: assessment)
    }
    return TableReport(
      clusters: boxes.map(\.assessment), files: reading.files, version: HaplanVersion.text)
  }

  /// Returns the table that compares the clusters of these reports, each as one design. `premises` has the
  /// assumptions that the designs were generated from, and is `nil` if they come from files.
  package static func comparison(
    of reports: [(path: String, table: TableReport)], premises: [String]? = nil
  ) -> DesignComparison {
    let allDesigns = reports.flatMap(\.table.clusters)
    let names = allDesigns.map(\.cluster.name)

    let designs = reports.flatMap { path, table in
      table.clusters.map { assessment in
        // Designs with the same name go by their paths.
        let name = assessment.cluster.name
        let place = table.clusters.count == 1 ? path : "\(path): \(name)"
        // A requirement needs a result in every column, even if only one design states it.
        return ComparedDesign(
          names.count { $0 == name } == 1 ? name : place, assessment,
          variants: assessments(of: assessment, againstRequirementsOf: allDesigns),
          findings: table.reviews[name]?.findings ?? [])
      }
    }
    return DesignComparison(designs, premises: premises)
  }

  /// Assesses a design once for each other design that adds a requirement, with only that design's
  /// requirements.
  private static func assessments(of design: Assessment, againstRequirementsOf others: [Assessment])
    -> [Assessment]
  {
    var evaluatedIDs = Set(RequirementResult.all(of: design).map(\.id))
    var assessments: [Assessment] = []
    for other in others {
      let requirementIDs = RequirementResult.all(of: other).map(\.id)
      // This also skips the design itself.
      if evaluatedIDs.isSuperset(of: requirementIDs) { continue }

      evaluatedIDs.formUnion(requirementIDs)
      if let requirements = other.cluster.stated.requirements {
        assessments.append(Assessment(design.cluster.requiringOnly(requirements)))
      }
    }
    return assessments
  }

  /// A box that passes an assessment from its worker thread to the main thread.
  private struct AssessmentBox: @unchecked Sendable {
    let assessment: Assessment
  }
}
