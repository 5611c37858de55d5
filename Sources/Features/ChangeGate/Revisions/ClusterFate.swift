internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import ProjectConfig
internal import Syntax
internal import SystemCalls

/// The outcome for a cluster of the base that has no counterpart in the head. Only deleting it is a removal.
enum ClusterFate {
  /// Everything that gave its machines is deleted.
  case deleted
  /// Another cluster has taken over its file, or has a file that supersedes it.
  case replaced(by: Cluster)
  /// Its file is still there, but gives no cluster. The string says why.
  case unread(String)

  /// `pairs` has the clusters that have a counterpart.
  init(
    of cluster: Cluster, from base: RevisionDiff.Side, to head: RevisionDiff.Side,
    pairs: [(name: String, before: Cluster?, after: Cluster?)]
  ) {
    // A fragment has no verdict to lose.
    guard base.reading.describedClusters.contains(where: { $0 === cluster }) else {
      self = .deleted
      return
    }

    let others = pairs.filter { $0.after != nil }.compactMap(\.before)
    let fates = cluster.definingFiles.compactMap(base.reading.file).compactMap { file in
      let sharers = others.filter { $0.definingFiles.contains(file.id) }
      return Self.fate(of: cluster, in: file, sharedWith: sharers, from: base, to: head)
    }
    self = fates.first { if case .replaced = $0 { true } else { false } } ?? fates.first ?? .deleted
  }

  /// Returns `nil` if the head no longer has the file, or the cluster's part of it.
  private static func fate(
    of cluster: Cluster, in old: SourceFile, sharedWith sharers: [Cluster],
    from base: RevisionDiff.Side, to head: RevisionDiff.Side
  ) -> ClusterFate? {
    let path = base.relativePath(of: old)
    guard let file = head.file(at: path) else {
      let isStillThere = head.reading.list.tree.kind(of: head.fullPath(path)) == .file
      return isStillThere ? .unread("excluded or skipped") : nil
    }

    let words = file.withoutComments.words
    if words.isEmpty { return nil }

    if !sharers.isEmpty {
      let ownNames = cluster.names.subtracting(sharers.flatMap(\.names)).intersection(
        old.withoutComments.words)
      let isCutOut = ownNames.isDisjoint(with: words) && old.withoutComments.words != words
      return isCutOut ? nil : .unread("not recognized")
    }

    let replacement = head.reading.dispositions[file.id]?.supersededBy
    let successor = head.reading.describedClusters.first { candidate in
      head.files(candidate).contains { $0 == file.id || head.reading.file($0)?.path == replacement }
    }
    return successor.map(ClusterFate.replaced) ?? .unread("not recognized")
  }
}

extension Cluster {
  /// The files that give the control-plane nodes.
  fileprivate var definingFiles: [FileID] {
    ([mainFile] + controlPlaneNodes.map(\.span.file)).uniqued
  }

  /// The names by which a file may refer to the cluster or its nodes.
  fileprivate var names: Set<String> { Set([identity.own] + controlPlaneNodes.map(\.name)) }
}

extension SourceFile {
  fileprivate var words: Set<String> {
    let words = bytes.split { !$0.isNamePart && !$0.isOne(of: "-.") }.filter {
      $0.contains(where: \.isNamePart)
    }
    return Set(words.map { String(decoding: $0, as: UTF8.self) })
  }
}
