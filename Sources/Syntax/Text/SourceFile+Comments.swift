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
        for offset in comment where !kept.contains(buffer[offset]) { buffer[offset] = 0x20 }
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

  /// Returns the byte range of each comment, without its markers.
  func comments(in file: SourceFile) -> [Range<Int>] {
    let bytes = file.bytes
    // Most files have no comment, or only a header, so most lines need no scan.
    guard let lastMarker = lastPossibleMarker(in: bytes) else { return [] }

    var comments: [Range<Int>] = []
    var scanner = LineCommentScanner(syntax: self, bytes: bytes)
    for line in file.lines.prefix(while: { $0.lowerBound <= lastMarker }) {
      let isInBlockComment = line.lowerBound < (comments.last?.upperBound ?? 0)
      if isInBlockComment { continue }
      guard let textStart = bytes[line].firstIndex(where: { $0.isVisible }) else { continue }

      if let block, bytes[textStart..<line.upperBound].starts(with: block.open.utf8) {
        let start = textStart + block.open.utf8.count
        guard let end = ByteSearch.firstIndex(of: block.close, in: bytes, from: start) else {
          break  // An unclosed comment leaves the rest of the file as it is.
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
      // Each search resumes after the latest match of any marker, so `last` only grows.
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
    let indent = textStart - line.lowerBound
    if let scalarIndent, indent > scalarIndent {
      // A block scalar embeds a file in an unknown language, so only whole lines count as comments.
      return comment(after: marker(at: textStart, in: text), in: line)
    }
    scalarIndent = nil

    let marker = scanToMarker(in: text)
    if !syntax.isYAML {
      // Only in YAML does a string continue on the next line.
      openQuote = nil
    } else if openQuote == nil {
      let codeEnd = marker?.lowerBound ?? line.upperBound
      scalarIndent = Self.blockScalarIndent(bytes[line.lowerBound..<codeEnd])
    }
    return comment(after: marker, in: line)
  }

  /// Returns the first marker outside a string, and tracks the quotes before it.
  private mutating func scanToMarker(in text: Range<Int>) -> Range<Int>? {
    // Treat the start of the line like the position after a colon, where a quote opens a string.
    var lastNonblank = UInt8(ascii: ":")
    var offset = text.lowerBound
    while offset < text.upperBound {
      let byte = bytes[offset]
      if let quote = openQuote {
        let escapesNextByte = byte == .backslash && quote == UInt8(ascii: "\"")
        if escapesNextByte { offset += 1 }
        if byte == quote { openQuote = nil }
      } else if let marker = marker(at: offset, in: text) {
        return marker
      } else if byte.isQuote, canStartString(after: lastNonblank) {
        openQuote = byte
      }

      if byte.isVisible { lastNonblank = byte }
      offset += 1
    }
    return nil
  }

  /// In YAML, a quote opens a string only at the start of a value, so the one in `it's` does not.
  private func canStartString(after byte: UInt8) -> Bool {
    !syntax.isYAML || ":-[{,'".utf8.contains(byte)
  }

  /// Returns the range of the marker that starts at an offset, if a comment can start there.
  @inline(__always) private func marker(at offset: Int, in text: Range<Int>) -> Range<Int>? {
    let startsLine = offset == text.lowerBound
    guard startsLine || (bytes[offset - 1].isBlank && markerStarts.contains(bytes[offset])) else {
      return nil
    }

    let candidates = startsLine ? lineStartMarkers : syntax.markers
    let marker = candidates.first { bytes[offset..<text.upperBound].starts(with: $0.utf8) }
    return marker.map { offset..<offset + $0.utf8.count }
  }

  private func comment(after marker: Range<Int>?, in line: Range<Int>) -> Range<Int>? {
    guard let marker, !Self.isCode(bytes[marker.lowerBound..<line.upperBound]) else { return nil }
    return marker.upperBound..<line.upperBound
  }

  /// Returns whether a text that starts like a comment is a directive, Jinja's control flow or a
  /// placeholder such as `#IP#`.
  private static func isCode(_ text: ArraySlice<UInt8>) -> Bool {
    if directives.contains(where: { text.starts(with: $0.utf8) }) { return true }

    let hasJinjaTag = zip(text, text.dropFirst()).contains { byte, next in
      byte == UInt8(ascii: "{") && next == UInt8(ascii: "%")
    }
    if hasJinjaTag { return true }

    let placeholderName = text.dropFirst().prefix(while: \.isNamePart)
    return !placeholderName.isEmpty && text[placeholderName.endIndex...].first == UInt8(ascii: "#")
  }

  /// If the line opens a block scalar, as `script: |` does, returns the indentation that the scalar's
  /// lines must exceed.
  private static func blockScalarIndent(_ line: ArraySlice<UInt8>) -> Int? {
    // Modifiers can follow the `|` or `>` indicator, as in `|2-`.
    func isModifier(_ byte: UInt8) -> Bool { byte.isDigit || "+-".utf8.contains(byte) }
    guard let indicator = line.lastIndex(where: { $0.isVisible && !isModifier($0) }),
      "|>".utf8.contains(line[indicator])
    else { return nil }
    let startsWord = line[..<indicator].last?.isBlank ?? true
    guard startsWord else { return nil }

    // The scalar belongs to the key in `- script: |`, and to the dash in `- |`.
    let afterDashes = line.prefix { $0.isBlank || $0 == UInt8(ascii: "-") }.endIndex
    let hasKey = afterDashes < indicator
    let parentStart = hasKey ? afterDashes : line.prefix(while: \.isBlank).endIndex
    return parentStart - line.startIndex
  }
}

extension UInt8 {
  /// Whether the byte comes after the space, and so is not a blank or a line break.
  fileprivate var isVisible: Bool { self > 0x20 }
}
