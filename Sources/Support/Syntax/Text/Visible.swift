/// Escapes the characters that a terminal would interpret or hide.
package enum Visible {
  /// Returns the text with control characters, line breaks, bidirectional marks and invisible
  /// characters written as `\u{…}`.
  package static func text(_ text: String) -> String {
    guard text.utf8.contains(where: canStartHiddenScalar),
      text.unicodeScalars.contains(where: isHidden)
    else { return text }
    return text.escaped { isHidden($0) ? escape($0) : nil }
  }

  /// Returns an escape such as `\u{1b}`.
  package static func escape(_ scalar: Unicode.Scalar) -> String {
    "\\u{\(String(scalar.value, radix: 16))}"
  }

  /// Returns whether a scalar is a control, line separator, bidirectional mark or invisible
  /// character. Joiners are allowed, because some scripts and emoji need them.
  package static func isHidden(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0..<0x20, 0x7F..<0xA0, 0x61C, 0x200B, 0x200E, 0x200F, 0x2028...0x202E, 0x2060...0x206F,
      0xFEFF, 0xFFF9...0xFFFB, 0xE0000...0xE007F:
      true
    default: false
    }
  }

  /// Returns whether a hidden scalar can start with this byte, as a fast precheck.
  package static func canStartHiddenScalar(_ byte: UInt8) -> Bool {
    switch byte {
    case 0..<0x20, 0x7F, 0xC2, 0xD8, 0xE2, 0xEF, 0xF3: true
    default: false
    }
  }
}
