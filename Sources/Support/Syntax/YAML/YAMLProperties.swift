/// Scans the anchor and tag that precede a node.
enum YAMLProperties {
  private static let stringTag = Array("tag:yaml.org,2002:str".utf8)

  /// Returns the offset of a node's content, after its anchor, its tag and any whitespace and
  /// comments.
  static func skip(from start: Int, _ bytes: UnsafeBufferPointer<UInt8>, limit: Int) -> Int {
    var position = start
    for _ in 0..<2 {
      guard position < limit,
        bytes[position] == UInt8(ascii: "&") || bytes[position] == UInt8(ascii: "!")
      else { break }
      while position < limit, !isEnd(bytes[position]) { position += 1 }
      position = skipWhitespaceAndComments(from: position, bytes, limit: limit)
    }
    return position
  }

  /// Returns the offset after any whitespace and comments.
  static func skipWhitespaceAndComments(
    from start: Int, _ bytes: UnsafeBufferPointer<UInt8>, limit: Int
  ) -> Int {
    var position = start
    while position < limit {
      if bytes[position] == UInt8(ascii: "#") {
        while position < limit, bytes[position] != UInt8(ascii: "\n") { position += 1 }
      } else if bytes[position].isWhitespace {
        position += 1
      } else {
        return position
      }
    }
    return position
  }

  private static func isEnd(_ byte: UInt8) -> Bool {
    byte.isWhitespace || ",[]{}".utf8.contains(byte)
  }

  /// Whether a resolved tag makes a scalar a string: `!!str` and the bare `!`.
  static func isStringTag(_ tag: UnsafePointer<UInt8>) -> Bool {
    if tag[0] == UInt8(ascii: "!") { return tag[1] == 0 }
    for (position, byte) in stringTag.enumerated() where tag[position] != byte { return false }
    return tag[stringTag.count] == 0
  }
}
