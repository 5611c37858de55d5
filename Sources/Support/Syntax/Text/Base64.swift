#if canImport(FoundationEssentials)
  private import FoundationEssentials
#else
  private import Foundation
#endif

/// Base64 (RFC 4648, section 4).
package enum Base64 {
  /// Returns the bytes that `text` encodes; `nil` if it is malformed. Whitespace and padding are optional.
  package static func decoded(_ text: [UInt8]) -> [UInt8]? {
    let padding = UInt8(ascii: "=")
    var letters = text.filter { !$0.isWhitespace && $0 != padding }
    while !letters.count.isMultiple(of: 4) { letters.append(padding) }

    return Data(base64Encoded: Data(letters)).map { Array($0) }
  }
}
