internal import Syntax

/// The words of a table without its markup and escapes, in which names can be looked up.
package struct TableWords {
  private let text: String
  /// Most names are one word, and need no search of the text.
  private let distinct: Set<Substring>

  package init(_ table: String) {
    let words = table.fields(at: "\n").flatMap { line in
      let hasEscape = line.hasSubstring("\\") || line.hasSubstring("&")
      return Self.words(in: hasEscape ? line.replacing(/\\|&#?\w+;/, with: " ") : line)
    }
    (text, distinct) = (Self.text(of: words), Set(words))
  }

  /// Returns whether the table prints the words of a name, in a row.
  package func has(_ name: String) -> Bool {
    let words = Self.words(in: name[...])
    return words.count == 1 ? distinct.contains(words[0]) : text.hasSubstring(Self.text(of: words))
  }

  private static func text(of words: [Substring]) -> String {
    " " + words.map { $0 + " " }.joined()
  }

  private static func words(in text: Substring) -> [Substring] {
    text.split { character in
      guard let byte = character.asciiValue else {
        return !character.isLetter && !character.isNumber
      }
      return !byte.isLetter && !byte.isDigit
    }
  }
}
