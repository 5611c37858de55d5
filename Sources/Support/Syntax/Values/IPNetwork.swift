/// An address with a prefix length, such as `10.0.0.11/24`.
public struct IPNetwork: Hashable, Sendable, CustomStringConvertible {
  public let address: IPAddress
  public let prefixLength: Int

  /// Returns `nil` unless the text is a valid address and prefix length.
  public init?(_ text: String) {
    guard let slash = text.offset(ofFirst: "/"), let length = Int(text.slice(from: slash + 1)),
      let address = IPAddress.parse(text.slice(to: slash)),
      (0...8 * address.bytes.count).contains(length)
    else { return nil }
    self.address = address
    prefixLength = length
  }

  /// The number of bits after the prefix, such as 20 for `10.96.0.0/12`.
  public var hostBits: Int { 8 * address.bytes.count - prefixLength }

  /// Returns whether an address has the same prefix.
  public func contains(_ other: IPAddress) -> Bool { masked(other) == masked(address) }

  /// Returns whether an address is the first or the last of an IPv4 network, which no host can have.
  public func reserves(_ other: IPAddress) -> Bool {
    guard other.bytes.count == 4, hostBits > 1 else { return false }
    let mask = 1 << hostBits - 1
    return [0, mask].contains(other.bytes.reduce(0) { $0 << 8 | Int($1) } & mask)
  }

  /// The network in CIDR notation, such as `10.0.0.0/24`.
  public var description: String {
    "\(IPAddress.from(bytes: masked(address)) ?? address)/\(prefixLength)"
  }

  private func masked(_ address: IPAddress) -> [UInt8] {
    address.bytes.enumerated().map { index, byte in
      byte & ~(0xFF >> max(0, prefixLength - 8 * index))
    }
  }
}
