/// Parses Booleans as Go's `strconv.ParseBool` does.
public enum GoBool {
  /// Returns the value, or `nil` if Go rejects the string.
  public static func parse(_ text: String) -> Bool? {
    switch text {
    case "1", "t", "T", "true", "TRUE", "True": true
    case "0", "f", "F", "false", "FALSE", "False": false
    default: nil
    }
  }
}

/// Parses integers as Go flags do, using `strconv.ParseInt` with base 0.
public enum GoInt {
  /// Parses a signed integer with an optional `0x`, `0o`, `0` or `0b` prefix. `_` is allowed after
  /// the prefix and between digits.
  public static func parse(_ text: String) -> Int? {
    // Nearly all integers are plain decimals.
    if let first = text.utf8.first, first.isDigit, first != 48, let plain = Int(text) {
      return plain
    }
    var digits = text[...]
    var sign = ""
    if digits.hasPrefix("-") || digits.hasPrefix("+") {
      sign = digits.hasPrefix("-") ? "-" : ""
      digits = digits.dropFirst()
    }
    guard let first = digits.utf8.first, first.isDigit else { return nil }
    var radix = 10
    let lower = digits.prefix(2).inLowercase
    if let base = ["0x": 16, "0o": 8, "0b": 2][lower] {
      radix = base
      digits = digits.dropFirst(2)
    } else if first == 48, digits.utf8.count > 1 {
      radix = 8
      digits = digits.dropFirst()
    }
    if digits.hasSubstring("_") {
      guard !digits.hasSuffix("_"), !digits.hasSubstring("__") else { return nil }
    }
    let plain = digits.filter { $0 != "_" }
    guard let head = plain.first, head != "-", head != "+" else { return nil }
    return Int(sign + plain, radix: radix)
  }
}
