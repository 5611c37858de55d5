internal import Syntax

/// Expands words, and evaluates the expressions of `test`.
extension CheckRun {
  /// An expanded word.
  struct Argument {
    /// The value. A part that is unknown keeps its source form.
    var text: String
    var isKnown = true

    init(_ text: String, isKnown: Bool = true) {
      self.text = text
      self.isKnown = isKnown
    }

    var number: Int? { isKnown ? Int(text.filter { !$0.isWhitespace }) : nil }
    var isOption: Bool { text.hasPrefix("-") }
  }

  /// The limit on the length of a value, which a loop could double again and again.
  private static let maxValueLength = 4096
  static let maxLoopValues = 20

  mutating func expand(_ word: Word) throws(Interruption) -> Argument {
    var result = Argument("")
    var offset = 0
    for part in word.unknowns {
      let source = word.text.slice(part.range)
      let value = try value(of: part.kind, source) ?? Argument(source.string, isKnown: false)
      result.text += word.text.string(offset..<part.range.lowerBound) + value.text
      result.isKnown = result.isKnown && value.isKnown
      offset = part.range.upperBound
    }
    result.text += word.text.string(offset..<word.text.count)

    guard result.text.utf8.count <= Self.maxValueLength else { throw .undecidable }
    return result
  }

  /// Expands words, and splits the unquoted ones into fields.
  mutating func fields(of words: some Sequence<Word>) throws(Interruption) -> [Argument] {
    var fields: [Argument] = []
    for word in words {
      let value = try expand(word)
      let isSplit = !word.isQuoted && !word.isKnown && value.isKnown
      fields += isSplit ? value.text.words(separatedBy: " \n").map { Argument($0) } : [value]
    }
    return fields
  }

  mutating func loopValues(of words: [Word]) throws(Interruption) -> [Argument] {
    let values = try fields(of: words).flatMap { value -> [Argument] in
      let ends = value.text.words(separatedBy: "{.}").compactMap { Int($0) }
      guard value.text.hasPrefix("{"), ends.count == 2 else { return [value] }
      return Self.numbers(from: ends[0], through: ends[1]).map { Argument($0) }
    }
    guard values.allSatisfy(\.isKnown), values.count <= Self.maxLoopValues else {
      throw .undecidable
    }
    return values
  }

  /// Returns a range of numbers, but at most one more than a loop may have.
  static func numbers(from first: Int, through last: Int) -> [String] {
    first > last ? [] : (first...last).prefix(maxLoopValues + 1).map(String.init)
  }

  private mutating func value(of kind: UnknownPart.Kind, _ source: MappedText) throws(Interruption)
    -> Argument?
  {
    switch kind {
    case .variable("?"): return Argument(String(status))
    case .variable, .expression:
      // `$NAME`, `${NAME}` or `${NAME:-fallback}`
      let parts = source.string.filter { !"{}".contains($0) }.dropFirst().split(separator: ":-")
      let value = parts.first.flatMap { shell.variables[String($0)] }
      guard parts.count == 2, value?.text.isEmpty != false else { return value }
      return Argument(String(parts[1]), isKnown: !parts[1].contains("$"))
    case .commandOutput where source.string.hasPrefix("$(("):
      return evaluate(String(source.string.dropFirst(3).dropLast(2))).map { Argument(String($0)) }
    case .commandOutput:
      let start = source.string.hasPrefix("`") ? 1 : 2
      guard let inner = ShellStatement.parse(source.slice(start..<source.count - 1)) else {
        throw .undecidable
      }
      guard case .text(let text) = try capture(inner) else { return nil }
      return Argument(text.words(separatedBy: "\n").joined(separator: "\n"))
    default: return nil
    }
  }

  /// Returns whether a value matches a pattern of `case` or `[[`, or `nil` if that is unknown.
  func matches(_ value: Argument, _ pattern: Argument) -> Bool? {
    if pattern.text == "*" { return true }
    guard value.isKnown, pattern.isKnown else { return nil }

    let isWildcard: (Character) -> Bool = "*?[".contains
    guard pattern.text.contains(where: isWildcard) else { return value.text == pattern.text }

    // Most patterns are ruled out by their literal parts.
    let literals = pattern.text.prefix { $0 != "[" }.split(whereSeparator: isWildcard)
    return literals.allSatisfy { value.text.hasSubstring(String($0)) } ? nil : false
  }

  // MARK: test

  mutating func test(_ arguments: [Argument]) -> Bool {
    for marks in [["-o", "||"], ["-a", "&&"]] {
      guard let index = arguments.dropFirst().firstIndex(where: { marks.contains($0.text) })
      else { continue }
      let first = test(Array(arguments[..<index]))
      return first == marks.contains("||") ? first : test(Array(arguments[(index + 1)...]))
    }
    if arguments.count > 1, arguments[0].text == "!" { return !test(Array(arguments.dropFirst())) }

    if let result = comparison(arguments) { return result }
    // A PID file or a socket may outlast its process.
    if arguments.contains(where: { CheckScenario.Subject(mentionedIn: $0.text) != nil }) {
      ranUnknownProgram = true
    }
    return choose()
  }

  private func comparison(_ arguments: [Argument]) -> Bool? {
    guard arguments.allSatisfy(\.isKnown) else { return nil }

    switch (arguments.count, arguments.first?.text) {
    case (0, _): return false
    case (1, let text?): return !text.isEmpty
    case (2, "-z"): return arguments[1].text.isEmpty
    case (2, "-n"): return !arguments[1].text.isEmpty
    case (2, _): return arguments[0].text.count == 2 && arguments[0].isOption ? nil : false
    case (3, _): break
    default: return nil
    }

    let (left, right) = (arguments[0], arguments[2])

    switch arguments[1].text {
    case "=", "==": return matches(left, right)
    case "!=": return matches(left, right).map(!)
    case let operation:
      guard let left = left.number, let right = right.number else { return nil }
      return Self.orders.first { $0.option == operation }?.holds(left, right)
    }
  }
}
