internal import ClusterFormats
internal import ClusterModel
internal import Syntax

/// The specs among the inputs, for copying the values that the model does not keep as written. Each
/// file is parsed once, however many clusters it holds.
final class SpecSources {
  private let files: [SourceFile]
  private var specs: [FileID: [DataNode]] = [:]
  private var nodesBySpan: [Span: DataNode] = [:]

  init(_ files: [SourceFile]) { self.files = files }

  /// Returns the value of a key in the cluster's spec. If several specs were merged, the first that
  /// has the key wins.
  func value(_ key: String, of cluster: Cluster) -> DataNode? {
    let all = cluster.files.map(specs(in:))
    return nodesBySpan[cluster.anchor]?[key] ?? all.joined().compactMap { $0[key] }.first
  }

  private func specs(in id: FileID) -> [DataNode] {
    if let known = specs[id] { return known }
    let index = Int(id.rawValue)
    let roots =
      files.indices.contains(index)
      ? FormatInput(files[index]).documents.documents.map(\.root) : []
    let found = roots.compactMap { root in
      root["kind"]?.text == ClusterSchema.kind ? root["spec"] : nil
    }
    specs[id] = found
    // A description has the spec's keys at its top level, or under `spec`.
    for spec in found + roots.map({ $0["spec"] ?? $0 }) { nodesBySpan[spec.span] = spec }
    return found
  }
}
