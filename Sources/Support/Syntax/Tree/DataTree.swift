/// An immutable YAML or JSON document that records the span of every node.
public final class DataTree: Sendable {
  /// The source syntax, which determines how edits are written.
  public enum Notation: Sendable { case yaml, json }

  /// The file that the tree's spans refer to.
  public let file: SourceFile
  /// The document's source syntax.
  public let notation: Notation
  let records: [TreeRecord]
  let pool: [UInt8]

  init(
    file: SourceFile, notation: Notation, records: [TreeRecord], pool: [UInt8]
  ) {
    self.file = file
    self.notation = notation
    self.records = records
    self.pool = pool
  }

  /// The top-level node, which always exists.
  public var root: DataNode { DataNode(tree: self, index: 0) }

  /// The span of the root.
  public var span: Span { root.span }
}
