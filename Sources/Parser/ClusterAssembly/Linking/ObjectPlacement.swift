internal import ClusterModel
internal import Syntax

/// Finds the cluster that a file of webhooks or other `ClusterObjects` belongs to.
struct ObjectPlacement {
  private let clusters: [Cluster]
  /// The anchoring document of each cluster.
  private let anchors: [Document]
  private let declared: [DeclaredCluster]
  private let neighborhood: Neighborhood

  /// Prepares the placement among `clusters`, which were assembled from `documents`.
  init(_ clusters: [Cluster], documents: [Document], declared: [DeclaredCluster]) {
    let byAnchor = Dictionary(documents.map { ($0.part.anchor, $0) }) { first, _ in first }
    self.clusters = clusters.filter { byAnchor[$0.anchor] != nil }
    self.declared = declared
    anchors = self.clusters.compactMap { byAnchor[$0.anchor] }
    neighborhood = Neighborhood(anchors)
  }

  /// Returns the clusters that the file may belong to, and the rule that selected them.
  func candidates(for file: FileID, path: String) -> (
    clusters: [Cluster], rule: AssemblyRule
  ) {
    let own = clusters.filter { $0.files.contains(file) }
    if !own.isEmpty { return (own, .sameFile) }
    let names = DeclaredPaths(declared).clusters(containing: path).map { declared[$0].name }
    if !names.isEmpty { return (clusters.filter { names.contains($0.name) }, .declared) }
    let directory = PathName.directory(of: path) ?? "."
    let beside = anchors.indices.filter { anchors[$0].clusterDirectory == directory }
    let near = beside.isEmpty ? neighborhood.indices(near: directory) : beside
    if !near.isEmpty { return (near.map { clusters[$0] }, .directory) }
    guard anchors.count == 1 else { return (clusters, .onlyCluster) }
    let isApart = PathClassifier.areInOtherEnvironments(directory, anchors[0].directory)
    return (isApart ? [] : clusters, .onlyCluster)
  }
}
