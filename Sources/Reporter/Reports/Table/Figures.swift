internal import OutputSupport
internal import Syntax

/// Extracts the numbers and outcomes from a table, ignoring its wording.
package enum Figures {
  /// Returns a 64-bit FNV-1a checksum, in hex, of the numbers and outcomes in order.
  package static func sum(of text: String, layout: TableLayout) -> String {
    let all = figures(of: text, words: layout.outcomeWords).map { $0 + "\0" }.joined()
    return String(Fingerprints.hash(all).prefix(16))
  }

  /// Returns the words that contain a digit, and those of `words` (such as "up") that are in a
  /// Markdown or HTML table row. The line "Whole machines: …" of layouts up to 9 counts as a row.
  static func figures(of text: String, words: Set<String>) -> [String] {
    text.split(whereSeparator: \.isNewline).flatMap { line -> [String] in
      let isRow =
        line.hasPrefix("|") || line.hasPrefix("<t")
        || line.hasSubstring("Whole machines: ")
      let lineWords = line.unicodeScalars.split { !isAlphanumeric($0) }.map { String($0) }
      return lineWords.filter { word in
        word.utf8.contains(where: \.isDigit) || (isRow && words.contains(word))
      }
    }
  }

  private static func isAlphanumeric(_ scalar: Unicode.Scalar) -> Bool {
    guard scalar.isASCII else { return scalar.properties.isAlphabetic }
    return UInt8(scalar.value).isLetter || UInt8(scalar.value).isDigit
  }
}
