package import Syntax

/// An entry of a mapping or an item of a list, as it is written.
package struct WrittenChild {
  package let parent: DataNode
  /// The key; `nil` for an item of a list.
  package let key: DataNode?
  package let value: DataNode

  package init(parent: DataNode, key: DataNode?, value: DataNode) {
    self.parent = parent
    self.key = key
    self.value = value
  }

  /// The range of the key and the value.
  package var span: Span { key?.span.union(value.span) ?? value.span }
}

extension DataNode {
  /// The entries or items in the node's own text. An alias has none.
  package var writtenChildren: [WrittenChild] {
    if isAlias { return [] }
    return children.map { WrittenChild(parent: self, key: nil, value: $0) }
      + writtenEntries.map { WrittenChild(parent: self, key: $0, value: $1) }
  }

  /// Returns the entries and items that contain a span, outermost first. The search starts at the
  /// document's root if the span is outside this node.
  package func path(to span: Span) -> [WrittenChild] {
    var path: [WrittenChild] = []
    var node = self.span.contains(span) ? self : tree.root
    while let child = node.writtenChildren.first(where: { $0.span.contains(span) }) {
      path.append(child)
      node = child.value
    }
    return path
  }

  /// The value on one line, with its aliases and merge keys written out.
  package var flowText: String {
    switch kind {
    case .sequence: "[\(children.map(\.flowText).joined(separator: ", "))]"
    case .mapping: "{\(entries.map { "\($0.flowText): \($1.flowText)" }.joined(separator: ", "))}"
    case .scalar where isNull: "null"
    case .scalar:
      style == .plain && ScalarText.isPlain(text, inFlow: true) ? text : YAMLText.quoted(text)
    }
  }
}

extension Span {
  /// Returns whether another span lies within this one.
  package func contains(_ other: Span) -> Bool {
    file == other.file && start <= other.start && other.end <= end
  }
}
