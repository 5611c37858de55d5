package import Syntax

extension Located<String> {
  /// The nonempty comma-separated items, each with its own span.
  package var pieces: [Located<String>] {
    var start = Int(span.start)
    return value.split(separator: ",", omittingEmptySubsequences: false).compactMap { piece in
      defer { start += piece.utf8.count + 1 }
      guard !piece.isEmpty else { return nil }
      return Located(String(piece), Span(span.file, start, start + piece.utf8.count))
    }
  }
}

extension SourceFile {
  /// Returns the span of a byte range.
  package func span(_ range: Range<Int>) -> Span { Span(id, range.lowerBound, range.upperBound) }

  /// Returns the text of a byte range with its span.
  package func located(_ range: Range<Int>) -> Located<String> { Located(text(range), span(range)) }

  /// Returns the range of the line that contains an offset, without its line break.
  package func line(at place: Int) -> Range<Int> {
    let place = min(place, bytes.count)
    let start = bytes[..<place].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    return start..<(ByteSearch.firstIndex(of: 0x0A, in: bytes, from: place) ?? bytes.count)
  }

  /// Returns a copy with the given ranges replaced by spaces. Line breaks are kept.
  package func blanked(_ ranges: [Range<Int>]) -> SourceFile {
    var bytes = bytes
    for place in ranges.joined() where !bytes[place].isLineBreak { bytes[place] = 0x20 }
    return SourceFile(id: id, path: path, bytes: bytes)
  }

  /// Returns a range as a file of its own, padded with leading spaces to preserve byte offsets.
  package func excerpt(_ range: Range<Int>, path: String? = nil) -> SourceFile {
    var bytes = [UInt8](repeating: 0x20, count: range.lowerBound)
    if let last = bytes.indices.last { bytes[last] = 0x0A }
    return SourceFile(id: id, path: path ?? self.path, bytes: bytes + self.bytes[range])
  }
}
