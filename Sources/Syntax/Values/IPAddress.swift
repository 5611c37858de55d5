/// A normalized IP address. As in Go's `netip.ParseAddr`, IPv4 octets cannot have leading zeros.
public struct IPAddress: Hashable, Sendable, CustomStringConvertible {
  /// An IPv4 address is stored inline, so parsing one allocates nothing.
  private enum Storage: Hashable {
    case version4(UInt32)
    case version6([UInt8])
  }

  private let storage: Storage

  /// The 4 or 16 address bytes. An IPv4-mapped IPv6 address is stored as IPv4.
  public var bytes: [UInt8] {
    switch storage {
    case .version4(let address): withUnsafeBytes(of: address.bigEndian) { Array($0) }
    case .version6(let bytes): bytes
    }
  }

  /// Returns the address with the given 4 or 16 bytes, or `nil` for any other length.
  public static func from(bytes: [UInt8]) -> IPAddress? {
    let isMapped =
      bytes.count == 16 && bytes.starts(with: [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255])
    if bytes.count == 4 || isMapped {
      return IPAddress(storage: .version4(bytes.suffix(4).reduce(0) { $0 << 8 | UInt32($1) }))
    }
    return bytes.count == 16 ? IPAddress(storage: .version6(bytes)) : nil
  }

  /// Parses an address and drops any zone (`%eth0`), or returns `nil` if it is invalid.
  public static func parse(_ text: String) -> IPAddress? {
    if let address = parseVersion4(text) { return IPAddress(storage: .version4(address)) }
    return text.hasSubstring(":") ? parseVersion6(text) : nil
  }

  /// Parses four octets without leading zeros, in one pass.
  private static func parseVersion4(_ text: String) -> UInt32? {
    var text = text
    return text.withUTF8(parseVersion4)
  }

  private static func parseVersion4(_ bytes: UnsafeBufferPointer<UInt8>) -> UInt32? {
    var address: UInt32 = 0
    var (count, value, digits) = (0, UInt32(0), 0)
    for byte in bytes {
      if byte == UInt8(ascii: ".") {
        guard digits > 0, count < 3 else { return nil }
        address = address << 8 | value
        (count, value, digits) = (count + 1, 0, 0)
      } else {
        guard byte.isDigit, digits < 3, digits == 0 || value != 0 else { return nil }
        value = value * 10 + UInt32(byte - 48)
        digits += 1
        guard value < 256 else { return nil }
      }
    }
    guard count == 3, digits > 0 else { return nil }
    return address << 8 | value
  }

  private static func parseVersion6(_ text: String) -> IPAddress? {
    let text = text.prefix { $0 != "%" }
    var halves: [[UInt16]] = []
    let sides = text.split(separator: "::", omittingEmptySubsequences: false)
    guard (1...2).contains(sides.count) else { return nil }
    for (index, side) in sides.enumerated() {
      guard let groups = groups(side, isLast: index == sides.count - 1) else { return nil }
      halves.append(groups)
    }
    var groups = halves[0]
    if halves.count == 2 {
      let gap = 8 - groups.count - halves[1].count
      guard gap >= 1 else { return nil }
      groups += Array(repeating: 0, count: gap) + halves[1]
    }
    guard groups.count == 8 else { return nil }
    return from(bytes: groups.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] })
  }

  private static func groups(_ text: Substring, isLast: Bool) -> [UInt16]? {
    guard !text.isEmpty else { return [] }
    var groups: [UInt16] = []
    let parts = text.fields(at: ":", keepsEmpty: true)
    for (index, part) in parts.enumerated() {
      if isLast, index == parts.count - 1, part.hasSubstring(".") {
        guard let address = parseVersion4(String(part)) else { return nil }
        groups += [UInt16(address >> 16), UInt16(address & 0xFFFF)]
      } else {
        guard (1...4).contains(part.utf8.count), part.allSatisfy(\.isHexDigit),
          let group = UInt16(part, radix: 16)
        else { return nil }
        groups.append(group)
      }
    }
    return groups
  }

  /// Whether the address is in `127.0.0.0/8` or is `::1`.
  public var isLoopback: Bool {
    switch storage {
    case .version4(let address): address >> 24 == 127
    case .version6(let bytes): bytes.dropLast().allSatisfy { $0 == 0 } && bytes[15] == 1
    }
  }

  /// Returns whether a string is a loopback address. Most other strings are rejected without
  /// parsing.
  public static func isLoopback(_ text: String) -> Bool {
    let mayBe = text.utf8.withContiguousStorageIfAvailable { bytes in
      bytes.starts(with: "127.".utf8) || bytes.contains(UInt8(ascii: ":"))
    }
    return mayBe != false && parse(text)?.isLoopback == true
  }

  /// Whether the address is `0.0.0.0` or `::`.
  public var isUnspecified: Bool { bytes.allSatisfy { $0 == 0 } }

  /// Whether the address is reserved for documentation: 192.0.2.0/24, 198.51.100.0/24,
  /// 203.0.113.0/24 (RFC 5737) or 2001:db8::/32 (RFC 3849).
  public var isDocumentation: Bool {
    let bytes = bytes
    if bytes.count == 16 { return bytes.starts(with: [0x20, 0x01, 0x0D, 0xB8]) }
    return [[192, 0, 2], [198, 51, 100], [203, 0, 113]].contains { bytes.starts(with: $0) }
  }

  /// The canonical form: dotted decimal for IPv4, and RFC 5952 for IPv6.
  public var description: String {
    let bytes = bytes
    if bytes.count == 4 { return bytes.map { String($0) }.joined(separator: ".") }
    let groups = stride(from: 0, to: 16, by: 2).map {
      UInt16(bytes[$0]) << 8 | UInt16(bytes[$0 + 1])
    }
    let texts = groups.map { String($0, radix: 16) }
    guard let gap = Self.longestZeroRun(groups) else { return texts.joined(separator: ":") }
    return texts[..<gap.lowerBound].joined(separator: ":") + "::"
      + texts[gap.upperBound...].joined(separator: ":")
  }

  /// Returns the first longest run of two or more zero groups.
  private static func longestZeroRun(_ groups: [UInt16]) -> Range<Int>? {
    var best: Range<Int>?
    var start = 0
    while start < groups.count {
      var end = start
      while end < groups.count, groups[end] == 0 { end += 1 }
      if end - start > max(1, best?.count ?? 0) { best = start..<end }
      start = max(end, start + 1)
    }
    return best
  }
}
