/// Creates changed copies of nodes. Each copy is the root of a new tree, whose nodes keep their
/// locations in the file, so that findings and edits still refer to the text as it is written.
extension DataNode {
  /// Returns a mapping with these entries, at this node's location unless `span` is set.
  public func withEntries(_ entries: [Entries.Element], at span: Span? = nil) -> DataNode {
    collection(.mapping, of: entries.flatMap { [$0.key, $0.value] }, at: span)
  }

  /// Returns a list with these items, at this node's location.
  public func withItems(_ items: [DataNode]) -> DataNode {
    collection(.sequence, of: items, at: nil)
  }

  /// Returns an unquoted scalar, at this node's location unless `span` is set.
  public func withPlainText(_ text: String, at span: Span? = nil) -> DataNode {
    var record = emptyRecord(.scalar, style: .plain, at: span)
    record.flags = .pooled
    record.textLength = UInt32(text.utf8.count)
    record.subtreeEnd = 1
    return DataTree(
      file: tree.file, notation: tree.notation, records: [record], pool: Array(text.utf8)
    ).root
  }

  private func collection(_ kind: Kind, of children: [DataNode], at span: Span?) -> DataNode {
    var copy = TreeCopy()
    copy.records = [emptyRecord(kind, style: style == .flow ? .flow : .block, at: span)]
    for child in children { copy.append(child) }
    copy.records[0].count = UInt32(kind == .mapping ? children.count / 2 : children.count)
    copy.records[0].subtreeEnd = UInt32(copy.records.count)

    copy.appendAliasTargets()
    return DataTree(
      file: tree.file, notation: tree.notation, records: copy.records, pool: copy.pool
    ).root
  }

  private func emptyRecord(_ kind: Kind, style: Style, at span: Span?) -> TreeRecord {
    TreeRecord(
      start: span?.start ?? site.start, end: span?.end ?? site.end,
      bodyStart: span?.start ?? site.bodyStart, kind: kind, style: style)
  }
}

/// The records of a tree that is assembled from the nodes of other trees.
private struct TreeCopy {
  var records: [TreeRecord] = []
  var pool: [UInt8] = []
  /// The copied aliases that still refer to a node of their old tree.
  private var aliases: [(index: Int, target: DataNode)] = []

  mutating func append(_ node: DataNode) {
    let shift = records.count - node.index
    for index in node.index..<Int(node.site.subtreeEnd) {
      let original = DataNode(tree: node.tree, index: index)
      var record = original.site
      record.subtreeEnd = UInt32(Int(record.subtreeEnd) + shift)
      if original.targetIndex != index {
        aliases.append((records.count, original.resolved))
      } else if record.flags.contains(.pooled) {
        record.textStart = UInt32(pool.count)
        original.withText { pool += $0 }
      }
      records.append(record)
    }
  }

  /// Copies each target once, after the root's subtree, where only its aliases lead to it.
  mutating func appendAliasTargets() {
    var copies: [Span: Int] = [:]
    while let (index, target) = aliases.popLast() {
      let position = copies[target.span] ?? records.count
      if copies.updateValue(position, forKey: target.span) == nil { append(target) }
      records[index].textStart = UInt32(position)
    }
  }
}
