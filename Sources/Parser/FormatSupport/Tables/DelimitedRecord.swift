package import Syntax

/// One record of CSV as RFC 4180 defines it, with any separator, or one row of a Markdown or Jira table.
package struct DelimitedRecord {
  static let bar = UInt8(ascii: "|")
  private static let quote = UInt8(ascii: "\"")

  /// The cells, without the quotes, spaces and emphasis around them.
  package private(set) var cells: [Located<String>] = []
  /// The offset of the line break that ends the record.
  package private(set) var end: Int
  /// A quote that starts a cell and is never closed.
  package private(set) var unclosedQuote: Span?

  /// Reads the record at the start of `range`. A quoted cell may continue on the following lines.
  package init(at range: Range<Int>, in file: SourceFile, separator: UInt8) {
    let bytes = file.bytes[range]
    end = range.lowerBound
    while true {
      let start = bytes[end...].firstIndex { $0 != 0x20 } ?? range.upperBound
      // A quote inside a cell, as in `2.5" SSD`, opens nothing.
      let isQuoted = separator != Self.bar && bytes[start...].first == Self.quote
      let closing = isQuoted ? Self.closingQuote(in: bytes[(start + 1)...]) : nil
      end = Self.cellEnd(in: bytes[(closing ?? start)...], separator: separator)
      if let closing, bytes[(closing + 1)..<end].allSatisfy(\.isWhitespace) {
        cells.append(
          Self.cell(start + 1..<closing, in: file).map { $0.replacing("\"\"", with: "\"") })
      } else {
        if isQuoted, closing == nil || bytes[start..<end].contains(where: \.isLineBreak) {
          unclosedQuote = file.span(start..<start + 1)
          return
        }
        cells.append(Self.cell(start..<end, in: file))
      }
      guard bytes[end...].first == separator else { break }
      end += 1
    }
    guard separator == Self.bar else { return }
    // Jira doubles the bars of its headings.
    if bytes.starts(with: "||".utf8) { cells.removeAll(where: \.value.isEmpty) }
    if cells.first?.value.isEmpty == true { cells.removeFirst() }
    if cells.last?.value.isEmpty == true { cells.removeLast() }
  }

  private static func closingQuote(in bytes: ArraySlice<UInt8>) -> Int? {
    var rest = bytes
    while let place = rest.firstIndex(of: quote) {
      guard rest[(place + 1)...].first == quote else { return place }
      rest = rest[(place + 2)...]
    }
    return nil
  }

  /// Returns the offset of the next separator or line break. Markdown escapes a bar with a backslash.
  private static func cellEnd(in bytes: ArraySlice<UInt8>, separator: UInt8) -> Int {
    bytes.indices.first { place in
      let isEscaped = separator == bar && place > bytes.startIndex && bytes[place - 1] == .backslash
      return bytes[place].isLineBreak || bytes[place] == separator && !isEscaped
    } ?? bytes.endIndex
  }

  private static func cell(_ range: Range<Int>, in file: SourceFile) -> Located<String> {
    func isText(_ byte: UInt8) -> Bool { !byte.isWhitespace && !"`*'".utf8.contains(byte) }
    let start = file.bytes[range].firstIndex(where: isText) ?? range.lowerBound
    return file.located(
      start..<(file.bytes[range].lastIndex(where: isText).map { $0 + 1 } ?? start))
  }
}
