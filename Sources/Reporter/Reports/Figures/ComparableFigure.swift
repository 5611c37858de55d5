package import ClusterModel

/// The figures by which two versions of a cluster, a stored table and its cluster, or two designs are compared.
///
/// Each comparison switches over `all`, so it has to decide what to do with a new figure.
package enum ComparableFigure: Hashable, Sendable {
  /// The `ClusterParts`.
  case parts
  /// The topology of etcd, and its numbers of members and votes.
  case etcd
  /// The components that are already down.
  case outages
  case status(Service)
  /// The number of failures of each class that a service survives.
  case tolerance(Service)
  case singlePoints(Service)
  case availability(Service)
  /// The number of replicas of each component, which is all there is to compare while the status is unknown.
  case replicas
  /// The failover times.
  case times
  case missingFacts
  case requirements

  /// Every figure, in report order.
  package static let all: [ComparableFigure] =
    [.parts, .etcd, .outages]
    + Service.allCases.flatMap {
      [.status($0), .tolerance($0), .singlePoints($0), .availability($0)]
    }
    + [.replicas, .times, .missingFacts, .requirements]

  /// The service that the figure belongs to; `nil` if it belongs to the whole cluster.
  package var service: Service? {
    switch self {
    case .status(let service), .tolerance(let service), .singlePoints(let service),
      .availability(let service):
      service
    case .parts, .etcd, .outages, .replicas, .times, .missingFacts, .requirements: nil
    }
  }
}
