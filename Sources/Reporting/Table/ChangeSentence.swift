internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Puts the verified changes into words.
enum ChangeSentence {
  /// Returns the changes in order, for the Fix lines of a summary.
  static func fix(_ assessment: Assessment) -> [String] {
    advice(assessment) + assessment.requirements.compactMap(assessment.remedy).map(\.text)
  }

  private static func advice(_ assessment: Assessment) -> [String] {
    guard let advice = assessment.fixAdvice else { return [] }
    guard advice.topology != nil else { return advice.steps }
    let cluster = assessment.cluster
    guard case .down = assessment.now?.margin, let outages = cluster.stated.outages
    else {
      return (assessment.onceStarted == nil ? [] : ["fix the startup errors"]) + advice.steps
    }
    let machines = outages.filter { $0.cause != .cordoned }.map(cluster.machine).uniqued
    return (machines.isEmpty ? [] : ["restore \(Words.few(machines))"]) + advice.steps
  }
}

extension String {
  /// The text with a capital first letter.
  package var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
