internal import Algorithms

/// Converts byte offsets to lines and columns. LF and CRLF end a line, and so does CR in a text without LF. As in
/// editors, NEL and the Unicode separators do not.
public struct LineMap: Sendable {
  private let bytes: [UInt8]
  /// Byte offset of each line's first byte; never empty.
  public let lineStarts: [Int]

  public init(_ bytes: [UInt8]) {
    self.bytes = bytes
    var starts = [bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0]
    let lineBreak = UInt8(ascii: ByteSearch.firstIndex(of: 0x0A, in: bytes) == nil ? "\r" : "\n")
    var start = 0
    while let end = ByteSearch.firstIndex(of: lineBreak, in: bytes, from: start) {
      start = end + 1
      starts.append(start)
    }
    lineStarts = starts
  }

  /// The number of lines, including an empty last line.
  public var lineCount: Int { lineStarts.count }

  /// Returns the 1-based line and column of a byte offset, clamped to the text. Columns count
  /// Unicode scalars and exclude a byte order mark.
  public func position(of offset: Int) -> Position {
    let offset = min(max(offset, lineStarts[0]), bytes.count)
    let line = lineStarts.partitioningIndex { $0 > offset } - 1
    // In valid UTF-8, every byte except a continuation byte starts a scalar.
    let column = bytes[min(lineStarts[line], offset)..<offset].count { $0 & 0xC0 != 0x80 }
    return Position(line: line + 1, column: column + 1, offset: offset)
  }

  /// Returns the byte range of a 1-based line, excluding its line break.
  public func range(ofLine line: Int) -> Range<Int> {
    guard line >= 1, line <= lineStarts.count else { return bytes.count..<bytes.count }
    let start = lineStarts[line - 1]
    var end = line < lineStarts.count ? lineStarts[line] - 1 : bytes.count
    if end > start, line < lineStarts.count, bytes[end - 1] == UInt8(ascii: "\r") { end -= 1 }
    return start..<max(start, end)
  }
}

/// A source position: a 1-based line and column (in Unicode scalars) and a 0-based byte offset.
public struct Position: Hashable, Sendable {
  public let line: Int
  public let column: Int
  public let offset: Int
}
