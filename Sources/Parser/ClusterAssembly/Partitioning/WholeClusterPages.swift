internal import ClusterModel
internal import Syntax

/// Separates documentation pages that each show a whole control plane. Each is its own cluster even
/// if they share example addresses, but a page that repeats the machines of another is dropped.
struct WholeClusterPages {
  /// The documents of each guide.
  private(set) var pages: [[Document]] = []
  /// The documents that belong to no guide.
  private(set) var others: [Document]

  init(_ documents: [Document]) {
    others = documents
    let byFile = Dictionary(grouping: documents.filter(\.isPage), by: \.file)
    // The page with the most machines takes precedence over its variants.
    let whole = byFile.filter { Self.isWhole($0.value) }.sorted { one, other in
      let (own, others) = (Self.nodeCount(one.value), Self.nodeCount(other.value))
      return own == others ? one.key < other.key : own > others
    }
    let rest = documents.filter { document in !whole.contains { $0.key == document.file } }
    // The remaining pages may be chapters that together show another control plane.
    guard whole.count > 1 || !whole.isEmpty && Self.isWhole(rest.filter(\.isPage)) else { return }
    others = rest
    var shown: [Set<String>] = []
    for (_, page) in whole {
      let machines = Self.machines(of: page)
      guard machines.isEmpty || !shown.contains(where: machines.isSubset) else { continue }
      shown.append(machines)
      pages.append(page)
    }
  }

  /// Returns whether a page covers both the API servers and etcd, as a kubeadm config does.
  private static func isWhole(_ page: [Document]) -> Bool {
    let commands = page.flatMap(\.part.flagSets).filter { $0.style != .configurationFields }
    return page.contains { $0.part.isWhole || $0.part.topology?.value == .stacked }
      || Set(commands.map(\.component)).isSuperset(of: [.apiServer, .etcd])
  }

  private static func nodeCount(_ page: [Document]) -> Int {
    page.reduce(0) { $0 + $1.part.nodes.count }
  }

  private static func machines(of page: [Document]) -> Set<String> {
    page.reduce(into: []) { machines, document in
      if let hint = document.part.machineHint { machines.insert(hint.value) }
      if let endpoint = document.part.endpoint { machines.insert(endpoint.value) }
      machines.formUnion(MemberLists(document).voters)
      machines.formUnion(document.part.nodes.flatMap(\.addresses).map(\.value))
    }
  }
}
