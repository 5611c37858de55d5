internal import ClusterModel
internal import FaultTolerance

/// Describes the smallest change that improves fault tolerance.
enum ChangeSentence {
  /// Returns the change as one instruction, for the Fix line of a summary.
  static func fix(_ assessment: Assessment) -> String? {
    if let remedy = assessment.dependencyRemedy { return remedy }
    guard let improvement = assessment.improvement else { return nil }
    guard let best = improvement.best else { return ImprovementWording.limit(of: improvement) }
    let advice = ImprovementWording(improvement, best).advice
    guard case .down = assessment.now?.margin, let outages = assessment.cluster.stated.outages
    else { return assessment.onceStarted == nil ? advice : "fix the errors, then \(advice)" }
    return "restore \(Wording.listed(assessment.cluster.spoken(outages))), then \(advice)"
  }
}

extension String {
  var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
