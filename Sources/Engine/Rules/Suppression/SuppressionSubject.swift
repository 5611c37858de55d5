package import ClusterModel
internal import Syntax

/// The text in the parentheses after a rule's name: a risk, a cluster or both, as in `1 zone, cluster=lab`.
package enum SuppressionSubject {
  private static let clusterKey = "cluster="

  /// Returns the name by which a suppression covers only this finding's risk, and only in `cluster`.
  package static func name(of finding: Finding, cluster: String?) -> String {
    name(finding.rule, risk: finding.risk.subject, cluster: cluster)
  }

  /// Returns a rule's name with a risk, a cluster or both.
  package static func name(_ rule: String, risk: String = "", cluster: String?) -> String {
    let qualifier =
      cluster.map { clusterKey + Risk.subjectWords(in: $0).joined(separator: " ") } ?? ""
    let subject = [risk, qualifier].filter { !$0.isEmpty }.joined(separator: ", ")
    return subject.isEmpty ? rule : "\(rule)(\(subject))"
  }

  /// Returns whether a subject includes a risk of a cluster.
  package static func includes(_ subject: String, risk: Risk, of cluster: ClusterName?) -> Bool {
    let parts = parts(of: subject)
    guard let written = parts.cluster else { return risk.isIncluded(in: subject) }
    guard let cluster, isName(written, of: cluster) else { return false }
    return parts.risk.map(risk.isIncluded) ?? true
  }

  /// Splits a subject into the text for its risk and the name of its cluster. Either may be missing.
  static func parts(of subject: String) -> (risk: String?, cluster: String?) {
    guard let key = subject.rangeOfSubstring(clusterKey) else { return (subject, nil) }
    let risk = String(subject[..<key.lowerBound])
    return (Risk.subjectWords(in: risk).isEmpty ? nil : risk, String(subject[key.upperBound...]))
  }

  /// Returns whether the text after `cluster=` names a cluster. It may omit the path that tells clusters
  /// with the same name apart, because that depends on the other inputs of a run.
  package static func isName(_ written: String, of cluster: ClusterName) -> Bool {
    [cluster.own, cluster.text].contains {
      Risk.subjectWords(in: $0) == Risk.subjectWords(in: written)
    }
  }
}
