extension SourceFile {
  /// The file with the text of its comments replaced by spaces, so that no decision can rest on it. Offsets and
  /// comment markers stay. A file whose name shows no language, such as a paste, is unchanged.
  public var withoutComments: SourceFile {
    guard let syntax = CommentSyntax(of: self) else { return self }
    let comments = syntax.comments(in: self)
    guard !comments.isEmpty else { return self }
    var code = bytes
    let kept = syntax.keptBytes
    code.withUnsafeMutableBufferPointer { buffer in
      for comment in comments {
        for place in comment where !kept.contains(buffer[place]) { buffer[place] = 0x20 }
      }
    }
    return SourceFile(
      id: id, path: path, bytes: code, variables: variables, sourceMap: sourceMap, origin: origin)
  }
}

/// The way in which a language writes comments.
private struct CommentSyntax {
  /// The markers that start a comment at the start of a line, or after a blank.
  var markers = ["#"]
  /// The markers that start a comment only at the start of a line.
  var leadingMarkers: [String] = []
  /// The delimiters of a comment that starts a line, and may span several.
  var block: (open: String, close: String)?
  var isYAML = false
  /// The bytes of a comment that are not replaced. In a shell, its line may be part of a string.
  var keptBytes = Array("\r\n\"'\\".utf8)

  init?(of file: SourceFile) {
    // The language may be followed by another extension, as in `haproxy.cfg.j2`.
    let words = file.name.inLowercase.words(separatedBy: ".")
    func hasExtension(_ list: String...) -> Bool {
      words.dropFirst().contains(where: list.contains)
    }
    if hasExtension("json") { return nil }
    if hasExtension("yaml", "yml", "bu") || words.count == 1 && file.path.hasSubstring("_vars/") {
      isYAML = true
      keptBytes = [0x0D]
    } else if hasExtension("tf", "tfvars", "tofu", "hcl") {
      markers = ["#", "//"]
      block = ("/*", "*/")
    } else if hasExtension("md", "markdown") {
      markers = []
      block = ("<!--", "-->")
    } else if hasExtension("service", "container", "env") || file.path.hasSubstring(".service.d/") {
      markers = []
      leadingMarkers = ["#", ";"]
    } else if hasExtension("ini") || words == ["hosts"] || words == ["inventory"] {
      leadingMarkers = [";"]
    } else if hasExtension("conf", "cfg") {
      leadingMarkers = ["!"]
    } else if !hasExtension("sh", "bash"), !file.bytes.starts(with: "#!".utf8) {
      return nil
    }
  }

  /// Returns the text of each comment, without its markers.
  func comments(in file: SourceFile) -> [Range<Int>] {
    let bytes = file.bytes
    // Most files have no comment, or only a header, so most lines need no scan.
    guard let lastMarker = lastPossibleMarker(in: bytes) else { return [] }

    var comments: [Range<Int>] = []
    var scanner = LineCommentScanner(syntax: self, bytes: bytes)
    for line in file.lines.prefix(while: { $0.lowerBound <= lastMarker }) {
      let isInBlockComment = line.lowerBound < (comments.last?.upperBound ?? 0)
      if isInBlockComment { continue }
      guard let textStart = bytes[line].firstIndex(where: { $0 > 0x20 }) else { continue }

      if let block, bytes[textStart..<line.upperBound].starts(with: block.open.utf8) {
        let start = textStart + block.open.utf8.count
        guard let end = ByteSearch.firstIndex(of: block.close, in: bytes, from: start) else {
          break
        }
        comments.append(start..<end)
      } else if let comment = scanner.scan(line, textStart: textStart) {
        comments.append(comment)
      }
    }
    return comments
  }

  /// Returns the offset of the last byte that could start a comment.
  private func lastPossibleMarker(in bytes: [UInt8]) -> Int? {
    let allMarkers = markers + leadingMarkers + [block?.open].compactMap(\.self)
    var last: Int?
    for firstByte in allMarkers.compactMap(\.utf8.first) {
      while let next = ByteSearch.firstIndex(of: firstByte, in: bytes, from: (last ?? -1) + 1) {
        last = next
      }
    }
    return last
  }
}

/// Finds the comments that run to the end of a line. It takes the lines in order, because YAML's
/// strings can span several.
private struct LineCommentScanner {
  private let syntax: CommentSyntax
  private let bytes: [UInt8]
  /// The first byte of each marker that can follow code.
  private let markerStarts: [UInt8]
  /// The markers that can start a line.
  private let lineStartMarkers: [String]
  /// The quote that opened the current string.
  private var openQuote: UInt8?
  /// The indentation of the YAML key whose block scalar is being read.
  private var scalarIndent: Int?

