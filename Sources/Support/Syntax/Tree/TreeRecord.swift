/// A 32-byte node in a tree's arena. Records are stored in document order, so nodes need no
/// allocation and children are found by skipping subtrees.
struct TreeRecord {
  struct Flags: OptionSet {
    let rawValue: UInt8
    static let alias = Flags(rawValue: 1)
    /// The decoded text differs from the source bytes and is stored in the tree's pool.
    static let pooled = Flags(rawValue: 2)
    /// The scalar is tagged as a string.
    static let stringTag = Flags(rawValue: 4)

    /// Replaces the generic method, for the reason given in ByteLoops.swift.
    func contains(_ flag: Flags) -> Bool { rawValue & flag.rawValue != 0 }
  }

  /// The start offset, including any anchor, tag, quote or bracket.
  var start: UInt32
  var end: UInt32
  /// The start offset after any anchor and tag.
  var bodyStart: UInt32
  /// The index of the first record after this node's descendants.
  var subtreeEnd: UInt32 = 0
  /// The number of entries or items.
  var count: UInt32 = 0
  /// The offset of the decoded text in the file or pool. For an alias, the index of its target, or
  /// 0 if unresolved: the root is never a target, because that alias would be recursive.
  var textStart: UInt32 = 0
  var textLength: UInt32 = 0
  var kind: DataNode.Kind
  var style: DataNode.Style
  var flags: Flags = []

  /// Returns the decoded text from its storage. It is empty for collections and aliases.
  func text(in bytes: UnsafeBufferPointer<UInt8>) -> UnsafeBufferPointer<UInt8> {
    let isText = kind == .scalar && !flags.contains(.alias)
    let start = isText ? Int(textStart) : 0
    let end = isText ? start + Int(textLength) : 0
    return UnsafeBufferPointer(rebasing: bytes[(start..<end).clamped(to: 0..<bytes.count)])
  }
}

extension [TreeRecord] {
  /// Returns the record at an index, following an alias if it resolves.
  func target(of index: Int) -> TreeRecord {
    let site = self[index]
    guard site.flags.contains(.alias), site.textStart != 0 else { return site }
    return self[Int(site.textStart)]
  }
}
