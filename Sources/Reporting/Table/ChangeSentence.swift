internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Puts the verified changes into words.
enum ChangeSentence {
  /// Returns the changes as one instruction, for the Fix line of a summary.
  static func fix(_ assessment: Assessment) -> String? {
    let settings = assessment.requirements.compactMap(assessment.remedy).map(\.text)
    let parts = [advice(assessment)].compactMap(\.self) + settings
    return parts.isEmpty ? nil : parts.joined(separator: "; ")
  }

  private static func advice(_ assessment: Assessment) -> String? {
    guard let advice = assessment.fixAdvice else { return nil }
    guard advice.topology != nil else { return advice.text }
    let cluster = assessment.cluster
    guard case .down = assessment.now?.margin, let outages = cluster.stated.outages
    else {
      return assessment.onceStarted == nil ? advice.text : "fix the errors, then \(advice.text)"
    }
    let machines = outages.filter { $0.cause != .cordoned }.map(cluster.machine).uniqued
    return machines.isEmpty ? advice.text : "restore \(Words.few(machines)), then \(advice.text)"
  }
}

extension String {
  /// The text with a capital first letter.
  package var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
