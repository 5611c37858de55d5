/// Reads one source word, which an unquoted variable can expand to any number of words.
extension ShellLexer {
  private struct Builder {
    var finished: [Word] = []
    var current: Word
    /// Whether the current word has begun. Empty quotes are enough to begin one.
    var isStarted = false

    init(_ anchor: Span) { current = Word(MappedText(anchor: anchor), span: anchor) }

    mutating func append(_ byte: UInt8, _ place: Span) {
      current.text.append(byte, place)
      isStarted = true
    }

    mutating func finish(_ anchor: Span) {
      if isStarted { finished.append(current) }
      current = Word(MappedText(anchor: anchor), span: anchor)
      isStarted = false
    }
  }

  mutating func readWords() -> [Word] {
    let start = offset
    var builder = Builder(text.span(of: start..<start))
    while let byte = text.byte(offset),
      !Self.endsWord(byte, text, offset) || startsProcessSubstitutionOrArray(start)
        || placeholderEnd != nil
    {
      step(byte, &builder)
    }
    // Always advance, so that an unexpected byte cannot cause an infinite loop.
    if offset == start { offset += 1 }
    let span = text.span(of: start..<offset)
    builder.finish(span)
    return builder.finished.map {
      var word = $0
      word.span = span
      return word
    }
  }

  private static func endsWord(_ byte: UInt8, _ text: MappedText, _ offset: Int) -> Bool {
    if byte == 0x0D { return text.byte(offset + 1) == 0x0A }
    return byte.isWhitespace || byte.isOne(of: ";&|<>()")
  }

  /// Whether `<(` or `>(` begins the word, or `NAME=(` has just been read.
  private func startsProcessSubstitutionOrArray(_ start: Int) -> Bool {
    guard let byte = text.byte(offset) else { return false }
    if byte == UInt8(ascii: "<") || byte == UInt8(ascii: ">") {
      return offset == start && text.byte(offset + 1) == UInt8(ascii: "(")
    }
    guard byte == UInt8(ascii: "("), offset > start else { return false }
    return text.byte(offset - 1) == UInt8(ascii: "=")
      && text.bytes[start..<offset - 1].allSatisfy { $0.isNamePart || $0 == UInt8(ascii: "+") }
  }

  /// The end of a documentation placeholder such as `<token>` at the current offset. The
  /// redirections `<in >out` do not match.
  var placeholderEnd: Int? {
    guard isDocument, text.byte(offset) == UInt8(ascii: "<"),
      text.byte(offset + 1)?.isNamePart == true,
      let end = text.bytes[(offset + 1)...].prefix(60).firstIndex(where: {
        "<>|;&\n".utf8.contains($0)
      }),
      text.bytes[end] == UInt8(ascii: ">"), !text.bytes[end - 1].isBlank
    else { return nil }
    return end + 1
  }

  private mutating func step(_ byte: UInt8, _ builder: inout Builder) {
    if let end = placeholderEnd { return readUnknown(.template, offset..<end, &builder) }
    switch byte {
    case .backslash:
      readBackslash(&builder)
    case UInt8(ascii: "'"):
      readSingleQuoted(&builder)
    case UInt8(ascii: "\""):
      readDoubleQuoted(&builder)
    case UInt8(ascii: "$") where text.byte(offset + 1) == UInt8(ascii: "'"):
      offset += 1
      readANSIQuoted(&builder)
    case UInt8(ascii: "$") where text.byte(offset + 1) == UInt8(ascii: "\""):
      offset += 1
    case UInt8(ascii: "$"), UInt8(ascii: "`"):
      readExpansion(&builder, isQuoted: false)
    case UInt8(ascii: "("), UInt8(ascii: "<"), UInt8(ascii: ">"):
      let bracket = byte == UInt8(ascii: "(") ? offset : offset + 1
      let end = ShellExpansion.closing(text, bracket) ?? text.count
      readUnknown(.expression, offset..<end, &builder)
    default:
      appendLiteral(&builder)
    }
  }

  /// Appends the literal byte at the current offset, or the whole unknown part that starts there.
  private mutating func appendLiteral(_ builder: inout Builder) {
    if !preexistingUnknowns.isEmpty, let part = preexistingUnknowns[offset] {
      if case .variable = part.kind {
        // The shell's own expansion handles variables.
      } else {
        return readUnknown(part.kind, part.range, &builder)
      }
    }
    if let close = text.bytes.templateEnd(at: offset) {
      return readUnknown(.template, offset..<close, &builder)
    }
    guard let byte = text.byte(offset) else { return }
    builder.append(byte, text.places[offset])
    offset += 1
  }

