package import ClusterModel
package import Syntax

/// A source file with helpers for inspecting and editing the text around an offset.
package struct EditedText {
  package let file: SourceFile
  package let isJSON: Bool
  /// Whether new collections go on one line, because their models' layout does not fit the destination.
  package var isFlowOnly = false

  package init(_ file: SourceFile) {
    self.file = file
    isJSON = file.looksLikeJSON
  }

  /// The text before any edit.
  package var bytes: [UInt8] { file.bytes }

  /// Returns the span of a range in this file.
  package func span(_ range: Range<Int>) -> Span { file.span(range) }

  /// Returns an edit that inserts text at an offset.
  package func insertion(at offset: Int, _ text: String) -> TextEdit {
    TextEdit(Span(file.id, offset, offset), text)
  }

  /// Returns the range of the line that contains an offset, excluding the line break.
  package func line(at offset: Int) -> Range<Int> {
    // Search locally, because building a line map for each edit would be too slow.
    let feed = UInt8(ascii: "\n")
    let offset = min(max(offset, file.byteOrderMarkLength), bytes.count)
    let start = bytes[..<offset].lastIndex(of: feed).map { $0 + 1 } ?? file.byteOrderMarkLength
    guard let end = bytes[offset...].firstIndex(of: feed) else { return start..<bytes.count }
    return start..<(end > start && bytes[end - 1] == UInt8(ascii: "\r") ? end - 1 : end)
  }

  /// Returns the offset just past the line break.
  func endOfLine(at offset: Int) -> Int {
    bytes[min(max(offset, 0), bytes.count)...].firstIndex(of: UInt8(ascii: "\n")).map { $0 + 1 }
      ?? bytes.count
  }

  /// Returns the line's own line break, or the previous line's if this is an unterminated last
  /// line.
  package func lineBreak(at offset: Int) -> String {
    var end = endOfLine(at: offset)
    if end == bytes.count, bytes.last != UInt8(ascii: "\n") { end = line(at: offset).lowerBound }
    let isPair = end >= 2 && end <= bytes.count && bytes[end - 2] == UInt8(ascii: "\r")
    return isPair ? "\r\n" : "\n"
  }

  /// Returns the line's text before an offset.
  package func prefix(of offset: Int) -> String { file.text(line(at: offset).lowerBound..<offset) }

  /// Returns the line's text from an offset onward.
  package func suffix(of offset: Int) -> String {
    file.text(offset..<max(offset, line(at: offset).upperBound))
  }

  /// Returns whether only whitespace and a comment follow on the line.
  package func endsLine(at offset: Int) -> Bool {
    let rest = suffix(of: offset).drop { $0 == " " || $0 == "\t" }
    return rest.isEmpty || rest.hasPrefix("#")
  }

  /// Returns an edit that inserts lines below the line at an offset.
  package func insertionOfLines(_ lines: [String], below offset: Int) -> TextEdit {
    let lineBreak = lineBreak(at: offset)
    return insertion(at: line(at: offset).upperBound, lines.map { lineBreak + $0 }.joined())
  }

  /// Returns the quote character that encloses a range, if any.
  package func quote(around range: Range<Int>) -> UInt8? {
    guard let before = bytes[safe: range.lowerBound - 1], bytes.indices.contains(range.upperBound),
      before == bytes[range.upperBound], before.isQuote
    else { return nil }
    return before
  }

  /// Returns the quote character for a new value, copied from the last value of the same kind: a
  /// string, or one that looks like a number or Boolean.
  package func quote(besides flags: [Flag], for value: String) -> UInt8? {
    let isNumber = ScalarText.mayResolveToNonString(value)
    let alike = flags.last { flag in
      guard let text = flag.text, flag.valueSpan.file == file.id, !flag.valueSpan.range.isEmpty
      else { return false }
      return ScalarText.mayResolveToNonString(text) == isNumber
    }
    guard let alike else { return isJSON && !isNumber ? ScalarText.doubleQuote : nil }
    return quote(around: alike.valueSpan.range)
  }

  /// Returns an edit that removes all lines of a range, including their line breaks.
  package func removalOfLines(of range: Range<Int>) -> TextEdit {
    TextEdit(span(line(at: range.lowerBound).lowerBound..<endOfLine(at: range.upperBound)), "")
  }

  /// Returns the quote character at an offset, if any.
  package func quote(at offset: Int) -> UInt8? {
    bytes[safe: offset].flatMap { $0.isQuote ? $0 : nil }
  }

  /// Returns an edit that removes the line around a range. For an unterminated last line, it
  /// removes the preceding line break.
  package func removalOfLine(of range: Range<Int>) -> TextEdit {
    let start = line(at: range.lowerBound).lowerBound
    let end = endOfLine(at: range.upperBound)
    guard end == bytes.count, bytes.last != UInt8(ascii: "\n"), start > 0 else {
      return TextEdit(span(start..<end), "")
    }
    return TextEdit(span(line(at: start - 1).upperBound..<end), "")
  }

  /// Returns edits that append an entry to a flow collection. If the last entry has its own line,
  /// the new one goes on the next line, after any trailing comment.
  package func addition(_ entry: String, behind last: Range<Int>) -> [TextEdit] {
    let end = last.upperBound
    let prefix = prefix(of: last.lowerBound)
    guard prefix.allSatisfy(\.isWhitespace) else { return [insertion(at: end, ", \(entry)")] }
    let line = lineBreak(at: end) + prefix + entry
    let endOfLine = self.line(at: end).upperBound
    // After a trailing comma, the comment on that line stays with its entry.
    if bytes[safe: end] == UInt8(ascii: ","), endsLine(at: end + 1) {
      return [insertion(at: endOfLine, line + ",")]
    }
    guard endsLine(at: end), endOfLine > end else { return [insertion(at: end, ",\(line)")] }
    return [insertion(at: end, ","), insertion(at: endOfLine, line)]
  }

  /// Returns the range of a flow collection entry, extended over the comma and whitespace to remove
  /// with it.
  package func rangeIncludingComma(_ range: Range<Int>) -> Range<Int> {
    var end = range.upperBound
    while end < bytes.count, bytes[end].isWhitespace { end += 1 }
    if end < bytes.count, bytes[end] == UInt8(ascii: ",") {
      end += 1
      while end < bytes.count, bytes[end].isWhitespace { end += 1 }
      return range.lowerBound..<end
    }
    var start = range.lowerBound
    while let byte = bytes[safe: start - 1], byte.isWhitespace { start -= 1 }
    guard bytes[safe: start - 1] == UInt8(ascii: ",") else { return range }
    return (start - 1)..<range.upperBound
  }

  /// Returns an edit that writes `[]` or `{}` as the value of a key whose block is removed.
  package func emptyCollectionEdit(after key: Span, _ value: String) -> TextEdit? {
    guard let colon = colon(after: key), endsLine(at: colon + 1) else { return nil }
    return insertion(at: colon + 1, " \(value)")
  }

  /// Returns whether a key's value is a flow collection.
  package func isFlow(after key: Span) -> Bool {
    guard let colon = colon(after: key) else { return false }
    let value = bytes[(colon + 1)...].first { !$0.isWhitespace }
    return value == UInt8(ascii: "{") || value == UInt8(ascii: "[")
  }

  /// Returns whether the flags are the entries of a block mapping.
  package func isBlockMapping(_ set: FlagSet) -> Bool {
    guard case .mapping = set.style, set.anchor.file == file.id, colon(after: set.anchor) != nil
    else { return false }
    return !isFlow(after: set.anchor)
  }

  func colon(after key: Span) -> Int? {
    var offset = Int(key.end)
    while let byte = bytes[safe: offset], byte.isWhitespace || byte.isQuote { offset += 1 }
    return bytes[safe: offset] == UInt8(ascii: ":") ? offset : nil
  }
}

extension [UInt8] {
  /// Returns the byte at an index, or `nil` if the index is out of range.
  package subscript(safe index: Int) -> UInt8? { indices.contains(index) ? self[index] : nil }
}

extension [TextEdit] {
  /// The sorted edits, with overlapping deletions merged, or `nil` if any other edits overlap.
  package var withoutOverlap: [TextEdit]? {
    var result: [TextEdit] = []
    for edit in sorted(by: { $0.span < $1.span }) {
      guard let last = result.last, last.span.overlaps(edit.span) else {
        result.append(edit)
        continue
      }
      guard last.replacement.isEmpty, edit.replacement.isEmpty else { return nil }
      result[result.count - 1] = TextEdit(last.span.union(edit.span), "")
    }
    return result
  }
}

extension [[TextEdit]?] {
  /// All of the edits, or `nil` if a part is missing.
  package var allJoined: [TextEdit]? { contains(nil) ? nil : flatMap { $0 ?? [] } }
}

extension FlagSet {
  /// The flag that appears last in the file.
  package var lastFlag: Flag? { flags.max { $0.entrySpan.end < $1.entrySpan.end } }
}
