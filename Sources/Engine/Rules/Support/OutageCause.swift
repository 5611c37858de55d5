package import ClusterModel

/// A kind of single point of failure, which the findings of some rules account for.
package enum OutageCause: CaseIterable, Sendable {
  /// Losing one machine loses etcd quorum.
  case etcdMachine
  /// Losing one machine cuts off the API, the scheduler or the controllers.
  case otherMachine
  /// Losing one failure domain loses etcd quorum.
  case etcdDomain
  /// Losing one failure domain cuts off the API, the scheduler or the controllers.
  case otherDomain

  /// The name of the rule that reports whatever no other rule accounts for.
  package static var fallbackRule: String { SinglePointOfFailure.about.name }

  /// The categories in which any fault that can stop a service is assumed to explain this cause.
  private var categories: Set<Category> {
    switch self {
    case .etcdMachine: [.quorum]
    case .otherMachine: [.etcdEndpoints, .apiServer, .loadBalancer]
    case .etcdDomain, .otherDomain: []
    }
  }

  /// Returns whether a rule's finding can name this cause.
  func isNamed(by about: RuleMetadata, canStopService: Bool) -> Bool {
    about.outages.contains(self) || canStopService && categories.contains(about.category)
  }

  /// Returns whether a finding of this rule can account for a lower tolerance of these failures.
  package static func canExplain(_ rule: String, lossOf failureClass: FailureClass) -> Bool {
    guard let about = Catalog.rule(named: rule)?.about else { return false }
    let canStopService = about.grades.contains(where: \.canStopService)
    // A machine that is a single point of failure makes its failure domains one too.
    let causes: [OutageCause] =
      if case .domain = failureClass { allCases } else { [.etcdMachine, .otherMachine] }
    return causes.contains { $0.isNamed(by: about, canStopService: canStopService) }
  }
}
