internal import Rules
internal import Syntax

/// Writes suppression comments for findings that follow from the request, such as a single zone
/// when only one was offered. Findings about the generated configuration are not suppressed.
enum PlanSuppressions {
  /// Returns the reason for suppressing a rule, or `nil` if its findings are never intended.
  private static func reason(for rule: String) -> String? {
    switch Catalog.rule(named: rule)?.about.tradeoff {
    case .singleInstance: "as planned: no requirement calls for a second instance"
    case .fewDomains: "as planned: no requirement covers the loss of a failure domain"
    case .manyMembers: "as planned: the requirements call for this many members"
    case nil: nil
    }
  }

  /// Returns whether a finding follows from the request, or is about a value that is left to the user.
  static func isExpected(_ finding: Finding) -> Bool {
    reason(for: finding.rule) != nil || finding.rule == Catalog.placeholder.name
  }

  /// Returns the file-level comments for the warnings and errors among `findings`. Each covers only its own
  /// failure domain. In a spec, to which other clusters can be added, it also covers only its own cluster.
  static func comments(on findings: [Finding], isInSpec: Bool) -> String {
    findings.filter { $0.severity >= .warning }.compactMap {
      finding in
      let name = SuppressionSubject.name(of: finding, cluster: isInSpec ? finding.cluster : nil)
      return reason(for: finding.rule).map { "# haplan: ignore-file[\(name)] \($0)\n" }
    }.uniqued.sorted().joined()
  }
}

extension Finding {
  /// Whether a component cannot start, or clients cannot reach the API.
  var makesClusterUnusable: Bool {
    rule == Catalog.outOfReach.name
      || stopsComponent || canStopService && category == .input
  }
}
