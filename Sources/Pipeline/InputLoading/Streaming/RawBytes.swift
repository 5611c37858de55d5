// The files in this directory use only the standard library, so that they can be profiled on their own.

/// Finds the boundaries of JSON values and YAML lines without parsing them.
struct RawBytes {
  let bytes: UnsafeBufferPointer<UInt8>

  var count: Int { bytes.count }

  /// The byte at an offset, or 0 past the end.
  subscript(offset: Int) -> UInt8 { offset < bytes.count ? bytes[offset] : 0 }

  func prefix(_ end: Int) -> RawBytes { RawBytes(bytes: .init(rebasing: bytes[..<end])) }

  func hasText(_ byte: Unicode.Scalar, at offset: Int) -> Bool {
    self[offset] == UInt8(ascii: byte)
  }

  func text(_ range: Range<Int>) -> String {
    String(decoding: UnsafeBufferPointer(rebasing: bytes[range]), as: UTF8.self)
  }

  /// Returns whether a range equals a pattern. A final `*` matches any suffix.
  func matches(_ range: Range<Int>, _ pattern: StaticString) -> Bool {
    let (word, length) = (pattern.utf8Start, pattern.utf8CodeUnitCount)
    let isPrefix = length > 0 && word[length - 1] == UInt8(ascii: "*")
    let fixed = isPrefix ? length - 1 : length
    guard isPrefix ? range.count >= fixed : range.count == fixed else { return false }
    return (0..<fixed).allSatisfy { bytes[range.lowerBound + $0] == word[$0] }
  }

  /// Returns whether a range contains a word.
  func contains(_ word: StaticString, in range: Range<Int>) -> Bool {
    let length = word.utf8CodeUnitCount
    return range.dropLast(length - 1).contains {
      bytes[$0] == word.utf8Start[0] && matches($0..<$0 + length, word)
    }
  }

  func skippingWhitespace(from start: Int) -> Int {
    var offset = start
    while offset < bytes.count, bytes[offset] <= 0x20 { offset += 1 }
    return offset
  }

  func skippingSpaces(from start: Int) -> Int {
    var offset = start
    while offset < bytes.count, bytes[offset] == 0x20 { offset += 1 }
    return offset
  }

  // MARK: JSON

  /// Returns the end of the double-quoted string at an offset, or `nil` if it is incomplete.
  func endOfString(at start: Int) -> Int? {
    var offset = start + 1
    while offset < bytes.count {
      let byte = bytes[offset]
      if byte == UInt8(ascii: "\"") { return offset + 1 }
      offset &+= byte == UInt8(ascii: "\\") ? 2 : 1
    }
    return nil
  }

  /// Returns the end of the JSON value at an offset, or `nil` if it is incomplete.
  func endOfValue(at start: Int) -> Int? {
    if hasText("\"", at: start) { return endOfString(at: start) }
    guard hasText("{", at: start) || hasText("[", at: start) else {
      return (min(start, count)..<count).first {
        bytes[$0] <= 0x20 || hasText(",", at: $0) || hasText("]", at: $0) || hasText("}", at: $0)
      }
    }
    var (offset, depth) = (start, 0)
    while offset < bytes.count {
      let byte = bytes[offset]
      if byte == UInt8(ascii: "\"") {
        guard let end = endOfString(at: offset) else { return nil }
        offset = end
        continue
      }
      offset &+= 1
      // Square brackets differ from braces in one bit.
      if byte | 0x20 == UInt8(ascii: "{") {
        depth &+= 1
      } else if byte | 0x20 == UInt8(ascii: "}") {
        depth &-= 1
        if depth == 0 { return offset }
      }
    }
    return nil
  }

  // MARK: YAML

  /// Returns the start of the next line, or `count` if there is none.
  func nextLine(after start: Int) -> Int {
    var offset = start
    while offset < bytes.count, bytes[offset] != 0x0A { offset &+= 1 }
    return min(offset + 1, bytes.count)
  }

  /// Returns whether only a comment or a line break follows an offset.
  func isLineEnd(at offset: Int) -> Bool { self[offset] < 0x20 || hasText("#", at: offset) }

  /// Returns whether a block sequence entry starts at an offset.
  func startsSequenceEntry(at offset: Int) -> Bool {
    hasText("-", at: offset) && self[offset + 1] <= 0x20
  }

  /// Returns the first line with content from the line at `start` on, and the offset of that content.
  func contentLine(from start: Int) -> (start: Int, content: Int)? {
    var line = start
    while line < bytes.count {
      let content = skippingSpaces(from: line)
      if !isLineEnd(at: content) { return (line, content) }
      line = nextLine(after: content)
    }
    return nil
  }

  /// Returns the start of the line that ends a block entry, or `nil` if the bytes end first.
  /// - Parameter isKey: Whether the entry is a mapping's, whose sequence may start in the same column.
  func endOfEntry(at start: Int, column: Int, isKey: Bool) -> Int? {
    var offset = start
    while let line = contentLine(from: nextLine(after: offset)) {
      let indentation = line.content - line.start
      if indentation < column
        || indentation == column && !(isKey && startsSequenceEntry(at: line.content))
      {
        return line.start
      }
      offset = line.content
    }
    return nil
  }
}
