internal import ClusterModel
internal import Syntax

/// What a finding is about, whatever its wording and its location.
package struct FindingIdentity: Hashable, Sendable {
  package let rule: String
  /// The components that have the fault; empty if the finding is not about their flags.
  let components: Set<Component>
  let flag: String?
  /// The type of its risk, such as a failure-domain type or a requirement.
  let type: String
  /// The machines or failure domains that are affected.
  let names: [String]

  /// Returns whether this is a fault that `old` already had, even if machines or domains have been renamed.
  package func isCovered(by old: FindingIdentity) -> Bool {
    rule == old.rule && type == old.type && flag == old.flag
      && (old.components.isEmpty || components.isSubset(of: old.components))
  }
}

extension Finding {
  /// The identity by which the finding is recognized after an edit.
  package var identity: FindingIdentity {
    FindingIdentity(
      rule: rule, components: components, flag: flag, type: risk.type, names: risk.names)
  }
}

/// The components whose flags are at each location.
struct FlagOwners {
  private var components: [Span: Set<Component>] = [:]

  init(_ cluster: Cluster) {
    for set in cluster.flagSets where !set.isBuiltIn {
      for flag in set.flags {
        for span in [flag.nameSpan, flag.valueSpan, flag.entrySpan] {
          components[span, default: []].insert(set.component)
        }
      }
    }
  }

  /// Returns the components that a violation is about, including those of the violations that were merged into it.
  func components(of violation: Violation) -> Set<Component> {
    let stated = violation.timedComponents + violation.failingInvocations.map(\.component)
    let spans = [violation.span] + (violation.cause == nil ? [] : violation.related.map(\.span))
    return Set(stated + spans.flatMap { components[$0] ?? [] })
  }
}
