internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// A reason to report a violation below its rule's severity.
enum SeverityCap: CaseIterable {
  /// haplan lacks the facts to be sure.
  case unconfirmed
  /// The cluster is running, although its load balancers' config could not pass traffic.
  case disprovedByLiveState
  /// Ansible's command line can override any variable, so only an outage fails the run.
  case overridableVariable
  /// The number of control-plane nodes was guessed from a name.
  case guessedCount
  /// A table of machines may omit a load balancer, and it, an inventory or a spec may not say where etcd runs.
  case serverTable
  /// No cluster is known to run from the file, such as notes, an example or an unused template.
  case weakSource
  /// The list of nodes or members may be incomplete.
  case incompleteInput
  /// The user did not write the value.
  case defaultValue

  var limit: Severity { self == .defaultValue ? .note : .warning }

  /// Whether the limit holds even if the user has set the rule's severity.
  var outranksSettings: Bool { self == .incompleteInput || self == .defaultValue }

  /// The words that the cap adds to the message.
  var suffix: String { self == .incompleteInput ? RuleEngine.incompleteInputSuffix : "" }

  func applies(to violation: Violation, of rule: RuleMetadata, in view: ClusterView) -> Bool {
    // The result of a requirement has weighed the evidence already.
    guard rule.category != .requirements else { return false }

    switch self {
    case .unconfirmed: return violation.isUnconfirmed
    case .disprovedByLiveState:
      return rule.category == .loadBalancer && view.cluster.hasDisprovedBalancers
    case .overridableVariable:
      guard violation.isInTemplate, violation.failingInvocations.isEmpty, rule.outages.isEmpty
      else { return false }
      guard (violation.grade ?? rule.grades[0]).stopsWorking else { return true }

      // Such a finding takes the place of `etcd-two-members`, which is an error.
      let leavesTwoMembers = rule.category == .quorum && view.cluster.etcd.voters.count == 2
      return !leavesTwoMembers && view.assessment.status(of: .controlPlane) != .down
    case .guessedCount:
      guard let source = view.cluster.stated.countSource else { return false }
      // etcd's own config may list the members, whatever the node count is.
      return rule.category == .quorum
        ? [source.span.file, view.cluster.anchor.file].contains(violation.span.file)
        : violation.dependsOnNodeCount || rule.category == .failureDomain
    case .serverTable:
      return rule.category == .loadBalancer
        ? view.cluster.stated.serverTable == violation.span.file
        : view.cluster.stated.assumesStackedEtcd
          && [.quorum, .failureDomain].contains(rule.category)
    case .weakSource:
      return view.examples.contains(violation.span.file) && !view.cluster.formats.contains(.haplan)
    case .incompleteInput: return violation.basis == .seen
    case .defaultValue: return violation.concernsDefaultValue
    }
  }
}
