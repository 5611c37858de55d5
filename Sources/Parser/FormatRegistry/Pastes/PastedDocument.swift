internal import Syntax

/// Finds a YAML or JSON document among other text, such as a greeting, earlier output or a
/// signature. Such text is recognizable because it is not valid at a document's top level.
enum PastedDocument {
  private enum Line { case key, bracket, other }

  /// The maximum number of candidate start positions.
  private static let maxStartCandidates = 3

  /// Returns the candidate ranges of the document, best first, or none if nothing surrounds it.
  static func ranges(in file: SourceFile) -> [Range<Int>] {
    var starts: [(place: Int, isJSON: Bool)] = []
    var lastBracket = 0
    // The last non-document line, and the first such line after the last document line.
    var above: Range<Int>?
    var below: Range<Int>?
    var isBegun = false
    // An indented code block after a blank line, as in Markdown.
    var block: Range<Int>?
    var isApart = false
    // `kubectl describe configmap` prints each value below its key and a `----` rule.
    let isDescribed = ByteSearch.contains("\nData\n====\n", in: file.bytes)
    var isRuled = false
    var value: Range<Int>?
    for line in file.lines {
      guard !isBlank(line, in: file) else {
        isApart = true
        continue
      }
      defer { isApart = false }
      guard file.bytes[line.lowerBound] > 0x20 else {
        if !isApart, let below, isKeyWithoutColon(below, above: line, in: file) { return [] }
        if !isBegun, isApart { block = line }
        block = block.map { $0.lowerBound..<line.upperBound }
        isBegun = true
        continue
      }
      // A comment does not resume the document after other text.
      if below != nil, !starts.isEmpty, file.bytes[line.lowerBound] == UInt8(ascii: "#") {
        continue
      }
      // A template is not a paste.
      if ["{{", "{%"].contains(where: { file.bytes[line].starts(with: $0.utf8) }) { return [] }
      switch kind(of: file.bytes[line]) {
      case .other:
        if let start = value?.lowerBound { return [start..<line.lowerBound] }
        isRuled = isDescribed && file.bytes[line].elementsEqual("----".utf8)
        above = line
        below = below ?? line
        continue
      case .key:
        if isRuled { value = line }
        isRuled = false
        // An earlier line such as `Note: …` may only have looked like a key.
        let isObject = !isBegun && file.bytes[line].starts(with: "apiVersion:".utf8)
        if starts.isEmpty || isObject, above.map({ !looksLikeMistypedKey(file.text($0)) }) ?? true {
          starts.append((line.lowerBound, false))
        }
      case .bracket:
        if starts.last?.isJSON != true { starts.append((line.lowerBound, true)) }
        // zsh appends `%` to output that has no trailing newline.
        lastBracket = file.bytes[line].lastIndex { "}]".utf8.contains($0) }.map { $0 + 1 } ?? 0
      }
      below = nil
    }
    if let line = below, looksLikeMistypedKey(file.text(line)) { below = nil }
    let end = below?.lowerBound ?? file.bytes.count
    return ranges(from: starts, yamlEnd: end, jsonEnd: lastBracket, in: file)
      + [block].compactMap(\.self)
  }

  /// Returns the range from each start to its end, unless that range is the whole file.
  private static func ranges(
    from starts: [(place: Int, isJSON: Bool)], yamlEnd: Int, jsonEnd: Int, in file: SourceFile
  ) -> [Range<Int>] {
    let top = file.lines.first { !isBlank($0, in: file) }?.lowerBound ?? 0
    return starts.prefix(maxStartCandidates).compactMap { start -> Range<Int>? in
      let end = start.isJSON ? jsonEnd : yamlEnd
      return start.place < end && (start.place > top || end < file.bytes.count)
        ? start.place..<end : nil
    }
  }

  /// Whether `word` is a single word directly above an indented key, and so is not a title.
  private static func isKeyWithoutColon(
    _ word: Range<Int>, above line: Range<Int>, in file: SourceFile
  ) -> Bool {
    word.upperBound + 1 == line.lowerBound && file.bytes[word].allSatisfy(\.isLetter)
      && kind(of: file.bytes[line].drop { $0 == 0x20 }) == .key
  }

  private static func isBlank(_ line: Range<Int>, in file: SourceFile) -> Bool {
    file.bytes[line].allSatisfy { $0 <= 0x20 }
  }

  private static let messagePrefixes = ["error: ", "Error ", "Warning: "]

  /// Classifies an unindented line.
  private static func kind(of line: ArraySlice<UInt8>) -> Line {
    guard let first = line.first else { return .other }
    // Forum markup such as `[code]` and `[/code]` is not JSON.
    let isWord = line.dropFirst().first.map { $0.isLetter || $0 == UInt8(ascii: "/") } ?? false
    if "{}[]".utf8.contains(first) { return isWord ? .other : .bracket }
    // Skip horizontal rules and kubectl's errors and warnings.
    if line.starts(with: "----".utf8)
      || messagePrefixes.contains(where: { line.starts(with: $0.utf8) })
    {
      return .other
    }
    if "#-\"'".utf8.contains(first) { return .key }
    let colon = line.indices.first { place in
      line[place] == UInt8(ascii: ":") && (line.indices.last == place || line[place + 1] <= 0x20)
    }
    return colon == nil ? .other : .key
  }

  /// Whether a line looks like a mistyped key, which makes it part of a broken document.
  static func looksLikeMistypedKey(_ text: String) -> Bool {
    if messagePrefixes.contains(where: text.hasPrefix) { return false }
    // `//` does not start a comment in YAML.
    if text.hasPrefix("//") { return true }
    let words = text.split { $0 == " " || $0 == "\r" }
    // This is a shell prompt.
    if words.count > 1, words.last?.last == "$" { return false }
    guard let key = words.first, key.first?.isLowercase == true,
      key.allSatisfy({ $0.isLetter || $0.isNumber || "-_./:=".contains($0) })
    else { return false }
    // Match `server https://…`, `certSANs [a, b]`, `token:x` and `token = x`.
    return words.count == 2 || words.dropFirst().first == "="
      || key.dropFirst().contains { $0.isUppercase || "-_:=".contains($0) }
  }
}
