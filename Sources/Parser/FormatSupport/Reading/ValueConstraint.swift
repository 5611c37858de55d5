package import Syntax

/// A constraint on the value of a configuration keyword.
package struct ValueConstraint: Sendable {
  /// The description used in messages, such as "a duration such as 5s".
  package let name: String
  package let acceptsValue: @Sendable (String) -> Bool

  package init(_ name: String, acceptsValue: @escaping @Sendable (String) -> Bool) {
    self.name = name
    self.acceptsValue = acceptsValue
  }

  /// Returns a constraint that accepts any of the space-separated `words`.
  package static func choice(_ words: String) -> ValueConstraint {
    let words = words.split(separator: " ").map(String.init)
    return ValueConstraint(Words.listed(words, "or")) { words.contains($0) }
  }

  /// Returns the constraint for an integer in a range.
  package static func number(_ range: ClosedRange<Int>) -> ValueConstraint {
    let bounds =
      range.upperBound == .max
      ? "of at least \(range.lowerBound)" : "from \(range.lowerBound) to \(range.upperBound)"
    return ValueConstraint("an integer \(bounds)") { text in
      Int(text).map(range.contains) ?? false
    }
  }

  /// The constraint for an IP address.
  package static let address = ValueConstraint("an IP address") { IPAddress.parse($0) != nil }

  /// Returns a problem if `value` is missing or invalid. Placeholders are accepted.
  package func problem(
    of program: String, _ word: ConfigWord, _ value: ConfigWord?, _ consequence: String = ""
  ) -> InputProblem? {
    guard let value else {
      return InputProblem(
        "\(program) expects \(name) after `\(word.text)`\(consequence)", word.span)
    }
    let isPlaceholder = Self.containsPlaceholder(value.text) || Self.isVariableName(value.text)
    guard !acceptsValue(value.text), !isPlaceholder else { return nil }
    return InputProblem(
      "\(program) expects \(name) for `\(word.text)`, not `\(value.text.prefix(60))`\(consequence)",
      value.span)
  }

  /// Whether `text` is written like `CHECK_FALL`, which cannot be a typo of a number or a keyword.
  private static func isVariableName(_ text: String) -> Bool {
    text.utf8.first?.isUppercase == true && text.hasSubstring("_")
      && text.utf8.allSatisfy { $0.isNamePart && !$0.isLowercase }
  }

  /// Whether `text` contains a variable, a placeholder or an ellipsis.
  package static func containsPlaceholder(_ text: String) -> Bool {
    text.contains { "$%{<…".contains($0) } || text.hasPrefix("...") || Placeholder.isUnknown(text)
  }
}

extension InputProblem {
  /// Creates a problem if `host` is numeric but not a valid IP address, such as `10.0.1.312`.
  package init?(noAddress host: Substring, _ span: Span) {
    guard host.hasSubstring("."), host.utf8.allSatisfy({ $0.isDigit || ".,".utf8.contains($0) }),
      !host.hasSubstring(",") || host.split(whereSeparator: { ".,".contains($0) }).count == 4,
      IPAddress.parse(String(host)) == nil
    else { return nil }
    self.init("`\(host.prefix(60))` is not a valid IP address", span)
  }
}
