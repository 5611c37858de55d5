/// One input as it was read: its bytes, untouched, and the name that the user knows it by.
public final class SourceFile: Sendable {
  public let id: FileID
  /// As given on the command line, or below the folder given, with `/`.
  public let path: String
  public let bytes: [UInt8]
  /// The last component of the path.
  public let name: String
  /// What variables hold that a shell puts into the text when it writes it; `nil` where none does.
  public let variables: [String: MappedText]?
  /// The original positions if `bytes` is only the kept part of a large input, which cannot be edited.
  public let sourceMap: SourceMap?

  public init(
    id: FileID, path: String, bytes: [UInt8], variables: [String: MappedText]? = nil,
    sourceMap: SourceMap? = nil
  ) {
    self.id = id
    self.path = path
    self.bytes = bytes
    self.variables = variables
    self.sourceMap = sourceMap
    name = PathName.base(path)
  }

  /// A file whose bytes are this text in UTF-8.
  public convenience init(id: FileID, path: String, text: String) {
    self.init(id: id, path: path, bytes: Array(text.utf8))
  }

  /// The whole file.
  public var span: Span { Span(id, 0, bytes.count) }

  /// The text of a byte range; bytes that are not UTF-8 become U+FFFD.
  public func text(_ range: Range<Int>) -> String {
    String(decoding: bytes[range.clamped(to: 0..<bytes.count)], as: UTF8.self)
  }

  /// The text at a place of this file.
  public func text(_ span: Span) -> String { text(span.range) }

  /// Whether the text begins as JSON does. A template that begins with `{{` does not, `[Service]` does
  /// not, and YAML documents in braces with `---` between them are none.
  public var looksLikeJSON: Bool {
    let text = bytes.dropFirst(byteOrderMarkLength).drop { $0 <= 0x20 }
    let second = text.dropFirst().first { $0 > 0x20 }
    let isBegun =
      switch text.first {
      case UInt8(ascii: "{"): second == UInt8(ascii: "\"")
      case UInt8(ascii: "["): second == UInt8(ascii: "{")
      default: false
      }
    return isBegun && !ByteSearch.contains("\n---", in: bytes)
  }

  /// The ranges of its lines, without their line feeds and the byte order mark.
  public var lines: some Sequence<Range<Int>> { bytes.lines(from: byteOrderMarkLength) }

  /// Length of a leading UTF-8 byte order mark, 0 or 3.
  public var byteOrderMarkLength: Int {
    bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0
  }
}

extension [UInt8] {
  /// The ranges of the lines from an offset on, without their line feeds.
  public func lines(from start: Int = 0) -> some Sequence<Range<Int>> {
    sequence(state: start) { start in
      guard start < count else { return nil }
      let end = ByteSearch.firstIndex(of: UInt8(ascii: "\n"), in: self, from: start) ?? count
      defer { start = end + 1 }
      return start..<end
    }
  }
}
