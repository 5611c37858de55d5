extension DataNode {
  /// The scalar's value with each byte mapped to its source, across quotes, escapes, folding and
  /// indentation. If that is impossible, as for an alias, every byte maps to the whole value. Empty
  /// for other kinds.
  public var mappedText: MappedText {
    let target = target
    if kind == .scalar, !isAlias, !target.flags.contains(.pooled) {
      let start = Int(target.textStart)
      return MappedText(tree.file, start..<start + Int(target.textLength))
    }
    let value = withText { Array($0) }
    var scan = ScalarScan(self)
    if !isAlias, let text = scan.place(value) { return text }
    return MappedText(value, from: valueSpan)
  }

  /// Whether each line of the value appears unchanged in the file, so that it can be edited in
  /// place.
  public var isVerbatim: Bool {
    !isAlias && (style == .literal || !target.flags.contains(.pooled))
  }
}

/// Aligns a scalar's source text with its decoded value.
private struct ScalarScan {
  private let file: SourceFile
  private let style: DataNode.Style
  private let end: Int
  private var place: Int

  init(_ node: DataNode) {
    file = node.tree.file
    style = node.style
    let range = node.valueSpan.range.clamped(to: 0..<file.bytes.count)
    end = range.upperBound
    place = range.lowerBound
    if style == .literal || style == .folded {
      let header = file.bytes[range].firstIndex(of: UInt8(ascii: "\n"))
      place = header.map { $0 + 1 } ?? end
    }
  }

  private var byte: UInt8? { place < end ? file.bytes[place] : nil }

  /// Maps each byte of the value to its source, or returns `nil` if the two do not match.
  mutating func place(_ value: [UInt8]) -> MappedText? {
    var text = MappedText(anchor: Span(file.id, place, place))
    while text.count < value.count {
      let wanted = value[text.count]
      let start = place
      var count = 1
      switch byte {
      case .backslash? where style == .doubleQuoted:
        count = UTF8.utf8SequenceLength(of: wanted)
        guard skipEscape(count) else { continue }
      case let byte? where byte.isWhitespace:
        place += 1
        // Skip whitespace that folding or indentation removed.
        guard wanted.isWhitespace else { continue }
      case nil where wanted.isWhitespace: break
      case wanted?:
        place += 1
        if style == .singleQuoted, wanted == UInt8(ascii: "'") { place += 1 }
      default: return nil
      }
      guard text.count + count <= value.count else { return nil }
      text.append(
        value[text.count..<text.count + count], from: Span(file.id, start, min(place, end)))
    }
    return text
  }

  /// Skips an escape that decodes to `count` bytes. Returns `false` for an escaped line break,
  /// which decodes to nothing.
  private mutating func skipEscape(_ count: Int) -> Bool {
    place += 1
    guard let byte, !byte.isLineBreak else { return false }
    switch byte {
    case UInt8(ascii: "x"): place += 3
    // A four-byte character is written as a surrogate pair.
    case UInt8(ascii: "u"): place += count == 4 ? 11 : 5
    case UInt8(ascii: "U"): place += 9
    default: place += 1
    }
    return true
  }
}

extension UTF8 {
  /// Returns the length of the UTF-8 sequence that starts with a byte.
  fileprivate static func utf8SequenceLength(of first: UInt8) -> Int {
    switch first {
    case 0xC0...0xDF: 2
    case 0xE0...0xEF: 3
    case 0xF0...0xFF: 4
    default: 1
    }
  }
}
