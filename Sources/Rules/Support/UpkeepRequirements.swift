import ClusterModel
import Syntax

extension ClusterView {
  /// Returns a violation for each requirement on certificates or backups that has the given result.
  func upkeepViolations(isMet: Bool?, _ verdict: String) -> [Violation] {
    cluster.upkeepRequirements.filter { $0.isMet == isMet }.map { result in
      var violation = violation(
        "requirement \"\(result.key) \(result.limit.value)\" \(verdict): \(result.detail)",
        ofRequirementAt: result.limit.span)
      violation.help = result.help
      return violation
    }
  }
}
