/// Converts libyaml's Unicode scalar indices to byte offsets. Positions arrive nearly in order, so
/// one pass over the text serves them all. ASCII text needs no conversion.
struct ByteCursor {
  private let bytes: UnsafeBufferPointer<UInt8>
  private let isIdentity: Bool
  private let base: Int
  private var scalar = 0
  private var offset = 0

  /// Creates a cursor over the parsed `bytes`. `base` is added to every offset.
  init(_ bytes: UnsafeBufferPointer<UInt8>, base: Int) {
    self.bytes = bytes
    self.base = base
    isIdentity = ByteSearch.isASCII(bytes)
  }

  /// Returns the byte offset of a scalar index, clamped to the end of the text.
  @inline(__always)
  mutating func offset(of index: Int) -> Int {
    if isIdentity { return base + min(index, bytes.count) }
    return walk(to: index)
  }

  private mutating func walk(to index: Int) -> Int {
    while scalar < index, offset < bytes.count {
      offset += 1
      while offset < bytes.count, bytes[offset] & 0xC0 == 0x80 { offset += 1 }
      scalar += 1
    }
    while scalar > index, offset > 0 {
      offset -= 1
      while offset > 0, bytes[offset] & 0xC0 == 0x80 { offset -= 1 }
      scalar -= 1
    }
    return base + offset
  }
}
