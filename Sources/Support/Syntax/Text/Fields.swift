extension Substring {
  /// Splits at an ASCII separator by comparing bytes. This is about ten times as fast as `split`,
  /// which looks for character boundaries.
  public func fields(at separator: Unicode.Scalar, keepsEmpty: Bool = false) -> [Substring] {
    let separator = UInt8(ascii: separator)
    var fields: [Substring] = []
    var (text, start) = (self, startIndex)
    // Only the offsets are taken from `text`, because `withUTF8` may move its bytes.
    text.withUTF8 { bytes in
      var first = 0
      while let end = ByteSearch.firstIndex(of: separator, in: bytes, first..<bytes.count) {
        let stop = utf8.index(start, offsetBy: end - first)
        if keepsEmpty || first < end { fields.append(self[start..<stop]) }
        (first, start) = (end + 1, utf8.index(after: stop))
      }
    }
    if keepsEmpty || start < endIndex { fields.append(self[start...]) }
    return fields
  }
}

extension String {
  /// See `Substring.fields`.
  public func fields(at separator: Unicode.Scalar, keepsEmpty: Bool = false) -> [Substring] {
    self[...].fields(at: separator, keepsEmpty: keepsEmpty)
  }

  /// Returns the nonempty pieces between ASCII separators.
  public func words(separatedBy separators: StaticString) -> [String] {
    var text = self
    return text.withUTF8 { bytes in
      var words: [String] = []
      var start = 0
      while start < bytes.count {
        let end =
          bytes.firstOffset(in: start..<bytes.count) { $0.isOne(of: separators) } ?? bytes.count
        if start < end {
          words.append(
            String(decoding: UnsafeBufferPointer(rebasing: bytes[start..<end]), as: UTF8.self))
        }
        start = end + 1
      }
      return words
    }
  }

  /// Returns the byte offset of the first occurrence of an ASCII character.
  public func offset(ofFirst character: Unicode.Scalar) -> Int? {
    var text = self
    return text.withUTF8 { $0.firstIndex(of: UInt8(ascii: character)) }
  }

  /// Returns the byte offset of the last occurrence of an ASCII character.
  public func offset(ofLast character: Unicode.Scalar) -> Int? {
    var text = self
    return text.withUTF8 { $0.lastIndex(of: UInt8(ascii: character)) }
  }

  /// Returns the text between two byte offsets, which must not be inside a character.
  public func slice(from start: Int = 0, to end: Int? = nil) -> String {
    var text = self
    return text.withUTF8 { bytes in
      String(
        decoding: UnsafeBufferPointer(rebasing: bytes[start..<(end ?? bytes.count)]), as: UTF8.self)
    }
  }
}
