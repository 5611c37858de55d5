internal import ClusterModel
internal import FaultTolerance

extension Assessment {
  /// The table's lines on certificates, etcd space and backups. They hold dates, never countdowns.
  var maintenanceFacts: [(label: String, text: String)] {
    var facts: [(label: String, text: String)] = []
    if let first = cluster.certificates.min(by: { $0.expires < $1.expires }) {
      let place = first.machine.map { " on \($0)" } ?? ""
      let outages = expiryOutages.map(\.clause).joined(separator: "; ")
      facts.append(
        (
          "Certificates",
          "first expiry on \(first.date) (\(first.role.rawValue)\(place))"
            + (outages.isEmpty ? "" : "; without renewal, \(outages)")
        ))
    }
    if let fullest = cluster.nearlyFullDatabases.first {
      facts.append(("etcd space", fullest.clause))
    }
    if let backup = cluster.backup, !backup.isDefault { facts.append(("Backups", backup.phrase)) }
    return facts
  }
}

extension Cluster {
  /// The certificates, etcd members and nodes that need attention now, as clauses.
  var maintenanceClauses: [String] {
    let expiring = certificates.filter { $0.expiresSoon && !$0.hasExpired }
    return [
      certificates.filter(\.hasExpired).expiryClause, nearlyFullDatabases.first?.clause,
      expiring.expiryClause,
    ].compactMap(\.self) + stated.maintenance.pressures.map(\.clause)
  }

  /// Whether a certificate has expired, or etcd is about to reject writes.
  var needsUrgentMaintenance: Bool {
    certificates.contains(where: \.stopsComponent)
      || nearlyFullDatabases.contains(where: \.isCritical)
  }
}
