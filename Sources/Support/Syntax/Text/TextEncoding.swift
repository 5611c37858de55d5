#if canImport(FoundationEssentials)
  private import FoundationEssentials
#else
  private import Foundation
#endif

/// Text is UTF-8, unless it starts with a byte order mark, as after PowerShell's `>`.
public enum TextEncoding {
  /// Returns the text in UTF-8. It is unchanged unless it is valid UTF-16 or UTF-32 with a byte order mark.
  public static func utf8(_ bytes: [UInt8]) -> [UInt8] {
    guard hasByteOrderMark(bytes), bytes.count.isMultiple(of: 2) else { return bytes }

    let isUTF32 = bytes.prefix(4).count { $0 == 0 } == 2
    return String(bytes: bytes, encoding: isUTF32 ? .utf32 : .utf16).map { Array($0.utf8) } ?? bytes
  }

  /// Returns whether the bytes start with a UTF-16 or UTF-32 byte order mark.
  public static func hasByteOrderMark(_ bytes: [UInt8]) -> Bool {
    [[0xFF, 0xFE], [0xFE, 0xFF], [0, 0, 0xFE, 0xFF]].contains { bytes.starts(with: $0) }
  }
}
