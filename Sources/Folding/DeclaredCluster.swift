internal import Syntax

/// A cluster whose files the user has listed. Those files form exactly this cluster, and no rule
/// links them to any other file.
package struct DeclaredCluster: Sendable {
  package let name: String
  /// Files and directories, spelled as the inputs' paths are, without a trailing slash. A listed
  /// file is always used. Backups and documentation in a listed directory are still ignored.
  package let paths: [String]
  /// Facts from the declaration itself, which are merged with those of the files.
  package let documents: [Document]

  package init(name: String, paths: [String], documents: [Document] = []) {
    self.name = name
    self.paths = paths
    self.documents = documents
  }
}

/// Finds the declared clusters that a path belongs to.
struct DeclaredPaths {
  private var clustersByPath: [String: [Int]] = [:]

  init(_ clusters: [DeclaredCluster]) {
    for (index, cluster) in clusters.enumerated() {
      for path in cluster.paths { clustersByPath[path, default: []].append(index) }
    }
  }

  /// Returns the indices of the clusters that list the file or a directory above it.
  func clusters(containing path: String) -> [Int] {
    guard !clustersByPath.isEmpty else { return [] }
    return Set(PathName.foldersUp(from: path).flatMap { clustersByPath[$0] ?? [] }).sorted()
  }

  /// Whether a cluster lists the file itself.
  func lists(_ path: String) -> Bool { clustersByPath[path] != nil }
}
