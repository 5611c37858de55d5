/// A lightweight handle to a node in a YAML or JSON document. An alias behaves like its target but
/// keeps its own span.
public struct DataNode: Sendable {
  /// The kind of content in a node.
  public enum Kind: UInt8, Sendable { case scalar, mapping, sequence }

  /// How a node is written: the first five are scalars, the last two collections.
  public enum Style: UInt8, Sendable {
    case plain, singleQuoted, doubleQuoted, literal, folded, flow, block
  }

  /// The document that contains the node.
  public let tree: DataTree
  /// The node's index in document order. The root is 0.
  public let index: Int

  /// The node's own record, without following an alias.
  var site: TreeRecord { tree.records[index] }

  /// The record after following an alias. An unresolved alias is an empty scalar.
  var target: TreeRecord { tree.records.target(of: index) }

  var targetIndex: Int {
    let site = site
    return site.flags.contains(.alias) && site.textStart != 0 ? Int(site.textStart) : index
  }

  /// The kind of the node, or of an alias's target. An unresolved alias is a scalar.
  public var kind: Kind { target.kind }
  /// The style of the node, or of an alias's target.
  public var style: Style { target.style }
  /// Whether the node is a `*name` alias.
  public var isAlias: Bool { site.flags.contains(.alias) }

  /// The node that an alias refers to, or else this node.
  public var resolved: DataNode { DataNode(tree: tree, index: targetIndex) }

  /// The node's span, including its anchor, tag, quotes or brackets but not trailing blank lines. A
  /// block collection runs from its first key or dash through its last child. A missing value has
  /// an empty span after the colon or dash.
  public var span: Span {
    let site = site
    return Span(tree.file.id, Int(site.start), Int(site.end))
  }

  /// The span without the anchor and tag, which an edit can replace.
  public var bodySpan: Span {
    let site = site
    return Span(tree.file.id, Int(site.bodyStart), Int(site.end))
  }

  /// The `bodySpan` without a quoted scalar's quotes.
  public var valueSpan: Span {
    let site = site
    let isQuoted = site.style == .singleQuoted || site.style == .doubleQuoted
    guard isQuoted, site.end >= site.bodyStart + 2 else { return bodySpan }
    return Span(tree.file.id, Int(site.bodyStart) + 1, Int(site.end) - 1)
  }

  /// The number of entries or items, or 0 for a scalar.
  public var count: Int { Int(target.count) }

  /// The scalar's decoded value; empty for the other kinds.
  public var text: String { withText { String(decoding: $0, as: UTF8.self) } }

  /// Whether `text` is not empty; allocates nothing.
  public var hasText: Bool { withText { !$0.isEmpty } }

  /// Calls `body` with the decoded value in UTF-8, without a copy; empty for the other kinds.
  public func withText<Result>(
    _ body: (UnsafeBufferPointer<UInt8>) -> Result
  ) -> Result {
    tree.withText(of: target, body)
  }

  /// Whether this is a scalar whose decoded value is `other`; allocates nothing.
  public func textEquals(_ other: String) -> Bool {
    tree.textEquals(of: target, other)
  }

  /// Returns the index of the first word that is this scalar's decoded value; allocates nothing.
  public func firstIndex(in words: [String]) -> Int? {
    let target = target
    return words.firstIndex { word in
      word.utf8.count == Int(target.textLength) && tree.textEquals(of: target, word)
    }
  }

  /// Whether the text is not empty and has only printable ASCII characters; allocates nothing.
  public var isPrintableASCII: Bool {
    withText { !$0.isEmpty && $0.allSatisfy { (0x20..<0x7F).contains($0) } }
  }

  /// Whether the source is `{{ x }}` or `{x}`: an unquoted template expression, which YAML reads as a
  /// mapping.
  public var isTemplateExpression: Bool {
    let text = tree.file.bytes[Int(site.bodyStart)...]
    guard kind == .mapping, text.first == UInt8(ascii: "{") else { return false }
    let name = text.dropFirst().prefix(while: \.isNamePart)
    let next = name.endIndex < text.endIndex ? text[name.endIndex] : 0
    return next == UInt8(ascii: name.isEmpty ? "{" : "}")
  }
}

extension DataNode: Equatable {
  /// Returns whether both handles refer to the same node of the same tree.
  public static func == (left: DataNode, right: DataNode) -> Bool {
    left.tree === right.tree && left.index == right.index
  }
}
