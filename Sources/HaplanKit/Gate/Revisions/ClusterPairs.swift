internal import ClusterModel
internal import Syntax

/// Matches the clusters of two sides, first by name and relative path, then by name alone, then by machines. The path
/// that a run appends to an ambiguous name is not part of the name.
struct ClusterPairs {
  /// A cluster with the keys by which it is matched.
  private struct Entry {
    let cluster: Cluster
    /// The name to show, without the path prefix of its side.
    let displayName: String
    /// The name in the cluster's own files.
    let own: String
    /// The path of its first file, relative to the side's root. It is empty if the root is that
    /// file.
    let path: String
    /// The addresses of its nodes. A node without one counts by its name, unless haplan made that up.
    let machines: Set<String>
  }

  /// The matched clusters. `before` or `after` is `nil` if only one side has the cluster.
  private(set) var pairs: [(name: String, before: Cluster?, after: Cluster?)] = []

  init(_ base: RevisionDiff.Side, _ head: RevisionDiff.Side) {
    var old = Self.entries(of: base)
    var new = Self.entries(of: head)
    match(&old, &new) { "\($0.path)\0\($0.own)" }
    match(&old, &new, by: \.own)
    // `old/hosts.ini` and `new/hosts.ini` are named after the directories that are being compared.
    match(&old, &new) { entry in
      "\(entry.path)\0\(entry.cluster.stated.formerName?.own ?? entry.own)"
    }
    // A cluster whose directory was renamed still has its machines.
    for entry in new {
      let machines = entry.machines
      guard let index = old.firstIndex(where: { !$0.machines.isDisjoint(with: machines) }) else {
        continue
      }
      pairs.append((entry.displayName, old.remove(at: index).cluster, entry.cluster))
      new.removeAll { $0.displayName == entry.displayName }
    }
    // If each side has a single cluster, the user means to compare them whatever their names.
    if pairs.isEmpty, old.count == 1, new.count == 1 { match(&old, &new) { _ in "" } }
    pairs += new.map { ($0.displayName, nil, $0.cluster) }
    pairs += old.map { ($0.displayName, $0.cluster, nil) }
  }

  /// Pairs the entries that have equal keys, in order, and removes them.
  private mutating func match(
    _ old: inout [Entry], _ new: inout [Entry], by key: (Entry) -> String
  ) {
    var waiting = Dictionary(grouping: old.indices, by: { key(old[$0]) }).mapValues { $0[...] }
    var taken: Set<Int> = []
    new.removeAll { entry in
      guard let index = waiting[key(entry)]?.popFirst() else { return false }
      taken.insert(index)
      pairs.append((entry.displayName, old[index].cluster, entry.cluster))
      return true
    }
    old = old.indices.filter { !taken.contains($0) }.map { old[$0] }
  }

  private static func entries(of side: RevisionDiff.Side) -> [Entry] {
    side.reading.models.map { cluster in
      let path = cluster.files.firstResult { side.reading.file($0)?.path }
      var name = cluster.identity
      name.path = name.path.map { relativePath(side.root, $0) }.flatMap { $0.isEmpty ? nil : $0 }
      return Entry(
        cluster: cluster, displayName: name.text, own: name.own,
        path: path.map { relativePath(side.root, $0) } ?? "",
        machines: Set(
          cluster.nodes.compactMap { $0.address?.value ?? ($0.isUnnamed ? nil : $0.name) }))
    }
  }

  /// Returns a path relative to `root`.
  private static func relativePath(_ root: String, _ path: String) -> String {
    if path == root { return "" }
    let directory = root == "/" ? root : root + "/"
    return path.hasPrefix(directory) ? String(path.dropFirst(directory.count)) : path
  }
}