  /// The starts of comments that a program acts on: a shebang, cloud-init's header and ytt's annotations.
  private static let directives = ["#!", "#cloud-config", "#@"]

  init(syntax: CommentSyntax, bytes: [UInt8]) {
    self.syntax = syntax
    self.bytes = bytes
    lineStartMarkers = syntax.leadingMarkers + syntax.markers
    markerStarts = syntax.markers.compactMap(\.utf8.first)
  }

  /// Returns the text of the line's comment, if it has one. `textStart` is the end of the indentation.
  mutating func scan(_ line: Range<Int>, textStart: Int) -> Range<Int>? {
    let text = textStart..<line.upperBound
    if let scalarIndent, textStart - line.lowerBound > scalarIndent {
      return comment(after: scanFirstByte(of: text), in: line)
    }

    let marker = scanToMarker(in: text)
    if !syntax.isYAML {
      openQuote = nil
    } else if openQuote == nil {
      let codeEnd = marker?.lowerBound ?? line.upperBound
      scalarIndent = Self.blockScalarIndent(bytes[line.lowerBound..<codeEnd])
    }
    return comment(after: marker, in: line)
  }

  /// Returns the marker that starts a line of a block scalar. The scalar embeds a file in an unknown
  /// language, so only whole lines count as comments.
  private mutating func scanFirstByte(of text: Range<Int>) -> Range<Int>? {
    guard let quote = openQuote else { return marker(at: text.lowerBound, in: text) }
    if bytes[text.lowerBound] == quote { openQuote = nil }
    return nil
  }

  /// Returns the first marker outside a string, and tracks the quotes before it.
  private mutating func scanToMarker(in text: Range<Int>) -> Range<Int>? {
    // A value can start a line, just as it can follow a colon.
    var lastNonblank = UInt8(ascii: ":")
    var place = text.lowerBound
    while place < text.upperBound {
      let byte = bytes[place]
      if let quote = openQuote {
        let escapesNextByte = byte == .backslash && quote == UInt8(ascii: "\"")
        if escapesNextByte { place += 1 }
        if byte == quote { openQuote = nil }
      } else if let marker = marker(at: place, in: text) {
        return marker
      } else if byte.isQuote, canStartString(after: lastNonblank) {
        openQuote = byte
      }

      if byte > 0x20 { lastNonblank = byte }
      place += 1
    }
    return nil
  }

  /// In YAML, a quote opens a string only at the start of a value, so the one in `it's` does not.
  private func canStartString(after byte: UInt8) -> Bool {
    !syntax.isYAML || ":-[{,'".utf8.contains(byte)
  }

  /// Returns the range of the marker that starts at an offset, if a comment can start there.
  private func marker(at place: Int, in text: Range<Int>) -> Range<Int>? {
    let startsLine = place == text.lowerBound
    guard startsLine || (bytes[place - 1].isBlank && markerStarts.contains(bytes[place])) else {
      return nil
    }

    let candidates = startsLine ? lineStartMarkers : syntax.markers
    let marker = candidates.first { bytes[place..<text.upperBound].starts(with: $0.utf8) }
    return marker.map { place..<place + $0.utf8.count }
  }

  private func comment(after marker: Range<Int>?, in line: Range<Int>) -> Range<Int>? {
    guard let marker, !Self.isCode(bytes[marker.lowerBound..<line.upperBound]) else { return nil }
    return marker.upperBound..<line.upperBound
  }

  /// Returns whether a text that starts like a comment is a directive, Jinja's control flow or a
  /// placeholder such as `#IP#`.
  private static func isCode(_ text: ArraySlice<UInt8>) -> Bool {
    let name = text.dropFirst().prefix(while: \.isNamePart)
    return directives.contains { text.starts(with: $0.utf8) }
      || zip(text, text.dropFirst()).contains { $0 == UInt8(ascii: "{") && $1 == UInt8(ascii: "%") }
      || (!name.isEmpty && text[name.endIndex...].first == UInt8(ascii: "#"))
  }

  /// Returns the indentation that a block scalar's lines exceed, if the line ends in its header.
  private static func blockScalarIndent(_ line: ArraySlice<UInt8>) -> Int? {
    guard
      let header = line.lastIndex(where: { $0 > 0x20 && !$0.isDigit && !"+-".utf8.contains($0) }),
      "|>".utf8.contains(line[header]), line[..<header].last?.isBlank != false
    else { return nil }
    let key = line.prefix { $0.isBlank || $0 == UInt8(ascii: "-") }.endIndex
    return (key < header ? key : line.prefix(while: \.isBlank).endIndex) - line.startIndex
  }
}
