package import ClusterModel
internal import FaultTolerance
internal import Syntax

/// A reason to report a violation below its grade, so that a guess fails no build.
package enum SeverityCap: Hashable, Sendable {
  /// One of the cluster's doubts reaches the violation.
  case doubt(Doubt.Findings)
  /// The user did not write the value.
  case defaultValue

  var limit: Severity { self == .defaultValue ? .note : .warning }

  /// Whether the limit holds even if the user has set the rule's severity.
  var outranksSettings: Bool { self == .doubt(.foundMachines) || self == .defaultValue }

  /// The words that the cap adds to the message.
  var suffix: String {
    switch self {
    case .doubt(.foundMachines), .doubt(.override): RuleEngine.incompleteInputSuffix
    default: ""
    }
  }

  /// Returns the caps on a violation.
  static func all(on violation: Violation, of rule: RuleMetadata, in view: ClusterView)
    -> [SeverityCap]
  {
    // The result of a requirement has weighed the doubts already.
    guard rule.category != .requirements else { return [] }

    var caps: [SeverityCap] = []
    for case .findings(let findings) in view.assessment.doubtsInFiles.flatMap(\.reach).uniqued
    where findings.include(violation, of: rule, in: view.cluster) {
      caps.append(.doubt(findings))
    }

    // kind always runs everything on one host, with one load balancer.
    let isInherent = view.cluster.formats.contains(.kind) && violation.concernsTopology
    return violation.concernsDefaultValue || isInherent ? caps + [.defaultValue] : caps
  }
}

extension Doubt.Findings {
  fileprivate func include(_ violation: Violation, of rule: RuleMetadata, in cluster: Cluster)
    -> Bool
  {
    switch self {
    // etcd's own config may list the members, whatever the nodes are.
    case .nodeCount(let files) where rule.category == .quorum: files.contains(violation.span.file)
    case .nodeCount(let files):
      violation.dependsOnNodeCount || rule.category == .failureDomain
        || violation.dependsOnMembers && files.contains(cluster.etcd.statedAt.file)
    case .members: violation.dependsOnMembers || rule.category == .quorum
    case .foundMachines:
      violation.basis == .seen
        && !cluster.overrides.contains { $0.isListedByEndpoints && $0.name == violation.subject }
    case .override(let name): violation.basis == .seen && violation.subject == name
    case .domains(let level): rule.category == .failureDomain && violation.risk.type == level
    case .loadBalancers: rule.category == .loadBalancer
    case .singlePoint(let span): rule.reportsSinglePoints && violation.span == span
    case .located(let files): files.contains(violation.span.file)
    }
  }
}
