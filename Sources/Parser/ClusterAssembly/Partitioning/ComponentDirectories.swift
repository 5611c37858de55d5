internal import ClusterModel
internal import Syntax

/// Finds the clusters whose files are sorted by component first, as in `etcd/prod` and `kube-apiserver/prod`.
enum ComponentDirectories {
  /// A directory such as `etcd/prod`, and `prod` as the directory of its cluster.
  private struct Branch: Hashable {
    let directory: String
    let cluster: String
  }

  /// Returns the documents of each directory, with the component's step removed from the directories of such
  /// clusters. `clusterDirectories` have a description of their own, and stay.
  static func merging(_ byDirectory: [String: [Document]], except clusterDirectories: Set<String>)
    -> [String: [Document]]
  {
    let branches = byDirectory.compactMapValues { branch(of: $0[0]) }
      .filter {
        $0.key.hasPrefix($0.value.directory) && !clusterDirectories.contains($0.value.directory)
      }
    var contents: [String: [String: [Document]]] = [:]
    for (directory, branch) in branches {
      contents[branch.cluster, default: [:]][branch.directory, default: []] +=
        byDirectory[directory] ?? []
    }
    let clusters = Set(contents.filter { areComponentsOfOneCluster(Array($0.value.values)) }.keys)
    guard !clusters.isEmpty else { return byDirectory }

    var merged: [String: [Document]] = [:]
    for (directory, documents) in byDirectory {
      let branch = branches[directory].flatMap { clusters.contains($0.cluster) ? $0 : nil }
      let target = branch.map { $0.cluster + directory.dropFirst($0.directory.count) } ?? directory
      merged[target, default: []] += documents
    }
    return merged.mapValues(\.inSourceOrder)
  }

  /// Returns the first directory below the scanned one that is directly in a component's directory.
  private static func branch(of document: Document) -> Branch? {
    let below = PathName.ancestorDirectories(from: document.directory).prefix {
      $0 != document.root && $0 != "."
    }
    return zip(below, below.dropFirst()).reversed().firstResult { directory, parent in
      let name = PathName.base(directory)
      guard PathClassifier.isComponentDirectory(PathName.base(parent)),
        !PathClassifier.isComponentDirectory(name)
      else { return nil }
      return Branch(
        directory: directory,
        cluster: PathName.directory(of: parent).map { "\($0)/\(name)" } ?? name)
    }
  }

  /// No component is in two of the branches, and one branch has several machines, unlike `etcd/m1`.
  private static func areComponentsOfOneCluster(_ branches: [[Document]]) -> Bool {
    let roles = branches.flatMap { Set($0.flatMap(\.part.roles)) }
    return branches.count > 1 && Set(roles).count == roles.count
      && branches.contains(where: MachineAssignment.spansMultipleMachines)
  }
}
