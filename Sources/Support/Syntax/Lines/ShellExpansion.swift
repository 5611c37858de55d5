/// An unevaluated `$…` or backtick expansion in shell text.
struct ShellExpansion {
  /// The kind of unknown part that results if the value is not known.
  let kind: UnknownPart.Kind
  /// Whether the variable's value is used only when non-empty, as in `${NAME:-…}`.
  var requiresNonEmpty = false

  /// The maximum length of an expansion in bytes, which keeps parsing linear when many are
  /// unclosed. A longer one is read as literal text.
  static let maxLength = 16_384

  /// The maximum nesting depth of brackets and quotes.
  static let maxDepth = 64
  let range: Range<Int>

  /// Parses the expansion at the offset, or returns `nil` if the byte there is literal.
  init?(_ text: MappedText, at offset: Int) {
    guard let first = text.byte(offset) else { return nil }
    if first == UInt8(ascii: "`") {
      guard let end = Self.closingBacktick(text, offset + 1) else { return nil }
      kind = .commandOutput
      range = offset..<end
      return
    }
    guard first == UInt8(ascii: "$"), let next = text.byte(offset + 1) else { return nil }
    if next == UInt8(ascii: "(") {
      guard let end = Self.closing(text, offset + 1) else { return nil }
      kind = .commandOutput
      range = offset..<end
    } else if next == UInt8(ascii: "{") {
      guard let end = Self.closing(text, offset + 1) else { return nil }
      (kind, requiresNonEmpty) = Self.braced(text, offset + 2..<end - 1)
      range = offset..<end
    } else if next.isNameStart {
      let length = text.bytes[(offset + 1)...].prefix(while: \.isNamePart).count
      kind = .variable(text.string(offset + 1..<offset + 1 + length))
      range = offset..<offset + 1 + length
    } else if next.isDigit || "@*#?$!-".utf8.contains(next) {
      kind = .variable(text.string(offset + 1..<offset + 2))
      range = offset..<offset + 2
    } else {
      return nil
    }
  }

  private static func braced(
    _ text: MappedText, _ inner: Range<Int>
  ) -> (kind: UnknownPart.Kind, requiresNonEmpty: Bool) {
    let name = text.bytes[inner].prefix(while: \.isNamePart)
    let rest = text.bytes[name.endIndex..<inner.upperBound]
    let requiresNonEmpty = rest.starts(with: ":-".utf8) || rest.starts(with: ":?".utf8)
    guard name.isName, rest.isEmpty || requiresNonEmpty else { return (.expression, false) }
    return (.variable(String(decoding: name, as: UTF8.self)), requiresNonEmpty)
  }

  private static func closingBacktick(_ text: MappedText, _ start: Int) -> Int? {
    var offset = start
    while let byte = text.byte(offset) {
      if byte == UInt8(ascii: "`") { return offset + 1 }
      offset += byte == .backslash ? 2 : 1
    }
    return nil
  }

  /// Returns the offset after the bracket that closes the one at `start`, skipping quoted text and
  /// nested brackets.
  static func closing(_ text: MappedText, _ start: Int) -> Int? {
    var open: [UInt8] = []
    var offset = start
    while offset < start + maxLength, open.count < maxDepth, let byte = text.byte(offset) {
      let inDoubleQuotes = open.last == UInt8(ascii: "\"")
      switch byte {
      case .backslash: offset += 1
      case UInt8(ascii: "'") where !inDoubleQuotes:
        let rest = text.bytes[(offset + 1)...].prefix(maxLength)
        guard let end = rest.firstIndex(of: byte) else { return nil }
        offset = end
      case UInt8(ascii: "\""):
        if inDoubleQuotes { open.removeLast() } else { open.append(byte) }
      case UInt8(ascii: "("), UInt8(ascii: "{"):
        let isExpansion = text.byte(offset - 1) == UInt8(ascii: "$")
        if isExpansion || (!inDoubleQuotes && open.last == nil) || open.last == byte {
          open.append(byte)
        }
      case UInt8(ascii: ")") where open.last == UInt8(ascii: "("),
        UInt8(ascii: "}") where open.last == UInt8(ascii: "{"):
        open.removeLast()
        if open.isEmpty { return offset + 1 }
      default: break
      }
      offset += 1
    }
    return nil
  }
}
