/// The one lookup from host names and addresses to machines, which are given by index.
///
/// Letter case and the notation of an address do not matter. A short name matches its FQDN, but two
/// different FQDNs do not match.
public struct HostTable: Sendable {
  /// Most clusters have only a few hosts, for which an array is faster than a dictionary.
  private static let maxLinearSearchCount = 16
  /// The value in `shortNames` for a name that hosts with different indices share.
  private static let ambiguous = -1

  /// The first hosts, which are searched only until `dictionary` takes over.
  private var list: [(key: String, index: Int)] = []
  /// All hosts once `list` has overflowed, and empty until then.
  private var dictionary: [String: Int] = [:]
  /// The indices by short name, such as `m1` for `m1.example.com`.
  private var shortNames: [String: Int] = [:]

  public init() {}

  /// Creates a table that only answers `contains`.
  public init(_ hosts: some Sequence<String>) {
    for host in hosts { add(host, at: 0) }
  }

  /// Maps the hosts of each machine to its position.
  public init<Machine>(_ machines: [Machine], hosts: (Machine) -> [String]) {
    for (index, machine) in machines.enumerated() {
      for host in hosts(machine) { add(host, at: index) }
    }
  }

  /// Maps a host name or address to an index. A host that is already present keeps its index, which is returned.
  @discardableResult
  public mutating func add(_ host: String, at index: Int) -> Int? {
    let key = HostName.key(host)
    if let owner = find(key) { return owner }

    // Only a qualified name has a first label, such as `m1` in `m1.example.com`.
    if let shortName = HostName.label(key) { addShortName(shortName, at: index) }
    store(key, at: index)
    return nil
  }

  /// Gives a host that is already present another index.
  public mutating func move(_ host: String, to index: Int) {
    let key = HostName.key(host)
    if let place = list.firstIndex(where: { $0.key == key }) { list[place].index = index }
    if !dictionary.isEmpty { dictionary[key] = index }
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

  /// Returns the machine with this name or address.
  public subscript(host: String) -> Int? {
    if list.isEmpty { return nil }
    let key = HostName.key(host)
    if let index = find(key) { return index }
    if let label = HostName.label(key) { return shortNames[label] == nil ? find(label) : nil }
    return shortNames[key].flatMap { $0 == Self.ambiguous ? nil : $0 }
  }

  /// Returns whether any machine has this name or address.
  public func contains(_ host: String) -> Bool { self[host] != nil }

  private func find(_ key: String) -> Int? {
    guard dictionary.isEmpty else { return dictionary[key] }
    for entry in list where entry.key == key { return entry.index }
    return nil
  }
}
