internal import CheckPipeline
internal import ClusterModel
internal import Reports
internal import Rules

/// Decides whether a comparison fails, once its changes are known.
enum DiffVerdict {
  /// Returns the reason why an entry fails, or `nil` if it passes. `cluster` is its cluster in the head.
  static func failure(
    facts: [DiffReport.Fact], newFindings: [DiffReport.LocatedFinding], in cluster: Cluster?
  ) -> DiffReport.Failure? {
    if facts.contains(where: \.isRegression) { return .worseFigure }

    let failing = newFindings.filter { $0.severity >= .warning }
    if failing.isEmpty { return nil }

    let isOnlyAboutValues = failing.allSatisfy { Catalog.rulesOfMadeUpValues.contains($0.rule) }
    let hasUnreplacedValue = cluster?.stated.marks.contains { $0.madeUpValue != nil } ?? false
    return hasUnreplacedValue && isOnlyAboutValues ? .unreplacedValue : .newFinding
  }

  /// Returns the result of the run. Without `isStrict`, a file that was not compared fails it only by a deciding line.
  static func outcome(
    of entries: [DiffReport.Entry], deciding: [DiffReport.DecidingChange], uncompared: [String],
    problems: [ProblemReport], isStrict: Bool
  ) -> DiffReport.Outcome {
    if !problems.isEmpty { return .incomplete }

    let fails =
      entries.contains(where: \.isWorse) || deciding.contains { !$0.isAccepted }
      || (isStrict && !uncompared.isEmpty)
    return fails ? .failed : .passed
  }
}
