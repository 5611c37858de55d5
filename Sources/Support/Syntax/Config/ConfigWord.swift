/// A word in an HAProxy, nginx or keepalived configuration.
public struct ConfigWord: Sendable, Hashable {
  /// The text with quotes removed and escapes decoded.
  public let text: String
  /// The source span, including quotes.
  public let span: Span
  public let isQuoted: Bool

  public init(text: String, span: Span, isQuoted: Bool = false) {
    self.text = text
    self.span = span
    self.isQuoted = isQuoted
  }

  /// Creates a word, expanding shell variables if the file is the body of a heredoc.
  init(_ text: [UInt8], _ range: Range<Int>, of file: SourceFile, isQuoted: Bool) {
    self.text = String(decoding: ShellLexer.fill(text, of: file) ?? text, as: UTF8.self)
    span = Span(file.id, range.lowerBound, range.upperBound)
    self.isQuoted = isQuoted
  }

  /// The text with its span inside the quotes, which an edit can replace. `nil` if an escape makes
  /// the text differ from the source.
  public var value: Located<String>? {
    let inset = isQuoted ? 1 : 0
    guard span.range.count - 2 * inset == text.utf8.count else { return nil }
    return Located(text, Span(span.file, Int(span.start) + inset, Int(span.end) - inset))
  }

  /// The text with the narrowest available span.
  public var located: Located<String> { value ?? Located(text, span) }
}

/// Limits that bound the work of parsing one configuration file.
public enum ConfigLimits {
  /// The maximum number of words in a file, far above any real configuration.
  public static let words = 200_000
  /// The maximum nesting depth of blocks.
  public static let depth = 64
  /// The message for a file that exceeds `words`.
  static let tooManyWords = "more than \(words) tokens; the rest of the file was skipped"
}

extension InputProblem {
  /// Creates a problem for the file's byte order mark, or returns `nil` if it has none.
  init?(byteOrderMarkOf file: SourceFile, _ program: String) {
    guard file.byteOrderMarkLength > 0 else { return nil }
    self.init(
      "\(program) reads the byte order mark (BOM) as part of the first keyword; "
        + "save the file as UTF-8 without a BOM", Span(file.id, 0, file.byteOrderMarkLength))
  }
}

extension [UInt8] {
  /// Decodes the escape at `offset`, appends the result and advances past it. Recognizes `\n`,
  /// `\r`, `\t`, quotes, backslashes and the characters in `bare`; before any other byte, the
  /// backslash is kept.
  mutating func appendEscape(of bytes: ArraySlice<UInt8>, at offset: inout Int, bare: String) {
    guard offset + 1 < bytes.endIndex else {
      append(.backslash)
      offset = bytes.endIndex
      return
    }
    let byte = bytes[offset + 1]
    offset += 2
    switch byte {
    case UInt8(ascii: "n"): append(0x0A)
    case UInt8(ascii: "r"): append(0x0D)
    case UInt8(ascii: "t"): append(0x09)
    default:
      if byte != .backslash, !byte.isQuote, !bare.utf8.contains(byte) { append(.backslash) }
      append(byte)
    }
  }
}

extension [InputProblem] {
  /// Appends a problem unless the limit on problems has been reached.
  mutating func report(_ message: String, _ span: Span?) {
    if count < SyntaxLimits.problems { append(InputProblem(message, span)) }
  }
}
