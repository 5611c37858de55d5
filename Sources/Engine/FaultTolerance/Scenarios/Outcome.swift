package import ClusterModel

/// The status of a service after some failures, with an explanation.
package struct Outcome: Sendable, Hashable {
  package let service: Service
  package let status: ServiceStatus
  /// The explanation. It names the remaining etcd members and the path to a serving API server.
  package let reasons: [Reason]
  /// The imperative that ends the outage, if it is stuck until an operator acts.
  package var recovery: String?
  /// The number of voting members of the main etcd cluster that are up, if the outcome is known.
  package var votersUp: Int?

  /// The explanation, as a sentence without a period.
  package var why: String { reasons.text }
}

extension Outcome {
  /// One clause of an explanation.
  package enum Reason: Sendable, Hashable {
    /// The state of the etcd clusters that the service needs. `named` also lists the members that are up.
    case quorum(String, named: String)
    /// The services that are up or down, which only repeats the other outcomes.
    case services(String)
    /// Any other cause, or a step on the path to a serving API server.
    case cause(String)

    /// The clause.
    package var text: String {
      switch self {
      case .quorum(_, named: let text), .services(let text), .cause(let text): text
      }
    }

    /// The same reason as an upper bound.
    package var atBest: Reason {
      guard case .quorum(let count, let named) = self else { return .cause("at best \(text)") }
      return .quorum("at best \(count)", named: "at best \(named)")
    }
  }
}

extension [Outcome.Reason] {
  /// The reasons as one sentence without a period.
  package var text: String { map(\.text).joined(separator: "; ") }
}
