internal import ClusterModel
internal import Reliability

extension Assessment {
  /// The most elements in one query. Larger queries would take seconds.
  static let maxQueryElements = 256
  static let budgetReason =
    "the cluster is too large for an exact answer (budget: \(maxQueryElements) components, "
    + "\(BudgetExceeded.standardNodeBudget) decision diagram nodes)"

  /// The reason why machine failures cannot be evaluated, if there is one.
  package var unknownMachinesReason: String? { model.unknownMachinesReasons[.controlPlane] }

  /// Returns the reason why failures of a class cannot be counted for a service, if there is one.
  func uncountableReason(of service: Service, against failureClass: FailureClass) -> String? {
    switch failureClass {
    case .node, .machine: return model.unknownMachinesReasons[service]
    case .loadBalancer where !entryPoint.isComplete:
      // Quorum does not depend on the load balancers.
      return service == .etcdQuorum ? nil : "the list of load balancers may be incomplete"
    default: return nil
    }
  }

  /// Returns the reason why failures of a class cannot be counted, unless `answer` shows that one machine
  /// is a single point of failure. No missing fact can lower a tolerance of 0.
  func uncountableReason(
    of service: Service, against failureClass: FailureClass, _ answer: ClassTolerance
  ) -> String? {
    let isMachine = failureClass == .node || failureClass == .machine
    let hasSinglePointOfFailure = answer.weakestCut?.count == 1
    if isMachine, hasSinglePointOfFailure { return nil }
    return uncountableReason(of: service, against: failureClass)
  }
}
