package import ClusterModel
internal import Syntax

extension Assessment {
  /// The day on which services go down unless certificates are renewed.
  package struct ExpiryOutage {
    package let date: String
    package let services: [Service]

    /// A clause such as "the cluster loses API writes on 2027-03-06".
    package var clause: String {
      "the cluster loses \(Words.listed(services.map(\.spoken))) on \(date)"
    }
  }

  /// The outages that expiring certificates cause, earliest first. They do not depend on the clock.
  package var expiryOutages: [ExpiryOutage] {
    // Start from a cluster in which no certificate has expired yet.
    var stated = cluster.stated
    for index in stated.dependencies.indices where stated.dependencies[index].expires != nil {
      stated.dependencies[index].hasFailed = false
    }

    let expiring = stated.dependencies.filter { $0.expires != nil }
    let byDate = Dictionary(grouping: expiring) { Timestamp.date($0.expires ?? 0) }
    guard !byDate.isEmpty else { return [] }

    // Let the certificates expire day by day, and note when each service first goes down.
    let renewed = Assessment(cluster.with(stated: stated))
    var up = Service.allCases.filter { $0 != .controlPlane && renewed.status(of: $0) != .down }
    var expired: [Element] = []
    var outages: [ExpiryOutage] = []
    for (date, dependencies) in byDate.sorted(by: { $0.key < $1.key }) where !up.isEmpty {
      expired += dependencies.map(\.element)
      let statuses = renewed.afterFailing(expired)
      let down = up.filter { statuses[$0] == .down }
      up.removeAll(where: down.contains)
      if !down.isEmpty { outages.append(ExpiryOutage(date: date, services: down)) }
    }
    return outages
  }
}
