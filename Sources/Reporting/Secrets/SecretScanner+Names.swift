internal import Syntax

/// Secrets that are recognized by the key, flag or variable that they are assigned to.
extension SecretScanner {
  /// The way in which an unquoted value ends.
  enum Notation {
    /// At whitespace, as in a shell.
    case word
    /// At the end of the line or at a comment, as in block YAML and INI files.
    case line
    /// At a comma or a closing bracket, as in flow YAML.
    case flow
  }

  /// The offsets around a name such as `"token" :`.
  private struct NamePosition {
    let range: Range<Int>
    /// The offset after the closing quote, or the end of an unquoted name.
    let afterQuote: Int
    /// The offset of the next byte that is not blank, which is usually `=` or `:`.
    let sign: Int
  }

  /// Records the value of the name around `offset`, if that name suggests a secret, as `K3S_TOKEN` does.
  mutating func scanName(around offset: Int) {
    func isPart(_ byte: UInt8) -> Bool { byte.isNamePart || byte.isOne(of: "-.") }
    let range = start(before: offset, while: isPart)..<end(from: offset, while: isPart)
    cursor = range.upperBound
    guard range.count < 100, let name = SecretName(bytes[range]) else { return }

    let afterQuote = end(from: range.upperBound, limit: 2) { $0.isQuote || $0 == .backslash }
    let sign = end(from: afterQuote, while: \.isBlank)

    // In a message, anything but `name=value` is prose.
    if self[sign] == UInt8(ascii: "="), source == .file || sign == range.upperBound {
      scanAssignment(name, range, sign: sign)
    } else if source == .file {
      scanValueInFile(of: name, at: NamePosition(range: range, afterQuote: afterQuote, sign: sign))
    }
  }

  /// Finds a value in one of the notations without `=`, in this order: `${TOKEN:-x}`, `token: x`,
  /// `--token x`, `name: TOKEN` followed by `value: x`, and `auth_pass x`.
  private mutating func scanValueInFile(of name: SecretName, at position: NamePosition) {
    let sign = position.sign
    let before = line(before: position.range.lowerBound)
    let isShellDefault = before.ends("${") && (hasText(":-", at: sign) || hasText(":=", at: sign))

    if isShellDefault {
      addValue(at: sign + 2, of: name, notation: .flow)
    } else if self[sign] == UInt8(ascii: ":") {
      guard isMappingKey(position, after: before) else { return }
      scanMappingValue(name, after: sign, key: position.range.lowerBound)
    } else if bytes[position.range].begins("--") {
      scanNextArgument(name, after: position.range.upperBound)
    } else if isLabel(after: before) {
      scanSiblingValue(name, after: position.afterQuote)
    } else if isDirective(position, after: before) {
      addValue(at: sign, of: name, notation: .word)
    }
  }

  /// Returns whether a name that is followed by a colon is a YAML or JSON key.
  private func isMappingKey(_ position: NamePosition, after before: ArraySlice<UInt8>) -> Bool {
    let value = position.sign + 1
    let isQuoted = position.afterQuote > position.range.upperBound
    guard self[value].isWhitespace || isLinePrefix(before) || isQuoted else { return false }

    // `https://vault-token:8200` and the list item `- token-server:6443` are addresses.
    let digitsEnd = end(from: value, while: \.isDigit)
    let isPort = (1...5).contains(digitsEnd - value) && !self[digitsEnd].isNamePart
    return !isPort
  }

  /// Returns whether only blanks separate a name from its value, as in keepalived and HAProxy.
  private func isDirective(_ position: NamePosition, after before: ArraySlice<UInt8>) -> Bool {
    guard position.sign > position.afterQuote else { return false }
    if before.drop(while: \.isBlank).begins("user ") { return true }
    if ["auth_pass", "insecure-password"].contains(where: bytes[position.range].ends) {
      return true
    }

    // A line of two words may be a YAML entry that has lost its colon.
    return isLinePrefix(before) && isLastWord(at: position.sign)
  }

