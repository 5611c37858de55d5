internal import FormatSupport
internal import Syntax

// Splits etcdctl's text into lines and fields.
extension EtcdMembersText {
  /// Returns the byte ranges of the non-empty lines.
  static func lines(of file: SourceFile) -> [Range<Int>] {
    file.lines.map { trimmed($0, file) }.filter { !$0.isEmpty }
  }

  /// The column separators: `|`, or a box-drawing character since etcdctl 3.7.
  static let columnSeparators = [Array("|".utf8), Array("│".utf8)]

  /// Splits a line at table bars, or else at each comma that precedes a space. The commas in a list
  /// of URLs have no space.
  static func fields(_ line: Range<Int>, _ file: SourceFile) -> [Located<String>] {
    let bytes = file.bytes
    let bar = columnSeparators.first { bytes[line].starts(with: $0) }
    let mark = bar ?? [UInt8(ascii: ",")]
    var fields: [Located<String>] = []
    var start = bar.map { line.lowerBound + $0.count } ?? line.lowerBound
    var place = start
    while place < line.upperBound {
      let end = place + mark.count
      let isEnd =
        bytes[place] == mark[0] && bytes[place..<line.upperBound].starts(with: mark)
        && (bar != nil || end == line.upperBound || bytes[end] == 0x20 || bytes[end] == 0xC2)
      guard isEnd else {
        place += 1
        continue
      }
      fields.append(field(start..<place, file))
      start = end
      place = end
    }
    if start < line.upperBound { fields.append(field(start..<line.upperBound, file)) }
    return fields
  }

  static func field(_ range: Range<Int>, _ file: SourceFile) -> Located<String> {
    file.located(trimmed(range, file))
  }

  static func trimmed(_ range: Range<Int>, _ file: SourceFile) -> Range<Int> {
    func isBlank(_ place: Int) -> Bool {
      switch file.bytes[place] {
      // Text pasted from a web page has two-byte no-break spaces.
      case 0xC2: file.bytes[safe: place + 1] == 0xA0
      case 0xA0: file.bytes[safe: place - 1] == 0xC2
      case let byte: byte.isWhitespace
      }
    }
    let text = range.drop(while: isBlank)
    return text.lowerBound..<(text.last { !isBlank($0) }.map { $0 + 1 } ?? text.lowerBound)
  }
}
