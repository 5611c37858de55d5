internal import ClusterModel
internal import Syntax

/// A lookup from host names and addresses to indices. A name matches with or without its domain.
///
/// Most clusters have only a few hosts, for which an array is faster than a dictionary.
struct HostTable {
  private static let maxLinearSearchCount = 16
  /// The value in `shortNames` for a name that hosts with different indices share.
  private static let ambiguous = -1

  /// The first hosts, which are searched only until `dictionary` takes over.
  private var list: [(key: String, index: Int)] = []
  /// All hosts once `list` has overflowed, and empty until then.
  private var dictionary: [String: Int] = [:]
  /// The indices by short name, such as `m1` for `m1.example.com`.
  private var shortNames: [String: Int] = [:]

  init() {}

  /// Indexes nodes by primary address, then by name, then by their other addresses.
  init(nodes: [Node]) {
    if !nodes.isEmpty { list.reserveCapacity(min(2 * nodes.count, Self.maxLinearSearchCount)) }
    for (index, node) in nodes.enumerated() {
      if let address = node.address { add(address.value, at: index) }
    }
    for (index, node) in nodes.enumerated() { add(node.name, at: index) }
    for (index, node) in nodes.enumerated() {
      for address in node.otherAddresses { add(address.value, at: index) }
    }
  }

  /// Indexes etcd members by name and by the hosts of their client and peer URLs.
  init(members: [Member]) {
    for (index, member) in members.enumerated() {
      add(member.name, at: index)
      let urls = (member.clientURLs + member.peerURLs).compactMap { EndpointURL.parse($0.value) }
      for url in urls { add(url.host, at: index) }
    }
  }

  /// Maps a host name or address to an index. A host that is already present keeps its first index.
  mutating func add(_ host: String, at index: Int) {
    let key = HostName.key(host)
    guard find(key) == nil else { return }

    // Only a qualified name has a first label, such as `m1` in `m1.example.com`.
    if let shortName = HostName.label(key) { addShortName(shortName, at: index) }
    store(key, at: index)
  }

  /// Lets `m1` find `m1.a.example`, unless `m1.b.example` has another index.
  private mutating func addShortName(_ name: String, at index: Int) {
    if let existing = shortNames[name], existing != index {
      shortNames[name] = Self.ambiguous
    } else {
      shortNames[name] = index
    }
  }

  /// Stores a key in the list, and switches to the dictionary when the list is full.
  private mutating func store(_ key: String, at index: Int) {
    if list.count < Self.maxLinearSearchCount {
      list.append((key, index))
      return
    }

    if dictionary.isEmpty {
      for entry in list { dictionary[entry.key] = entry.index }
    }
    dictionary[key] = index
  }

  subscript(host: String) -> Int? {
    if list.isEmpty { return nil }
    let key = HostName.key(host)
    if let index = find(key) { return index }
    if let label = HostName.label(key) { return find(label) }
    return shortNames[key].flatMap { $0 == Self.ambiguous ? nil : $0 }
  }

  private func find(_ key: String) -> Int? {
    guard dictionary.isEmpty else { return dictionary[key] }
    for entry in list where entry.key == key { return entry.index }
    return nil
  }
}
