package import ClusterModel
internal import Syntax

/// A cluster whose files the user has listed. Those files form exactly this cluster, and no rule
/// links them to any other file.
package struct DeclaredCluster: Sendable {
  package let name: String
  /// Files and directories, spelled as the inputs' paths are, without a trailing slash. A listed
  /// file is always used. Backups and documentation in a listed directory are still ignored.
  package let paths: [String]
  /// Further files, which are treated as if they were in a listed directory.
  package let scannedFiles: [String]
  /// Facts from the declaration itself, which are merged with those of the files.
  package let declaration: Declaration?

  package init(
    name: String, paths: [String], scannedFiles: [String] = [], declaration: Declaration? = nil
  ) {
    self.name = name
    self.paths = paths
    self.scannedFiles = scannedFiles
    self.declaration = declaration
  }
}

/// Finds the declared clusters that a path belongs to.
struct DeclaredPaths {
  private var clustersByPath: [String: [Int]] = [:]
  private let listed: Set<String>

  init(_ clusters: [DeclaredCluster]) {
    listed = Set(clusters.flatMap(\.paths))
    for (index, cluster) in clusters.enumerated() {
      for path in cluster.paths + cluster.scannedFiles {
        clustersByPath[path, default: []].append(index)
      }
    }
  }

  /// Returns the indices of the clusters that list the file or a directory above it.
  func clusters(containing path: String) -> [Int] {
    guard !clustersByPath.isEmpty else { return [] }
    return Set(PathName.ancestorDirectories(from: path).flatMap { clustersByPath[$0] ?? [] })
      .sorted()
  }

  /// Whether a cluster lists the file itself.
  func lists(_ path: String) -> Bool { listed.contains(path) }
}
