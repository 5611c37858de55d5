package import Syntax

/// A constraint on the value of a configuration keyword.
package struct ValueConstraint: Sendable {
  /// The description used in messages, such as "a duration such as 5s".
  package let name: String
  package let acceptsValue: @Sendable (String) -> Bool

  /// Returns whether a newer release of the program may accept a value that `acceptsValue` does not.
  private var mayBeNewer: @Sendable (String) -> Bool = { _ in false }

  package init(_ name: String, acceptsValue: @escaping @Sendable (String) -> Bool) {
    self.name = name
    self.acceptsValue = acceptsValue
  }

  /// Returns a constraint that accepts any of the space-separated `words`. Any other name is unfamiliar, unless it is a
  /// typo or one of the known `mistakes`. `names` returns the names in a value that has more than a name.
  package static func choice(
    _ words: String, described name: String? = nil, mistakes: String = "",
    names: @escaping @Sendable (String) -> [String] = { [$0] }
  ) -> ValueConstraint {
    let (words, mistakes) = (words.words(separatedBy: " "), mistakes.words(separatedBy: " "))
    var constraint = ValueConstraint(name ?? Words.listed(words, "or")) {
      names($0).allSatisfy(words.contains)
    }
    constraint.mayBeNewer = { text in
      names(text).filter { !words.contains($0) }.allSatisfy { name in
        let isTypo =
          Spelling.nearest(to: name, among: words).map { Spelling.isTypo(name, of: $0) } ?? false
        return !isTypo && !mistakes.contains(name) && name.first?.isLetter == true
      }
    }
    return constraint
  }

  /// Returns a constraint for `words` that a protocol or a syntax fixes, or without which haplan cannot read on.
  package static func fixedChoice(_ words: String) -> ValueConstraint {
    let words = words.words(separatedBy: " ")
    return ValueConstraint(Words.listed(words, "or")) { words.contains($0) }
  }

  /// This constraint on a number, whose upper limit a newer release may raise.
  package var withOpenLimit: ValueConstraint {
    var constraint = self
    constraint.mayBeNewer = { Int($0) ?? 0 > 0 }
    return constraint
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
    if mayBeNewer(value.text) {
      return .unfamiliar(
        "value `\(value.text.prefix(60))` for the \(program) setting `\(word.text)`", at: value.span
      )
    }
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
