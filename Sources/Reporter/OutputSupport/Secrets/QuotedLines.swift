package import Syntax

/// Prints whole lines of a file that haplan has not evaluated, with everything hidden that could be a secret.
package struct QuotedLines {
  private let file: SourceFile
  private let masked: [UInt8]

  private let lines: [Range<Int>]

  private static let maxLength = 200

  package init(of file: SourceFile) {
    self.file = file
    lines = Array(file.lines)
    masked = Redactor.overwriting(SecretScanner.ranges(in: file.bytes), in: file.bytes)
  }

  /// Returns a line without its indentation. The flags at `flagNames` are shown with their values.
  package func text(ofLine index: Int, flagNames: [Span]) -> String {
    let slice = masked[lines[index]].drop(while: \.isBlank)
    var context = Elision.Context(path: file.path)
    context.subjects = flagNames.map { Int($0.start) }.filter(slice.indices.contains).map { start in
      let flag = slice[start...].prefix { !$0.isBlank && !$0.isQuote }
      return flag.startIndex - slice.startIndex..<flag.endIndex - slice.startIndex
    }
    return Self.shortened(String(decoding: Elision.apply(to: Array(slice), context), as: UTF8.self))
  }

  /// Returns a line without its indentation and comment. It shows only keys, flag names, and the words that
  /// `isHarmless` accepts.
  package func text(ofLine index: Int, isHarmless: (String) -> Bool) -> String {
    let line = String(decoding: masked[lines[index]].prefix(2 * Self.maxLength), as: UTF8.self)
    let code = String(
      line.split(separator: " #", maxSplits: 1, omittingEmptySubsequences: false)[0])

    // A key follows the start of a statement or an item. After anything else, it may be part of a value.
    let shown = code.replacing(/[^\s"',;{}\[\]()|\\=]+/) { word in
      let (before, after) = (code[..<word.range.lowerBound], code[word.range.upperBound...])
      let startsItem = before.last { !" \t\"'".contains($0) }.map("{,-".contains) ?? true
      let hasSign =
        word.0.hasSuffix(":") || after.drop { "\"' ".contains($0) }.first.map("=:".contains) == true
      let isName = word.0.dropLast().allSatisfy { $0.isLetter || $0.isNumber || "-_.".contains($0) }
      let isKey =
        isName && (hasSign && (startsItem || before.trimmed == "export") || word.0.hasPrefix("--"))
      return isKey || isHarmless(String(word.0)) && !word.0.contains("**") ? word.0 : "…"
    }
    return Self.shortened(shown)
  }

  /// Cuts a long line, and hides the length of each masked value.
  private static func shortened(_ line: String) -> String {
    let text = line.replacing(/\*{2,}/, with: "…")[...].trimmed
    return text.count > maxLength ? text.prefix(maxLength) + "…" : String(text)
  }
}
