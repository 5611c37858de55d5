package import Syntax

/// Removes entries from a flow list or mapping.
package struct FlowRemoval {
  let text: EditedText
  /// The ranges of the entries to remove.
  let ranges: [Range<Int>]

  package init(text: EditedText, ranges: [Range<Int>]) {
    self.text = text
    self.ranges = ranges
  }

  /// The edits. An entry that has its own line is removed with that line. Removing the last entry
  /// also removes the preceding comma.
  package var edits: [TextEdit] {
    ranges.flatMap { range -> [TextEdit] in
      let end = endWithComma(range)
      guard isAloneOnLine(range, end) else {
        return [TextEdit(text.span(text.rangeIncludingComma(range)), "")]
      }
      let isLast = end == range.upperBound
      let comma = isLast ? commaBefore(text.line(at: range.lowerBound).lowerBound) : nil
      let line = text.removalOfLine(of: range)
      return (comma.map { [TextEdit(text.span($0..<($0 + 1)), "")] } ?? []) + [line]
    }
  }

  /// Returns the end of the entry, including a following comma on the same line.
  private func endWithComma(_ range: Range<Int>) -> Int {
    var end = range.upperBound
    while let byte = text.bytes[safe: end], byte.isBlank { end += 1 }
    return text.bytes[safe: end] == UInt8(ascii: ",") ? end + 1 : range.upperBound
  }

  /// Returns whether the entry is alone on its line, apart from a comment. Returns false if its
  /// comma is on a later line, which `rangeIncludingComma` handles.
  private func isAloneOnLine(_ range: Range<Int>, _ end: Int) -> Bool {
    let isOneLine = text.line(at: range.lowerBound) == text.line(at: max(range.upperBound, 1) - 1)
    guard isOneLine, text.prefix(of: range.lowerBound).allSatisfy(\.isWhitespace),
      text.endsLine(at: end)
    else { return false }
    let rest = text.bytes[min(end, text.bytes.count)...]
    return end > range.upperBound || rest.first { !$0.isWhitespace } != UInt8(ascii: ",")
  }

  /// Returns the offset of the comma that ends the nearest remaining non-empty line above, if any.
  private func commaBefore(_ start: Int) -> Int? {
    var start = start
    while start > 0 {
      let line = text.line(at: start - 1)
      start = line.lowerBound
      let code = text.bytes[line.lowerBound..<endOfCode(line)]
      guard let last = code.lastIndex(where: { !$0.isWhitespace }) else { continue }
      if ranges.contains(where: { line.contains($0.lowerBound) }) { continue }
      return code[last] == UInt8(ascii: ",") ? last : nil
    }
    return nil
  }

  /// Returns the start of the line's comment, or else its end. A comment starts at an unquoted `#`
  /// that begins the line or follows whitespace.
  private func endOfCode(_ line: Range<Int>) -> Int {
    var quote: UInt8?
    var before = UInt8(ascii: " ")
    for index in line {
      let byte = text.bytes[index]
      if let open = quote {
        if byte == open, before != UInt8(ascii: "\\") { quote = nil }
      } else if before.isWhitespace, byte == UInt8(ascii: "#") {
        return index
      } else if byte.isQuote, Self.canPrecedeOpeningQuote(before) {
        quote = byte
      }
      before = byte
    }
    return line.upperBound
  }

  /// Returns whether a quote after this byte opens a string. Within a word, a quote is literal.
  private static func canPrecedeOpeningQuote(_ byte: UInt8) -> Bool {
    byte.isWhitespace || [UInt8]("[{,:".utf8).contains(byte)
  }
}
