internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// A table of machines in a spreadsheet, in Markdown or in plain columns, with its rows validated.
struct ServerTable {
  private(set) var rows: [DataTree.Row] = []
  private(set) var problems: [InputProblem] = []
  private let headings: [Located<String>]
  /// The meaning of each heading, or `nil` for an unknown heading.
  private let columns: [ServerColumn?]
  private let headingsEnd: Int
  /// `nil` for columns that spaces separate.
  private let separator: UInt8?
  /// The title of the Markdown section that has the table.
  private var section: Located<String>?
  /// The numbers of cells that the rows have had.
  private var widths: Set<Int> = []

  /// The scan ends after this many lines outside tables, counted over the whole file.
  private static let maxLinesAbove = 400
  /// The lower limit for a plain list that needs no roles, where only a title precedes the table.
  private static let maxTitleLines = 10
  private static let maxHeadingBytes = 1 << 13
  private static let totalWords: Set = ["total", "totals", "subtotal", "sum", "summe", "gesamt"]

  /// Returns the tables of a file, merged into one if they are parts of the same list.
  ///
  /// With `needsRoles`, only tables with a role column count. Without it, all tables form one pool of
  /// servers, whose roles `haplan plan` chooses.
  static func tables(in input: FormatInput, needsRoles: Bool) -> [ServerTable] {
    var scanner = Scanner(input, needsRoles: needsRoles)
    var tables = scanner.scan()
    // In documentation, one known column such as `Name` does not show that the rows are machines.
    if input.isDocumentation { tables.removeAll { $0.knownColumnCount == 1 } }

    // Control-plane nodes in several Markdown sections, such as `Site A` and `Site B`, are one list.
    // The sections of other tables, such as `etcd` or `Contacts`, do not count.
    let nodeTables = needsRoles ? tables.filter(\.listsControlPlane) : tables
    let spansSections = Set(nodeTables.compactMap(\.section?.value)).count > 1

    let isOneList = input.isSpreadsheet || !needsRoles || spansSections
    guard isOneList, var merged = tables.first else { return tables }
    merged.rows = tables.flatMap { spansSections ? $0.rowsWithSection : $0.rows }
    merged.problems = tables.flatMap(\.problems)
    return [merged]
  }

  /// Whether a column of roles names a control-plane node.
  var listsControlPlane: Bool {
    let cells = rows.flatMap(\.cells)
    let roleHeadings = Set(cells.map(\.key.value)).filter { ServerColumn(heading: $0) == .role }
    return RoleWords.listsControlPlane(
      cells.filter { roleHeadings.contains($0.key.value) }.map(\.value.value))
  }

  /// The rows with a cell for the section's title, which names a failure domain (`Site A`) or else a cluster.
  private var rowsWithSection: [DataTree.Row] {
    guard let section else { return rows }
    let type = KeyTerms.words(of: section.value).firstResult { DomainType.stated(by: $0).first }
    let cell = (key: Located(type?.name ?? "cluster", section.span), value: section)
    return rows.map { ($0.span, ($0.cells + [cell]).uniqued(by: \.key.value.inLowercase)) }
  }

  // MARK: Headings

  /// Returns `nil` unless the line has the headings of a list of machines.
  private init?(headings line: Range<Int>, in input: FormatInput, needsRoles: Bool) {
    guard Self.mayBeHeadings(line, in: input, needsRoles: needsRoles) else { return nil }

    // Try each separator, and keep the one that yields the most known headings. Spaces also
    // separate ordinary words, so they count only if a role column must confirm the table.
    let candidates = Self.possibleSeparators(of: line, in: input, allowsSpaces: needsRoles)
      .map { ServerTable(splitting: line, by: $0, in: input) }
    guard let best = candidates.max(by: { $0.knownHeadingCount < $1.knownHeadingCount }),
      best.hasMachineHeadings(in: input, needsRoles: needsRoles)
    else { return nil }
    self = best
  }

  private init(splitting line: Range<Int>, by separator: UInt8?, in input: FormatInput) {
    // A spreadsheet's heading may have a line break.
    let limit =
      input.isSpreadsheet
      ? min(input.file.bytes.count, line.lowerBound + Self.maxHeadingBytes) : line.upperBound
    let record = Self.record(at: line, upTo: limit, in: input.file, separator: separator)

    self.separator = separator
    headings = record.cells
    columns = record.cells.map { ServerColumn(heading: $0.value) }
    headingsEnd = record.end
  }

  /// Rules out most lines without splitting them. This runs on many lines of every scanned text file.
  private static func mayBeHeadings(_ line: Range<Int>, in input: FormatInput, needsRoles: Bool)
    -> Bool
  {
    guard line.count < maxHeadingBytes else { return false }
    if input.isSpreadsheet { return true }

    // A line of config, such as `machine: {type: worker}`, may consist of the same words as headings.
    if input.file.bytes.firstOffset(in: line, where: { $0.isOne(of: "{}=:") }) != nil {
      return false
    }

    // This last filter only saves time. Tests turn such shortcuts off to compare the results.
    guard needsRoles, input.usesShortcuts else { return true }
    return ServerColumn.mayHaveRoles(inHeadings: input.file.text(line))
  }

