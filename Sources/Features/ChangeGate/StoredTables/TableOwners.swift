internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports

/// Pairs the tables in a file with the clusters of a run, by name. It never guesses that a cluster was
/// renamed or removed, because a run may have only some of the clusters as its input.
struct TableOwners {
  private var clustersByTitle: [String: Assessment] = [:]
  private(set) var clustersWithoutTable: [Assessment] = []

  init(of tables: [TableFacts], among clusters: [Assessment]) {
    let storedTitles = Set(tables.map(\.title))
    for cluster in clusters { clustersByTitle[TableFacts.title(cluster)] = cluster }

    for cluster in clusters where !storedTitles.contains(TableFacts.title(cluster)) {
      // An earlier release may have derived another name from the same files.
      let former = cluster.cluster.stated.formerName.map { TableFacts.title(ofCluster: $0.text) }
      if let former, storedTitles.contains(former), clustersByTitle[former] == nil {
        clustersByTitle[former] = cluster
      } else {
        clustersWithoutTable.append(cluster)
      }
    }
  }

  /// The cluster of the table with this title; `nil` if it is not among the inputs.
  subscript(title: String) -> Assessment? { clustersByTitle[title] }
}
