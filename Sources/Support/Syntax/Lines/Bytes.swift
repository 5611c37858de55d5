/// ASCII character classes shared by the parsers.
extension UInt8 {
  /// The byte, in lowercase if it is an ASCII letter.
  @inlinable public var inLowercase: UInt8 { isUppercase ? self | 0x20 : self }

  /// Returns whether the byte is one of these ASCII characters.
  @inlinable public func isOne(of characters: StaticString) -> Bool {
    // A plain loop, for the reason given in ByteLoops.swift.
    var offset = 0
    while offset < characters.utf8CodeUnitCount {
      if characters.utf8Start[offset] == self { return true }
      offset += 1
    }
    return false
  }

  /// Whether the byte is a space or tab.
  public var isBlank: Bool { self == 0x20 || self == 0x09 }
  /// Whether the byte is a space, tab, line feed or carriage return (systemd's `WHITESPACE`).
  public var isWhitespace: Bool { isBlank || isLineBreak }
  /// Whether the byte is a line feed or carriage return.
  public var isLineBreak: Bool { self == 0x0A || self == 0x0D }
  /// Whether the byte is `"` or `'`.
  public var isQuote: Bool { self == 0x22 || self == 0x27 }
  /// Whether the byte is an ASCII digit.
  public var isDigit: Bool { self >= 0x30 && self <= 0x39 }
  /// Whether the byte is an uppercase ASCII letter.
  public var isUppercase: Bool { self >= 0x41 && self <= 0x5A }
  /// Whether the byte is a lowercase ASCII letter.
  public var isLowercase: Bool { self >= 0x61 && self <= 0x7A }
  /// Whether the byte is an ASCII letter.
  public var isLetter: Bool { isUppercase || isLowercase }
  /// Whether the byte can start a variable name.
  public var isNameStart: Bool { isLetter || self == 0x5F }
  /// Whether the byte is a letter, a digit or `_`.
  public var isNamePart: Bool { isNameStart || isDigit }
  /// The ASCII backslash.
  public static let backslash = UInt8(ascii: "\\")

  var hexValue: Int? {
    switch self {
    case 0x30...0x39: Int(self) - 0x30
    case 0x41...0x46: Int(self) - 0x37
    case 0x61...0x66: Int(self) - 0x57
    default: nil
    }
  }
}

extension Collection<UInt8> {
  /// Whether the bytes form a valid variable name.
  var isName: Bool { first?.isNameStart == true && allSatisfy(\.isNamePart) }

  /// Parses a decimal number of at most `most` digits, or returns `nil`.
  func number(digits most: Int) -> Int? {
    guard (1...most).contains(count), allSatisfy(\.isDigit) else { return nil }
    return reduce(0) { $0 * 10 + Int($1 - 48) }
  }
}

extension [UInt8] {
  /// Returns whether `text` appears at the offset.
  func has(_ text: StaticString, at offset: Int) -> Bool {
    withUnsafeBufferPointer {
      offset >= 0 && ByteSearch.starts(with: text, at: offset, in: $0, limit: $0.count)
    }
  }

  /// Returns the end of a single-line `{{ … }}` that starts at the offset.
  func templateEnd(at offset: Int) -> Int? {
    guard has("{{", at: offset) else { return nil }
    let rest = self[(offset + 2)...].prefix(160).prefix { $0 != 0x0A }
    return rest.indices.first { has("}}", at: $0) }.map { $0 + 2 }
  }
}

extension MappedText {
  /// The range of a line without its line break, and the offset of the next line.
  struct PhysicalLine {
    let content: Range<Int>
    let next: Int
  }

  /// Returns the line that starts at the offset. LF and CRLF end a line. With
  /// `breaksAtCarriageReturn`, so do LFCR and CR, as in systemd's `read_line`.
  func physicalLine(at start: Int, breaksAtCarriageReturn: Bool = false) -> PhysicalLine {
    let rest = start..<max(start, count)
    let lineBreak =
      breaksAtCarriageReturn && !rest.isEmpty
      ? bytes.firstOffset(in: rest) { $0 == 0x0A || $0 == 0x0D }
      : ByteSearch.firstIndex(of: 0x0A, in: bytes, from: start)
    var end = lineBreak ?? rest.upperBound
    var next = end
    if let byte = byte(end) {
      next = end + 1
      if breaksAtCarriageReturn, let other = self.byte(next), other.isLineBreak, other != byte {
        next += 1
      }
      if byte == 0x0A, end > start, bytes[end - 1] == 0x0D { end -= 1 }
    }
    return PhysicalLine(content: start..<end, next: next)
  }

  /// Returns the range without leading and trailing whitespace.
  func trimmed(_ range: Range<Int>) -> Range<Int> {
    var low = range.lowerBound
    var high = range.upperBound
    while low < high, bytes[low].isWhitespace { low += 1 }
    while high > low, bytes[high - 1].isWhitespace { high -= 1 }
    return low..<high
  }

  /// Returns the number of backslashes at the end of the range.
  func trailingBackslashes(_ range: Range<Int>) -> Int {
    var count = 0
    while range.upperBound - count > range.lowerBound,
      bytes[range.upperBound - count - 1] == .backslash
    {
      count += 1
    }
    return count
  }

  /// Returns whether the ASCII `text` appears at the offset.
  func has(_ text: StaticString, at offset: Int) -> Bool { bytes.has(text, at: offset) }
}
