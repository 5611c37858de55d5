internal import ClusterModel
package import FaultTolerance
package import OutputSupport
package import Syntax

/// The result of `haplan table`.
package struct TableReport {
  package let clusters: [Assessment]
  package let files: FileTexts
  /// The haplan version.
  package let version: String
  /// The findings and the fix of each cluster, by name. Only the formats for reviewers need them.
  package var reviews: [String: ClusterReview] = [:]
  /// Whether a page also has the matrix by service, the failover times and the notes for the author.
  package var isDetailed = false
  /// Whether the page also shows each finding with its config, which has the name of its rule.
  package var hasExcerpts = false

  /// The steps for the author, which the table leaves out.
  package var nextSteps: [String] {
    clusters.flatMap { assessment in
      var steps = assessment.summaryWithoutFix.next.map(\.text)
      if steps.isEmpty { steps = reviews[assessment.cluster.name]?.authorSteps ?? [] }
      return steps.map { "\(assessment.cluster.name): \($0)" }
    }
  }

  package init(clusters: [Assessment], files: [SourceFile], version: String = "") {
    self.clusters = clusters
    self.version = version
    self.files = FileTexts(files)
  }
}
