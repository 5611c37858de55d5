extension Substring {
  /// Returns the first range that matches `other` byte for byte. The standard library compares
  /// characters, which is many times slower on large files.
  public func firstRange(of other: String) -> Range<Index>? {
    var (text, other) = (self, other)
    let offset = text.withUTF8 { text in
      other.withUTF8 { ByteSearch.firstIndex(of: $0, in: text) }
    }
    guard let offset else { return nil }
    let start = utf8.index(startIndex, offsetBy: offset)
    return start..<utf8.index(start, offsetBy: other.utf8.count)
  }

  /// Returns whether the text contains `other`, comparing bytes.
  public func contains(_ other: String) -> Bool { firstRange(of: other) != nil }

  /// See `String.lowercased`.
  public func lowercased() -> String { String(self).lowercased() }
}

extension String {
  /// See `Substring.firstRange`.
  public func firstRange(of other: String) -> Range<Index>? { self[...].firstRange(of: other) }

  /// See `Substring.firstRange`.
  public func contains(_ other: String) -> Bool {
    var (text, other) = (self, other)
    return text.withUTF8 { text in other.withUTF8 { ByteSearch.firstIndex(of: $0, in: text) != nil }
    }
  }

  /// Returns the text in lowercase. The standard library consults Unicode tables for every scalar,
  /// although most names are lowercase ASCII already.
  public func lowercased() -> String {
    func convert(_ text: some StringProtocol) -> String { text.lowercased() }
    var text = self
    let isLowercase = text.withUTF8 { $0.allSatisfy { $0 < 0x80 && !$0.isUppercase } }
    return isLowercase ? self : convert(self)
  }
}
