internal import Syntax

/// A text of any format, divided into blocks by its indentation alone. Lines count from 1.
struct IndentedText {
  /// A line with the more indented lines below it, or a whole document.
  struct Block {
    /// The line that opens the block; `nil` for a document.
    let header: Int?
    /// The lines of the block that are near the line in question.
    let lines: ClosedRange<Int>
  }

  let bytes: [UInt8]
  private let map: LineMap
  /// The indentation of each line, or `nil` for a blank one. A list item is below a key in its dash's column.
  private var indents: [Int?] = [nil]
  /// The header of each line's block, or 0.
  private var parents: [Int] = [0]
  private var separators: [Int] = []

  /// The number of lines in each direction that can say something about a line.
  private static let maxDistance = 30
  /// The number of bytes of a line that are looked at. A minified file is a single line.
  private static let maxExcerpt = 400

  init(_ bytes: [UInt8]) {
    self.bytes = bytes
    map = LineMap(bytes)

    var open: [(line: Int, indent: Int)] = []
    for line in 1...map.lineCount {
      let text = bytes[map.range(ofLine: line)]
      let content = text.drop(while: \.isBlank)
      if text.starts(with: "---".utf8) {
        separators.append(line)
        open = []
      }

      let isBlank = content.isEmpty || content.first == UInt8(ascii: "#")
      let indent = text.count - content.count + (content.starts(with: "- ".utf8) ? 1 : 0)
      while !isBlank, let last = open.last, last.indent >= indent { open.removeLast() }
      indents.append(isBlank ? nil : indent)
      parents.append(open.last?.line ?? 0)
      if !isBlank { open.append((line, indent)) }
    }
  }

  var lineCount: Int { map.lineCount }

  func line(at offset: Int) -> Int { map.position(of: offset).line }

  func range(ofLine line: Int) -> Range<Int> { map.range(ofLine: line) }

  func string(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

  func string(ofLine line: Int) -> String { string(range(ofLine: line).prefix(Self.maxExcerpt)) }

  /// Returns the part of a line that is near a range in it.
  func excerpt(around range: Range<Int>) -> Range<Int> {
    (range.lowerBound - Self.maxExcerpt..<range.upperBound + Self.maxExcerpt)
      .clamped(to: self.range(ofLine: line(at: range.lowerBound)))
  }

  /// Returns the range of the key, flag or variable name that includes an offset.
  func name(around offset: Int) -> Range<Int> {
    let start = bytes.lastOffset(in: 0..<offset) { !Self.isInName($0) }.map { $0 + 1 } ?? 0
    let end = bytes.firstOffset(in: offset..<bytes.count) { !Self.isInName($0) } ?? bytes.count
    return start..<end
  }

  /// Returns the keys, flags and variable names in a text.
  static func names(in text: String) -> [String] {
    text.utf8.split { !isInName($0) }.compactMap { String($0) }
  }

  private static func isInName(_ byte: UInt8) -> Bool {
    byte.isLetter || byte.isDigit || byte.isOne(of: "-_")
  }

  /// Returns the lines of the YAML document that includes a line. Any other text is one document.
  func document(around line: Int) -> ClosedRange<Int> {
    let start = separators.last { $0 <= line } ?? 1
    let end = separators.first { $0 > line }.map { $0 - 1 } ?? map.lineCount
    return start...end
  }

  /// Returns the blocks that include a line, from its own to its document.
  func blocks(around line: Int) -> [Block] {
    let near = (line - Self.maxDistance...line + Self.maxDistance).clamped(
      to: document(around: line))
    let headers = sequence(first: line) { parents[$0] == 0 ? nil : parents[$0] }
    let blocks = headers.map { header in
      let end = (line...near.upperBound).dropFirst().first { other in
        indents[other].map { $0 <= indents[header] ?? 0 } == true
      }
      return Block(
        header: header,
        lines: max(header, near.lowerBound)...(end.map { $0 - 1 } ?? near.upperBound))
    }
    return blocks + [Block(header: nil, lines: near)]
  }

  /// Returns whether a line is blank, or is inside the block of a header.
  func isLine(_ line: Int, below header: Int) -> Bool {
    indents[line].map { $0 > indents[header] ?? .max } ?? true
  }

  /// Returns the lines that are directly below a header, or at the top of a document.
  func children(of block: Block) -> [Int] {
    block.lines.filter { indents[$0] != nil && parents[$0] == block.header ?? 0 }
  }

  /// Returns the lines directly above and beside a block's header that may give the kind of its object.
  func linesBefore(_ header: Int) -> [Int] {
    let start = max(parents[header], header - Self.maxDistance, document(around: header).lowerBound)
    return (start..<header).filter { indents[$0] != nil && parents[$0] == parents[header] }
  }
}
