package import Syntax

/// Prints whole lines of a file that haplan has not evaluated, with everything hidden that could be a secret.
package struct QuotedLines {
  private let file: SourceFile
  private let masked: [UInt8]

  private static let maxBytes = 200

  package init(of file: SourceFile) {
    self.file = file
    masked = Redactor.mask(SecretScanner.ranges(in: file.bytes), in: file.bytes)
  }

  /// Returns lines by their indices, without indentation. The flags at `flagNames` are shown with their values, and
  /// so are the words of a line that `harmlessWords` returns.
  package func texts(of indices: [Int], flagNames: [Span], harmlessWords: (String) -> [String])
    -> [String]
  {
    let ranges = Array(file.lines)
    return indices.map { index in
      let slice = masked[ranges[index]].drop(while: \.isBlank)
      let line = Array(slice)
      var context = Elision.Context(path: file.path)
      context.subjects = flagNames.map { Int($0.start) }.filter(slice.indices.contains).map {
        start in
        let flag = slice[start...].prefix { !$0.isBlank && !$0.isQuote }
        return flag.startIndex - slice.startIndex..<flag.endIndex - slice.startIndex
      }
      context.parsed = Set(
        harmlessWords(String(decoding: line, as: UTF8.self)).map { Array($0.utf8)[...] })

      let shown = Elision.apply(to: line, context)
      let text = String(decoding: shown.prefix(Self.maxBytes), as: UTF8.self)
      return text[...].trimmed + (shown.count > Self.maxBytes ? "…" : "")
    }
  }
}
