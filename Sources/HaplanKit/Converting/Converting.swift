package import ClusterModel
package import Syntax

/// Converts the clusters that were read to haplan specs.
package enum Converting {
  /// Returns one YAML document for each cluster.
  package static func yaml(_ reading: Reading) -> [UInt8] {
    yaml(of: reading.clusters, in: reading.files)
  }

  /// Returns one YAML document for each of `clusters`, whose locations refer to `files`.
  package static func yaml(of clusters: [Cluster], in files: [SourceFile]) -> [UInt8] {
    let sources = SpecSources(files)
    let documents = clusters.map { SpecYAML(SpecBuilder($0, sources).document).text }
    return Array(documents.joined(separator: "---\n").utf8)
  }

  /// Returns the only cluster as JSON, or `nil` if there are several, which JSON cannot hold.
  package static func json(_ reading: Reading) -> [UInt8]? {
    guard reading.clusters.count <= 1 else { return nil }
    guard let cluster = reading.clusters.first else { return [] }
    return SpecBuilder(cluster, SpecSources(reading.files)).document.render()
  }
}
