/// Parses a unit with the rules of systemd's `config_parse` (conf-parser.c).
struct UnitFileReader {
  private let text: MappedText
  private var unit = UnitFile()
  private var offset = 0

  init(_ text: MappedText) { self.text = text }

  /// One or more physical lines joined by continuations.
  private struct LogicalLine {
    var value: MappedText
    /// The range from the first non-whitespace byte to the end of the last line.
    var extent: Range<Int>
    var breaks: [UnitFile.Break] = []
  }

  mutating func read() -> UnitFile {
    while offset < text.count {
      guard let line = nextLine() else { continue }
      parseLine(line)
    }
    return unit
  }

  // MARK: Lines

  /// Returns the next logical line, or `nil` for a comment or blank line.
  private mutating func nextLine() -> LogicalLine? {
    let first = text.physicalLine(at: offset, breaksAtCarriageReturn: true)
    offset = first.next
    let content = text.trimmed(first.content)
    guard !content.isEmpty, !isComment(content) else { return nil }
    var line = LogicalLine(
      value: MappedText(anchor: text.span(of: content.lowerBound..<content.lowerBound)),
      extent: content.lowerBound..<first.content.upperBound)
    append(first.content, to: &line)
    return line
  }

  /// Appends a physical line and all of its continuations to the logical line.
  private mutating func append(_ firstContent: Range<Int>, to line: inout LogicalLine) {
    var content = firstContent
    while true {
      line.extent = line.extent.lowerBound..<max(line.extent.upperBound, content.upperBound)
      let ending = LineEnding(text, content)
      line.value.append(text.slice(content.lowerBound..<ending.start))
      switch ending.kind {
      case .continued:
        let place = text.span(of: ending.start..<offset)
        line.value.append(UInt8(ascii: " "), place)
        guard let next = nextContinuation() else { return }
        content = next
      case .plain, .doubled, .blankAfterBackslash:
        guard let next = recoverContinuation(ending, content, in: &line) else {
          line.value.append(text.slice(ending.start..<content.upperBound))
          return
        }
        line.value.append(UInt8(ascii: " "), text.span(of: ending.start..<content.upperBound))
        content = next
      }
    }
  }

  /// Returns the next line if the author meant to continue onto it although systemd does not, and
  /// records the break.
  private mutating func recoverContinuation(
    _ ending: LineEnding, _ content: Range<Int>, in line: inout LogicalLine
  ) -> Range<Int>? {
    var place = ending.start..<content.upperBound
    let cause: UnitFile.Break.Cause
    switch ending.kind {
    case .doubled: cause = .doubledBackslash
    case .blankAfterBackslash: cause = .whitespaceAfterBackslash
    default:
      guard followingLineIsFlag() else { return nil }
      cause = .noBackslash
      let end = text.trimmed(content).upperBound
      place = max(end - 1, content.lowerBound)..<end
    }
    let isRead = !line.breaks.isEmpty || isControlPlaneCommand(line.value)
    guard isRead, !followingLineStandsAlone() else { return nil }
    line.breaks.append(UnitFile.Break(cause: cause, span: text.span(of: place)))
    return nextContinuation()
  }

  /// Returns whether the next line starts with a dash, which no setting does.
  private func followingLineIsFlag() -> Bool {
    guard offset < text.count else { return false }
    let line = text.physicalLine(at: offset, breaksAtCarriageReturn: true)
    return text.byte(text.trimmed(line.content).lowerBound) == UInt8(ascii: "-")
  }

  /// Returns the next line that is not a comment, or `nil` at the end of the text.
  private mutating func nextContinuation() -> Range<Int>? {
    while offset < text.count {
      let line = text.physicalLine(at: offset, breaksAtCarriageReturn: true)
      offset = line.next
      let content = text.trimmed(line.content)
      if !isComment(content) { return line.content }
    }
    return nil
  }

