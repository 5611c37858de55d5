internal import Syntax

/// Separates the per-machine files of one directory by distribution. A file that shows no
/// distribution follows the other files of its subdirectory.
struct DistributionPartition {
  /// The documents of each distribution that cannot belong to the directory's own cluster.
  private(set) var groups: [[Document]] = []
  /// The documents that stay with the directory.
  private(set) var rest: [Document] = []

  /// `description` holds the documents of the only whole cluster in `directory`, if there is one.
  init(_ documents: [Document], in directory: String, beside description: [Document]) {
    let own = documents.map(ClusterKind.init)
    let described = description.compactMap(ClusterKind.init)
    let found = (described + own.compactMap { $0 }).uniqued
    // A config for either k3s or RKE2 is not a third distribution next to one of them.
    let distinct = found.filter { one in
      one != .k3sOrRKE2 || !found.contains { $0 != one && $0.isCompatible(with: one) }
    }
    guard distinct.count > 1 else {
      rest = documents
      return
    }
    let indices = own.map { distribution -> Int? in
      let fitting = distinct.indices.filter {
        distribution?.isCompatible(with: distinct[$0]) == true
      }
      return fitting.count == 1 ? fitting.first : nil
    }
    var byDirectory: [String: Set<Int>] = [:]
    for (document, index) in zip(documents, indices) {
      guard let index else { continue }
      for above in PathName.ancestorDirectories(from: document.directory).prefix(while: {
        $0 != directory
      }) {
        byDirectory[above, default: []].insert(index)
      }
    }
    groups = Array(repeating: [], count: distinct.count)
    for (document, index) in zip(documents, indices) {
      let near =
        PathName.ancestorDirectories(from: document.directory).compactMap { byDirectory[$0] }.first
        ?? []
      if let index = index ?? (near.count == 1 ? near.first : nil),
        !described.contains(where: distinct[index].isCompatible)
      {
        groups[index].append(document)
      } else {
        rest.append(document)
      }
    }
    groups.removeAll(where: \.isEmpty)
  }
}
