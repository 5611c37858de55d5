internal import ClusterModel
internal import Syntax

/// What a finding is about, whatever its wording and its location.
package struct FindingIdentity: Hashable, Sendable {
  package let rule: String
  /// The components that have the fault; empty if the finding is not about their flags.
  private(set) var components: Set<Component>
  let flag: String?
  /// The type of its risk, such as a failure-domain type or a requirement.
  let type: String
  /// The machines or failure domains that are affected.
  let names: [String]
  /// The value or the setting that the fault is about, if the rule names one.
  package let item: String?

  /// The identity without its components, which several of them share if one line configures them all.
  package var ofAnyComponent: FindingIdentity {
    var identity = self
    identity.components = []
    return identity
  }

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
      rule: rule, components: components, flag: flag, type: risk.type, names: risk.names,
      item: item)
  }
}

extension Violation {
  /// A fault of one component on one machine, wherever it is written.
  struct Fault: Hashable {
    let identity: FindingIdentity
    let componentTitle: String?
    let machine: String?
    let grade: String?
  }

  func fault(of rule: String) -> Fault {
    let identity = FindingIdentity(
      rule: rule, components: [], flag: flag, type: risk.type, names: risk.names, item: item)
    return Fault(
      identity: identity, componentTitle: componentTitle, machine: machine, grade: grade?.when)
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
