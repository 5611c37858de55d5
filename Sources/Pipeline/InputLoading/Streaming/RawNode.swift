/// A lazy view of a JSON or block-style YAML value. Each lookup scans the bytes that it needs.
///
/// Other YAML, such as flow style or an alias, appears as a scalar and is never split.
struct RawNode {
  /// A mapping entry or a sequence element.
  struct Member {
    /// The start of its text, including the whitespace before it.
    let start: Int
    /// The key without quotes. It is empty in a sequence.
    let key: Range<Int>
    let value: RawNode
    /// False for a YAML entry that shares its line with a dash.
    var isRemovable = true
  }

  enum Style {
    case json
    case block(column: Int)
    /// A YAML value on the line of its key.
    case inline
  }

  let raw: RawBytes
  let start: Int
  let style: Style

  var isJSON: Bool { if case .json = style { true } else { false } }

  private var isSequence: Bool {
    isJSON ? raw.hasText("[", at: start) : raw.startsSequenceEntry(at: start)
  }

  /// The entries of a mapping or the elements of a sequence. A scalar has none.
  var members: some Sequence<Member> {
    sequence(state: Member?.none) { last in
      last = if let last { member(after: last) } else { firstMember }
      return last
    }
  }

  var values: some Sequence<RawNode> { members.lazy.map(\.value) }

  subscript(key: StaticString) -> RawNode? {
    members.first { raw.matches($0.key, key) }?.value
  }

  /// The scalar's first line, with escapes unresolved.
  var text: String { raw.text(scalar) }

  /// Returns whether the scalar equals one of the patterns. A final `*` matches any suffix.
  func matches(_ patterns: StaticString...) -> Bool {
    let range = scalar
    return patterns.contains { raw.matches(range, $0) }
  }

  /// Returns whether the scalar contains one of the words.
  func contains(anyOf words: [StaticString]) -> Bool {
    let range = scalar
    return words.contains { raw.contains($0, in: range) }
  }

  /// Returns the end of a member's text. In YAML, it includes the last line break.
  func end(of member: Member) -> Int {
    guard case .block(let column) = style else {
      return raw.endOfValue(at: member.value.start) ?? raw.count
    }
    return raw.endOfEntry(at: member.start, column: column, isKey: !isSequence) ?? raw.count
  }

  private var scalar: Range<Int> {
    if raw.hasText("\"", at: start) {
      return raw.endOfString(at: start).map { start + 1..<$0 - 1 } ?? start..<start
    }
    let first = raw.hasText("'", at: start) ? start + 1 : start
    var end = first
    while raw[end] >= 0x20, !raw.hasText("'", at: end), !raw.hasText("#", at: end) { end += 1 }
    while end > first, raw[end - 1] == 0x20 { end -= 1 }
    return first..<end
  }

  private var firstMember: Member? {
    switch style {
    case .inline: return nil
    case .json:
      return raw.hasText("{", at: start) || isSequence ? jsonMember(at: start + 1) : nil
    case .block(let column):
      guard isSequence || !"{[&*!|>".utf8.contains(raw[start]) && colon(after: start) != nil else {
        return nil
      }
      let startsLine = raw.skippingSpaces(from: start - column) == start
      var member = blockMember(at: start, from: startsLine ? start - column : start, column)
      member.isRemovable = startsLine
      return member
    }
  }

  private func member(after last: Member) -> Member? {
    let end = end(of: last)
    guard case .block(let column) = style else {
      let next = raw.skippingWhitespace(from: end)
      return raw.hasText(",", at: next) ? jsonMember(at: next + 1) : nil
    }
    let content = raw.skippingSpaces(from: end)
    guard content < raw.count, content - end == column,
      raw.startsSequenceEntry(at: content) == isSequence
    else {
      return nil
    }
    return blockMember(at: content, from: end, column)
  }

  private func jsonMember(at offset: Int) -> Member? {
    var first = raw.skippingWhitespace(from: offset)
    var key = first..<first
    if !isSequence {
      guard raw.hasText("\"", at: first), let end = raw.endOfString(at: first) else { return nil }
      let colon = raw.skippingWhitespace(from: end)
      guard raw.hasText(":", at: colon) else { return nil }
      key = first + 1..<end - 1
      first = raw.skippingWhitespace(from: colon + 1)
    }
    guard first < raw.count, !raw.hasText("]", at: first) else { return nil }
    return Member(start: offset, key: key, value: RawNode(raw: raw, start: first, style: .json))
  }

  private func blockMember(at content: Int, from first: Int, _ column: Int) -> Member {
    let mark = isSequence ? content : colon(after: content) ?? content
    let isQuoted = mark > content + 1 && "\"'".utf8.contains(raw[content])
    let key = isQuoted ? content + 1..<mark - 1 : content..<mark
    let next = raw.skippingSpaces(from: min(mark + 1, raw.count))
    var value = RawNode(raw: raw, start: next, style: .inline)
    if !raw.isLineEnd(at: next) {
      if isSequence {
        value = RawNode(raw: raw, start: next, style: .block(column: column + next - content))
      }
    } else if let line = raw.contentLine(from: raw.nextLine(after: next)) {
      let indentation = line.content - line.start
      if indentation > column
        || indentation == column && !isSequence && raw.startsSequenceEntry(at: line.content)
      {
        value = RawNode(raw: raw, start: line.content, style: .block(column: indentation))
      }
    }
    return Member(start: first, key: key, value: value)
  }

  /// Returns the offset of the colon that ends a YAML key on this line.
  private func colon(after content: Int) -> Int? {
    var offset = content
    while raw[offset] >= 0x20 {
      if raw.hasText(":", at: offset), raw[offset + 1] <= 0x20 { return offset }
      offset += 1
    }
    return nil
  }
}
