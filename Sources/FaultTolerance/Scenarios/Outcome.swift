package import ClusterModel

/// The status of a service after some failures, with an explanation.
package struct Outcome: Sendable, Hashable {
  package let service: Service
  package let status: ServiceStatus
  /// The explanation, as a sentence without a period. It names the remaining etcd members and the
  /// path to a serving API server.
  package let why: String
  /// The imperative that ends the outage, if it is stuck until an operator acts.
  package var recovery: String?
}
