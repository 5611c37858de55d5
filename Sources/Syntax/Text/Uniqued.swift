extension Sequence where Element: Hashable {
  /// The elements in order, with duplicates removed.
  @inlinable public var uniqued: [Element] {
    let all = Array(self)
    // Comparing a few elements with each other is faster than hashing them.
    guard all.count <= 16 else { return all.uniqued { $0 } }
    guard all.count > 1 else { return all }
    var result: [Element] = []
    result.reserveCapacity(all.count)
    for element in all where !result.contains(element) { result.append(element) }
    return result
  }
}

extension Sequence {
  /// Returns the first element for each key, in order.
  public func uniqued<Key: Hashable>(by key: (Element) -> Key) -> [Element] {
    var seen: Set<Key> = []
    return filter { seen.insert(key($0)).inserted }
  }
}
