extension DataNode {
  /// Whether this is a mapping with a merge key.
  public var hasMergeKey: Bool { entries.contains { $0.key.isMergeKey } }

  /// A mapping's explicit entries in source order, followed by the merged entries that they do not
  /// override. Earlier merge sources take precedence, and sources that are not mappings are
  /// ignored.
  public var mergedEntries: [(key: DataNode, value: DataNode)] {
    guard hasMergeKey else { return Array(entries) }
    var sourcesLeft = SyntaxLimits.mergeSources
    var seen: Set<String> = []
    return merged(depth: 0, &sourcesLeft, &seen)
  }

  private func merged(
    depth: Int, _ sourcesLeft: inout Int, _ seen: inout Set<String>
  ) -> [(key: DataNode, value: DataNode)] {
    var result: [(key: DataNode, value: DataNode)] = []
    var sources: [DataNode] = []
    for entry in entries {
      if entry.key.isMergeKey {
        sources += entry.value.kind == .sequence ? Array(entry.value.items) : [entry.value]
      } else if entry.key.kind != .scalar || seen.insert(entry.key.text).inserted || depth == 0 {
        result.append(entry)
      }
    }
    guard depth < SyntaxLimits.mergeDepth else { return result }
    for source in sources where source.kind == .mapping && sourcesLeft > 0 {
      sourcesLeft -= 1
      result += source.merged(depth: depth + 1, &sourcesLeft, &seen)
    }
    return result
  }
}
