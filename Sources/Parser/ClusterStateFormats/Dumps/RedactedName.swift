internal import Syntax

/// Handles redacted names and addresses, such as `xxxx`, `<redacted>` or `10.x.x.x`. Two equal
/// redactions need not be the same host.
enum RedactedName {
  private static let words = ["redacted", "hidden", "masked", "censored", "removed"]

  /// Returns the name or URL, made unique with its row number if the host is redacted.
  static func madeUnique(_ text: Located<String>, row number: Int) -> Located<String> {
    text.map { text in
      let start = text.rangeOfSubstring("://")?.upperBound ?? text.startIndex
      let end = text[start...].lastIndex(of: ":") ?? text.endIndex
      guard isRedacted(text[start..<end]) else { return text }
      return start == text.startIndex && end == text.endIndex
        ? "\(text)-\(number)" : "\(text[..<start])number-\(number)\(text[end...])"
    }
  }

  /// Returns whether the name is redacted.
  static func isRedacted(_ name: Substring) -> Bool {
    let labels = name.split(separator: ".")
    let isWord = name.first.map { "<[(".contains($0) } ?? false
    return isWord && words.contains(where: name.inLowercase.hasSubstring)
      || labels.contains { label in
        (label.count > 1 || labels.count > 2) && label.allSatisfy { "xX*#•█".contains($0) }
      }
  }
}
