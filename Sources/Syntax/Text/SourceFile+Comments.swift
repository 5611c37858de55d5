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

  /// The starts of comments that a program acts on: a shebang, cloud-init's header and ytt's annotations.
  private static let directives = ["#!", "#cloud-config", "#@"]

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
    let firstBytes = markers.flatMap { $0.utf8.prefix(1) }
    let openers = (markers + leadingMarkers + [block?.open].compactMap(\.self)).flatMap {
      $0.utf8.prefix(1)
    }
    // Most files have no comment, or only a header.
    let places = openers.flatMap { byte in
      sequence(first: -1) { ByteSearch.firstIndex(of: byte, in: bytes, from: $0 + 1) }
    }
    let last = places.max() ?? -1
    var comments: [Range<Int>] = []
    var quote: UInt8?
    /// The indentation of the YAML key whose block scalar is being read.
    var scalarIndent: Int?
    for line in file.lines.prefix(while: { $0.lowerBound <= last })
    where line.lowerBound >= comments.last?.upperBound ?? 0 {
      guard let start = bytes[line].firstIndex(where: { $0 > 0x20 }) else { continue }
      let text = bytes[start..<line.upperBound]
      if let block, text.starts(with: block.open.utf8) {
        let first = start + block.open.utf8.count
        guard let end = ByteSearch.firstIndex(of: block.close, in: bytes, from: first) else {
          break
        }
        comments.append(first..<end)
        continue
      }
      let isInScalar = scalarIndent.map { start - line.lowerBound > $0 } == true
      var end = isInScalar ? start + 1 : line.upperBound
      var previous = UInt8(ascii: ":")
      var place = start
      while place < end {
        let byte = bytes[place]
        if let open = quote {
          if byte == .backslash, open == UInt8(ascii: "\"") { place += 1 }
          if byte == open { quote = nil }
        } else if place == start || bytes[place - 1].isBlank && firstBytes.contains(byte),
          let marker = (place == start ? leadingMarkers + markers : markers)
            .first(where: { text[place...].starts(with: $0.utf8) })
        {
          if !Self.isCode(text[place...]) {
            comments.append(place + marker.utf8.count..<line.upperBound)
          }
          end = place
          break
        } else if byte.isQuote, !isInScalar, !isYAML || ":-[{,'".utf8.contains(previous) {
          quote = byte
        }
        if byte > 0x20 { previous = byte }
        place += 1
      }
      if !isYAML { quote = nil }
      if isYAML, !isInScalar, quote == nil {
        scalarIndent = Self.blockScalarIndent(bytes[line.lowerBound..<end])
      }
    }
    return comments
  }

  /// Returns whether a text that starts like a comment is a directive, Jinja's control flow or a
  /// placeholder such as `#IP#`.
  private static func isCode(_ text: ArraySlice<UInt8>) -> Bool {
    let name = text.dropFirst().prefix(while: \.isNamePart)
    return directives.contains { text.starts(with: $0.utf8) }
      || zip(text, text.dropFirst()).contains { $0 == UInt8(ascii: "{") && $1 == UInt8(ascii: "%") }
      || !name.isEmpty && text[name.endIndex...].first == UInt8(ascii: "#")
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
