/// An input file's path and contents.
public final class SourceFile: Sendable {
  public let id: FileID
  /// The `/`-separated path, as given on the command line or found under a given directory.
  public let path: String
  public let bytes: [UInt8]
  /// The last component of the path.
  public let name: String
  /// The shell variables to expand if the text is a heredoc body, or `nil` if none are expanded.
  public let variables: [String: MappedText]?
  /// The original positions if `bytes` is only the kept part of a large input, which cannot be edited.
  public let sourceMap: SourceMap?
  /// The template, if `bytes` is its rendering for one host. The path is then that of the template.
  public let origin: TemplateOrigin?

  /// Whether `bytes` is the content of the file at `path`, so that an edit applies to that file.
  public var isVerbatim: Bool { sourceMap == nil && origin == nil }

  public init(
    id: FileID, path: String, bytes: [UInt8], variables: [String: MappedText]? = nil,
    sourceMap: SourceMap? = nil, origin: TemplateOrigin? = nil
  ) {
    self.id = id
    self.path = path
    self.bytes = bytes
    self.variables = variables
    self.sourceMap = sourceMap
    self.origin = origin
    name = PathName.base(path)
  }

  /// Creates a file from the UTF-8 encoding of `text`.
  public convenience init(id: FileID, path: String, text: String) {
    self.init(id: id, path: path, bytes: Array(text.utf8))
  }

  /// The span of the whole file.
  public var span: Span { Span(id, 0, bytes.count) }

  /// Returns the text of a byte range, with invalid UTF-8 replaced by U+FFFD.
  public func text(_ range: Range<Int>) -> String {
    String(decoding: bytes[range.clamped(to: 0..<bytes.count)], as: UTF8.self)
  }

  /// Returns the text of a span in this file.
  public func text(_ span: Span) -> String { text(span.range) }

  /// Whether the text starts like JSON. Templates that start with `{{`, headers such as `[Service]`
  /// and flow-style YAML documents separated by `---` do not count.
  public var looksLikeJSON: Bool {
    let text = bytes[textStart...].drop { $0 <= 0x20 }
    let second = text.dropFirst().first { $0 > 0x20 }
    let isBegun =
      switch text.first {
      case UInt8(ascii: "{"): second == UInt8(ascii: "\"")
      case UInt8(ascii: "["): second == UInt8(ascii: "{")
      default: false
      }
    return isBegun && !ByteSearch.contains("\n---", in: bytes)
  }

  /// The ranges of the lines, excluding line feeds and the byte order mark.
  public var lines: LineRanges { bytes.lines(from: byteOrderMarkLength) }

  /// The same lines, except that the padding of an embedded file is an empty one.
  public var unpaddedLines: LineRanges { bytes.lines(from: textStart) }

  /// Whether the lines end in CR alone, as in classic Mac OS.
  public var endsLinesInCR: Bool {
    ByteSearch.firstIndex(of: 0x0A, in: bytes) == nil
      && ByteSearch.firstIndex(of: 0x0D, in: bytes) != nil
  }

  /// The offset after the byte order mark, or after the padding of an embedded file.
  public var textStart: Int { max(byteOrderMarkLength, ByteSearch.paddingLength(in: bytes)) }

  /// Length of a leading UTF-8 byte order mark, 0 or 3.
  public var byteOrderMarkLength: Int {
    bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0
  }
}

extension [UInt8] {
  /// Returns the ranges of the lines from `start`, excluding line feeds.
  public func lines(from start: Int = 0) -> LineRanges { LineRanges(bytes: self, start: start) }
}

/// The ranges of a text's lines, excluding line feeds.
public struct LineRanges: Sequence, IteratorProtocol {
  fileprivate let bytes: [UInt8]
  fileprivate var start: Int

  public mutating func next() -> Range<Int>? {
    guard start < bytes.count else { return nil }

    let end = ByteSearch.firstIndex(of: 0x0A, in: bytes, from: start) ?? bytes.count
    defer { start = end + 1 }
    return start..<end
  }
}
