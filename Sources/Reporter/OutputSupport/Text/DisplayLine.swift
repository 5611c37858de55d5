internal import Syntax

/// A source line prepared for a terminal. Tabs become four spaces, control characters and invalid
/// UTF-8 are escaped, masked text becomes `…`, and a long line is cropped around a focus offset. Only the bytes near the
/// focus are examined, however long the line is.
struct DisplayLine {
  /// The most columns to show.
  static let widest = 120
  /// The number of bytes examined on each side of the focus.
  private static let contextBytes = 4 * widest

  let text: String
  /// The bytes that are shown, as offsets in the file.
  let shown: Range<Int>
  /// The offset of the first examined byte.
  private let start: Int
  /// The column of each examined byte and of the end; empty if every byte is one column.
  private let columns: [Int]

  /// `line` is the range of the line in `bytes`, `focus` the offset that has to be seen.
  /// The result is at most `width` columns wide.
  init(_ bytes: [UInt8], line: Range<Int>, focus: Int, width: Int = .max) {
    let line = line.clamped(to: 0..<bytes.count)
    if line.count <= min(width, Self.widest),
      bytes[line].allSatisfy({ (0x20..<0x7F).contains($0) }),
      bytes[line].firstRange(of: "**".utf8) == nil
    {
      text = String(decoding: bytes[line], as: UTF8.self)
      (shown, start, columns) = (line, line.lowerBound, [])
      return
    }
    let focus = min(max(focus, line.lowerBound), line.upperBound)
    var start = max(line.lowerBound, focus - Self.contextBytes)
    if start > line.lowerBound {
      while start < focus, bytes[start] & 0xC0 == 0x80 { start += 1 }
    }
    let end = min(line.upperBound, focus + Self.contextBytes)
    let pieces = Self.pieces(bytes[start..<end], isCut: end < line.upperBound)
    let columns = Self.columns(pieces)
    let total = columns.last ?? 0
    let place = columns[min(focus - start, columns.count - 1)]
    // A line that is cut needs a column for the ellipsis at each end.
    let room = min(total <= width ? width : width - 2, Self.widest)
    // The indentation and a list's dash are the first to go.
    let content = bytes[start..<end].drop { $0 == UInt8(ascii: " ") }
    let indent = min(place, content.startIndex - start + (content.begins("- ") ? 2 : 0))
    let first = max(0, min(max(indent, place - room / 3), total - room))
    var text = ""
    var from: Int?
    var to = start
    for piece in pieces {
      let column = columns[piece.offset - start]
      guard column >= first, column + piece.width <= first + room else { continue }
      from = from ?? piece.offset
      to = piece.offset + piece.length
      text += piece.text
    }
    shown = (from ?? start)..<max(from ?? start, to)
    let lead = shown.lowerBound > line.lowerBound && !text.hasPrefix("…") ? "…" : ""
    let tail = shown.upperBound < line.upperBound && !text.hasSuffix("…") ? "…" : ""
    self.text = lead + text + tail
    self.start = start
    let shift = columns[min(shown.lowerBound - start, columns.count - 1)] - lead.count
    let last = columns[min(shown.upperBound - start, columns.count - 1)] - shift + tail.count
    self.columns = columns.map { min(max(0, $0 - shift), last) }
  }

  /// Returns the columns of a byte range in the file, clamped to the visible part.
  func columns(of range: Range<Int>) -> Range<Int> {
    let from = column(of: range.lowerBound)
    return from..<max(from, column(of: range.upperBound))
  }

  private func column(of offset: Int) -> Int {
    let last = columns.isEmpty ? shown.count : columns.count - 1
    let index = min(max(0, offset - start), last)
    return columns.isEmpty ? index : columns[index]
  }

  /// Whether something that begins at the offset can be underlined here.
  func shows(_ offset: Int) -> Bool { offset >= shown.lowerBound && offset <= shown.upperBound }

  // MARK: Pieces

  /// The display form of one scalar or one invalid byte.
  private struct Piece {
    let text: String
    let offset: Int
    let length: Int
    let width: Int
  }

  /// Decodes the bytes. If `isCut`, a possibly incomplete scalar at the end is dropped.
  private static func pieces(_ bytes: ArraySlice<UInt8>, isCut: Bool) -> [Piece] {
    var pieces: [Piece] = []
    var rest = bytes
    while !rest.isEmpty, !(isCut && rest.count < 4 && rest.allSatisfy { $0 >= 0x80 }) {
      let piece = piece(rest)
      pieces.append(piece)
      rest = rest.dropFirst(piece.length)
    }
    return pieces
  }

  private static func columns(_ pieces: [Piece]) -> [Int] {
    var columns: [Int] = []
    var column = 0
    for piece in pieces {
      for _ in 0..<piece.length { columns.append(column) }
      column += piece.width
    }
    return columns + [column]
  }

  private static func piece(_ bytes: ArraySlice<UInt8>) -> Piece {
    let offset = bytes.startIndex
    let first = bytes.first ?? 0
    if bytes.begins("**") {
      // Several masked words in a row are one cut.
      let run = bytes.prefix { $0.isOne(of: "* ") }
      let end = run.lastIndex(of: UInt8(ascii: "*")) ?? offset
      return Piece(text: "…", offset: offset, length: end + 1 - offset, width: 1)
    }
    if first == 0x09 { return Piece(text: "    ", offset: offset, length: 1, width: 4) }
    if (0x20..<0x7F).contains(first) {
      return Piece(text: String(UnicodeScalar(first)), offset: offset, length: 1, width: 1)
    }
    var decoder = UTF8()
    var iterator = bytes.prefix(4).makeIterator()
    guard case .scalarValue(let scalar) = decoder.decode(&iterator) else {
      let text = "\\x" + first.hex(2).uppercased()
      return Piece(text: text, offset: offset, length: 1, width: text.utf8.count)
    }
    let length = UTF8.width(scalar)
    if Visible.isHidden(scalar) {
      let text = Visible.escape(scalar)
      return Piece(text: text, offset: offset, length: length, width: text.utf8.count)
    }
    return Piece(
      text: String(scalar), offset: offset, length: length, width: DisplayWidth.of(scalar))
  }
}
