/// Expands variables in a unit's command as systemd's `replace_env_argv` does. `$NAME` expands only
/// as a whole word and is split at whitespace. `${NAME}` expands anywhere and is not split.
struct ExecExpansion {
  let environment: [String: MappedText]
  /// The number of bytes that expansion may still add. A value that exceeds it becomes unknown.
  var budget = expansionLimit

  mutating func expand(_ word: Word) -> [Word] {
    let word = Self.markingSpecifiers(in: word)
    guard word.text.bytes.contains(UInt8(ascii: "$")) else { return [word] }
    if let name = wholeVariable(word) { return split(word, name) }
    return [expandBracedVariables(word)]
  }

  /// Returns the variable name if the whole word is `$NAME`.
  private func wholeVariable(_ word: Word) -> String? {
    let name = word.text.bytes.dropFirst()
    guard word.text.has("$", at: 0), name.isName else { return nil }
    return String(decoding: name, as: UTF8.self)
  }

  private mutating func split(_ word: Word, _ name: String) -> [Word] {
    guard let value = environment[name], value.count <= budget else {
      var unknown = word
      unknown.unknowns = [UnknownPart(.variable(name), 0..<word.text.count, word.span)]
      return [unknown]
    }
    budget -= value.count
    var splitter = EnvironmentValueSplitter(value)
    return splitter.words().map { part in
      var part = part
      part.substitutions = [
        Word.Substitution(range: 0..<part.text.count, variable: name, useSite: word.span)
      ]
      part.span = word.span
      return part
    }
  }

  /// Replaces `${NAME}` and `$$`.
  private mutating func expandBracedVariables(_ word: Word) -> Word {
    let text = word.text
    var result = word
    var unknowns = word.unknowns[...]
    result.text = MappedText(anchor: text.span(of: 0..<0))
    result.unknowns = []
    var offset = 0
    while offset < text.count {
      if text.has("$$", at: offset) {
        result.text.append(UInt8(ascii: "$"), text.span(of: offset..<offset + 2))
        offset += 2
      } else if text.has("${", at: offset), let end = closingBrace(text, offset + 2) {
        result.append(
          environment[text.string(offset + 2..<end)], of: text.string(offset + 2..<end),
          for: text.slice(offset..<end + 1), &budget)
        offset = end + 1
      } else {
        while let part = unknowns.first, part.range.lowerBound <= offset {
          unknowns = unknowns.dropFirst()
          let start = result.text.count
          result.unknowns.append(
            UnknownPart(part.kind, start..<start + part.range.count, part.span))
        }
        result.text.append(text.bytes[offset], text.places[offset])
        offset += 1
      }
    }
    return result
  }

  private func closingBrace(_ text: MappedText, _ start: Int) -> Int? {
    let name = text.bytes[start...].prefix(while: \.isNamePart)
    return name.isName && text.byte(name.endIndex) == UInt8(ascii: "}") ? name.endIndex : nil
  }

  /// Decodes `%%`, and marks the other specifiers (systemd.unit(5)) as unknown.
  static func markingSpecifiers(in word: Word) -> Word {
    let text = word.text
    guard text.bytes.contains(UInt8(ascii: "%")) else { return word }
    var result = word
    var unknowns = word.unknowns[...]
    result.text = MappedText(anchor: text.span(of: 0..<0))
    result.unknowns = []
    var offset = 0
    while let byte = text.byte(offset) {
      let pair = offset..<offset + 2
      if let part = unknowns.first, part.range.lowerBound == offset {
        unknowns = unknowns.dropFirst()
        result.append(text.slice(part.range), unknown: part.kind, from: part.span)
        offset = max(part.range.upperBound, offset + 1)
      } else if text.has("%%", at: offset) {
        result.text.append(byte, text.span(of: pair))
        offset += 2
      } else if byte == UInt8(ascii: "%"), text.byte(offset + 1)?.isLetter == true {
        let name = text.string(offset + 1..<offset + 2)
        result.append(text.slice(pair), unknown: .specifier(name), from: text.span(of: pair))
        offset += 2
      } else {
        result.text.append(byte, text.places[offset])
        offset += 1
      }
    }
    return result
  }
}

/// Splits the value of a whole-word variable. Quotes group words, escapes lose their backslash, and
/// an unclosed quote extends to the end of the value.
private struct EnvironmentValueSplitter {
  let text: MappedText
  private var offset = 0

  init(_ text: MappedText) { self.text = text }

  mutating func words() -> [Word] {
    var words: [Word] = []
    while true {
      while let byte = text.byte(offset), byte.isWhitespace { offset += 1 }
      guard offset < text.count else { return words }
      words.append(readWord())
    }
  }

  private mutating func readWord() -> Word {
    var word = Word(MappedText(anchor: text.span(of: offset..<offset)), span: text.span)
    var quote: UInt8?
    while let byte = text.byte(offset), quote != nil || !byte.isWhitespace {
      if byte == .backslash, let next = text.byte(offset + 1) {
        word.text.append(next, text.span(of: offset..<offset + 2))
        offset += 2
        continue
      }
      if let open = quote, byte == open {
        quote = nil
      } else if quote == nil, byte.isQuote {
        quote = byte
      } else {
        word.text.append(byte, text.places[offset])
      }
      offset += 1
    }
    return word
  }
}
