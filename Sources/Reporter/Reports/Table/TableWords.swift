internal import Syntax

/// The words of a table without its markup and escapes, in which names can be looked up.
package struct TableWords {
  private let text: String

  package init(_ table: String) {
    text = Self.words(in: table.replacing(/\\|&#?\w+;/, with: " "))
  }

  /// Returns whether the table prints the words of a name, in a row.
  package func has(_ name: String) -> Bool { text.hasSubstring(Self.words(in: name)) }

  private static func words(in text: String) -> String {
    " " + text.split { !$0.isLetter && !$0.isNumber }.map { $0 + " " }.joined()
  }
}
