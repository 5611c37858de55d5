internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Puts the verified changes into words.
enum ChangeSentence {
  /// Returns a summary's `Fix` lines: the changes for fault tolerance, and then those for unmet
  /// requirements on failover times and backups.
  static func fix(_ assessment: Assessment) -> [String] {
    advice(assessment)
      + assessment.requirements.compactMap(assessment.remedyAfterAdvice).map(\.text)
  }

  /// Returns the advised steps. If they change the topology of a cluster that is down, a step to
  /// bring it up comes first.
  private static func advice(_ assessment: Assessment) -> [String] {
    guard let advice = assessment.fixAdvice else { return [] }
    guard advice.topology != nil else { return advice.steps }

    let cluster = assessment.cluster
    var recovery: [String] = []
    if case .down = assessment.now?.margin, let outages = cluster.stated.outages {
      let machines = outages.filter { $0.cause != .cordoned }.map(cluster.machine).uniqued
      if !machines.isEmpty { recovery.append("restore \(Words.few(machines))") }
    } else if assessment.onceStarted != nil {
      recovery.append("fix the startup errors")
    }
    return recovery + advice.steps
  }
}
