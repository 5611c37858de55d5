/// Splits an nginx or keepalived configuration into words, terminators and braces.
struct BlockTokenizer {
  enum Token {
    case word(ConfigWord)
    /// `;`, or the end of a line that has words.
    case end(Span)
    case open(Span)
    case close(Span)
  }

  private let file: SourceFile
  private let dialect: BlockConfig.Dialect
  private var offset: Int
  private var hasWords = false
  private(set) var unclosedQuote: Span?

  init(_ file: SourceFile, _ dialect: BlockConfig.Dialect) {
    self.file = file
    self.dialect = dialect
    offset = file.textStart
  }

  var end: Span { Span(file.id, file.bytes.count, file.bytes.count) }

  /// Whether the next token, ignoring line breaks, is an opening brace.
  var isOpeningNext: Bool {
    var copy = self
    while let byte = copy.byte, byte.isWhitespace || copy.isComment { copy.skip() }
    return copy.byte == UInt8(ascii: "{") && !copy.has("{{") && !copy.has("{%")
  }

  mutating func next() -> Token? {
    while let byte {
      if byte == 0x0A, dialect == .keepalived, hasWords {
        hasWords = false
        defer { offset += 1 }
        return .end(spanAtCursor(1))
      }
      if byte.isWhitespace || isComment || has("{%") {
        skip()
        continue
      }
      switch byte {
      case UInt8(ascii: ";") where dialect == .nginx: return punctuation { .end($0) }
      case UInt8(ascii: "{") where !has("{{"): return punctuation { .open($0) }
      case UInt8(ascii: "}"): return punctuation { .close($0) }
      default:
        hasWords = true
        return .word(word())
      }
    }
    guard hasWords, dialect == .keepalived else { return nil }
    hasWords = false
    return .end(end)
  }

  private var byte: UInt8? { file.bytes.indices.contains(offset) ? file.bytes[offset] : nil }

  private func has(_ text: StaticString) -> Bool { file.bytes.has(text, at: offset) }

  private func spanAtCursor(_ count: Int) -> Span { Span(file.id, offset, offset + count) }

  private mutating func punctuation(_ token: (Span) -> Token) -> Token {
    defer {
      offset += 1
      hasWords = false
    }
    return token(spanAtCursor(1))
  }

  private var isComment: Bool {
    byte == UInt8(ascii: "#") || (dialect == .keepalived && byte == UInt8(ascii: "!"))
  }

  /// Skips one whitespace byte, a comment or a `{% … %}` template tag.
  private mutating func skip() {
    if isComment {
      offset = file.bytes[offset...].firstIndex(of: 0x0A) ?? file.bytes.count
    } else if has("{%") {
      let tag = file.bytes[(offset + 2)...].prefix { $0 != 0x0A }
      let end = tag.indices.first { tag[$0...].starts(with: "%}".utf8) } ?? tag.endIndex
      offset = min(file.bytes.count, end + 2)
    } else {
      offset += 1
    }
  }

  private mutating func word() -> ConfigWord {
    let start = offset
    var text: [UInt8] = []
    var isQuoted = false
    while let byte, !endsWord(byte) {
      if byte.isQuote && isQuoteHere(start) {
        isQuoted = true
        readQuoted(byte, &text)
      } else if byte == .backslash, dialect == .nginx {
        text.appendEscape(of: file.bytes[...], at: &offset, bare: " ;")
      } else if let count = bracedExpressionLength {
        text += file.bytes[offset..<(offset + count)]
        offset += count
      } else {
        text.append(byte)
        offset += 1
      }
    }
    return ConfigWord(text, start..<offset, of: file, isQuoted: isQuoted)
  }

  /// nginx quotes whole words only; keepalived also parts of them.
  private func isQuoteHere(_ start: Int) -> Bool { dialect == .keepalived || offset == start }

  private func endsWord(_ byte: UInt8) -> Bool {
    if byte.isWhitespace { return true }
    switch byte {
    case UInt8(ascii: ";"): return dialect == .nginx
    case UInt8(ascii: "{"): return bracedExpressionLength == nil
    case UInt8(ascii: "}"): return true
    case UInt8(ascii: "#"), UInt8(ascii: "!"): return dialect == .keepalived
    default: return false
    }
  }

  /// The length of the `${name}` or `{{ … }}` at the current offset, whose braces open no block.
  private var bracedExpressionLength: Int? {
    if has("{{") { return (file.bytes.templateEnd(at: offset) ?? offset + 2) - offset }
    guard has("${") else { return nil }
    let rest = file.bytes[offset...].prefix(160).prefix { $0 != 0x0A }
    return rest.firstIndex(of: UInt8(ascii: "}")).map { $0 + 1 - offset }
  }

  private mutating func readQuoted(_ quote: UInt8, _ text: inout [UInt8]) {
    let start = offset
    offset += 1
    while let byte, byte != quote {
      // In keepalived, a quoted string ends at the end of the line.
      if byte == 0x0A, dialect == .keepalived { break }
      if byte == .backslash {
        text.appendEscape(of: file.bytes[...], at: &offset, bare: " ;")
      } else {
        text.append(byte)
        offset += 1
      }
    }
    if byte == quote {
      offset += 1
    } else {
      unclosedQuote = unclosedQuote ?? Span(file.id, start, start + 1)
      guard dialect == .nginx else { return }
      // Recover by assuming that the string ends at the next semicolon or line break.
      let line = file.bytes[(start + 1)...].prefix { $0 != 0x0A && $0 != UInt8(ascii: ";") }
      (text, offset) = (Array(line), line.endIndex)
    }
  }
}
