internal import Algorithms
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
    let separator = bar ?? [UInt8(ascii: ",")]
    func isSeparator(at offset: Int) -> Bool {
      guard bytes[offset] == separator[0], bytes[offset..<line.upperBound].starts(with: separator)
      else { return false }
      if bar != nil { return true }

      let next = offset + separator.count
      let noBreakSpaceStart: UInt8 = 0xC2
      return next == line.upperBound || bytes[next] == UInt8(ascii: " ")
        || bytes[next] == noBreakSpaceStart
    }

    var fields: [Located<String>] = []
    var start = line.lowerBound + (bar?.count ?? 0)
    var offset = start
    while offset < line.upperBound {
      guard isSeparator(at: offset) else {
        offset += 1
        continue
      }
      fields.append(field(start..<offset, file))
      offset += separator.count
      start = offset
    }
    if start < line.upperBound { fields.append(field(start..<line.upperBound, file)) }
    return fields
  }

  static func field(_ range: Range<Int>, _ file: SourceFile) -> Located<String> {
    file.located(trimmed(range, file))
  }

  static func trimmed(_ range: Range<Int>, _ file: SourceFile) -> Range<Int> {
    range.trimming(while: file.isWhitespace)
  }
}

extension SourceFile {
  /// Returns whether a byte is whitespace. Text pasted from a web page has two-byte no-break spaces.
  func isWhitespace(at offset: Int) -> Bool {
    switch bytes[offset] {
    case 0xC2: bytes[safe: offset + 1] == 0xA0
    case 0xA0: bytes[safe: offset - 1] == 0xC2
    case let byte: byte.isWhitespace
    }
  }
}
