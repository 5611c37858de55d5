package import ClusterModel
package import Syntax

extension Converting {
  /// Returns the spec of one cluster, whose locations refer to `files`.
  package static func document(of cluster: Cluster, in files: [SourceFile]) -> JSONValue {
    SpecBuilder(cluster, SpecSources(files)).document
  }
}
