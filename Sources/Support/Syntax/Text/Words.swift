/// Functions that format English plurals and lists.
package enum Words {
  /// Returns a count with its noun, as in `1 node` or `2 nodes`.
  package static func counted(_ count: Int, _ noun: String) -> String {
    "\(count) \(self.noun(noun, for: count))"
  }

  /// Returns the singular or the plural of a noun, without the count.
  package static func noun(_ noun: String, for count: Int) -> String {
    count == 1 ? noun : plural(noun)
  }

  /// Returns a key or a heading in lowercase, without spaces and punctuation.
  package static func normalized(_ text: String) -> String {
    if text.utf8.allSatisfy({ $0.isLowercase || $0.isDigit }) { return text }

    var text = text.inLowercase
    return text.withUTF8 { bytes in
      String(unsafeUninitializedCapacity: bytes.count) { result in
        var count = 0
        for byte in bytes where byte.isLowercase || byte.isDigit || byte >= 0x80 {
          result[count] = byte
          count += 1
        }
        return count
      }
    }
  }

  /// Returns the plural of a noun, such as `nodes` or `facilities`.
  package static func plural(_ noun: String) -> String {
    if noun.hasSuffix("sis") { return noun }
    guard noun.hasSuffix("y"), let before = noun.dropLast().last, !"aeiou".contains(before) else {
      return noun + "s"
    }
    return noun.dropLast() + "ies"
  }

  /// Joins words as in `a`, `a and b` or `a, b and c`.
  package static func listed(_ words: [String], _ last: String = "and") -> String {
    guard words.count > 1, let end = words.last else { return words.first ?? "" }
    return words.dropLast().joined(separator: ", ") + " \(last) \(end)"
  }

  /// Like `listed`, but names at most `limit` items, counting the last: `a, b, c and 4 more`.
  package static func few(_ words: [String], limit: Int = 4) -> String {
    words.count > limit ? truncated(words, after: limit - 1) : listed(words)
  }

  /// Joins the first `count` words with commas and counts the rest: `a, b` or `a, b and 1 more`.
  package static func truncated(_ words: [String], after count: Int) -> String {
    let shown = words.prefix(count).joined(separator: ", ")
    return words.count > count ? "\(shown) and \(words.count - count) more" : shown
  }
}
