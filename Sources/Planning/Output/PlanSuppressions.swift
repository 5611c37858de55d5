internal import ClusterModel
internal import Rules

/// Writes suppression comments for findings that follow from the request, such as a single zone
/// when only one was offered. Findings about the generated configuration are not suppressed.
package enum PlanSuppressions {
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

  /// Returns the rules that report a warning or error for the planned cluster.
  static func weaknesses(_ evaluation: PlanEvaluation) -> Set<String> {
    Set(evaluation.findings(in: .prod).filter { $0.severity >= .warning }.map(\.rule))
  }

  /// Returns the file-level suppression comments for the given rules.
  package static func comments(on rules: Set<String>) -> String {
    rules.sorted().compactMap { rule in
      reason(for: rule).map { "# haplan: ignore-file[\(rule)] \($0)\n" }
    }.joined()
  }
}

extension Finding {
  /// Whether a component cannot start, or clients cannot reach the API.
  var makesClusterUnusable: Bool {
    rule == Catalog.outOfReach.name
      || severity == .error
        && (category == .input || Catalog.rule(named: rule)?.about.stopsComponent == true)
  }
}