  /// Appends a range as an unknown part and moves past it, by at least one byte.
  private mutating func readUnknown(
    _ kind: UnknownPart.Kind, _ range: Range<Int>, _ builder: inout Builder
  ) {
    builder.current.append(text.slice(range), unknown: kind, from: text.span(of: range))
    builder.isStarted = true
    offset = max(range.upperBound, range.lowerBound + 1)
  }

  private mutating func readBackslash(_ builder: inout Builder) {
    if let length = continuationLength(offset) {
      offset += length
      return
    }
    builder.current.isQuoted = true
    guard let next = text.byte(offset + 1) else {
      builder.append(.backslash, text.places[offset])
      offset += 1
      return
    }
    builder.append(next, text.span(of: offset..<offset + 2))
    offset += 2
  }

  private mutating func readSingleQuoted(_ builder: inout Builder) {
    // Treat an unclosed single quote as an apostrophe.
    guard let end = text.bytes[(offset + 1)...].firstIndex(of: UInt8(ascii: "'")) else {
      return appendLiteral(&builder)
    }
    builder.isStarted = true
    builder.current.isQuoted = true
    offset += 1
    while offset < end { appendLiteral(&builder) }
    offset = max(offset, end + 1)
  }

  private mutating func readDoubleQuoted(_ builder: inout Builder) {
    // The intended extent of an unclosed double quote is unknown.
    guard text.bytes[(offset + 1)...].contains(UInt8(ascii: "\"")) else {
      return readUnknown(.expression, offset..<offset + 1, &builder)
    }
    builder.isStarted = true
    builder.current.isQuoted = true
    offset += 1
    while let byte = text.byte(offset), byte != UInt8(ascii: "\"") {
      if byte == .backslash, let next = text.byte(offset + 1) {
        if let length = continuationLength(offset) {
          offset += length
        } else if "$`\"\\".utf8.contains(next) {
          builder.append(next, text.span(of: offset..<offset + 2))
          offset += 2
        } else {
          appendLiteral(&builder)
        }
      } else if byte == UInt8(ascii: "$") || byte == UInt8(ascii: "`") {
        readExpansion(&builder, isQuoted: true)
      } else {
        appendLiteral(&builder)
      }
    }
    offset = min(offset + 1, text.count)
  }

  /// Reads `$'…'`, which supports C escapes.
  private mutating func readANSIQuoted(_ builder: inout Builder) {
    builder.isStarted = true
    builder.current.isQuoted = true
    offset += 1
    while let byte = text.byte(offset), byte != UInt8(ascii: "'") {
      if byte == .backslash, let escape = CEscape(text, at: offset + 1) {
        let place = text.span(of: offset..<offset + 1 + escape.length)
        for byte in escape.bytes { builder.append(byte, place) }
        offset += 1 + escape.length
      } else {
        appendLiteral(&builder)
      }
    }
    offset = min(offset + 1, text.count)
  }

  private mutating func readExpansion(_ builder: inout Builder, isQuoted: Bool) {
    guard let expansion = ShellExpansion(text, at: offset) else {
      return appendLiteral(&builder)
    }
    offset = expansion.range.upperBound
    guard let value = variables.value(of: expansion), value.count <= expansionBudget else {
      return readUnknown(expansion.kind, expansion.range, &builder)
    }
    guard case .variable(let name) = expansion.kind else { return }
    expansionBudget -= value.count
    let useSite = text.span(of: expansion.range)
    var start = builder.current.text.count
    for (index, byte) in value.bytes.enumerated() {
      if !isQuoted, byte.isWhitespace {
        note(name, start, useSite, &builder)
        builder.finish(useSite)
        start = 0
      } else {
        builder.append(byte, value.places[index])
      }
    }
    note(name, start, useSite, &builder)
  }

  private func note(_ name: String, _ start: Int, _ useSite: Span, _ builder: inout Builder) {
    let end = builder.current.text.count
    guard end > start else { return }
    builder.current.substitutions.append(
      Word.Substitution(range: start..<end, variable: name, useSite: useSite))
  }
}
