extension SourceFile {
  /// The file with the text of its comments replaced by spaces, so that no decision can rest on it. Offsets and
  /// comment markers stay. A file whose name shows no language, such as a paste, keeps its comments.
  public var withoutComments: SourceFile {
    // Without line feeds, a comment on the first line would hide the whole file.
    if endsLinesInCR { return with(bytes.map { $0 == 0x0D ? 0x0A : $0 }).withoutComments }

    guard let syntax = CommentSyntax(of: self) else { return self }
    let comments = syntax.comments(in: self)
    guard !comments.isEmpty else { return self }
    var code = bytes
    let kept = syntax.keptBytes
    code.withUnsafeMutableBufferPointer { buffer in
      guard let base = buffer.baseAddress else { return }
      for comment in comments {
        // A plain loop, for the reason given in ByteLoops.swift.
        var offset = comment.lowerBound
        while offset < comment.upperBound {
          if !base[offset].isOne(of: kept) { base[offset] = 0x20 }
          offset += 1
        }
      }
    }
    return with(code)
  }

  /// Returns the file with other bytes at the same offsets.
  private func with(_ code: [UInt8]) -> SourceFile {
    SourceFile(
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
  var keptBytes: StaticString = "\r\n\"'\\"

  init?(of file: SourceFile) {
    // The language may be followed by another extension, as in `haproxy.cfg.j2`.
    let words = file.name.inLowercase.words(separatedBy: ".")
    func hasExtension(_ list: String...) -> Bool {
      words.dropFirst().contains(where: list.contains)
    }
    if hasExtension("json") { return nil }
    if hasExtension("yaml", "yml", "bu") || words.count == 1 && file.path.hasSubstring("_vars/") {
      isYAML = true
      keptBytes = "\r"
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
    let scanner = LineCommentScanner(syntax: self, bytes: bytes)
    let blockOpening = Array((block?.open ?? "").utf8)
    let hasLineComments = !markers.isEmpty || !leadingMarkers.isEmpty
    var endOfBlock = 0
    for line in file.unpaddedLines where line.lowerBound >= endOfBlock {
      if line.lowerBound > lastMarker { break }
      guard let textStart = bytes.firstOffset(in: line, where: { $0.isVisible }) else { continue }

      if let block, bytes.starts(with: blockOpening, in: textStart..<line.upperBound) {
        let start = textStart + blockOpening.count
        // A table quotes flags, but is not config, so it counts as one long comment.
        let lastPart = GeneratedTable.startOfFacts(ofTableAt: textStart, in: bytes) ?? start
        guard let end = ByteSearch.firstIndex(of: block.close, in: bytes, from: lastPart) else {
          break  // An unclosed comment leaves the rest of the file as it is.
        }
        comments.append(start..<end)
        endOfBlock = end
      } else if hasLineComments, let comment = scanner.scan(line, textStart: textStart) {
        comments.append(comment)
      }
    }
    return comments
  }

  /// Returns the offset of the last byte that could start a comment.
  private func lastPossibleMarker(in bytes: [UInt8]) -> Int? {
    let allMarkers = markers + leadingMarkers + [block?.open].compactMap(\.self)
    var last: Int?
    for firstByte in allMarkers.compactMap({ $0.utf8.first }) {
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
private final class LineCommentScanner {
  private let syntax: CommentSyntax
  private let bytes: [UInt8]
  /// The markers that can follow code.
  private let trailingMarkers: [[UInt8]]
  /// The markers that can start a line.
  private let lineStartMarkers: [[UInt8]]
  /// The quote that opened the current string.
  private var openQuote: UInt8?
  /// The indentation of the YAML key whose block scalar is being read.
  private var scalarIndent: Int?

  /// The starts of comments that a program acts on: a shebang, cloud-init's header and ytt's annotations.
  private static let directives = ["#!", "#cloud-config", "#@"].map { Array($0.utf8) }

  init(syntax: CommentSyntax, bytes: [UInt8]) {
    self.syntax = syntax
    self.bytes = bytes
    trailingMarkers = syntax.markers.map { Array($0.utf8) }
    lineStartMarkers = syntax.leadingMarkers.map { Array($0.utf8) } + trailingMarkers
  }

  /// Returns the text of the line's comment, if it has one. `textStart` is the end of the indentation.
  func scan(_ line: Range<Int>, textStart: Int) -> Range<Int>? {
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
      scalarIndent = blockScalarIndent(in: line.lowerBound..<codeEnd)
    }
    return comment(after: marker, in: line)
  }

  /// Returns the first marker outside a string, and tracks the quotes before it.
  private func scanToMarker(in text: Range<Int>) -> Range<Int>? {
    var next = text.lowerBound
    while next < text.upperBound,
      let offset = bytes.firstOffset(in: next..<text.upperBound, where: Self.isSignificant)
    {
      let byte = bytes[offset]
      next = offset + 1
      if let quote = openQuote {
        let escapesNextByte = byte == .backslash && quote == UInt8(ascii: "\"")
        if escapesNextByte { next += 1 }
        if byte == quote { openQuote = nil }
      } else if let marker = marker(at: offset, in: text) {
        return marker
      } else if byte.isQuote, canStartString(after: text.lowerBound..<offset) {
        openQuote = byte
      }
    }
    return nil
  }

  /// Returns whether a byte can start a comment, a string or an escape sequence in any of the languages.
  private static func isSignificant(_ byte: UInt8) -> Bool {
    !byte.isLowercase && byte.isVisible && byte.isOne(of: "#/;!\"'\\")
  }

  /// In YAML, a quote opens a string only at the start of a value, so the one in `it's` does not.
  private func canStartString(after text: Range<Int>) -> Bool {
    guard syntax.isYAML, let previous = bytes.lastOffset(in: text, where: { $0.isVisible }) else {
      return true
    }
    return bytes[previous].isOne(of: ":-[{,'")
  }

  /// Returns the range of the marker that starts at an offset, if a comment can start there.
  private func marker(at offset: Int, in text: Range<Int>) -> Range<Int>? {
    let startsLine = offset == text.lowerBound
    guard startsLine || bytes[offset - 1].isBlank else { return nil }
    guard Self.isSignificant(bytes[offset]), !bytes[offset].isQuote else { return nil }

    for marker in startsLine ? lineStartMarkers : trailingMarkers
    where bytes.starts(with: marker, in: offset..<text.upperBound) {
      return offset..<offset + marker.count
    }
    return nil
  }

  private func comment(after marker: Range<Int>?, in line: Range<Int>) -> Range<Int>? {
    guard let marker, !isCode(marker.lowerBound..<line.upperBound) else { return nil }
    return marker.upperBound..<line.upperBound
  }

  /// Returns whether a text that starts like a comment is Jinja's control flow, a directive or a
  /// placeholder such as `#IP#`.
  private func isCode(_ text: Range<Int>) -> Bool {
    if bytes[text].rangeOfSubstring("{%") != nil { return true }

    let second = text.lowerBound + 1
    guard second < text.upperBound, !bytes[second].isBlank else { return false }
    if Self.directives.contains(where: { bytes.starts(with: $0, in: text) }) { return true }

    guard let endOfName = bytes.firstOffset(in: second..<text.upperBound, where: { !$0.isNamePart })
    else { return false }
    return endOfName > second && bytes[endOfName] == UInt8(ascii: "#")
  }

  /// If the line opens a block scalar, as `script: |` does, returns the indentation that the scalar's
  /// lines must exceed.
  private func blockScalarIndent(in range: Range<Int>) -> Int? {
    // Modifiers can follow the `|` or `>` indicator, as in `|2-`.
    func isModifier(_ byte: UInt8) -> Bool { byte.isDigit || byte.isOne(of: "+-") }
    guard let indicator = bytes.lastOffset(in: range, where: { $0.isVisible && !isModifier($0) }),
      bytes[indicator].isOne(of: "|>")
    else { return nil }

    let line = bytes[range]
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