  private static func possibleSeparators(
    of line: Range<Int>, in input: FormatInput, allowsSpaces: Bool
  ) -> [UInt8?] {
    let spaces: UInt8? = nil
    return "|;,\t".utf8.filter { input.isSpreadsheet || input.file.bytes[line].contains($0) }
      + (allowsSpaces ? [spaces] : [])
  }

  private func hasMachineHeadings(in input: FormatInput, needsRoles: Bool) -> Bool {
    let texts = headings.map(\.value)
    guard texts.count(where: { !$0.isEmpty }) > 1 else { return false }

    let isDataRow = texts.contains { IPAddress.parse($0) != nil }
    guard !isDataRow, [.name, .address, .count].contains(where: columns.contains) else {
      return false
    }
    if needsRoles, !columns.contains(.role) { return false }

    // Another format reads the tables that tools such as kubectl print.
    if TextTable.isPrinted(texts, in: input) { return false }

    // Spaces also separate the words of a sentence, but most of those are not known headings.
    let isSentence = separator == nil && knownColumnCount * 2 < texts.count
    return !isSentence
  }

  private var knownHeadingCount: Int { columns.count { $0 != nil } }
  /// Like `knownHeadingCount`, but headings with the same meaning count once.
  private var knownColumnCount: Int { columns.compactMap(\.self).uniqued.count }

  // MARK: Rows

  private static func record(
    at line: Range<Int>, upTo limit: Int, in file: SourceFile, separator: UInt8?
  ) -> (
    cells: [Located<String>], end: Int, unclosedQuote: Span?
  ) {
    guard let separator else {
      return (TextTable.cells(of: line, in: file, by: nil), line.upperBound, nil)
    }
    let record = DelimitedRecord(
      at: line.lowerBound..<limit, in: file, separator: separator)
    return (record.cells, record.end, record.unclosedQuote)
  }

  /// Returns whether a line is empty, a comment or a caption such as `Rack 2,,`.
  private static func isGap(_ cells: [Located<String>], hasSeparator: Bool) -> Bool {
    let texts = cells.map(\.value).filter { !$0.isEmpty }
    guard let first = texts.first else { return true }

    // Neither a row number (`#1`) nor a missing value (`#N/A`) starts a comment.
    let isRowNumber = first.dropFirst().first?.isNumber == true
    let isComment = cells[0].value.hasPrefix("#") && !Placeholder.isUnfilled(first) && !isRowNumber
    let isCaption = hasSeparator && texts.count == 1 && first.hasSubstring(" ")
    return isComment || isCaption
  }

  /// Returns whether a table that is part of a longer text goes on in this line.
  private func continues(with cells: [Located<String>], afterGap: Bool) -> Bool {
    guard afterGap else { return cells.count > 1 || separator == nil }

    // After an empty line, a text may have a paragraph or an unrelated table.
    guard cells.count == headings.count else { return false }
    return zip(columns, cells).contains { column, cell in
      switch column {
      case .role: !RoleWords.roles(inCell: cell.value, skipsOtherWords: false).isEmpty
      case .address: IPAddress.parse(cell.value) != nil
      default: false
      }
    }
  }

  /// Adds the machines of a row. Horizontal rules, repeated headings and totals are skipped.
  private mutating func add(_ cells: [Located<String>], at span: Span) {
    let row = ServerTableRow(cells, headings: headings, columns: columns)
    guard row.hasData, !Self.isTotal(cells) else { return }

    if separator != nil {
      widths.insert(cells.count)
      guard hasValidWidth(cells) else { return reportWidth(cells.count, ofRowAt: span) }
    }
    rows += row.machines(at: span)
  }

  /// Returns whether a row sums up the others: it has only numbers, or a label such as `Total:`.
  private static func isTotal(_ cells: [Located<String>]) -> Bool {
    let texts = cells.map(\.value).filter { !$0.isEmpty }
    if texts.allSatisfy({ Double($0) != nil }) { return true }

    let labelWords = (texts.first ?? "").inLowercase.split(whereSeparator: " :".contains)
    let hasTotalLabel = labelWords.contains { totalWords.contains(String($0)) }
    // A row with an IP address is a machine, even one named `sum`.
    return hasTotalLabel && !texts.contains { IPAddress.parse($0) != nil }
  }

  /// Returns whether the cells line up with the headings.
  private func hasValidWidth(_ cells: [Located<String>]) -> Bool {
    if cells.count == headings.count { return true }
    if cells.count < headings.count {
      let omitsOnlyUnknownColumns = columns[cells.count...].allSatisfy { $0 == nil }
      let endsWithValue = cells.last?.value.isEmpty == false
      return omitsOnlyUnknownColumns && endsWithValue
    }

    // An export may end every row with extra separators.
    let areRowsEquallyWide = widths.count == 1
    return areRowsEquallyWide && cells[headings.count...].allSatisfy(\.value.isEmpty)
  }

