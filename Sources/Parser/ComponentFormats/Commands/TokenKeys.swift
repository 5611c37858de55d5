internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads service account keys from PEM files. A key is identified by its public part, so a private
/// key matches its public key.
enum TokenKeys {
  /// Returns an API server's keys, or `nil` if a key file is missing or holds no key.
  static func keys(of set: FlagSet, _ input: FormatInput) -> KeyRing? {
    func keys(_ flag: Flag) -> [String]? {
      flag.text.flatMap(input.environmentFile).map { self.keys(in: $0.bytes) }
    }
    let flags = set.flags.filter { $0.name == "service-account-key-file" }
    let known = flags.compactMap(keys)
    guard let first = flags.first, known.count == flags.count, !known.contains(where: \.isEmpty)
    else { return nil }
    let own = set.flag("service-account-signing-key-file").flatMap(keys)?.first
    return KeyRing(
      .tokens, name: Located("its key", first.valueSpan), own: own, known: Set(known.joined()))
  }

  /// Returns the RSA modulus or the elliptic curve point of each PEM block.
  static func keys(in text: [UInt8]) -> [String] {
    var keys: [String] = []
    var block: [UInt8]?
    for line in text.split(whereSeparator: \.isLineBreak) {
      let line = line.filter { $0 != UInt8(ascii: " ") }
      if line.starts(with: "-----BEGIN".utf8) {
        block = []
      } else if line.starts(with: "-----END".utf8) {
        if let der = block.flatMap(Base64.decoded), let key = publicKeyMaterial(of: der[...]) {
          keys.append(key.map { String($0, radix: 16) }.joined(separator: ":"))
        }
        block = nil
      } else {
        block?.append(contentsOf: line)
      }
    }
    return keys
  }

  /// The maximum DER nesting depth.
  private static let maxDERDepth = 16

  /// Returns the first DER integer that is long enough to be a modulus, or the first uncompressed
  /// point.
  private static func publicKeyMaterial(
    of bytes: ArraySlice<UInt8>, level: Int = 1
  ) -> ArraySlice<UInt8>? {
    guard level <= maxDERDepth else { return nil }
    var rest = bytes
    while let tag = rest.popFirst(), let first = rest.popFirst() {
      var length = Int(first)
      if first > 0x80 {
        guard first <= 0x83, rest.count >= Int(first & 0x7f) else { return nil }
        length = rest.prefix(Int(first & 0x7f)).reduce(0) { $0 << 8 | Int($1) }
        rest = rest.dropFirst(Int(first & 0x7f))
      }
      guard length <= rest.count else { return nil }
      let content = rest.prefix(length)
      rest = rest.dropFirst(length)
      switch tag {
      case 0x02 where length > 64: return content
      case 0x03 where length > 64 && content.dropFirst().first == 0x04: return content
      // Sequences, context-specific tags, octet strings and bit strings may contain the key.
      case 0x30, 0xa0, 0xa1, 0x04:
        if let key = publicKeyMaterial(of: content, level: level + 1) { return key }
      case 0x03:
        if let key = publicKeyMaterial(of: content.dropFirst(), level: level + 1) { return key }
      default: break
      }
    }
    return nil
  }
}
