internal import Syntax

/// A host pattern in an inventory: `node1`, `10.0.0.1:2222`, `node[01:10:2].lan` or `db-[a:c]`.
struct HostPattern {
  /// The expanded host names, in order. Empty if a numeric range ends before it begins.
  let names: [String]
  let port: Int?

  /// The reason that Ansible rejects a pattern.
  struct ParseError: Error {
    let message: String
  }

  /// Splits off the port and expands the ranges, like Ansible's `_expand_hostpattern`
  /// (plugins/inventory/__init__.py). A template placeholder is kept as one name, even if it has
  /// brackets.
  static func read(_ text: String, limit: Int) throws(ParseError) -> HostPattern {
    if Placeholder.isUnknown(text) { return HostPattern(names: [text], port: nil) }
    let (pattern, port) = splitPort(text)
    if port == nil, text.hasSuffix(":") {
      throw ParseError(message: "`\(text.prefix(60))` has no port after the colon")
    }
    return HostPattern(names: try expand(pattern, limit: limit), port: port)
  }

  /// Splits off the port if the rest is a valid name or address (parsing/utils/addresses.py).
  private static func splitPort(_ text: String) -> (pattern: String, port: Int?) {
    guard let colon = text.lastIndex(of: ":") else { return (text, nil) }
    let digits = text[text.index(after: colon)...]
    guard !digits.isEmpty, digits.utf8.allSatisfy(\.isDigit), let port = Int(digits) else {
      return (text, nil)
    }
    var host = text[..<colon]
    if host.hasPrefix("["), host.hasSuffix("]"), host.count > 2 {
      host = host.dropFirst().dropLast()
      return isHostName(host) || IPAddress.parse(String(host)) != nil
        ? (String(host), port) : (text, nil)
    }
    return isHostName(host) ? (String(host), port) : (text, nil)
  }

  /// Returns whether the text is dot-separated labels of letters, digits, `_`, `-` and ranges. A
  /// label cannot start with `-`, or end with `_` or `-`.
  private static func isHostName(_ text: Substring) -> Bool {
    var inRange = false
    var isLabelStart = true
    var last: Character = "."
    for character in text {
      if inRange {
        guard character != "[", character != "." else { return false }
        inRange = character != "]"
      } else if character == "[" {
        inRange = true
      } else if character == "." {
        guard !isLabelStart, last != "-", last != "_" else { return false }
      } else {
        let isWord = character.isLetter || character.isNumber
        guard isWord || character == "_" || character == "-" && !isLabelStart else { return false }
      }
      isLabelStart = !inRange && character == "."
      last = character
    }
    return !inRange && !isLabelStart && last != "-" && last != "_"
  }

  // MARK: Ranges

  /// Expands every range, with the first one varying slowest.
  private static func expand(_ text: String, limit: Int) throws(ParseError) -> [String] {
    guard let open = text.firstIndex(of: "[") else { return [text] }
    guard let close = text.firstIndex(of: "]"), close > open else {
      throw ParseError(message: "the range in `\(text.prefix(60))` has no closing `]`")
    }
    let values = try values(of: text[text.index(after: open)..<close], limit: limit)
    let head = text[..<open]
    let tail = String(text[text.index(after: close)...])
    let tails = try expand(tail, limit: limit)
    let (count, isTooMany) = values.count.multipliedReportingOverflow(by: tails.count)
    guard !isTooMany, count <= limit else {
      throw ParseError(
        message: "the range in `\(text.prefix(60))` expands to more than \(limit) hosts")
    }
    return values.flatMap { value in tails.map { "\(head)\(value)\($0)" } }
  }

  /// Expands the inclusive range `begin:end` or `begin:end:step`, of numbers or single letters.
  private static func values(of range: Substring, limit: Int) throws(ParseError) -> [String] {
    let bounds = range.split(separator: ":", omittingEmptySubsequences: false)
    guard bounds.count == 2 || bounds.count == 3 else {
      throw ParseError(
        message: "a range must be [begin:end] or [begin:end:step], not [\(range.prefix(60))]")
    }
    let begin = bounds[0].isEmpty ? "0" : bounds[0]
    let end = bounds[1]
    guard !end.isEmpty else {
      throw ParseError(message: "the range [\(range.prefix(60))] has no end value")
    }
    let step = bounds.count == 3 ? number(bounds[2]) : 1
    guard let step, step > 0 else {
      throw ParseError(message: "the step of [\(range.prefix(60))] must be a positive integer")
    }
    let isPadded = begin.hasPrefix("0") && begin.count > 1
    if isPadded, begin.count != end.count {
      throw ParseError(message: "the bounds of [\(range.prefix(60))] must have the same length")
    }
    if let first = letterIndex(begin), let last = letterIndex(end) {
      guard first <= last else {
        throw ParseError(message: "the range [\(range.prefix(60))] ends before it begins")
      }
      return stride(from: first, through: last, by: step).map { letters[$0] }
    }
    guard let first = number(begin), let last = number(end) else {
      throw ParseError(
        message: "the bounds of [\(range.prefix(60))] must be two numbers or two letters")
    }
    guard last < first || (last - first) / step < limit else {
      throw ParseError(
        message: "the range [\(range.prefix(60))] expands to more than \(limit) hosts")
    }
    return stride(from: first, through: last, by: step).map { value in
      let text = String(value)
      let width = isPadded ? begin.count : 0
      return String(repeating: "0", count: max(0, width - text.count)) + text
    }
  }

  /// `abc…zABC…Z`, the order in which Ansible counts letters.
  private static let letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ".map(
    String.init)

  private static func letterIndex(_ text: Substring) -> Int? {
    letters.firstIndex { $0 == text }
  }

  private static func number(_ text: Substring) -> Int? {
    text.utf8.allSatisfy(\.isDigit) && text.utf8.count <= 15 ? Int(text) : nil
  }
}
