internal import ClusterModel
internal import Syntax

/// A lookup from host names and addresses to indices. A name matches with or without its domain.
///
/// Most clusters have only a few hosts, for which an array is faster than a dictionary.
struct HostTable {
  private static let maxLinearSearchCount = 16

  private var list: [(key: String, index: Int)] = []
  private var indices: [String: Int] = [:]
  /// The indices keyed by the first label of qualified names; negative if the label is ambiguous.
  private var labels: [String: Int] = [:]

  init() {}

  /// Indexes nodes by primary address, then by name, then by their other addresses.
  init(nodes: [Node]) {
    if !nodes.isEmpty { list.reserveCapacity(min(2 * nodes.count, Self.maxLinearSearchCount)) }
    for (index, node) in nodes.enumerated() {
      if let address = node.address { add(address.value, index) }
    }
    for (index, node) in nodes.enumerated() { add(node.name, index) }
    for (index, node) in nodes.enumerated() {
      for address in node.otherAddresses { add(address.value, index) }
    }
  }

  /// Adds a host, unless it is already present.
  mutating func add(_ host: String, _ index: Int) {
    let key = HostName.key(host)
    guard find(key) == nil else { return }
    if let label = HostName.label(key) {
      labels[label] = labels[label, default: index] == index ? index : -1
    }
    if indices.isEmpty, list.count < Self.maxLinearSearchCount {
      list.append((key, index))
    } else {
      if indices.isEmpty {
        for entry in list { indices[entry.key] = entry.index }
      }
      indices[key] = index
    }
  }

  subscript(host: String) -> Int? {
    if list.isEmpty { return nil }
    let key = HostName.key(host)
    if let index = find(key) { return index }
    if let label = HostName.label(key) { return find(label) }
    return labels[key].flatMap { $0 < 0 ? nil : $0 }
  }

  private func find(_ key: String) -> Int? {
    guard indices.isEmpty else { return indices[key] }
    for entry in list where entry.key == key { return entry.index }
    return nil
  }
}
