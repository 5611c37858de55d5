internal import ClusterModel
package import Syntax

/// A kubectl-style table: an uppercase header followed by one row per object. Pasted tables may
/// have lost their alignment.
package struct TextTable {
  /// One object's cells, keyed by heading.
  package typealias Row = [String: Located<String>]

  package let headings: [String]
  package var rows: [Row] = []
  /// Whether the header is missing and was inferred.
  package var hasInferredHeader = false
  /// Whether the table shows that rows were omitted, as with `...` or `[14 more nodes]`.
  package var isCut = false

  package init(
    headings: [String], rows: [Row] = [], hasInferredHeader: Bool = false, isCut: Bool = false
  ) {
    self.headings = headings
    self.rows = rows
    self.hasInferredHeader = hasInferredHeader
    self.isCut = isCut
  }

  /// The maximum number of lines read, far more than the nodes and pods that Kubernetes supports.
  private static let maxLines = 500_000

  /// Returns the tables whose headings `wanted` accepts, in order. `implied` infers the headings of
  /// a row whose header `grep` or `--no-headers` removed.
  package static func tables(
    in file: SourceFile, wanted: ([String]) -> Bool, implied: ([String]) -> [String]? = { _ in nil }
  ) -> [TextTable] {
    var tables: [TextTable] = []
    var columns: [Cell]?
    for line in file.lines.prefix(maxLines) {
      var words = cells(of: line, in: file)
      // k9s marks its sort column, and shows only the rows that fit on the screen.
      let sorted = words.firstIndex { $0.text.hasSuffix("↑") }
      if let sorted { words[sorted].text.removeLast() }
      let names = words.map(\.text)
      if names.count > 1, names.allSatisfy(isHeading) {
        let headings = words.flatMap { cell in
          let areHeadings =
            cell.text != "NODE NAME"
            && cell.words.allSatisfy { singleWordHeadings.contains($0.text) }
          return areHeadings && !cell.words.isEmpty ? cell.words : [cell]
        }
        columns = wanted(names) ? headings : nil
        if columns != nil {
          tables.append(TextTable(headings: headings.map(\.text), isCut: sorted != nil))
        }
      } else if columns != nil, line.count < 1000,
        ShellPrompt.command(in: file.text(line)[...]) != nil
      {
        columns = nil
      } else if let columns, !words.isEmpty {
        switch omission(names) {
        case "": tables[tables.count - 1].isCut = true
        case .some: break
        case nil:
          tables[tables.count - 1].add(words, below: columns, line, file)
        }
      } else if words.isEmpty {
        columns = nil
      } else if let headings = implied(names) {
        if tables.last?.headings != headings || tables.last?.hasInferredHeader != true {
          tables.append(TextTable(headings: headings, hasInferredHeader: true))
        }
        tables[tables.count - 1].add(words, below: [], line, file)
      }
    }
    return tables
  }

  private struct Cell {
    var range: Range<Int>
    var text: String
    /// The cell's offset in its line, in Unicode scalars.
    let column: Int
    /// The cell's words, if it has several that single spaces separate.
    var words: [Cell] = []

    /// Returns this cell extended to include the next one.
    func with(_ next: Cell, in file: SourceFile) -> Cell {
      let range = range.lowerBound..<next.range.upperBound
      let own = words.isEmpty ? [self] : words
      return Cell(range: range, text: file.text(range), column: column, words: own + [next])
    }
  }

  /// Headings whose cells have one word each.
  private static let singleWordHeadings: Set<String> = [
    "NAMESPACE", "NAME", "READY", "STATUS", "ROLES", "RESTARTS", "AGE", "VERSION", "INTERNAL-IP",
    "EXTERNAL-IP", "IP", "NODE",
  ]

  private static let omissionWords: Set<Substring> = [
    "more", "others", "omitted", "snip", "snipped", "cut", "truncated", "skipped", "removed",
  ]

  /// Returns `workers` if the line says that workers were omitted, an empty string for any other
  /// omission, and `nil` for an ordinary row.
  private static func omission(_ cells: [String]) -> String? {
    let text = cells.joined(separator: " ").inLowercase
    guard cells.count < 5, text.utf8.count < 60 else { return nil }
    let words = text.split { !$0.isLetter }
    let isMark = words.isEmpty && ["...", "…", "⋮"].contains(where: text.hasSubstring)
    guard isMark || !omissionWords.isDisjoint(with: words) else { return nil }
    return words.contains { $0.hasPrefix("worker") } ? "workers" : ""
  }

  private static func isHeading(_ word: String) -> Bool {
    word.utf8.allSatisfy { $0.isUppercase || "- %/".utf8.contains($0) }
  }

  /// Splits a line at tabs and runs of spaces or, if it has none, at single spaces. Text in
  /// parentheses stays with the preceding word, as in `2 (3h ago)`.
  private static func cells(of line: Range<Int>, in file: SourceFile) -> [Cell] {
    let delimitedCells = delimitedCells(line, file)
    if !delimitedCells.isEmpty { return delimitedCells }
    var words: [Range<Int>] = []
    var start: Int?
    var place = line.lowerBound
    while place < line.upperBound {
      let separatorLength = separatorLength(at: place, in: line, file)
      if separatorLength > 0 {
        if let first = start { words.append(first..<place) }
        start = nil
      } else if start == nil {
        start = place
      }
      place += max(separatorLength, 1)
    }
    if let start { words.append(start..<line.upperBound) }
    // `- m1 Ready control-plane`
    if words.count > 4, ["-", "*"].contains(file.text(words[0])) { words.removeFirst() }
    let isSpread = zip(words, words.dropFirst()).contains {
      isGap($0.upperBound..<$1.lowerBound, file)
    }
    var cells: [Cell] = []
    let isASCII = file.bytes.firstOffset(in: line) { $0 >= 0x80 } == nil
    for word in words {
      let before = line.lowerBound..<word.lowerBound
      let column = isASCII ? before.count : file.bytes[before].count { $0 & 0xC0 != 0x80 }
      let cell = Cell(range: word, text: file.text(word), column: column)
      guard let last = cells.last else {
        cells.append(cell)
        continue
      }
      if file.bytes[word.lowerBound] == UInt8(ascii: "(") || hasUnclosedParenthesis(last.text) {
        let whole = last.range.lowerBound..<word.upperBound
        cells[cells.count - 1].range = whole
        cells[cells.count - 1].text = file.text(whole)
      } else if isSpread, !isGap(last.range.upperBound..<word.lowerBound, file) {
        cells[cells.count - 1] = last.with(cell, in: file)
      } else {
        cells.append(cell)
      }
    }
    return cells
  }

  /// Returns the cells of a Markdown, Jira or CSV row. Returns none for a rule or any other line.
  private static func delimitedCells(_ line: Range<Int>, _ file: SourceFile) -> [Cell] {
    let bytes = file.bytes[line]
    let isBarred = bytes.first == UInt8(ascii: "|")
    let mark = isBarred ? UInt8(ascii: "|") : UInt8(ascii: ",")
    guard isBarred || !bytes.dropLast().contains(where: \.isWhitespace),
      isBarred || bytes.count(where: { $0 == mark }) > 2, bytes.contains(where: \.isLetter)
    else { return [] }
    return cells(of: line, in: file, by: mark).filter { !$0.value.isEmpty }.map {
      Cell(range: $0.span.range, text: $0.value, column: Int($0.span.start) - line.lowerBound)
    }
  }

  /// Splits a line at `mark`, and trims quotes, spaces and emphasis. If `mark` is `nil`, splits at
  /// whitespace.
  package static func cells(
    of line: Range<Int>, in file: SourceFile, by mark: UInt8?
  ) -> [Located<String>] {
    guard let mark else { return cells(of: line, in: file).map { file.located($0.range) } }
    return DelimitedRecord(at: line, in: file, separator: mark).cells
  }

  /// Returns the byte length of the separator at an offset: whitespace, a no-break space, a
  /// box-drawing border or an ANSI color code.
  private static func separatorLength(at place: Int, in line: Range<Int>, _ file: SourceFile) -> Int
  {
    let bytes = file.bytes
    if bytes[place].isWhitespace { return 1 }
    if bytes[place] == 0xC2, place + 1 < line.upperBound, bytes[place + 1] == 0xA0 { return 2 }
    if bytes[place] == 0xE2, bytes[place..<line.upperBound].starts(with: "│".utf8) { return 3 }
    guard bytes[place] == 0x1B else { return 0 }
    let end = bytes[place..<line.upperBound].prefix(16).firstIndex(of: UInt8(ascii: "m"))
    return end.map { $0 - place + 1 } ?? 1
  }

  private static func isGap(_ range: Range<Int>, _ file: SourceFile) -> Bool {
    let first = file.bytes[range.lowerBound]
    return range.count > (first == 0xC2 ? 2 : 1) || first == 0x09
  }

  /// Returns whether the text has an unclosed parenthesis.
  private static func hasUnclosedParenthesis(_ text: String) -> Bool {
    text.hasSubstring("(") && !text.hasSubstring(")")
  }

  /// Adds a row. Aligned cells are matched to headings by column, because some may be empty.
  /// Otherwise they are matched in order.
  private mutating func add(
    _ cells: [Cell], below columns: [Cell], _ line: Range<Int>, _ file: SourceFile
  ) {
    let starts = columns.map { $0.column - columns[0].column }
    let cells = splittingMergedCells(cells) ?? cells
    let own = cells.map { $0.column - cells[0].column }
    let isAligned = own.allSatisfy(starts.contains)
    var row: Row = [:]
    for (index, cell) in cells.enumerated() {
      let column = isAligned ? starts.firstIndex(of: own[index]) : index
      guard let column, column < headings.count, cell.text != "<none>" else { continue }
      row[headings[column]] = file.located(cell.range)
    }
    rows.append(row)
  }

  /// Splits cells that ran together because someone edited in a longer word. Returns `nil` unless
  /// that yields one cell per heading.
  private func splittingMergedCells(_ cells: [Cell]) -> [Cell]? {
    guard cells.count < headings.count, cells.contains(where: { !$0.words.isEmpty }) else {
      return nil
    }
    var found: [Cell] = []
    for cell in cells {
      var rest = cell.words[...]
      while rest.count > 1, found.count < headings.count,
        Self.singleWordHeadings.contains(headings[found.count])
      {
        found.append(rest.removeFirst())
      }
      var last = rest.first ?? cell
      if let end = rest.last { last.range = last.range.lowerBound..<end.range.upperBound }
      found.append(last)
    }
    return found.count == headings.count ? found : nil
  }
}

extension TextTable {
  /// Returns whether headings are those of kubectl or a similar tool, rather than a person's capitals.
  package static func isPrinted(_ headings: [String], in input: FormatInput) -> Bool {
    guard headings.contains("NAME"), !headings.joined().contains(where: \.isLowercase) else {
      return false
    }
    let isOwn = headings.contains { heading in
      ServerColumn(heading: heading) == .address && heading != "INTERNAL-IP"
        || DomainType.stated(by: heading).contains { !$0.has(.labeled) }
    }
    return headings.contains(where: ["AGE", "VERSION", "READY", "TAINTS"].contains)
      || !isOwn && !input.isSpreadsheet
  }
}
