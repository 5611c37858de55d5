/// Normalizes flag names for comparison.
package enum FlagName {
  /// Returns the name without leading dashes, and with underscores replaced by dashes.
  package static func normalize(_ name: some StringProtocol) -> String {
    let bytes = name.utf8
    // Fast path: nearly every name is already normalized.
    let isPlain = bytes.withContiguousStorageIfAvailable { bytes in
      bytes.first != UInt8(ascii: "-") && bytes.allSatisfy { $0 != UInt8(ascii: "_") }
    }
    if isPlain == true { return String(name) }
    let bare = bytes.drop { $0 == UInt8(ascii: "-") }
    return String(
      decoding: bare.map { $0 == UInt8(ascii: "_") ? UInt8(ascii: "-") : $0 }, as: UTF8.self)
  }
}
