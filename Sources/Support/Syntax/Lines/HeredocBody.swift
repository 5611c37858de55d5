extension ShellLexer {
  /// Expands the body of a heredoc whose delimiter is unquoted.
  mutating func expand(_ raw: MappedText) -> MappedText {
    var text = MappedText(anchor: raw.span(of: 0..<0))
    var offset = 0
    while let byte = raw.byte(offset) {
      if byte == .backslash, let next = raw.byte(offset + 1) {
        let length = Self.escapeLength(raw, offset)
        if length > 0 {
          if !next.isLineBreak { text.append(next, raw.span(of: offset..<offset + 2)) }
          offset += length
          continue
        }
      } else if let expansion = ShellExpansion(raw, at: offset) {
        if let value = variables.value(of: expansion), value.count <= expansionBudget {
          expansionBudget -= value.count
          text.append(value)
        } else {
          // Keep an unknown expansion as one word by replacing its spaces and double quotes.
          for place in expansion.range {
            let byte = raw.bytes[place]
            let own = byte == UInt8(ascii: "\"") ? UInt8(ascii: "'") : byte
            text.append(byte.isBlank ? Array("\u{A0}".utf8) : [own], from: raw.places[place])
          }
        }
        offset = expansion.range.upperBound
        continue
      }
      text.append(byte, raw.places[offset])
      offset += 1
    }
    return text
  }

  /// Expands shell variables in a word of a heredoc file, or returns `nil` if none can apply.
  static func fill(_ word: some Sequence<UInt8>, of file: SourceFile) -> [UInt8]? {
    guard let variables = file.variables, word.contains(UInt8(ascii: "$")) else { return nil }
    let text = MappedText(word, from: file.span)
    var lexer = ShellLexer(text, variables: variables)
    return lexer.expand(text).bytes
  }

  /// Returns the length of the escape at a backslash, or 0 if the backslash is literal.
  private static func escapeLength(_ raw: MappedText, _ offset: Int) -> Int {
    switch raw.byte(offset + 1) {
    case UInt8(ascii: "$"), UInt8(ascii: "`"), .backslash, 0x0A: 2
    case 0x0D where raw.byte(offset + 2) == 0x0A: 3
    default: 0
    }
  }
}
