/// One word of a configuration of words: haproxy, nginx, keepalived.
public struct ConfigWord: Sendable, Hashable {
  /// Without quotes and escapes.
  public let text: String
  /// As written, quotes included.
  public let span: Span
  public let isQuoted: Bool

  public init(text: String, span: Span, isQuoted: Bool = false) {
    self.text = text
    self.span = span
    self.isQuoted = isQuoted
  }

  /// A word of a file, with what the shell that writes the file puts into it.
  init(_ text: [UInt8], _ range: Range<Int>, of file: SourceFile, isQuoted: Bool) {
    self.text = String(decoding: ShellLexer.fill(text, of: file) ?? text, as: UTF8.self)
    span = Span(file.id, range.lowerBound, range.upperBound)
    self.isQuoted = isQuoted
  }

  /// The word's text without its quotes, with the place of what stands between them: what an edit
  /// may replace. `nil` where an escape makes the two differ.
  public var value: Located<String>? {
    let inset = isQuoted ? 1 : 0
    guard span.range.count - 2 * inset == text.utf8.count else { return nil }
    return Located(text, Span(span.file, Int(span.start) + inset, Int(span.end) - inset))
  }

  /// The word's text at the nearest place to what it says.
  public var located: Located<String> { value ?? Located(text, span) }
}

/// What one configuration of words may ask of its readers.
public enum ConfigLimits {
  /// Words of one file: far above any real configuration, and no more than a moment's work.
  public static let words = 200_000
  /// Blocks inside each other.
  public static let depth = 64
}

extension InputProblem {
  /// The problem with a byte-order mark, where a file begins with one.
  init?(byteOrderMarkOf file: SourceFile, _ program: String) {
    guard file.byteOrderMarkLength > 0 else { return nil }
    self.init(
      "\(program) reads the byte order mark (BOM) as part of the first keyword; "
        + "save the file as UTF-8 without a BOM", Span(file.id, 0, file.byteOrderMarkLength))
  }
}

extension [UInt8] {
  /// Appends what an escape stands for, and goes behind it: `\n`, `\r`, `\t`, a quote, a backslash, or one
  /// of `bare`, which means something else without a backslash; before any other byte a backslash is one.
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
  /// Adds one, unless there are so many that the rest would repeat them.
  mutating func report(_ message: String, _ span: Span?) {
    if count < SyntaxLimits.problems { append(InputProblem(message, span)) }
  }
}
