package import Syntax

/// Rejoins lines that a terminal wrapped before they were copied.
package enum WrappedLines {
  /// The width up to which lines are assumed not to be wrapped.
  private static let minWrapWidth = 70

  /// Returns the file with wrapped lines joined, or unchanged if nothing suggests wrapping. Removed
  /// line breaks move to the end of the joined line. `begins` detects the start of a logical line.
  package static func joined(_ file: SourceFile, begins: (Range<Int>) -> Bool) -> SourceFile {
    let lines = Array(file.lines)
    let width = lines.lazy.map(\.count).max() ?? 0
    let full = lines.indices.dropLast().filter { lines[$0].count == width }
    guard width > minWrapWidth, full.count > 1, full.contains(where: { begins(lines[$0]) }),
      full.allSatisfy({ canContinueLine(lines[$0 + 1], file) && !begins(lines[$0 + 1]) })
    else { return file }
    var bytes = Array(file.bytes.prefix(file.byteOrderMarkLength))
    var ends = 1
    for line in lines {
      bytes += file.bytes[line]
      if line.count == width {
        ends += 1
      } else {
        bytes += Array(repeating: 0x0A, count: ends)
        ends = 1
      }
    }
    return SourceFile(id: file.id, path: file.path, bytes: Array(bytes.prefix(file.bytes.count)))
  }

  /// Whether a line can continue the previous one, meaning that it is neither blank nor a prompt.
  private static func canContinueLine(_ line: Range<Int>, _ file: SourceFile) -> Bool {
    let text = file.text(line)
    return text.contains { !$0.isWhitespace }
      && !["# ", "$ ", "% ", "> "].contains { text.prefix(60).hasSubstring($0) }
  }
}
