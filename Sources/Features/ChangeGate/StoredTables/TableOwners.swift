internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// Pairs the tables in a file with the clusters of a run, by name. It never guesses that a cluster was
/// renamed or removed, because a run may have only some of the clusters as its input.
struct TableOwners {
  private var clustersByTitle: [String: Assessment] = [:]
  private(set) var clustersWithoutTable: [Assessment] = []

  init(of tables: [TableFacts], among clusters: [Assessment]) {
    let tablesByTitle = Dictionary(grouping: tables, by: \.title)
    func hasTable(_ cluster: Assessment, titled title: String) -> Bool {
      tablesByTitle[title, default: []].contains { !$0.isAtAnotherAddress(than: cluster.cluster) }
    }

    for cluster in clusters { clustersByTitle[TableFacts.title(cluster)] = cluster }
    for cluster in clusters where !hasTable(cluster, titled: TableFacts.title(cluster)) {
      // An earlier release may have derived another name from the same files.
      let former = cluster.cluster.stated.formerName.map { TableFacts.title(ofCluster: $0.text) }
      if let former, hasTable(cluster, titled: former), clustersByTitle[former] == nil {
        clustersByTitle[former] = cluster
      } else {
        clustersWithoutTable.append(cluster)
      }
    }
  }

  /// The cluster of the overview's row with this title; `nil` if it is not among the inputs.
  subscript(title: String) -> Assessment? { clustersByTitle[title] }

  /// The cluster of a table; `nil` if it is not among the inputs.
  subscript(table: TableFacts) -> Assessment? {
    clustersByTitle[table.title].flatMap { table.isAtAnotherAddress(than: $0.cluster) ? nil : $0 }
  }
}

extension TableFacts {
  /// The title, with the endpoint if that tells the table from others.
  var fullTitle: String { title + (RecordedFigures(lines).endpoint.map { " at \($0)" } ?? "") }

  /// Returns whether the table shares only a generic name with a cluster, and neither its endpoint nor a VIP.
  fileprivate func isAtAnotherAddress(than cluster: Cluster) -> Bool {
    guard cluster.identity.isGeneric else { return false }

    let figures = RecordedFigures(lines)
    let stored = [figures.endpoint].compactMap(\.self) + (figures.parts?.vips ?? [])
    let current = ([cluster.endpoint] + cluster.balancers.map(\.vip)).compactMap { $0?.value }
    return !stored.isEmpty && !current.isEmpty
      && Set(stored).isDisjoint(with: (current + current.map(HostName.addressKey)).map(Self.plain))
  }
}
