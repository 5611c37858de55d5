import ClusterModel

extension Cluster {
  /// Whether the members in `etcd` are those of MicroK8s's dqlite, which has the same quorum rules.
  package var usesDqlite: Bool { hasMissingFact(on: .dqlite) }

  /// Returns the help for an etcd or dqlite cluster that has fewer than three members.
  func helpToGrow(etcd help: String) -> String {
    guard usesDqlite else { return help }
    return stated.workerNames.isEmpty
      ? "join more nodes with `microk8s add-node`, without `--worker`, until 3 nodes run dqlite"
      : "remove worker nodes and join them again without `--worker`, until 3 nodes run dqlite"
  }
}

extension Violation {
  /// The same violation with dqlite as its subject instead of etcd.
  var rephrasedForDqlite: Violation {
    func renamed(_ text: String) -> String {
      text.split(separator: " ", omittingEmptySubsequences: false)
        .map { ["etcd", "etcd:", "etcd's"].contains($0) ? "dqlite" + $0.dropFirst(4) : $0 }
        .joined(separator: " ")
    }
    var copy = self
    copy.message = renamed(message)
    copy.componentTitle = componentTitle.map(renamed)
    copy.label = label.map(renamed)
    copy.help = help.map(renamed)
    copy.notes = notes.map(renamed)
    return copy
  }
}
