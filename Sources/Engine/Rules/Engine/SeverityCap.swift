internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// A reason to report a violation below its rule's severity, so that a guess fails no build.
package enum SeverityCap: CaseIterable, Sendable {
  /// haplan lacks the facts to be sure.
  case unconfirmed
  /// The cluster is running, although its load balancers' config could not pass traffic.
  case disprovedByLiveState
  /// The value is that of a variable, which Ansible's command line can override. An outage or a single
  /// point of failure still fails the run.
  case overridableVariable
  /// The control-plane nodes were guessed from a name, or another group or file may have them.
  case guessedCount
  /// An inventory or a table of machines does not say where etcd runs.
  case assumedEtcd
  /// The failure domains were guessed from the names in an inventory, or copied from one node.
  case guessedDomains
  /// A load balancer's other backends have names that haplan cannot match to a node.
  case unresolvedBackend
  /// A table of machines may omit a load balancer.
  case serverTable
  /// No cluster is known to run from the file, such as notes, an example or an unused template.
  case weakSource
  /// The list of nodes, members or load balancers may be incomplete.
  case incompleteInput
  /// Only `--etcd-servers-overrides` lists the members of an etcd cluster. No member list can confirm them,
  /// because haplan takes one for the main cluster's.
  case listedOverride
  /// The user did not write the value.
  case defaultValue

  var limit: Severity { self == .defaultValue ? .note : .warning }

  /// Whether the limit holds even if the user has set the rule's severity.
  package var outranksSettings: Bool { self == .incompleteInput || self == .defaultValue }

  /// The words that the cap adds to the message.
  var suffix: String {
    self == .incompleteInput || self == .listedOverride ? RuleEngine.incompleteInputSuffix : ""
  }

  func applies(to violation: Violation, of rule: RuleMetadata, in view: ClusterView) -> Bool {
    // The result of a requirement has weighed the evidence already.
    guard rule.category != .requirements else { return false }

    let cluster = view.cluster
    switch self {
    case .unconfirmed: return violation.isUnconfirmed
    case .disprovedByLiveState:
      return rule.category == .loadBalancer && cluster.hasDisprovedBalancers
    case .overridableVariable:
      return violation.isFromVariable && !Self.costsAvailability(violation, of: rule, in: view)
    case .guessedCount: return Self.restsOnGuessedCount(violation, of: rule, in: cluster)
    case .assumedEtcd:
      let isAboutMembers = violation.dependsOnMembers || rule.category == .quorum
      // The only node is a single point of failure wherever etcd runs.
      return isAboutMembers && cluster.stated.assumesStackedEtcd && !cluster.areNodesConfirmed
        && cluster.apiServers.count != 1
    case .guessedDomains:
      return rule.category == .failureDomain && !cluster.areNodesConfirmed
        && cluster.stated.guesses.contains { $0.value.guessedDomainType == violation.risk.type }
    case .unresolvedBackend:
      return rule.reportsSinglePoints && cluster.apiServers.count > 1
        && cluster.nodesBesideUnresolvedBackends.contains { $0.span == violation.span }
    case .serverTable:
      return rule.category == .loadBalancer && cluster.stated.serverTable == violation.span.file
    case .weakSource:
      // A spec is written for haplan, so it is not a guess even among examples.
      let isSpec = cluster.formats.contains(.haplan) && !cluster.stated.isDescription
      return view.examples.contains(violation.span.file) && !isSpec && !cluster.areNodesConfirmed
    case .incompleteInput:
      return violation.basis == .seen && !Self.concernsListedOverride(violation, in: cluster)
    case .listedOverride:
      return violation.basis == .seen && Self.concernsListedOverride(violation, in: cluster)
    case .defaultValue:
      // kind always runs everything on one host, with one load balancer.
      let isInherent = cluster.formats.contains(.kind) && violation.concernsTopology
      return violation.concernsDefaultValue || isInherent
    }
  }

  /// Returns whether a violation takes the control plane down, or reports a single point of failure.
  private static func costsAvailability(
    _ violation: Violation, of rule: RuleMetadata, in view: ClusterView
  ) -> Bool {
    if rule.reportsSinglePoints || !violation.failingInvocations.isEmpty { return true }
    guard (violation.grade ?? rule.grades[0]).stopsWorking else { return false }

    // Such a finding takes the place of `etcd-two-members`.
    let leavesTwoMembers = rule.category == .quorum && view.cluster.etcd.voters.count == 2
    return leavesTwoMembers || view.assessment.status(of: .controlPlane) == .down
  }

  private static func concernsListedOverride(_ violation: Violation, in cluster: Cluster) -> Bool {
    cluster.etcdClusters.contains { etcd in
      guard case .namedByEndpoints = etcd.membership else { return false }
      return etcd.name == violation.subject
    }
  }

  private static func restsOnGuessedCount(
    _ violation: Violation, of rule: RuleMetadata, in cluster: Cluster
  ) -> Bool {
    guard cluster.hasGuessedNodes else { return false }

    // etcd's own config may list the members, whatever the nodes are.
    let source = cluster.stated.countSource?.span ?? cluster.controlPlaneStatedAt
    let guessedFiles = [source?.file, cluster.anchor.file]
    if rule.category == .quorum { return guessedFiles.contains(violation.span.file) }

    return violation.dependsOnNodeCount || rule.category == .failureDomain
      || violation.dependsOnMembers && guessedFiles.contains(cluster.etcd.statedAt.file)
  }
}

extension Cluster {
  /// Whether `.haplan.yaml` gives or confirms the control-plane nodes. The defaults of a spec then apply.
  fileprivate var areNodesConfirmed: Bool { stated.declaration?.coversNodes == true }
}

extension Assumption {
  /// The failure-domain type whose domains the assumption guesses, outside a spec or a description.
  fileprivate var guessedDomainType: String? {
    switch self {
    case .groupIsDomain(_, let level), .variableIsDomain(_, let level), .sharedDomain(let level, _):
      level
    default: nil
    }
  }
}
