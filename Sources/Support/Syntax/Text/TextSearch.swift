extension Substring {
  /// Returns the first range that matches `other` byte for byte. The standard library's
  /// `firstRange(of:)` compares characters, which is many times slower on large files.
  public func rangeOfSubstring(_ other: String) -> Range<Index>? {
    var (text, other) = (self, other)
    let offset = text.withUTF8 { text in
      other.withUTF8 { ByteSearch.firstIndex(of: $0, in: text) }
    }
    guard let offset else { return nil }
    let start = utf8.index(startIndex, offsetBy: offset)
    return start..<utf8.index(start, offsetBy: other.utf8.count)
  }

  /// Returns whether the text contains `other`. Unlike `contains`, this compares bytes.
  public func hasSubstring(_ other: String) -> Bool { rangeOfSubstring(other) != nil }

  /// See `String.inLowercase`.
  public var inLowercase: String { String(self).inLowercase }
}

extension ArraySlice<UInt8> {
  /// See `Substring.rangeOfSubstring`.
  public func rangeOfSubstring(_ other: String) -> Range<Int>? {
    var other = other
    let offset = withUnsafeBufferPointer { text in
      other.withUTF8 { ByteSearch.firstIndex(of: $0, in: text) }
    }
    return offset.map { startIndex + $0..<startIndex + $0 + other.utf8.count }
  }

  /// Returns the ranges that match a non-empty text, without overlaps.
  public func rangesOfSubstring(_ other: String) -> [Range<Int>] {
    var ranges: [Range<Int>] = []
    while !other.isEmpty,
      let range = self[(ranges.last?.upperBound ?? startIndex)...].rangeOfSubstring(other)
    {
      ranges.append(range)
    }
    return ranges
  }
}

extension String {
  /// See `Substring.rangeOfSubstring`.
  public func rangeOfSubstring(_ other: String) -> Range<Index>? {
    self[...].rangeOfSubstring(other)
  }

  /// See `Substring.hasSubstring`.
  public func hasSubstring(_ other: String) -> Bool {
    var (text, other) = (self, other)
    return text.withUTF8 { text in other.withUTF8 { ByteSearch.firstIndex(of: $0, in: text) != nil }
    }
  }

  /// The text in lowercase. `lowercased()` consults Unicode tables for every scalar, although most
  /// names are ASCII.
  public var inLowercase: String {
    var text = self
    return text.withUTF8 { bytes in
      if bytes.firstOffset(where: { $0 >= 0x80 || $0.isUppercase }) == nil { return self }
      return ByteSearch.isASCII(bytes) ? String(lowercasingASCII: bytes) : lowercased()
    }
  }

  /// Decodes UTF-8, with its ASCII letters in lowercase.
  public init(lowercasingASCII bytes: UnsafeBufferPointer<UInt8>) {
    self.init(unsafeUninitializedCapacity: bytes.count) { result in
      // A plain loop, for the reason given in ByteLoops.swift.
      guard let source = bytes.baseAddress, let target = result.baseAddress else { return 0 }
      let count = bytes.count
      var offset = 0
      while offset < count {
        target[offset] = source[offset].inLowercase
        offset += 1
      }
      return count
    }
  }
}
