internal import ClusterModel
internal import Syntax

extension [Document] {
  /// The documents, with each kubeadm config marked whose directory belongs to one node, such as the
  /// `master1` in which `kubeadm init` ran.
  var markingNodeDirectories: [Document] {
    guard contains(where: \.isScannedKubeadmConfig) else { return self }

    let byParent = Dictionary(grouping: self) { PathName.directory(of: $0.homeDirectory) }
    let backendNames = byParent.mapValues { documents in
      let backends = documents.flatMap(\.part.balancers).flatMap { $0.backends?.value ?? [] }
      return HostTable(backends.map(\.host) + backends.compactMap(\.label?.value))
    }

    return map { document in
      guard document.isScannedKubeadmConfig else { return document }

      let directory = document.homeDirectory
      let parent = PathName.directory(of: directory)
      guard directory != document.root, directory != "." else { return document }

      var marked = document
      marked.isInNodeDirectory =
        backendNames[parent]?.contains(PathName.base(directory)) == true
        || byParent[parent, default: []].hasNodes(numberedLike: directory)
      return marked
    }
  }

  /// Returns whether a directory such as `master1` has siblings such as `master2` with only a node's files.
  /// The name must be a role, because `cluster1` and `cluster2` are not machines.
  private func hasNodes(numberedLike directory: String) -> Bool {
    guard PathClassifier.isNumberedNode(PathName.base(directory)) else { return false }

    func stem(_ path: String) -> String { path.filter { !$0.isNumber } }
    let siblings = filter {
      $0.homeDirectory != directory && stem($0.homeDirectory) == stem(directory)
    }
    return !siblings.isEmpty && !siblings.contains(where: \.part.isWhole)
  }
}

extension Document {
  fileprivate var isScannedKubeadmConfig: Bool { root != nil && part.format == .kubeadm }

  fileprivate var homeDirectory: String { MachineDirectories.machineDirectory(of: self).path }
}