  private mutating func reportWidth(_ width: Int, ofRowAt span: Span) {
    let advice =
      width > headings.count ? "quote any cell that contains the separator" : "add the missing ones"
    problems.report(
      "this row has \(Words.counted(width, "cell")), but the headings have \(headings.count); \(advice)",
      Span(span.file, Int(span.start), Int(span.start)))
  }
}

extension ServerTable {
  /// Splits a file into tables, line by line.
  private struct Scanner {
    private let input: FormatInput
    private let file: SourceFile
    private let needsRoles: Bool
    /// Whether the file has nothing but machines, so that only new headings end a table.
    private let hasOnlyMachines: Bool

    private var tables: [ServerTable] = []
    private var nextLineStart: Int
    /// Whether the last table may have more rows.
    private var isInTable = false
    private var followsGap = false
    /// Whether an unclosed quote or too many rows have ended the scan.
    private var isAborted = false

    init(_ input: FormatInput, needsRoles: Bool) {
      self.input = input
      file = input.file
      self.needsRoles = needsRoles
      // A file passed to `haplan plan` is meant as a server list, but documentation has prose too.
      let isPlainServerList = !needsRoles && !input.isDocumentation
      hasOnlyMachines = input.isSpreadsheet || isPlainServerList
      nextLineStart = file.byteOrderMarkLength
    }

    mutating func scan() -> [ServerTable] {
      var skippableLines = (needsRoles || input.isDocumentation) ? maxLinesAbove : maxTitleLines
      var section: Located<String>?

      while !isAborted, skippableLines > 0, let line = nextLine() {
        if isEmptyRow(line) {
          followsGap = true
          continue
        }
        if let heading = markdownHeading(at: line) { section = heading }

        if var table = newTable(at: line) {
          table.section = section
          start(table)
        } else if isInTable {
          readRow(at: line)
        } else {
          skippableLines -= 1
        }
      }
      return tables
    }

    private mutating func nextLine() -> Range<Int>? {
      guard nextLineStart < file.bytes.count else { return nil }

      let lineBreak = file.bytes.firstOffset(in: nextLineStart..<file.bytes.count) {
        $0.isLineBreak
      }
      let line = nextLineStart..<(lineBreak ?? file.bytes.count)
      nextLineStart = startOfLine(after: line.upperBound)
      return line
    }

    private func startOfLine(after end: Int) -> Int {
      end + (file.bytes[end...].starts(with: "\r\n".utf8) ? 2 : 1)
    }

    /// Excel saves every row that was ever formatted, so there may be a million of these.
    private func isEmptyRow(_ line: Range<Int>) -> Bool {
      guard isInTable, let separator = tables[tables.count - 1].separator else { return false }
      return file.bytes.firstOffset(in: line) { $0 != separator } == nil
    }

    private func markdownHeading(at line: Range<Int>) -> Located<String>? {
      guard !input.isSpreadsheet, file.bytes[line].first == UInt8(ascii: "#") else { return nil }
      return file.located(line).map { String($0.drop { $0 == "#" }.trimmed) }
    }

    /// A title such as `Address,1 Mill Lane` resembles headings with one known column.
    private var currentTableMayBeTitle: Bool {
      guard isInTable, let table = tables.last else { return false }
      return table.knownColumnCount == 1 && table.rows.count < maxTitleLines
    }

    /// Returns an empty table if the line has headings. Within a table, a row could pass for headings,
    /// so new headings must follow a gap or a title, and have several known columns.
    private func newTable(at line: Range<Int>) -> ServerTable? {
      guard !line.isEmpty else { return nil }
      guard isInTable else { return ServerTable(headings: line, in: input, needsRoles: needsRoles) }

      guard followsGap || currentTableMayBeTitle,
        let table = ServerTable(headings: line, in: input, needsRoles: needsRoles)
      else { return nil }
      return table.knownColumnCount > 1 ? table : nil
    }

    private mutating func start(_ table: ServerTable) {
      if currentTableMayBeTitle { tables.removeLast() }

      tables.append(table)
      nextLineStart = max(nextLineStart, startOfLine(after: table.headingsEnd))
      isInTable = true
      followsGap = false
    }

    /// Adds a row to the current table, or ends the table if the line is other text.
    private mutating func readRow(at line: Range<Int>) {
      let current = tables.count - 1
      let separator = tables[current].separator
      let row = record(at: line, upTo: file.bytes.count, in: file, separator: separator)
      let isGap = isGap(row.cells, hasSeparator: separator != nil)

      isInTable =
        hasOnlyMachines || isGap || tables[current].continues(with: row.cells, afterGap: followsGap)
      followsGap = isGap
      guard isInTable else { return }

      // A quoted cell can span several lines.
      nextLineStart = startOfLine(after: row.end)
      if let quote = row.unclosedQuote {
        tables[current].problems.report("this quote is never closed", quote)
        isAborted = true
        return
      }

      if !isGap { tables[current].add(row.cells, at: file.span(line.lowerBound..<row.end)) }
      isAborted = tables[current].rows.count > HostList.maxHosts
    }
  }
}