  /// Returns whether the next line is blank, a header or a separate assignment.
  private func followingLineStandsAlone() -> Bool {
    var next = offset
    while next < text.count {
      let line = text.physicalLine(at: next, breaksAtCarriageReturn: true)
      let content = text.trimmed(line.content)
      next = line.next
      if isComment(content) { continue }
      guard let first = text.byte(content.lowerBound), !content.isEmpty else { return true }
      if first == UInt8(ascii: "[") { return true }
      let key = text.bytes[content].prefix { $0.isLetter || $0.isDigit }
      let after = text.byte(content.lowerBound + key.count)
      return first.isUppercase && after == UInt8(ascii: "=")
    }
    return true
  }

  private func isComment(_ content: Range<Int>) -> Bool {
    guard !content.isEmpty else { return false }
    let first = text.bytes[content.lowerBound]
    return first == UInt8(ascii: "#") || first == UInt8(ascii: ";")
  }

  private func isControlPlaneCommand(_ value: MappedText) -> Bool {
    let trimmed = value.bytes.drop { $0.isWhitespace }
    guard trimmed.starts(with: "ExecStart".utf8) else { return false }
    let words = trimmed.split { $0.isWhitespace || "=\"'@!+:;".utf8.contains($0) }
    return words.contains { word in
      let name = word.split(separator: UInt8(ascii: "/")).last ?? word
      return UnitFile.controlPlanePrograms.contains { name.elementsEqual($0.utf8) }
    }
  }

  // MARK: Headers and assignments

  private mutating func parseLine(_ line: LogicalLine) {
    let value = line.value
    let content = value.trimmed(0..<value.count)
    guard !content.isEmpty else { return }
    if value.bytes[content.lowerBound] == UInt8(ascii: "[") {
      parseHeader(value, content, line)
    } else if let equals = value.bytes[content].firstIndex(of: UInt8(ascii: "=")) {
      parseAssignment(value, content, equals, line)
    } else {
      addOrphan(line)
    }
  }

  private mutating func parseHeader(
    _ value: MappedText, _ content: Range<Int>, _ line: LogicalLine
  ) {
    guard content.count > 2, value.bytes[content.upperBound - 1] == UInt8(ascii: "]") else {
      return addOrphan(line)
    }
    let name = value.string(content.lowerBound + 1..<content.upperBound - 1)
    unit.sections.append(UnitFile.Section(name: name, span: value.span(of: content)))
  }

  private mutating func parseAssignment(
    _ value: MappedText, _ content: Range<Int>, _ equals: Int, _ line: LogicalLine
  ) {
    guard let section = unit.sections.last else { return addOrphan(line) }
    let key = value.trimmed(content.lowerBound..<equals)
    let isKey =
      !key.isEmpty && value.bytes[key.lowerBound].isLetter
      && value.bytes[key].allSatisfy { $0.isNamePart || $0 == UInt8(ascii: "-") }
    guard isKey else { return addOrphan(line) }
    let entry = UnitFile.Entry(
      section: section.name, key: value.string(key), keySpan: value.span(of: key),
      value: value.slice(value.trimmed(equals + 1..<content.upperBound)),
      breaks: line.breaks)
    unit.sections[unit.sections.count - 1].entries.append(entry)
  }

  private mutating func addOrphan(_ line: LogicalLine) {
    let content = line.value.trimmed(0..<line.value.count)
    unit.orphanLines.append(
      UnitFile.OrphanLine(text: line.value.string(content), span: text.span(of: line.extent)))
  }
}

/// The trailing backslashes of a physical line.
private struct LineEnding {
  enum Kind {
    case plain
    /// An odd number of backslashes, directly before the break.
    case continued
    /// An even number of backslashes, with or without trailing whitespace.
    case doubled
    /// An odd number of backslashes followed by whitespace.
    case blankAfterBackslash
  }

  var kind: Kind
  /// The offset of the last backslash (the last two if doubled), or the line's end if there is
  /// none.
  var start: Int

  init(_ text: MappedText, _ content: Range<Int>) {
    let solid = content.lowerBound..<text.trimmed(content).upperBound
    let count = text.trailingBackslashes(solid)
    guard count > 0 else {
      kind = .plain
      start = content.upperBound
      return
    }
    let hasBlanks = solid.upperBound < content.upperBound
    if count.isMultiple(of: 2) {
      kind = .doubled
      start = solid.upperBound - 2
    } else {
      kind = hasBlanks ? .blankAfterBackslash : .continued
      start = solid.upperBound - 1
    }
  }
}
