internal import Syntax

/// What a program takes as the value of a word of its configuration.
struct ValueForm: Sendable {
  /// As a sentence names it: `a time such as 5s`.
  let name: String
  let takes: @Sendable (String) -> Bool

  init(_ name: String, takes: @escaping @Sendable (String) -> Bool) {
    self.name = name
    self.takes = takes
  }

  /// One of these words.
  static func choice(_ words: String) -> ValueForm {
    let words = words.split(separator: " ").map(String.init)
    let list = words.dropLast().joined(separator: ", ")
    return ValueForm("\(list) or \(words.last ?? "")") { words.contains($0) }
  }

  static func number(_ range: ClosedRange<Int>) -> ValueForm {
    let bounds =
      range.upperBound == .max
      ? "of at least \(range.lowerBound)" : "from \(range.lowerBound) to \(range.upperBound)"
    return ValueForm("an integer \(bounds)") { text in
      Int(text).map(range.contains) ?? false
    }
  }

  static let address = ValueForm("an IP address") { IPAddress.parse($0) != nil }

  /// The problem with what stands behind a word; `nil` where the program takes it, or where it is still
  /// to be filled in.
  func problem(
    of program: String, _ word: ConfigWord, _ value: ConfigWord?, _ consequence: String = ""
  ) -> InputProblem? {
    guard let value else {
      return InputProblem(
        "\(program) expects \(name) after `\(word.text)`\(consequence)", word.span)
    }
    guard !takes(value.text), !Self.isOpen(value.text) else { return nil }
    return InputProblem(
      "\(program) expects \(name) for `\(word.text)`, not `\(value.text.prefix(60))`\(consequence)",
      value.span)
  }

  /// Whether a text holds a variable or a placeholder, or stands for what was left out.
  static func isOpen(_ text: String) -> Bool {
    text.contains { "$%{<…".contains($0) } || text.hasPrefix("...") || Placeholder.isUnknown(text)
  }
}

extension InputProblem {
  /// The problem with a host of numbers and dots that is no address: `10.0.1.312`, `1083.1.12`.
  init?(noAddress host: Substring, _ span: Span) {
    guard host.contains("."), host.utf8.allSatisfy({ $0.isDigit || ".,".utf8.contains($0) }),
      !host.contains(",") || host.split(whereSeparator: { ".,".contains($0) }).count == 4,
      IPAddress.parse(String(host)) == nil
    else { return nil }
    self.init("`\(host.prefix(60))` is not a valid IP address", span)
  }
}
