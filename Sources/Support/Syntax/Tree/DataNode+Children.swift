extension DataNode {
  /// A mapping's entries as they are written, including merge keys, for code that edits or locates
  /// text. Code that reads values uses `entries`.
  public var writtenEntries: WrittenEntries { WrittenEntries(self) }

  /// A sequence's items in source order. Empty for other kinds.
  public var items: Items { Items(self) }

  /// Returns the value for a key, or `nil` if the key is missing or this is not a mapping. Explicit
  /// keys override merged ones, and the last duplicate wins.
  public subscript(key: String) -> DataNode? { entry(key)?.value }

  /// Returns the key node and value that the subscript would find.
  public func entry(_ key: String) -> (key: DataNode, value: DataNode)? {
    guard kind == .mapping else { return nil }
    let length = key.utf8.count
    let end = Int(target.subtreeEnd)
    var own: (key: Int, value: Int)?
    var hasMergeKey = false
    var position = targetIndex + 1
    tree.records.withUnsafeBufferPointer { records in
      while position < end {
        let record = records[position]
        let value = Int(record.subtreeEnd)
        guard value < end else { break }
        // Most keys differ in length, which avoids comparing their text.
        if Int(record.textLength) == length || record.flags.contains(.alias) {
          let target = record.flags.contains(.alias) ? tree.records.target(of: position) : record
          if tree.textEquals(of: target, key) { own = (position, value) }
        }
        if record.textLength == 2, DataNode(tree: tree, index: position).isMergeKey {
          hasMergeKey = true
        }
        position = Int(records[value].subtreeEnd)
      }
    }
    if let own {
      return (DataNode(tree: tree, index: own.key), DataNode(tree: tree, index: own.value))
    }
    return hasMergeKey ? mergeSources.firstResult { $0.entry(key) } : nil
  }

  /// Returns the item at a 0-based index, or `nil` if it is out of bounds or this is not a
  /// sequence.
  public func item(_ position: Int) -> DataNode? {
    guard position >= 0, position < count else { return nil }
    var iterator = items
    for _ in 0..<position { _ = iterator.next() }
    return iterator.next()
  }
}

/// A non-allocating sequence of a mapping's entries as they are written.
public struct WrittenEntries: Sequence, IteratorProtocol {
  private let tree: DataTree
  private var position: Int
  private let end: Int

  init(_ node: DataNode) {
    tree = node.tree
    position = node.targetIndex + 1
    end = node.kind == .mapping ? Int(node.target.subtreeEnd) : position
  }

  /// Returns the next entry in source order.
  public mutating func next() -> (key: DataNode, value: DataNode)? {
    guard position < end else { return nil }
    let value = Int(tree.records[position].subtreeEnd)
    guard value < end else { return nil }
    defer { position = Int(tree.records[value].subtreeEnd) }
    return (DataNode(tree: tree, index: position), DataNode(tree: tree, index: value))
  }
}

/// A non-allocating sequence of a YAML or JSON list's items.
public struct Items: Sequence, IteratorProtocol {
  private let tree: DataTree
  private var position: Int
  private let end: Int

  init(_ node: DataNode) {
    tree = node.tree
    position = node.targetIndex + 1
    end = node.kind == .sequence ? Int(node.target.subtreeEnd) : position
  }

  /// Returns the next item.
  public mutating func next() -> DataNode? {
    guard position < end else { return nil }
    defer { position = Int(tree.records[position].subtreeEnd) }
    return DataNode(tree: tree, index: position)
  }
}
