/// Finds the fenced code blocks in Markdown (CommonMark 4.5), including those inside lists.
public enum MarkdownFences {
  /// Returns the blocks in order. An opening fence may have any indentation, and its closing fence
  /// at most three columns more. In AsciiDoc, `----` also delimits a block.
  public static func find(_ text: MappedText, isAsciiDoc: Bool = false) -> [MarkdownFence] {
    var fences: [MarkdownFence] = []
    var offset = 0
    while offset < text.count {
      let line = text.physicalLine(at: offset)
      offset = line.next
      guard let opening = Opening(text, line.content, isAsciiDoc) else { continue }
      fences.append(read(text, opening, &offset))
    }
    return fences
  }

  private struct Opening {
    let mark: UInt8
    let length: Int
    let indent: Int
    let info: String
    /// Whether the fence is in a block quote, whose lines all start with `>`.
    let isQuoted: Bool

    init?(_ text: MappedText, _ line: Range<Int>, _ isAsciiDoc: Bool) {
      var start = line.lowerBound
      while start < line.upperBound, text.bytes[start].isBlank { start += 1 }
      isQuoted = text.byte(start) == UInt8(ascii: ">")
      // A list marker before the fence counts as indentation.
      start = Opening.skipListMark(text, start, line.upperBound)
      guard start < line.upperBound else { return nil }
      mark = text.bytes[start]
      let isListing = isAsciiDoc && text.string(text.trimmed(start..<line.upperBound)) == "----"
      guard mark == UInt8(ascii: "`") || mark == UInt8(ascii: "~") || isListing else { return nil }
      let mark = mark
      length = text.bytes[start..<line.upperBound].prefix { $0 == mark }.count
      guard length >= 3 else { return nil }
      let rest = text.trimmed(start + length..<line.upperBound)
      if mark == UInt8(ascii: "`"), text.bytes[rest].contains(mark) { return nil }
      indent = start - line.lowerBound - (isQuoted ? 2 : 0)
      info = text.string(rest)
    }

    private static func skipListMark(_ text: MappedText, _ start: Int, _ end: Int) -> Int {
      let digits = text.bytes[start..<end].prefix(9).prefix(while: \.isDigit).count
      guard let mark = text.byte(start + digits) else { return start }
      if digits > 0 {
        guard mark == UInt8(ascii: ".") || mark == UInt8(ascii: ")") else { return start }
      } else if !"-*+>".utf8.contains(mark) {
        return start
      }
      var place = start + digits + 1
      guard place < end, text.bytes[place].isBlank else { return start }
      while place < end, text.bytes[place].isBlank { place += 1 }
      return place
    }
  }

  private static func read(
    _ text: MappedText, _ opening: Opening, _ offset: inout Int
  ) -> MarkdownFence {
    let start = offset
    var end = start
    var content = MappedText(anchor: text.span(of: start..<start))
    while offset < text.count {
      let line = text.physicalLine(at: offset)
      // The end of a block quote also closes the fence.
      guard let inner = opening.isQuoted ? removingQuoteMarker(text, line.content) : line.content
      else {
        break
      }
      offset = line.next
      if isClosingFence(text, inner, opening) { break }
      let blanks = text.bytes[inner].prefix(opening.indent).prefix(while: \.isBlank).count
      content.append(text.slice(inner.lowerBound + blanks..<line.next))
      end = line.next
    }
    return MarkdownFence(info: opening.info, range: start..<end, content: content)
  }

  /// Returns a line without its `>` marker, or `nil` if it is not in a block quote.
  private static func removingQuoteMarker(_ text: MappedText, _ line: Range<Int>) -> Range<Int>? {
    var start = line.lowerBound
    while start < line.upperBound, text.bytes[start].isBlank { start += 1 }
    guard start < line.upperBound, text.bytes[start] == UInt8(ascii: ">") else { return nil }
    start += 1
    if start < line.upperBound, text.bytes[start].isBlank { start += 1 }
    return start..<line.upperBound
  }

  private static func isClosingFence(_ text: MappedText, _ line: Range<Int>, _ opening: Opening)
    -> Bool
  {
    let indent = text.bytes[line].prefix(while: \.isBlank).count
    guard indent <= opening.indent + 3 else { return false }
    let inner = text.trimmed(line)
    return inner.count >= opening.length && text.bytes[inner].allSatisfy { $0 == opening.mark }
  }
}
