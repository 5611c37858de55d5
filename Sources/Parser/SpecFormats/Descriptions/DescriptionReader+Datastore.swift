internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the database that replaces etcd.
extension DescriptionReader {
  private static let databaseWords: Set<String> = ["database", "db", "sql", "storage", "backend"]
  /// The other words that the key may have, as in `external_datastore_type`.
  private static let qualifiers: Set<String> = [
    "cluster", "endpoint", "engine", "external", "kind", "type", "uri", "url",
  ]

  /// Reads `datastore: postgres`, `k3s_db: mysql://…` or `datastore: {type: mariadb}`.
  mutating func readDatastore(_ entry: Entry, _ outer: Scope) -> Bool {
    let values = entry.value.kind == .mapping ? entry.value.entries.map(\.value) : [entry.value]
    guard
      let name = values.compactMap(\.located).first(where: { DatastoreName.isDatabase($0.value) }),
      entry.value["enabled"]?.boolean != false, isDatastoreKey(entry.key.text, in: outer)
    else { return false }

    result.datastore = result.datastore ?? name.map(DatastoreName.of)
    markAsRead(entry.value.span)
    return true
  }

  private func isDatastoreKey(_ key: String, in outer: Scope) -> Bool {
    guard [nil, .controlPlane].contains(outer.pathTerms.subject), !outer.isInsideMachine,
      !outer.isIn(.foreign)
    else { return false }

    let name = key.inLowercase
    let namesDistribution = { (text: String) in
      ["k3s", "rke2", "k0s"].contains(where: text.hasPrefix)
    }
    let bare = namesDistribution(name) ? String(key.dropFirst(name.hasPrefix("rke2") ? 4 : 3)) : key
    let words = KeyTerms.words(of: bare).map(\.inLowercase).filter { !Self.qualifiers.contains($0) }
    if ["datastore", "kine"].contains(words.joined()) { return true }

    // Elsewhere, `database` may be an application's.
    let isOfDistribution =
      namesDistribution(name)
      || outer.path.last.map { namesDistribution($0.text.inLowercase) } == true
      || outer.path.isEmpty
        && outer.mapping?.entries.contains { namesDistribution($0.value.text) } == true
    return isOfDistribution && !words.isEmpty && words.allSatisfy(Self.databaseWords.contains)
  }
}
