internal import Algorithms

/// A Jinja template, split into its text and its tags, with white space removed as Ansible does.
package struct JinjaTemplate {
  /// A run of text or a tag, with its range in the source.
  package enum Piece {
    case text(Range<Int>)
    /// A `{{ … }}` tag, with its code.
    case expression(Substring, Range<Int>)
    /// A `{% … %}` tag, with its keyword and the rest of its code.
    case statement(Substring, Substring, Range<Int>)
  }

  package let source: MappedText
  package private(set) var pieces: [Piece] = []

  package init(_ source: MappedText) {
    self.source = source
    let bytes = source.bytes
    // A first line such as `#jinja2: trim_blocks: False` overrides Ansible's settings.
    let header = bytes.starts(with: "#jinja2:".utf8) ? bytes.prefix { $0 != 0x0A } : []
    let trimsBlocks = !ByteSearch.contains("trim_blocks:False", in: header.filter { !$0.isBlank })
    var (start, position) = (0, 0)
    while position < bytes.count {
      guard let (mark, end) = Self.tag(in: bytes, at: position) else {
        position += 1
        continue
      }
      // A `-` at either end of a tag removes the white space beside it.
      var (inner, textEnd) = (bytes[position + 2..<end - 2], position)
      if inner.first == UInt8(ascii: "-") {
        inner = inner.dropFirst()
        while textEnd > start, bytes[textEnd - 1].isWhitespace { textEnd -= 1 }
      }
      pieces.append(.text(start..<textEnd))
      start = end
      if inner.last == UInt8(ascii: "-") {
        inner = inner.dropLast()
        while start < bytes.count, bytes[start].isWhitespace { start += 1 }
      } else if trimsBlocks, mark != "{", inner.last != UInt8(ascii: "+") {
        start += ["\n", "\r\n"].first { bytes[end...].starts(with: $0.utf8) }?.utf8.count ?? 0
      }
      let code = source.string(inner.indices).replacing("\n", with: " ")[...].trimmed
      if mark == "{" { pieces.append(.expression(code, position..<end)) }
      if mark == "%" {
        let words = code.drop { $0 == "+" }.dropLast(code.hasSuffix("+") ? 1 : 0).trimmed
        let keyword = words.prefix(while: \.isLetter)
        pieces.append(.statement(keyword, words[keyword.endIndex...].trimmed, position..<end))
      }
      position = start
    }
    pieces.append(.text(start..<bytes.count))
  }

  /// Returns the second character and the end of the `{{ … }}`, `{% … %}` or `{# … #}` that starts
  /// at an offset.
  private static func tag(in bytes: [UInt8], at start: Int) -> (Unicode.Scalar, Int)? {
    guard bytes[start] == UInt8(ascii: "{"), start + 3 < bytes.count,
      "{%#".utf8.contains(bytes[start + 1])
    else { return nil }
    let mark = bytes[start + 1]
    let close = mark == UInt8(ascii: "{") ? UInt8(ascii: "}") : mark
    for index in start + 2..<bytes.count - 1 {
      if bytes[index] == close, bytes[index + 1] == 0x7D {
        return (Unicode.Scalar(mark), index + 2)
      }
      // Stopping at the next tag of the same kind keeps the search linear.
      if bytes[index] == 0x7B, bytes[index + 1] == mark { break }
    }
    return nil
  }
}

extension Substring {
  /// The text without leading and trailing white space.
  package var trimmed: Substring { trimming(while: \.isWhitespace) }
}
