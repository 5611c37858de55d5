internal import ClusterModel

/// Finds the clusters, given by index, that have a host. Unlike in a `HostTable`, several can have the same one.
struct HostIndex {
  /// The most clusters remembered per host, which is enough to detect a tie.
  static let limit = 32

  private var byKey: [String: [Int]] = [:]
  /// By short name: the clusters that have it with a domain.
  private var byLabel: [String: [Int]] = [:]

  init(_ indices: [Int], hosts: (Int) -> [String]) {
    for index in indices {
      for key in hosts(index).map(HostName.key) {
        Self.add(index, to: &byKey[key, default: []])
        if let label = HostName.label(key) { Self.add(index, to: &byLabel[label, default: []]) }
      }
    }
  }

  private static func add(_ index: Int, to list: inout [Int]) {
    if list.last != index, list.count < limit { list.append(index) }
  }

  /// Returns the clusters that have any of the hosts, in order. Short names recur in many clusters, so
  /// one matches its FQDN only if no host matches in full.
  func matching(_ hosts: some Sequence<String>) -> [Int] {
    let keys = hosts.map(HostName.key)
    let exact = byKey.matching(keys)
    guard exact.isEmpty else { return exact }

    let withoutDomain = keys.compactMap(HostName.label).flatMap { label in
      (byKey[label] ?? []).filter { byLabel[label]?.contains($0) != true }
    }
    return Set(withoutDomain + byLabel.matching(keys)).sorted()
  }
}
