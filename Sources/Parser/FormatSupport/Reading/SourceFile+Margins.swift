package import Syntax

extension SourceFile {
  /// The file without its common indentation, or `nil` if any line is not indented.
  package var withoutIndentation: SourceFile? {
    let filled = lines.filter { line in bytes[line].contains { $0 > 0x20 } }
    return filled.allSatisfy { " \t".utf8.contains(bytes[$0.lowerBound]) }
      ? removingMargin(" \t", from: Array(filled)) : nil
  }

  /// Returns only these lines, without their common prefix of `marks`. To preserve byte offsets, each
  /// line break moves to the end of the next line's prefix.
  package func removingMargin(_ marks: String, from lines: [Range<Int>]) -> SourceFile {
    func width(_ line: Range<Int>) -> Int { bytes[line].prefix(while: marks.utf8.contains).count }
    let margin = lines.filter { width($0) < $0.count }.map(width).min() ?? 0
    var kept = [UInt8](repeating: 0x20, count: bytes.count)
    for line in lines {
      let start = min(line.lowerBound + margin, line.upperBound)
      if start > 0 { kept[start - 1] = 0x0A }
      let text = max(start, line.lowerBound + width(line))..<line.upperBound
      kept.replaceSubrange(text, with: bytes[text])
    }
    if let last = lines.last, last.upperBound < kept.count { kept[last.upperBound] = 0x0A }
    return SourceFile(id: id, path: path, bytes: kept)
  }
}
