extension EnvironmentAssignment {
  /// Parses an environment file with the rules of `EnvironmentFile=` (systemd.exec(5)), which
  /// differ from a shell's. Assignments are in source order, and the last one for a name wins.
  public static func read(file text: MappedText) -> [EnvironmentAssignment] {
    var reader = EnvironmentFileReader(text)
    reader.read()
    return reader.assignments
  }
}

/// The state machine of systemd's `parse_env_file_internal` (env-file.c). As in systemd 254 and
/// later, a trailing backslash does not continue a comment.
private struct EnvironmentFileReader {
  private let text: MappedText
  private var offset = 0
  private(set) var assignments: [EnvironmentAssignment] = []

  init(_ text: MappedText) { self.text = text }

  mutating func read() {
    while let byte = text.byte(offset) {
      if byte.isWhitespace {
        offset += 1
      } else if byte == UInt8(ascii: "#") || byte == UInt8(ascii: ";") {
        offset = endOfLine(offset)
      } else {
        readAssignment()
      }
    }
  }

  private func endOfLine(_ start: Int) -> Int {
    text.bytes[start...].firstIndex(where: \.isLineBreak) ?? text.count
  }

  private mutating func readAssignment() {
    let start = offset
    let end = endOfLine(start)
    guard let equals = text.bytes[start..<end].firstIndex(of: UInt8(ascii: "=")) else {
      offset = end
      return
    }
    let name = text.trimmed(start..<equals)
    offset = equals + 1
    let value = readValue()
    guard text.bytes[name].isName else {
      if text.bytes[name].starts(with: "--".utf8), let last = assignments.last {
        // A value with a closing quote was meant to end there, so it is not truncated.
        assignments[assignments.count - 1].isCut = last.value.span.end == last.span.end
      }
      return
    }
    assignments.append(
      EnvironmentAssignment(
        name: text.string(name), nameSpan: text.span(of: name), value: value,
        span: text.span(of: text.trimmed(start..<offset))))
  }

  /// Reads up to the line break that ends the value. Quotes are special only at the start of the
  /// value or after a closing quote; inside an unquoted value they are literal.
  private mutating func readValue() -> MappedText {
    var value = MappedText(anchor: text.span(of: offset..<offset))
    while let byte = text.byte(offset), !byte.isLineBreak {
      switch byte {
      case _ where byte.isQuote: readQuoted(byte, into: &value)
      case _ where byte.isBlank: offset += 1
      default:
        readUnquoted(into: &value)
        return value
      }
    }
    return value
  }

  /// Reads a quoted part. A backslash is an escape only in double quotes.
  private mutating func readQuoted(_ quote: UInt8, into value: inout MappedText) {
    offset += 1
    // Anchor an empty value between its quotes.
    if value.isEmpty { value = MappedText(anchor: text.span(of: offset..<offset)) }
    while let byte = text.byte(offset) {
      offset += 1
      if byte == quote { return }
      guard byte == .backslash, quote == UInt8(ascii: "\"") else {
        value.append(byte, text.places[offset - 1])
        continue
      }
      guard let next = text.byte(offset) else { return }
      let place = text.span(of: offset - 1..<offset + 1)
      if "\"\\`$".utf8.contains(next) {
        value.append(next, place)
      } else if next != 0x0A {
        value.append(.backslash, text.places[offset - 1])
        value.append(next, text.places[offset])
      }
      offset += 1
    }
  }

  private mutating func readUnquoted(into value: inout MappedText) {
    var solidCount = value.count
    while let byte = text.byte(offset), !byte.isLineBreak {
      if byte == .backslash {
        let next = text.byte(offset + 1)
        if let next, !next.isLineBreak {
          value.append(next, text.span(of: offset..<offset + 2))
        }
        solidCount = value.count
        offset += next == 0x0D && text.byte(offset + 2) == 0x0A ? 3 : 2
        continue
      }
      value.append(byte, text.places[offset])
      offset += 1
      if !byte.isBlank { solidCount = value.count }
    }
    offset = min(offset, text.count)
    if solidCount < value.count { value = value.slice(0..<solidCount) }
  }
}
