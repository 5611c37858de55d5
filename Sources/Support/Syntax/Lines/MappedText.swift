/// Text derived from a source file by joining lines, decoding escapes or expanding variables, in
/// which each byte maps back to its source span.
public struct MappedText: Sendable, Hashable {
  public private(set) var bytes: [UInt8] = []
  /// The source span of each element of `bytes`.
  public private(set) var places: [Span] = []
  /// The source position to use if the text is empty.
  public let anchor: Span

  /// Creates an empty text at `anchor`.
  public init(anchor: Span) { self.anchor = anchor }

  /// Creates a text whose bytes share one source span.
  public init(_ bytes: some Sequence<UInt8>, from place: Span) {
    anchor = place
    append(bytes, from: place)
  }

  /// Creates a verbatim copy of a range, clamped to the file.
  public init(_ file: SourceFile, _ range: Range<Int>) {
    let range = range.clamped(to: 0..<file.bytes.count)
    bytes = Array(file.bytes[range])
    places = Array(unsafeUninitializedCapacity: range.count) { buffer, count in
      // A plain loop, for the reason given in ByteLoops.swift.
      guard let base = buffer.baseAddress else { return }
      while range.lowerBound + count < range.upperBound {
        let offset = range.lowerBound + count
        base[count] = Span(file.id, offset, offset + 1)
        count += 1
      }
    }
    anchor = Span(file.id, range.lowerBound, range.lowerBound)
  }

  /// Creates the text of a whole file without its byte order mark, expanding any heredoc variables.
  public init(_ file: SourceFile) {
    let text = MappedText(file, file.byteOrderMarkLength..<file.bytes.count)
    var lexer = file.variables.map { ShellLexer(text, variables: $0) }
    self = lexer?.expand(text) ?? text
  }

  /// The number of bytes.
  public var count: Int { bytes.count }
  /// Whether the text has no bytes.
  public var isEmpty: Bool { bytes.isEmpty }

  /// The text decoded as UTF-8, with invalid sequences replaced by U+FFFD.
  public var string: String { String(decoding: bytes, as: UTF8.self) }

  /// Returns a range, clamped to the text, decoded as UTF-8.
  public func string(_ range: Range<Int>) -> String {
    String(decoding: bytes[range.clamped(to: 0..<count)], as: UTF8.self)
  }

  /// Returns the byte at the offset, or `nil` if it is out of bounds.
  public func byte(_ offset: Int) -> UInt8? {
    offset >= 0 && offset < bytes.count ? bytes[offset] : nil
  }

  /// Appends a byte with its source span.
  public mutating func append(_ byte: UInt8, _ place: Span) {
    bytes.append(byte)
    places.append(place)
  }

  /// Appends another text, preserving its source spans.
  public mutating func append(_ other: MappedText) {
    bytes += other.bytes
    places += other.places
  }

  /// Appends a range of another text, preserving its source spans.
  public mutating func append(_ range: Range<Int>, of other: MappedText) {
    bytes += other.bytes[range]
    places += other.places[range]
  }

  /// Appends bytes that share one source span.
  public mutating func append(_ string: some Sequence<UInt8>, from place: Span) {
    for byte in string { append(byte, place) }
  }

  /// Returns the text in a range, clamped to the bounds.
  public func slice(_ range: Range<Int>) -> MappedText {
    let range = range.clamped(to: 0..<count)
    var part = MappedText(anchor: span(of: range.lowerBound..<range.lowerBound))
    part.bytes = Array(bytes[range])
    part.places = Array(places[range])
    return part
  }

  /// Returns the source span of a range, or only that of its first byte if the range crosses files.
  /// An empty range has a zero-width span.
  public func span(of range: Range<Int>) -> Span {
    let range = range.clamped(to: 0..<count)
    guard !range.isEmpty else { return emptySpan(at: range.lowerBound) }
    let first = places[range.lowerBound]
    let last = places[range.upperBound - 1]
    guard first.file == last.file else { return first }
    return first.union(last)
  }

  /// The source span of the whole text.
  public var span: Span { span(of: 0..<count) }

  /// Returns whether the range maps byte for byte to contiguous source, so an edit can replace it.
  public func isVerbatim(_ range: Range<Int>) -> Bool {
    let range = range.clamped(to: 0..<count)
    for offset in range {
      guard places[offset].range.count == 1 else { return false }
      if offset > range.lowerBound {
        let before = places[offset - 1]
        guard before.file == places[offset].file, before.end == places[offset].start else {
          return false
        }
      }
    }
    return true
  }

  private func emptySpan(at offset: Int) -> Span {
    if offset > 0, offset <= places.count {
      let before = places[offset - 1]
      return Span(before.file, Int(before.end), Int(before.end))
    }
    guard let first = places.first else { return anchor }
    return Span(first.file, Int(first.start), Int(first.start))
  }
}
