internal import ClusterModel
internal import Reliability

extension Assessment {
  /// Elements of one question beyond which no answer is sought: it would take seconds.
  static let mostElements = 256
  static let budgetReason =
    "the cluster is too large for an exact answer (budget: \(mostElements) components, "
    + "\(BudgetExceeded.standardNodeBudget) decision diagram nodes)"

  /// Why failures of machines are not judged; `nil` where they are.
  package var machineGap: String? { model.machineGaps[.controlPlane] }

  /// Why failures of one class cannot be counted for a service whose status is known; `nil` where
  /// they can.
  func gap(of service: Service, against failureClass: FailureClass) -> String? {
    switch failureClass {
    case .node, .machine: return model.machineGaps[service]
    case .loadBalancer where cluster.stated.balancersStatedAt == nil:
      return service == .etcdQuorum ? nil : "the list of load balancers may be incomplete"
    default: return nil
    }
  }

  /// The same, once it is known what those elements do that are known: one that stops the service
  /// alone does so wherever the rest stands.
  func gap(
    of service: Service, against failureClass: FailureClass, _ answer: ClassAnswer
  ) -> String? {
    let isMachine = failureClass == .node || failureClass == .machine
    return isMachine && answer.weakestCut?.count == 1
      ? nil : gap(of: service, against: failureClass)
  }
}
