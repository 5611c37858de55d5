internal import Algorithms
package import Syntax

/// Finds the suppressions in a file: `#` comments in any format, including embedded documents, and
/// annotations on Kubernetes objects. A file without suppressions costs only a substring search.
package struct SuppressionScan {
  /// The prefix of an annotation key, which the rule name follows.
  static let annotationPrefix = "haplan.dev/ignore."

  private let file: SourceFile
  private let lines: LineMap
  private var found: [Suppression] = []

  /// Returns the suppressions in a file, in source order.
  package static func suppressions(in file: SourceFile) -> [Suppression] {
    guard ByteSearch.contains("haplan", in: file.bytes),
      ByteSearch.contains("ignore", in: file.bytes)
    else { return [] }
    var scan = SuppressionScan(file)
    scan.readComments()
    if ByteSearch.contains("haplan.dev/ignore.", in: file.bytes) { scan.readAnnotations() }
    return scan.found.sorted { $0.span < $1.span }
  }

  private init(_ file: SourceFile) {
    self.file = file
    lines = LineMap(file.bytes)
  }

  // MARK: Comments

  /// Scans bottom-up, so that a comment on its own line can apply to the statement below it.
  private mutating func readComments() {
    guard !file.looksLikeJSON else { return }
    let strings = MultilineStrings(in: file, lines: lines)
    // The last line of each statement that continues after a backslash or in a string, by its first line.
    var lastLines: [Int: Int] = [:]
    var below: ClosedRange<Int>?
    for number in (1...max(1, lines.lineCount)).reversed() {
      let range = lines.range(ofLine: number)
      if let comment = Self.comment(in: file.bytes[range]) {
        let next = max(number + 1, lines.lineCount)
        let isAlone = trimmed(range.lowerBound..<comment.start).isEmpty
        read(comment, for: isAlone ? below ?? next...next : number...number)
      }
      let text = file.bytes[trimmed(range)]
      guard let first = text.first, first != UInt8(ascii: "#") else { continue }
      if let end = strings.lastLine(ofStringStartingOn: number) {
        lastLines[number] = lastLines[end] ?? end
      } else if text.last == .backslash {
        lastLines[number] = below?.upperBound
      }
      below = number...(lastLines[number] ?? number)
    }
  }

  /// A `# haplan: ignore` comment.
  private struct Comment {
    let start: Int
    let isFileScoped: Bool
    /// The rest of the line after `ignore` or `ignore-file`.
    let rest: Range<Int>
  }

  private static func comment(in line: ArraySlice<UInt8>) -> Comment? {
    guard line.contains(UInt8(ascii: "#")) else { return nil }
    var afterQuotes = line.startIndex
    for place in line.indices where place >= afterQuotes {
      if let close = closingQuoteIndex(at: place, in: line) { afterQuotes = close + 1 }
      guard line[place] == UInt8(ascii: "#"), place == line.startIndex || line[place - 1] <= 0x20
      else { continue }
      var rest = line[(place + 1)...].drop(while: \.isBlank)
      guard rest.starts(with: "haplan:".utf8) else { continue }
      rest = rest.dropFirst(7).drop(while: \.isBlank)
      guard rest.starts(with: "ignore".utf8) else { continue }
      rest = rest.dropFirst(6)
      let isFileScoped = rest.starts(with: "-file".utf8)
      if isFileScoped { rest = rest.dropFirst(5) }
      return Comment(
        start: place, isFileScoped: isFileScoped, rest: rest.startIndex..<line.endIndex)
    }
    return nil
  }

  /// Returns the index of the closing quote if a quoted value starts at `open` and ends on the same
  /// line. A quote counts only at the start of a value, which excludes apostrophes.
  private static func closingQuoteIndex(at open: Int, in line: ArraySlice<UInt8>) -> Int? {
    let mark = line[open]
    guard mark.isQuote,
      open == line.startIndex || line[open - 1] <= 0x20 || "[{(,:=".utf8.contains(line[open - 1])
    else { return nil }
    var index = open + 1
    while index < line.endIndex {
      let isDoubled = mark == UInt8(ascii: "'") && line[index...].starts(with: "''".utf8)
      let isEscaped = mark == UInt8(ascii: "\"") && line[index] == UInt8(ascii: "\\")
      if isDoubled || isEscaped {
        index += 2
      } else if line[index] == mark {
        return index
      } else {
        index += 1
      }
    }
    return nil
  }

  private mutating func read(_ comment: Comment, for statement: ClosedRange<Int>) {
    var names: [Suppression.Name] = []
    var rest = comment.rest
    let text = file.bytes[rest].drop(while: \.isBlank)
    if text.first == UInt8(ascii: "["), let close = text.firstIndex(of: UInt8(ascii: "]")) {
      names = self.names(in: (text.startIndex + 1)..<close)
      rest = (close + 1)..<rest.upperBound
    }
    let (limit, reason) = Self.limit(in: file.text(rest))
    found.append(
      Suppression(
        span: Span(file.id, comment.start, trimmed(comment.rest).upperBound), names: names,
        scope: comment.isFileScoped ? .file : .lines(statement), limit: limit, reason: reason,
        isComment: true))
  }

  /// Splits a list at the commas that are not inside the parentheses of a subject.
  private func names(in range: Range<Int>) -> [Suppression.Name] {
    var isInSubject = false
    let pieces = file.bytes[range].split { byte in
      if "()".utf8.contains(byte) { isInSubject = byte == UInt8(ascii: "(") }
      return byte == UInt8(ascii: ",") && !isInSubject
    }
    return pieces.compactMap { piece in
      let range = trimmed(piece.startIndex..<piece.endIndex)
      guard !range.isEmpty else { return nil }
      let span = Span(file.id, range.lowerBound, range.upperBound)
      guard let open = file.bytes[range].firstIndex(of: UInt8(ascii: "(")),
        file.bytes[range].last == UInt8(ascii: ")")
      else { return .init(rule: file.text(range), span: span) }
      return .init(
        rule: file.text(trimmed(range.lowerBound..<open)),
        subject: file.text(trimmed(open + 1..<range.upperBound - 1)), span: span)
    }
  }

  private func trimmed(_ range: Range<Int>) -> Range<Int> {
    range.trimming { file.bytes[$0] <= 0x20 }
  }

  /// Splits a reason into its expiry (`until=2027-01-31`, at any position) and the remaining text.
  static func limit(in text: String) -> (Suppression.Limit, reason: String) {
    var limit = Suppression.Limit.never
    var words: [Substring] = []
    for word in text.split(whereSeparator: { $0 == " " || $0 == "\t" || $0 == "\r" }) {
      if word.hasPrefix("until=") {
        let day = word.dropFirst(6)
        limit = CalendarDay(day).map { .until($0) } ?? .unreadable(String(day))
      } else {
        words.append(word)
      }
    }
    return (limit, words.joined(separator: " "))
  }

  // MARK: Annotations

  private mutating func readAnnotations() {
    let documents = file.looksLikeJSON ? JSONParser.parse(file) : YAMLParser.parse(file)
    for document in documents.documents {
      readAnnotations(of: document.root)
      guard let items = document.root["items"] else { continue }
      for item in items.items { readAnnotations(of: item) }
    }
  }

  private mutating func readAnnotations(of object: DataNode) {
    guard let annotations = object["metadata"]?["annotations"] else { return }
    for (key, value) in annotations.entries {
      let name = key.text
      guard name.hasPrefix(Self.annotationPrefix) else { continue }
      let (limit, reason) = Self.limit(in: value.text)
      let rule = Suppression.Name(
        rule: String(name.dropFirst(Self.annotationPrefix.utf8.count)), span: key.valueSpan)
      found.append(
        Suppression(
          span: key.span.union(value.span), names: [rule], scope: .object(object.span),
          limit: limit, reason: reason, isComment: false))
    }
  }
}
