/// Functions that format English plurals and lists.
package enum Words {
  /// Returns a count with its noun, as in `1 node` or `2 nodes`.
  package static func counted(_ count: Int, _ noun: String) -> String {
    "\(count) \(count == 1 ? noun : plural(noun))"
  }

  /// Returns the plural of a noun, such as `nodes` or `facilities`.
  package static func plural(_ noun: String) -> String {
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
}
