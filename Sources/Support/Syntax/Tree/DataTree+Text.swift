/// Access to records without creating node handles.
extension DataTree {
  /// Calls `body` with a scalar's decoded UTF-8 value, without copying. The value is empty for
  /// other kinds and for an unresolved alias.
  func withText<Result>(
    of target: TreeRecord, _ body: (UnsafeBufferPointer<UInt8>) -> Result
  ) -> Result {
    target.flags.contains(.pooled)
      ? pool.withUnsafeBufferPointer { body(target.text(in: $0)) }
      : file.bytes.withUnsafeBufferPointer { body(target.text(in: $0)) }
  }

  /// Whether the record is a scalar with this value; allocates nothing.
  func textEquals(of target: TreeRecord, _ other: String) -> Bool {
    guard target.kind == .scalar, Int(target.textLength) == other.utf8.count else { return false }
    return withText(of: target) { text in
      other.utf8.withContiguousStorageIfAvailable { ByteSearch.isEqual(text, $0) }
        ?? text.elementsEqual(other.utf8)
    }
  }
}
