internal import ClusterModel
package import Syntax

/// The fragments and clusters of a run, indexed by file.
package struct FragmentIndex {
  private(set) var parts: [FileID: [ClusterFragment]] = [:]
  /// The files that include each file, such as the unit that includes an environment file.
  package private(set) var includingFiles: [FileID: [FileID]] = [:]
  /// The names of the clusters that each file belongs to.
  private(set) var clusters: [FileID: [String]] = [:]

  package init(_ reading: Reading) {
    for part in reading.parts {
      parts[part.anchor.file, default: []].append(part)
      for file in part.includedFiles where file != part.anchor.file {
        if includingFiles[file]?.contains(part.anchor.file) != true {
          includingFiles[file, default: []].append(part.anchor.file)
        }
      }
    }
    for cluster in reading.describedClusters {
      for file in cluster.files { clusters[file, default: []].append(cluster.name) }
    }
  }
}
