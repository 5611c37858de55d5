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

  /// Returns whether a finding is about losing one of several failure domains, and the user stated no goal.
  /// In that case, the user has not accepted the risk. A single domain is the user's own choice.
  private static func isLeftToUser(_ finding: Finding, in plan: Plan) -> Bool {
    let request = plan.request
    guard Catalog.rule(named: finding.rule)?.about.tradeoff == .fewDomains,
      request.required.isEmpty, !request.assumed.isEmpty,
      !request.canComputeAvailability()
    else { return false }

    let level = finding.risk.type
    let offered =
      level == request.level
      ? request.zones.map(\.name)
      : request.zones.flatMap(\.machines).flatMap { $0.names(at: level) }
    return Set(offered).count > 1
  }

  /// Returns the file-level comments for the warnings and errors among `findings`. Each covers only its own
  /// failure domain. In a spec, to which other clusters can be added, it also covers only its own cluster.
  static func comments(on findings: [Finding], of plan: Plan, isInSpec: Bool) -> String {
    findings.filter { $0.severity >= .warning && !isLeftToUser($0, in: plan) }.compactMap {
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
      || severity == .error
        && (category == .input || Catalog.rule(named: rule)?.about.stopsComponent == true)
  }
}
