package import ClusterModel
package import Syntax

/// Finds the violations that may leave a requirement unproven. Like `StartupFailures`, this runs before
/// the requirements are evaluated, so that every command gets the same result.
package enum FindingDoubts {
  private static let rules: [any Rule.Type] =
    [DuplicateHostIdentity.self, FailureDomainLookalike.self]
    + StartupFailures.rules.filter { $0.about.usesReleaseTables }

  /// Returns the doubts, except those whose finding the user has suppressed.
  /// `silentRules` are known to find nothing.
  package static func all(
    in view: ClusterView, skipping silentRules: [any Rule.Type],
    isAccepted: (RuleMetadata, Risk, Span) -> Bool
  ) -> [FindingDoubt] {
    var doubts: [FindingDoubt] = []
    for rule in rules where !silentRules.contains(where: { $0 == rule }) {
      for violation in rule.mergedViolations(in: view).locatedInTemplates(view.files) {
        guard let doubt = violation.doubt, !isAccepted(rule.about, violation.risk, violation.span)
        else { continue }
        doubts.append(doubt)
      }
    }
    return doubts
  }
}
