/// A few bytes that suggest a secret nearby. They are matched against a window, which holds the last
/// four bytes of a text in lowercase, with the newest in its low byte.
enum SecretHint {
  case name, url, pem, encoded, authorization, shortFlag, dot

  /// Each text has three or four bytes.
  private static let texts: KeyValuePairs<SecretHint, [String]> = [
    .name: ["toke", "pass", "secr", "cred", "key", "pwd"],
    .authorization: ["bear", "basi", "auth", "user"],
    .pem: ["-beg"],
    .shortFlag: [" -t ", " -u ", " -p "],
    .url: ["://"],
    .encoded: ["k10", "eyj"],
  ]

  private static let patterns = texts.flatMap { hint, texts in
    texts.map { text in
      (
        hint: hint,
        window: text.utf8.reduce(UInt32(0)) { $0 << 8 | UInt32($1) },
        mask: UInt32.max >> (32 - 8 * text.utf8.count),
        length: text.utf8.drop { $0 == UInt8(ascii: " ") }.count
      )
    }
  }

  private static let slotBits = 10

  /// Whether a hint may end in a window, by `slot(of:)`. One lookup rules out almost every window.
  static let endings: [Bool] = patterns.reduce(into: Array(repeating: false, count: 1 << slotBits))
  {
    $0[slot(of: $1.window)] = true
  }

  /// Returns a multiplicative hash of the window's last three bytes.
  static func slot(of window: UInt32) -> Int {
    Int(((window & 0xFF_FFFF) &* 0x9E37_79B1) >> (32 - slotBits))
  }

  /// Returns the hint that the window ends with, and its length without a leading space.
  static func match(endOf window: UInt32) -> (hint: SecretHint, length: Int)? {
    patterns.first { window & $0.mask == $0.window }.map { ($0.hint, $0.length) }
  }
}
