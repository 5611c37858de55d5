/// The bytes that a filter keeps of a stream, and their original positions.
struct KeptText {
  /// The original position of the kept byte at `keptOffset`. Consecutive bytes follow up to the next anchor.
  struct Anchor {
    var keptOffset = 0
    var offset = 0
    var line = 1
    var column = 1
  }

  private(set) var bytes: [UInt8] = []
  private(set) var anchors: [Anchor] = []
  /// The position in the stream up to which bytes have been kept or skipped.
  private(set) var cursor = Anchor()
  /// The stream offset of the current buffer.
  private var base = 0
  /// The stream offset after the last kept byte.
  private var keptEnd = -1

  /// Keeps a range of the current buffer. Ranges must arrive in order.
  /// - Parameter isCompact: Whether to drop the spaces after each line break.
  mutating func append(_ range: Range<Int>, of raw: RawBytes, isCompact: Bool = false) {
    var start = range.lowerBound
    let raw = raw.prefix(range.upperBound)
    while start < raw.count {
      let end = isCompact ? raw.nextLine(after: start) : raw.count
      if base + start != keptEnd {
        advance(to: start, in: raw)
        cursor.keptOffset = bytes.count
        anchors.append(cursor)
      }
      bytes.append(contentsOf: UnsafeBufferPointer(rebasing: raw.bytes[start..<end]))
      keptEnd = base + end
      start = raw.skippingSpaces(from: end)
    }
  }

  /// Records that the buffer's first `count` bytes are about to be removed.
  mutating func consume(_ count: Int, of raw: RawBytes) {
    advance(to: count, in: raw)
    base += count
  }

  private mutating func advance(to end: Int, in raw: RawBytes) {
    var start = cursor.offset - base
    guard start < end else { return }
    if cursor.offset == 0, raw.bytes.starts(with: [0xEF, 0xBB, 0xBF]) { start = min(3, end) }
    var breaks = 0
    for byte in UnsafeBufferPointer(rebasing: raw.bytes[start..<end]) {
      breaks &+= byte == 0x0A ? 1 : 0
    }
    if breaks > 0, let last = raw.bytes[start..<end].lastIndex(of: 0x0A) {
      (start, cursor.column) = (last + 1, 1)
    }
    cursor.line += breaks
    // Columns count Unicode scalars, so continuation bytes do not count.
    cursor.column += raw.bytes[start..<end].count { $0 & 0xC0 != 0x80 }
    cursor.offset = base + end
  }
}
