/// Formats strings as YAML scalars that every parser reads back unchanged.
public enum YAMLText {
  /// The words that YAML parsers resolve to a type other than string.
  public static let words: Set<String> = [
    "true", "false", "yes", "no", "on", "off", "y", "n", "null", "nan", "inf",
  ]

  /// Returns a plain scalar if that is safe, or else a double-quoted one. `inFlow` means that the
  /// scalar is inside braces or brackets, where a comma would end it.
  public static func scalar(_ text: String, inFlow: Bool = true) -> String {
    let isPlain = text.utf8.allSatisfy { byte in
      byte.isLetter || byte.isDigit || "._/:+@%=-".utf8.contains(byte)
        || byte == UInt8(ascii: ",") && !inFlow
    }
    guard let first = text.unicodeScalars.first, isPlain, !text.hasSuffix(":"),
      !words.contains(text.inLowercase)
    else { return quoted(text) }
    // If the text starts with a digit, only an IPv4 address cannot be a number, date or duration.
    let isAddress = first.properties.numericType != nil && text.fields(at: ".").count == 4
    return first.properties.isAlphabetic || first == "/" || isAddress ? text : quoted(text)
  }

  /// Returns a double-quoted scalar that is also valid JSON.
  public static func quoted(_ text: String) -> String {
    let escaped = text.escaped { scalar in
      switch scalar {
      case "\"": "\\\""
      case "\\": "\\\\"
      case "\n": "\\n"
      case "\t": "\\t"
      default: isNonPrinting(scalar) ? "\\u" + scalar.value.hex(4) : nil
      }
    }
    return "\"" + escaped + "\""
  }

  /// Returns a single-quoted scalar, or a double-quoted one if the text needs escapes.
  public static func singleQuoted(_ text: String) -> String {
    text.unicodeScalars.contains(where: isNonPrinting)
      ? quoted(text) : "'\(text.replacing("'", with: "''"))'"
  }

  /// Returns whether a scalar is a control character, line separator or bidirectional mark.
  private static func isNonPrinting(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.value {
    case 0..<0x20, 0x7F...0xA0, 0x200E...0x200F, 0x2028...0x202E, 0x2066...0x2069, 0xFEFF: true
    default: false
    }
  }
}
