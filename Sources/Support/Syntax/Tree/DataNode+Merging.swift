extension DataNode {
  /// A mapping's explicit entries in source order, followed by the entries that merge keys (`<<`) add.
  /// Empty for other kinds.
  public var entries: Entries { Entries(self) }

  /// Whether this is a mapping with a merge key.
  public var hasMergeKey: Bool { writtenEntries.contains { $0.key.isMergeKey } }

  /// The mappings that a mapping merges, in order of precedence.
  var mergeSources: [DataNode] {
    writtenEntries.filter(\.key.isMergeKey)
      .flatMap { $0.value.kind == .sequence ? Array($0.value.items) : [$0.value] }
      .filter { $0.kind == .mapping }
  }

  var isMergeKey: Bool {
    target.textLength == 2 && tree.notation == .yaml && style == .plain && textEquals("<<")
  }

  /// Returns the merged entries whose keys are not in `seen`. The limits on aliases bound the work.
  fileprivate func inheritedEntries(_ seen: inout Set<String>) -> [Entries.Element] {
    mergeSources.flatMap { source in
      source.writtenEntries.filter { key, _ in
        !key.isMergeKey && (key.kind != .scalar || seen.insert(key.text).inserted)
      } + source.inheritedEntries(&seen)
    }
  }
}

/// The entries of a mapping with its merge keys expanded. It allocates only if there are any.
public struct Entries: Sequence, IteratorProtocol {
  private let mapping: DataNode
  private var written: WrittenEntries
  private var hasMergeKey = false
  private var inherited: ArraySlice<(key: DataNode, value: DataNode)>?

  init(_ mapping: DataNode) { (self.mapping, written) = (mapping, mapping.writtenEntries) }

  /// Returns the next entry.
  public mutating func next() -> (key: DataNode, value: DataNode)? {
    while let entry = written.next() {
      guard entry.key.isMergeKey else { return entry }
      hasMergeKey = true
    }
    if hasMergeKey, inherited == nil {
      var seen = Set(mapping.writtenEntries.map(\.key.text))
      inherited = mapping.inheritedEntries(&seen)[...]
    }
    return inherited?.popFirst()
  }
}

extension DataNode? {
  /// The entries of the mapping, or none if the node is missing.
  public var entries: [Entries.Element] { map { Array($0.entries) } ?? [] }
}
