#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

/// Fast byte-level search and comparison for code that runs on every file.
public enum ByteSearch {
  /// Returns whether the bytes contain `word`.
  public static func contains(_ word: StaticString, in bytes: [UInt8]) -> Bool {
    bytes.withUnsafeBufferPointer { contains(word, in: $0) }
  }

  /// Returns whether the buffer contains `word`.
  public static func contains(
    _ word: StaticString, in bytes: UnsafeBufferPointer<UInt8>
  ) -> Bool {
    let word = UnsafeBufferPointer(start: word.utf8Start, count: word.utf8CodeUnitCount)
    return firstIndex(of: word, in: bytes) != nil
  }

  /// Returns the first offset of `word` at or after `start`, which must be within the bytes.
  public static func firstIndex(of word: String, in bytes: [UInt8], from start: Int) -> Int? {
    var word = word
    return word.withUTF8 { word in
      bytes[start...].withUnsafeBufferPointer { firstIndex(of: word, in: $0) }
    }.map { start + $0 }
  }

  /// Returns the offset of the first occurrence of `word`.
  static func firstIndex(
    of word: UnsafeBufferPointer<UInt8>, in bytes: UnsafeBufferPointer<UInt8>
  ) -> Int? {
    guard let start = word.baseAddress, !word.isEmpty else { return 0 }
    guard bytes.count >= word.count, let base = UnsafeRawPointer(bytes.baseAddress) else {
      return nil
    }
    // In a short text, choosing the byte to look for takes longer than the search.
    let rare = bytes.count < 128 ? 0 : offsetOfRarestByte(in: word)
    let last = word.count - 1
    let end = base + bytes.count - word.count + rare + 1
    var position = base + rare
    while position < end, let found = memchr(position, Int32(word[rare]), end - position) {
      let first = UnsafeRawPointer(found) - rare
      if first.load(fromByteOffset: last, as: UInt8.self) == word[last],
        memcmp(first, start, word.count) == 0
      {
        return first - base
      }
      position = UnsafeRawPointer(found) + 1
    }
    return nil
  }

  /// Prefers capitals and unusual punctuation, then uncommon letters, and then a slash.
  private static func offsetOfRarestByte(in word: UnsafeBufferPointer<UInt8>) -> Int {
    if let offset = word.firstOffset(where: { !$0.isLowercase && isRare($0) }) { return offset }
    return word.firstOffset(where: isRare) ?? word.firstOffset { $0 == UInt8(ascii: "/") } ?? 0
  }

  /// Returns whether a byte is uncommon in configuration files. Searching for such a byte first
  /// skips the most input.
  public static func isRare(_ byte: UInt8) -> Bool {
    if byte.isLowercase { return byte.isOne(of: "bfgkqvwxyz") }
    return !byte.isDigit && !byte.isOne(of: " -./:\n")
  }

  /// Returns the first offset of a byte in `range`, which must be within the buffer.
  public static func firstIndex(
    of byte: UInt8, in bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>
  ) -> Int? {
    guard !range.isEmpty, let base = UnsafeRawPointer(bytes.baseAddress) else { return nil }
    return memchr(base + range.lowerBound, Int32(byte), range.count).map {
      UnsafeRawPointer($0) - base
    }
  }

  /// Returns the first offset of a byte at or after `start`, if any.
  public static func firstIndex(of byte: UInt8, in bytes: [UInt8], from start: Int = 0) -> Int? {
    bytes.withUnsafeBufferPointer {
      firstIndex(of: byte, in: $0, min(start, $0.count)..<$0.count)
    }
  }

  /// Returns whether `word` starts at the offset and ends by `limit`, which must be within the
  /// buffer.
  public static func starts(
    with word: StaticString, at position: Int, in bytes: UnsafeBufferPointer<UInt8>, limit: Int
  ) -> Bool {
    let count = word.utf8CodeUnitCount
    guard position + count <= limit, let base = bytes.baseAddress else { return false }
    return memcmp(base + position, word.utf8Start, count) == 0
  }

  /// Returns the length of the first line if it has only spaces, and otherwise 0. An embedded file is padded
  /// with such a line up to its offset in the page, which is too long to step through.
  public static func paddingLength(in bytes: [UInt8]) -> Int {
    guard bytes.first == 0x20, let end = firstIndex(of: 0x0A, in: bytes) else { return 0 }
    return bytes.withUnsafeBytes { buffer in
      // The bytes are all the same if each equals the next.
      guard let base = buffer.baseAddress, memcmp(base, base + 1, end - 1) == 0 else { return 0 }
      return end
    }
  }

  /// Returns whether all bytes are ASCII.
  public static func isASCII(_ bytes: [UInt8]) -> Bool {
    bytes.withUnsafeBufferPointer { isASCII($0) }
  }

  static func isASCII(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    guard let base = UnsafeRawPointer(bytes.baseAddress) else { return true }
    var offset = 0
    while offset + 8 <= bytes.count {
      let word = base.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
      if word & 0x8080_8080_8080_8080 != 0 { return false }
      offset += 8
    }
    return bytes.firstOffset(in: offset..<bytes.count) { $0 >= 0x80 } == nil
  }

  /// Returns whether a range of the bytes equals `text`.
  public static func isEqual(_ bytes: [UInt8], _ range: Range<Int>, _ text: String) -> Bool {
    guard range.upperBound <= bytes.count else { return false }
    var text = text
    return text.withUTF8 { text in
      bytes.withUnsafeBufferPointer { isEqual(UnsafeBufferPointer(rebasing: $0[range]), text) }
    }
  }

  static func isEqual(
    _ left: UnsafeBufferPointer<UInt8>, _ right: UnsafeBufferPointer<UInt8>
  ) -> Bool {
    guard left.count == right.count, let one = left.baseAddress, let other = right.baseAddress
    else { return left.count == right.count }
    return memcmp(one, other, left.count) == 0
  }

  /// Returns whether `left` precedes `right` in UTF-8 order, which is also Unicode scalar order.
  public static func isOrdered(_ left: String, _ right: String) -> Bool {
    var (left, right) = (left, right)
    return left.withUTF8 { left in
      right.withUTF8 { right in
        guard let one = left.baseAddress, let two = right.baseAddress else {
          return left.count < right.count
        }
        let order = memcmp(one, two, min(left.count, right.count))
        return order != 0 ? order < 0 : left.count < right.count
      }
    }
  }
}
