internal import ClusterModel
internal import Rules

/// Writes suppression comments for findings that follow from the request, such as a single zone
/// when only one was offered. Findings about the generated configuration are not suppressed.
package enum PlanSuppressions {
  private static let singleInstanceReason = "as planned: no requirement calls for a second instance"
  private static let singleDomainReason =
    "as planned: no requirement covers the loss of a failure domain"

  /// The suppression reason for each rule.
  private static let reasons = [
    "lb-single-instance": singleInstanceReason, "etcd-single-member": singleInstanceReason,
    "apiserver-single": singleInstanceReason,
    "two-zone-control-plane": singleDomainReason, "etcd-domain-loses-quorum": singleDomainReason,
    "apiserver-domain-concentration": singleDomainReason,
    "single-point-of-failure": singleDomainReason,
    "etcd-too-many-members": "as planned: the requirements call for this many members",
  ]

  /// Returns whether a rule's findings are suppressed in a planned spec.
  static func covers(_ rule: String) -> Bool { reasons[rule] != nil }

  /// Returns the rules that report a warning or error for the planned cluster.
  static func weaknesses(_ evaluation: PlanEvaluation) -> Set<String> {
    Set(evaluation.findings(in: .prod).filter { $0.severity >= .warning }.map(\.rule))
  }

  /// Returns the file-level suppression comments for the given rules.
  package static func comments(on rules: Set<String>) -> String {
    rules.sorted().compactMap { rule in
      reasons[rule].map { "# haplan: ignore-file[\(rule)] \($0)\n" }
    }.joined()
  }
}
