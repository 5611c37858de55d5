internal import ClusterModel
internal import Syntax

extension [Candidate] {
  /// Returns the candidates, with a mark on each spec that omits etcd although a file beside it describes etcd
  /// and no nodes. Nothing ties the two together, but stacked etcd is no longer a fair assumption.
  /// `otherFiles` are those that no format recognized.
  func notingNearbyEtcd(otherFiles: [SourceFile]) -> [Candidate] {
    guard contains(where: { $0.documents.first?.omittedEtcd?.value == .noEtcdKey }) else {
      return self
    }

    let directories = Set(filter(\.describesOnlyEtcd).map { $0.documents[0].clusterDirectory })
      .union(otherFiles.filter(\.hasEtcdGroup).map { PathName.directory(of: $0.path) ?? "." })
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
      && documents.allSatisfy {
        $0.part.nodes.isEmpty && $0.part.endpoint == nil && $0.distinctName == nil
      }
  }
}

extension SourceFile {
  /// Whether the file is an Ansible inventory with an `etcd` group, in INI or in YAML.
  fileprivate var hasEtcdGroup: Bool {
    guard ByteSearch.contains("etcd", in: bytes), !PathName.isPage(name) else { return false }

    let text = withoutComments
    let lines = text.lines.map {
      String(decoding: text.bytes[$0].filter { !$0.isWhitespace }, as: UTF8.self)
    }
    return lines.contains("[etcd]")
      || zip(lines, lines.dropFirst()).contains { $0 == "etcd:" && $1 == "hosts:" }
  }
}