  /// Returns whether the start of a line has only indentation, quotes, and list or comment markers.
  private func isLinePrefix(_ text: ArraySlice<UInt8>) -> Bool {
    text.count < Self.maxSearchDistance && text.allSatisfy { $0.isOne(of: " \t\"'-#") }
  }

  private func isLastWord(at offset: Int) -> Bool {
    let word = valueRange(at: offset, notation: .word)
    return self[end(from: word.upperBound) { $0.isBlank || $0.isQuote }].isLineBreak
  }

  private mutating func scanAssignment(_ name: SecretName, _ range: Range<Int>, sign: Int) {
    let value = end(from: sign + 1, while: \.isBlank)
    if hasText("== ", at: sign) { return }
    if value == sign + 1 {
      // An assignment can be quoted as a whole: Environment="PASSWORD=two words".
      let quote = self[range.lowerBound - 1]
      guard quote.isQuote, sign == range.upperBound, !self[value].isOne(of: "\"'\\") else {
        return addValue(at: value, of: name, notation: .word)
      }
      let text = value..<end(from: value) { $0 != quote && !$0.isLineBreak }
      let word = valueRange(at: value, notation: .word)
      guard name.holdsSecret(bytes[word]) else { return cursor = max(cursor, word.upperBound) }
      add(bytes[range].begins("-") ? word : text)
    } else if bytes[range].begins("--") {
      scanNextArgument(name, after: sign + 1)
    } else if sign > range.upperBound {
      addValue(at: value, of: name, notation: isInBrackets(range.lowerBound) ? .flow : .line)
    } else if source == .file {
      addValue(at: value, of: .possible, notation: .word)
    }
  }

  /// Finds the argument after a flag: on the same line, a continued line, or in the next list item.
  private mutating func scanNextArgument(_ name: SecretName, after flag: Int) {
    var next = end(from: flag, limit: 1, while: \.isQuote)
    next = end(from: next) { $0.isBlank || $0 == UInt8(ascii: ",") }
    let isContinued = self[next] == .backslash || self[next - 1] == UInt8(ascii: ",")
    if isContinued || self[next].isLineBreak {
      next = end(from: next) { $0.isWhitespace || $0 == .backslash }
      guard isContinued || hasText("- ", at: next) else { return }
      if !isContinued { next = end(from: next + 1, while: \.isBlank) }
    }
    let first = self[next].isQuote ? self[next + 1] : self[next]
    if next > flag, !first.isOne(of: "-|&;>") { addValue(at: next, of: name, notation: .word) }
  }

  /// Returns whether the name is itself a value, as in `name: K3S_TOKEN` or `variable "token"`.
  private func isLabel(after before: ArraySlice<UInt8>) -> Bool {
    var text = before
    while let last = text.last, last.isBlank || last.isOne(of: "\"':=") { text.removeLast() }
    return text.ends("name") || text.ends("variable")
  }

  /// Finds the `value` or `default` that belongs to a label.
  private mutating func scanSiblingValue(_ name: SecretName, after label: Int) {
    for offset in label..<min(bytes.count, label + Self.maxSearchDistance)
    where !self[offset - 1].isNamePart {
      if self[offset] == UInt8(ascii: "}") { return }
      let stop = end(from: offset, limit: 8, while: \.isLetter)
      let sign = end(from: stop, limit: 20) { $0.isBlank || $0.isQuote }
      guard stop > offset, self[sign].isOne(of: ":=") else { continue }
      if hasText("name", at: offset) { return }
      if hasText("value", at: offset) && stop == offset + 5 || hasText("default", at: offset) {
        return scanMappingValue(name, after: sign, key: offset)
      }
    }
  }

