internal import ClusterModel
internal import Syntax

extension [Candidate] {
  /// The candidates, with a mark on each spec that omits etcd although a file beside it describes etcd and no
  /// nodes. Nothing ties the two together, but stacked etcd is no longer a fair assumption.
  var notingNearbyEtcd: [Candidate] {
    guard contains(where: { $0.documents.first?.omittedEtcd?.value == .noEtcdKey }) else { return self }

    let directories = Set(filter(\.describesOnlyEtcd).map { $0.documents[0].clusterDirectory })
    return map { candidate in
      guard let first = candidate.documents.first, first.omittedEtcd?.value == .noEtcdKey,
        directories.contains(first.directory)
      else { return candidate }

      var candidate = candidate
      candidate.documents[0].hasEtcdNearby = true
      return candidate
    }
  }
}

extension Candidate {
  /// Whether the documents have etcd members or endpoints, and nothing that shows another control plane.
  fileprivate var describesOnlyEtcd: Bool {
    documents.contains { !$0.part.members.isEmpty || $0.part.endpointList != nil }
      && documents.allSatisfy { $0.part.nodes.isEmpty && $0.part.endpoint == nil && $0.distinctName == nil }
  }
}
