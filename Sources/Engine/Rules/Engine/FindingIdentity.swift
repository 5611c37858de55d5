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

  /// The identity without its components, which several of them share if one line configures them all.
  package var ofAnyComponent: FindingIdentity {
    FindingIdentity(rule: rule, components: [], flag: flag, type: type, names: names)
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

/// The machine or load balancer whose config is at each location.
struct MachineOwners {
  private var bySetting: [Span: Set<String>] = [:]
  private var byFile: [FileID: Set<String>] = [:]

  init(_ cluster: Cluster) {
    for set in cluster.flagSets where !set.isBuiltIn {
      guard let machine = set.machines.name else { continue }
      byFile[set.anchor.file, default: []].insert(machine)
      for span in set.flags.flatMap({ [$0.nameSpan, $0.valueSpan, $0.entrySpan] }) {
        bySetting[span, default: []].insert(machine)
      }
    }
    for balancer in cluster.balancers {
      byFile[balancer.span.file, default: []].insert(balancer.name)
    }
    for client in cluster.stated.clients {
      guard let machine = client.machine else { continue }
      for server in client.servers { bySetting[server.span, default: []].insert(machine) }
    }
  }

  /// Returns the only owner of a setting, or else of its file.
  func owner(of span: Span) -> String? {
    let owners = bySetting[span] ?? byFile[span.file]
    return owners?.count == 1 ? owners?.first : nil
  }
}