  /// Finds the scalar after a YAML or JSON key, on the key's line or indented below it.
  private mutating func scanMappingValue(_ name: SecretName, after sign: Int, key: Int) {
    var value = end(from: sign + 1, while: \.isBlank)
    // An anchor or a tag precedes the value.
    for _ in 0..<2 where self[value].isOne(of: "&!") {
      let next = end(
        from: end(from: value, limit: Self.maxSearchDistance) { !$0.isWhitespace }, while: \.isBlank
      )
      if self[next].isLineBreak { break }
      value = next
    }
    let header = end(from: value, limit: 3) { $0.isOne(of: "|>+-") || $0.isDigit }
    let isBlock = self[value].isOne(of: "|>") && self[header].isWhitespace
    if self[value] == UInt8(ascii: "{"), !hasText("{{", at: value) {
      let first = end(from: value + 1, limit: Self.maxSearchDistance) { !$0.isOne(of: ":=}\n") }
      if self[first].isOne(of: ":=") || !bytes[value..<first].contains(where: \.isNamePart) {
        return
      }
    }
    let isBelow = isBlock || self[value].isLineBreak || hasText("# ", at: value)
    if !isBelow { addValue(at: value, of: name, notation: isInBrackets(key) ? .flow : .line) }
    let column = line(before: key).count
    guard column < Self.maxSearchDistance, isBelow || !isInBrackets(key) else { return }
    var stop = end(from: value) { !$0.isLineBreak }
    while stop < bytes.count {
      let first = end(from: stop, while: \.isWhitespace)
      let text = first..<end(from: first) { !$0.isLineBreak }
      guard line(before: first).count > column, isBlock || !isEntry(bytes[text]) else { return }
      if name.holdsSecret(bytes[text]), !bytes[text].begins("-----") { add(text) }
      stop = text.upperBound
    }
  }

  private func isEntry(_ line: ArraySlice<UInt8>) -> Bool {
    line.begins("#")
      || line.indices.contains { line[$0] == UInt8(ascii: ":") && self[$0 + 1].isWhitespace }
  }

  private func isInBrackets(_ offset: Int) -> Bool {
    let before = line(before: offset)
    return before.count == Self.maxSearchDistance || before.contains { $0.isOne(of: "{[,") }
  }

  mutating func addValue(at offset: Int, of name: SecretName, notation: Notation) {
    let range = valueRange(at: offset, notation: notation)
    if name.holdsSecret(bytes[range]) {
      add(range)
    } else if range.count > Self.maxSearchDistance {
      // A short value is scanned again, because it may be a URL or a list of assignments.
      cursor = max(cursor, range.upperBound - Self.maxSearchDistance)
    }
  }

  /// Returns the value at an offset without its quotes. An open quote runs to the end of the line.
  func valueRange(at offset: Int, notation: Notation) -> Range<Int> {
    let offset = min(offset, bytes.count)
    if self[offset] == .backslash, self[offset + 1].isQuote {
      return offset + 2..<end(from: offset + 2) { $0 != .backslash && !$0.isLineBreak }
    }
    let quote = self[offset]
    var stop = offset
    if quote.isQuote {
      stop += 1
      // A quote that a letter or another quote follows is part of the value.
      while !self[stop].isLineBreak,
        self[stop] != quote || self[stop + 1].isNamePart || self[stop + 1] == quote
      {
        let isPair = self[stop] == .backslash || self[stop] == quote
        stop += isPair && !self[stop + 1].isLineBreak ? 2 : 1
      }
      return offset + 1..<stop
    }
    let isTemplate = hasText("{{", at: offset) || hasText("${", at: offset)
    while !self[stop].isLineBreak, !endsValue(at: stop, isTemplate ? .word : notation) { stop += 1 }
    while stop > offset, self[stop - 1].isBlank || self[stop - 1].isOne(of: ";,\\") { stop -= 1 }
    return offset..<stop
  }

  private func endsValue(at offset: Int, _ notation: Notation) -> Bool {
    let (byte, next) = (self[offset], self[offset + 1])
    if source == .message, byte == UInt8(ascii: "`") { return true }
    switch notation {
    case .word: return byte.isBlank || byte.isQuote && !next.isNamePart
    case .line: return byte.isBlank && next == UInt8(ascii: "#")
    case .flow: return byte.isOne(of: ",}]") && !next.isNamePart
    }
  }
}
