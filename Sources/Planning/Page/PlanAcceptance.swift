internal import ClusterModel
internal import FaultTolerance
internal import Rules

/// Lets the files of a plan accept, in so many words, the weaknesses that follow from its request: a
/// cluster of one zone is one because that was asked for. What follows from how the files are written
/// is not accepted.
package enum PlanAcceptance {
  private static let one = "as planned: no requirement calls for a second instance"
  private static let domain = "as planned: no requirement covers the loss of a failure domain"

  /// By rule, the reason.
  private static let reasons = [
    "lb-single-instance": one, "etcd-single-member": one, "apiserver-single": one,
    "two-zone-control-plane": domain, "etcd-domain-loses-quorum": domain,
    "apiserver-domain-concentration": domain, "single-point-of-failure": domain,
    "etcd-too-many-members": "as planned: the requirements call for this many members",
  ]

  /// The rules that warn of the planned cluster itself.
  static func weaknesses(_ assessment: Assessment) -> Set<String> {
    let view = ClusterView(
      cluster: assessment.cluster, assessment: assessment, profile: .prod, files: [],
      namedFiles: [])
    return Set(
      Judge.findings(in: view) { _ in [] }.filter { $0.severity >= .warning }.map(\.rule))
  }

  /// Lines for the head of a file in which these rules warn.
  package static func comments(on rules: Set<String>) -> String {
    rules.sorted().compactMap { rule in
      reasons[rule].map { "# haplan: ignore-file[\(rule)] \($0)\n" }
    }.joined()
  }
}
