extension Sequence where Element: Hashable {
  /// The elements in order, with duplicates removed.
  @inlinable public var uniqued: [Element] {
    let all = Array(self)
    // Comparing a few elements with each other is faster than hashing them.
    guard all.count <= 16 else { return all.uniqued { $0 } }
    func isFirst(_ index: Int) -> Bool { !all[..<index].contains(all[index]) }
    return all.indices.allSatisfy(isFirst) ? all : all.indices.filter(isFirst).map { all[$0] }
  }
}

extension Sequence {
  /// Returns the first element for each key, in order.
  @inlinable public func uniqued<Key: Hashable>(by key: (Element) -> Key) -> [Element] {
    let all = Array(self)
    guard all.count > 1 else { return all }
    var seen: Set<Key> = []
    return all.filter { seen.insert(key($0)).inserted }
  }

  /// Returns the groups of elements that have the same key, in the order of their first elements.
  @inlinable public func grouped<Key: Hashable>(by key: (Element) -> Key) -> [[Element]] {
    let groups = Dictionary(grouping: enumerated()) { key($0.element) }.values
    return groups.sorted { $0[0].offset < $1[0].offset }.map { group in group.map { $0.element } }
  }
}

extension Sequence {
  /// Returns the first result that is not `nil`, and calls `transform` at most once for each element.
  ///
  /// `lazy.compactMap(transform).first` calls it twice, and traps if the second result is `nil`.
  @inlinable public func firstResult<Result>(_ transform: (Element) -> Result?) -> Result? {
    for element in self {
      if let result = transform(element) { return result }
    }
    return nil
  }
}
