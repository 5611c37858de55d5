#if canImport(Glibc)
  private import Glibc
#else
  private import Darwin
#endif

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
    var version4 = in_addr()
    if text.utf8.first?.isDigit == true,
      text.withCString({ inet_pton(AF_INET, $0, &version4) }) == 1
    {
      return IPAddress(storage: .version4(version4.s_addr.bigEndian))
    }
    guard text.hasSubstring(":") else { return nil }

    var bytes = [UInt8](repeating: 0, count: 16)
    return inet_pton(AF_INET6, String(text.prefix { $0 != "%" }), &bytes) == 1
      ? from(bytes: bytes) : nil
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
    var text = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
    inet_ntop(bytes.count == 4 ? AF_INET : AF_INET6, bytes, &text, socklen_t(text.count))
    return String(decoding: text.prefix { $0 != 0 }.map(UInt8.init), as: UTF8.self)
  }
}
