/// Splits a unit's value into words as systemd's `extract_first_word` does, with unquoting and C
/// escapes. An unknown escape is kept verbatim, since systemd only warns about it.
struct ExecWordSplitter {
  private let text: MappedText
  private var offset = 0

  init(_ text: MappedText) { self.text = text }

  enum Result {
    case word(Word)
    /// A standalone `;`.
    case separator
    /// An unclosed quote, which makes systemd drop the whole line.
    case unbalanced(Span)
    case end
  }

  mutating func next() -> Result {
    while let byte = text.byte(offset), byte.isWhitespace { offset += 1 }
    guard offset < text.count else { return .end }
    if isSeparator(offset) {
      offset += 1
      return .separator
    }
    if text.bytes[offset] == .backslash, isSeparator(offset + 1) {
      defer { offset += 2 }
      return .word(
        Word(text.slice(offset + 1..<offset + 2), span: text.span(of: offset..<offset + 2)))
    }
    return readWord()
  }

  /// Returns whether a standalone `;` is at the offset.
  private func isSeparator(_ place: Int) -> Bool {
    text.byte(place) == UInt8(ascii: ";") && text.byte(place + 1)?.isWhitespace != false
  }

  private mutating func readWord() -> Result {
    let start = offset
    var word = Word(MappedText(anchor: text.span(of: start..<start)), span: text.span)
    var quote: (byte: UInt8, at: Int)?
    while let byte = text.byte(offset) {
      if byte == .backslash {
        readEscape(into: &word.text)
        word.isQuoted = true
      } else if let close = text.bytes.templateEnd(at: offset) {
        // Whitespace in a template expression disappears on rendering, so it ends no word.
        let part = text.slice(offset..<close)
        word.append(part, unknown: .template, from: part.span)
        offset = close
      } else if let open = quote {
        if byte == open.byte { quote = nil } else { word.text.append(byte, text.places[offset]) }
        offset += 1
      } else if byte.isQuote {
        quote = (byte, offset)
        word.isQuoted = true
        offset += 1
      } else if byte.isWhitespace {
        break
      } else {
        word.text.append(byte, text.places[offset])
        offset += 1
      }
    }
    if let quote { return .unbalanced(text.span(of: quote.at..<quote.at + 1)) }
    word.span = text.span(of: start..<offset)
    return .word(word)
  }

  private mutating func readEscape(into word: inout MappedText) {
    guard let escape = CEscape(text, at: offset + 1) else {
      word.append(text.slice(offset..<offset + 2))
      offset += 2
      return
    }
    let end = offset + 1 + escape.length
    word.append(escape.bytes, from: text.span(of: offset..<end))
    offset = end
  }
}
