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
    let separator: Int
  }

  private static let nameLengthLimit = 100

  /// Records the value of the name around `offset`, if that name suggests a secret, as `K3S_TOKEN` does.
  mutating func scanName(around offset: Int) {
    func isInKeyOrFlag(_ byte: UInt8) -> Bool { byte.isNamePart || byte.isOne(of: "-.") }
    let range =
      start(before: offset, while: isInKeyOrFlag)..<end(from: offset, while: isInKeyOrFlag)
    // The scan resumes after the name, even if it suggests no secret.
    cursor = range.upperBound
    guard range.count < Self.nameLengthLimit, let name = SecretName(bytes[range]) else { return }

    // Skip a closing quote, which may be escaped: `"token"` or `\"token\"`.
    let afterQuote = end(from: range.upperBound, limit: 2) { $0.isQuote || $0 == .backslash }
    let separator = end(from: afterQuote, while: \.isBlank)

    // A file may use any notation. In haplan's own messages, all but `name=value` is prose.
    let allowsAnyNotation = source == .file
    let isSeparatorAdjacent = separator == range.upperBound
    if self[separator] == UInt8(ascii: "=") && (allowsAnyNotation || isSeparatorAdjacent) {
      scanAssignment(to: name, at: range, separator: separator)
    } else if allowsAnyNotation {
      scanValueInFile(
        of: name, at: NamePosition(range: range, afterQuote: afterQuote, separator: separator))
    }
  }

  /// Finds a value in one of the notations without `=`, in this order: `${TOKEN:-x}`, `token: x`,
  /// `--token x`, `name: TOKEN` followed by `value: x`, and `auth_pass x`.
  private mutating func scanValueInFile(of name: SecretName, at position: NamePosition) {
    let separator = position.separator
    let before = line(before: position.range.lowerBound)
    let isShellDefault =
      before.ends("${") && (hasText(":-", at: separator) || hasText(":=", at: separator))

    if isShellDefault {
      addValue(at: separator + 2, of: name, notation: .flow)
    } else if self[separator] == UInt8(ascii: ":") {
      guard isMappingKey(position, after: before) else { return }
      scanMappingValue(name, after: separator, key: position.range.lowerBound)
    } else if bytes[position.range].begins("--") {
      scanNextArgument(name, after: position.range.upperBound)
    } else if isNameItselfAValue(after: before) {
      scanSiblingValue(name, after: position.afterQuote)
    } else if isDirective(position, after: before) {
      addValue(at: separator, of: name, notation: .word)
    }
  }

  /// Returns whether a name that is followed by a colon is a YAML or JSON key.
  private func isMappingKey(_ position: NamePosition, after before: ArraySlice<UInt8>) -> Bool {
    let value = position.separator + 1
    let isQuoted = position.afterQuote > position.range.upperBound
    guard self[value].isWhitespace || isLinePrefix(before) || isQuoted else { return false }

    // `https://vault-token:8200` and the list item `- token-server:6443` are addresses.
    let digitsEnd = end(from: value, while: \.isDigit)
    let isPort = (1...5).contains(digitsEnd - value) && !self[digitsEnd].isNamePart
    return !isPort
  }

  /// Returns whether only blanks separate a name from its value, as in keepalived and HAProxy.
  private func isDirective(_ position: NamePosition, after before: ArraySlice<UInt8>) -> Bool {
    guard position.separator > position.afterQuote else { return false }
    // HAProxy's `user admin password x`.
    if before.drop(while: \.isBlank).begins("user ") { return true }
    if ["auth_pass", "insecure-password"].contains(where: bytes[position.range].ends) {
      return true
    }

    // A line of two words may be a YAML entry that has lost its colon.
    return isLinePrefix(before) && isLastWord(at: position.separator)
  }

  /// Returns whether the start of a line has only indentation, quotes, and list or comment markers.
  private func isLinePrefix(_ text: ArraySlice<UInt8>) -> Bool {
    text.count < Self.maxSearchDistance && text.allSatisfy { $0.isOne(of: " \t\"'-#") }
  }

  private func isLastWord(at offset: Int) -> Bool {
    let word = valueRange(at: offset, notation: .word)
    return self[end(from: word.upperBound) { $0.isBlank || $0.isQuote }].isLineBreak
  }

  /// Finds the value after the `=` at `separator`. The spacing shows the notation.
  private mutating func scanAssignment(
    to name: SecretName, at nameRange: Range<Int>, separator: Int
  ) {
    let isComparison = hasText("== ", at: separator)
    if isComparison { return }

    let value = end(from: separator + 1, while: \.isBlank)
    if value == separator + 1 {
      // `TOKEN=x`
      scanShellAssignment(to: name, at: nameRange, separator: separator)
    } else if bytes[nameRange].begins("--") {
      // `--token= x`
      scanNextArgument(name, after: separator + 1)
    } else if separator > nameRange.upperBound {
      // `token = x`
      addValue(at: value, of: name, notation: mayBeInBrackets(nameRange.lowerBound) ? .flow : .line)
    } else if source == .file {
      // In `TOKEN= x`, the word may be a command, so it is a secret only if it looks generated.
      addValue(at: value, of: SecretName.possible, notation: .word)
    }
  }

  /// Finds the value in `TOKEN=x`, which may be quoted as a whole: `Environment="PASSWORD=two words"`.
  private mutating func scanShellAssignment(
    to name: SecretName, at nameRange: Range<Int>, separator: Int
  ) {
    let value = separator + 1
    let quote = self[nameRange.lowerBound - 1]
    let isQuotedAsWhole =
      quote.isQuote && separator == nameRange.upperBound && !self[value].isOne(of: "\"'\\")
    guard isQuotedAsWhole else { return addValue(at: value, of: name, notation: .word) }

    let upToQuote = value..<end(from: value) { $0 != quote && !$0.isLineBreak }
    let firstWord = valueRange(at: value, notation: .word)
    guard name.holdsSecret(bytes[firstWord]) else {
      cursor = max(cursor, firstWord.upperBound)
      return
    }

    // Other flags may follow a flag within the quotes: `"--token=x --debug"`.
    let isFlag = bytes[nameRange].begins("-")
    add(isFlag ? firstWord : upToQuote)
  }

  /// Finds the argument after a flag: on the same line, a continued line, or in the next list item.
  private mutating func scanNextArgument(_ name: SecretName, after flagEnd: Int) {
    guard let argument = startOfArgument(after: flagEnd), argument > flagEnd else { return }

    let firstByte = self[argument].isQuote ? self[argument + 1] : self[argument]
    let isFlagOrShellOperator = firstByte.isOne(of: "-|&;>")
    if !isFlagOrShellOperator { addValue(at: argument, of: name, notation: .word) }
  }

  private func startOfArgument(after flagEnd: Int) -> Int? {
    let afterQuote = end(from: flagEnd, limit: 1, while: \.isQuote)
    let next = end(from: afterQuote) { $0.isBlank || $0 == UInt8(ascii: ",") }

    // `--token \` and `"--token",` may continue on the next line.
    let isContinued = self[next] == .backslash || self[next - 1] == UInt8(ascii: ",")
    guard isContinued || self[next].isLineBreak else { return next }
    let nextText = end(from: next) { $0.isWhitespace || $0 == .backslash }
    if isContinued { return nextText }

    let isListItem = hasText("- ", at: nextText)
    return isListItem ? end(from: nextText + 1, while: \.isBlank) : nil
  }

  /// Returns whether the name is itself a value, as in `name: K3S_TOKEN` or `variable "token"`.
  private func isNameItselfAValue(after before: ArraySlice<UInt8>) -> Bool {
    var text = before
    while let last = text.last, last.isBlank || last.isOne(of: "\"':=") { text.removeLast() }
    return text.ends("name") || text.ends("variable")
  }

  /// Finds the `value` or `default` key that follows a label, before the next `name` key or `}`.
  private mutating func scanSiblingValue(_ name: SecretName, after label: Int) {
    for offset in label..<min(bytes.count, label + Self.maxSearchDistance) {
      let isInsideWord = self[offset - 1].isNamePart
      if isInsideWord { continue }
      if self[offset] == UInt8(ascii: "}") { return }

      // The keys of interest are short, so the limits only save time.
      let keyEnd = end(from: offset, limit: 8, while: \.isLetter)
      let separator = end(from: keyEnd, limit: 20) { $0.isBlank || $0.isQuote }
      let isKey = keyEnd > offset && self[separator].isOne(of: ":=")
      guard isKey else { continue }
      if hasText("name", at: offset) { return }

      let isValueKey = hasText("value", at: offset) && keyEnd - offset == "value".utf8.count
      if isValueKey || hasText("default", at: offset) {
        return scanMappingValue(name, after: separator, key: offset)
      }
    }
  }

  /// Finds the scalar after a YAML or JSON key, on the key's line or indented below it.
  private mutating func scanMappingValue(_ name: SecretName, after separator: Int, key: Int) {
    let value = skippingAnchorAndTag(from: end(from: separator + 1, while: \.isBlank))
    if isNestedMapping(at: value) { return }

    let isBlockScalar = isBlockScalarHeader(at: value)
    let startsOnKeyLine = !isBlockScalar && !self[value].isLineBreak && !hasText("# ", at: value)
    if startsOnKeyLine {
      if mayBeInBrackets(key) { return addValue(at: value, of: name, notation: .flow) }
      addValue(at: value, of: name, notation: .line)
    }
    scanIndentedLines(name, below: value, key: key, isBlockScalar: isBlockScalar)
  }

  /// Returns the offset of `x` in `&anchor !tag x`. The last word of a line is never skipped, because
  /// a password may start with `&` or `!`.
  private func skippingAnchorAndTag(from start: Int) -> Int {
    var offset = start
    for _ in 0..<2 where self[offset].isOne(of: "&!") {
      let wordEnd = end(from: offset, limit: Self.maxSearchDistance) { !$0.isWhitespace }
      let nextWord = end(from: wordEnd, while: \.isBlank)
      if self[nextWord].isLineBreak { break }
      offset = nextWord
    }
    return offset
  }

  /// Returns whether a value is a mapping such as `{a: b}` or `{}`, unlike `{{ template }}` or `{s3cret}`.
  private func isNestedMapping(at value: Int) -> Bool {
    guard self[value] == UInt8(ascii: "{"), !hasText("{{", at: value) else { return false }
    let keyEnd = end(from: value + 1, limit: Self.maxSearchDistance) { !$0.isOne(of: ":=}\n") }
    return self[keyEnd].isOne(of: ":=") || !bytes[value..<keyEnd].contains(where: \.isNamePart)
  }

  /// Returns whether a value is a YAML header such as `|`, `>-` or `|+2`.
  private func isBlockScalarHeader(at value: Int) -> Bool {
    let headerEnd = end(from: value, limit: 3) { $0.isOne(of: "|>+-") || $0.isDigit }
    return self[value].isOne(of: "|>") && self[headerEnd].isWhitespace
  }

  /// Records the lines that continue a value, which are indented more than its key.
  private mutating func scanIndentedLines(
    _ name: SecretName, below value: Int, key: Int, isBlockScalar: Bool
  ) {
    let keyColumn = line(before: key).count
    guard keyColumn < Self.maxSearchDistance else { return }

    var lineEnd = end(from: value) { !$0.isLineBreak }
    while lineEnd < bytes.count {
      let textStart = end(from: lineEnd, while: \.isWhitespace)
      let text = textStart..<end(from: textStart) { !$0.isLineBreak }
      guard line(before: textStart).count > keyColumn else { return }
      if !isBlockScalar, isCommentOrMappingEntry(bytes[text]) { return }

      let isPEMBoundary = bytes[text].begins("-----")
      if name.holdsSecret(bytes[text]), !isPEMBoundary { add(text) }
      lineEnd = text.upperBound
    }
  }

  private func isCommentOrMappingEntry(_ line: ArraySlice<UInt8>) -> Bool {
    line.begins("#")
      || line.indices.contains { line[$0] == UInt8(ascii: ":") && self[$0 + 1].isWhitespace }
  }

  /// Returns whether an offset seems to be in `{…}` or `[…]`. A very long line is assumed to be JSON.
  private func mayBeInBrackets(_ offset: Int) -> Bool {
    let before = line(before: offset)
    return before.count == Self.maxSearchDistance || before.contains { $0.isOne(of: "{[,") }
  }

  /// Records the value at an offset, if it is a secret.
  mutating func addValue(at offset: Int, of name: SecretName, notation: Notation) {
    let range = valueRange(at: offset, notation: notation)
    if name.holdsSecret(bytes[range]) {
      add(range)
    } else if range.count > Self.maxSearchDistance {
      // Skip most of a long value, to keep the scan linear. Any other value is scanned again,
      // because it may be a URL or a list of assignments.
      cursor = max(cursor, range.upperBound - Self.maxSearchDistance)
    }
  }

  /// Returns the value at an offset without its quotes. An unclosed quote runs to the end of the line.
  func valueRange(at offset: Int, notation: Notation) -> Range<Int> {
    let offset = min(offset, bytes.count)
    let hasEscapedQuotes = self[offset] == .backslash && self[offset + 1].isQuote
    if hasEscapedQuotes {
      return offset + 2..<end(from: offset + 2) { $0 != .backslash && !$0.isLineBreak }
    }
    if self[offset].isQuote { return offset + 1..<closingQuote(forQuoteAt: offset) }

    // The braces of a template must not end the value, as they would in flow notation.
    let isTemplate = hasText("{{", at: offset) || hasText("${", at: offset)
    let notation = isTemplate ? .word : notation
    var stop = offset
    while !self[stop].isLineBreak, !endsValue(at: stop, notation) { stop += 1 }

    // Drop trailing blanks and separators.
    while stop > offset, self[stop - 1].isBlank || self[stop - 1].isOne(of: ";,\\") { stop -= 1 }
    return offset..<stop
  }

  /// Returns the offset of the closing quote, or else of the end of the line.
  private func closingQuote(forQuoteAt opening: Int) -> Int {
    let quote = self[opening]
    var offset = opening + 1
    while !self[offset].isLineBreak {
      let byte = self[offset]
      let next = self[offset + 1]
      // The inner quotes of `'it's'` and `'it''s'` are part of the value.
      if byte == quote, !next.isNamePart, next != quote { break }

      let escapesNext = (byte == .backslash || byte == quote) && !next.isLineBreak
      offset += escapesNext ? 2 : 1
    }
    return offset
  }

  private func endsValue(at offset: Int, _ notation: Notation) -> Bool {
    let (byte, next) = (self[offset], self[offset + 1])
    if source == .message, byte == UInt8(ascii: "`") { return true }
    switch notation {
    case .word: return byte.isBlank || (byte.isQuote && !next.isNamePart)
    case .line: return byte.isBlank && next == UInt8(ascii: "#")
    case .flow: return byte.isOne(of: ",}]") && !next.isNamePart
    }
  }
}
