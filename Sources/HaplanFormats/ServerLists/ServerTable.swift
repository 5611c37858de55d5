internal import ClusterModel
internal import ClusterStateFormats
internal import FormatSupport
internal import Syntax

/// A table of machines in a spreadsheet, in Markdown or in plain columns, with its rows validated.
struct ServerTable {
  private(set) var rows: [DataTree.Row] = []
  private(set) var problems: [InputProblem] = []
  private let headings: [Located<String>]
  private let columns: [ServerColumn?]
  private let headingsEnd: Int
  /// `nil` for columns that spaces separate.
  private let separator: UInt8?
  /// The Markdown heading above the table.
  private var section: Located<String>?
  /// The numbers of cells that the rows have had. An export may end every row with a separator.
  private var widths: Set<Int> = []

  /// The headings must be within this many lines of the start, or of the previous table.
  private static let maxLinesAbove = 400
  /// The same limit for a table without roles, which leaves room for a title.
  private static let maxTitleLines = 10
  private static let maxHeadingBytes = 1 << 13
  private static let totalWords: Set = ["total", "totals", "subtotal", "sum", "summe", "gesamt"]

  /// Returns the tables of a file. The rows of a spreadsheet are one table, whatever is between them.
  static func tables(in input: FormatInput, needsRoles: Bool) -> [ServerTable] {
    let isOneList = input.isSpreadsheet || (!needsRoles && !input.isPage)
    var scanner = Scanner(input, needsRoles: needsRoles, isOneList: isOneList)
    var tables = scanner.scan()
    // On a documentation page, one known column such as `Name` does not show that the rows are machines.
    if input.isPage { tables.removeAll { $0.knownCount == 1 } }

    // Sections such as `Site A` and `Site B` group the machines of one list. Those without
    // control-plane nodes, such as `etcd` or `Contacts`, name neither a place nor a cluster.
    let nodeTables = needsRoles ? tables.filter(\.listsControlPlane) : tables
    let hasSections = Set(nodeTables.compactMap(\.section?.value)).count > 1

    let belongTogether = isOneList || !needsRoles || hasSections
    guard belongTogether, var merged = tables.first else { return tables }
    merged.rows = tables.flatMap { hasSections ? $0.rowsWithSection : $0.rows }
    merged.problems = tables.flatMap(\.problems)
    return [merged]
  }

  /// Whether a column of roles names a control-plane node.
  var listsControlPlane: Bool {
    let cells = rows.flatMap(\.cells)
    let keys = Set(cells.map(\.key.value)).filter { ServerColumn(heading: $0) == .role }
    return RoleWords.listsControlPlane(
      cells.filter { keys.contains($0.key.value) }.map(\.value.value))
  }

  /// The rows with a cell for the table's heading, which names a failure domain (`Site A`) or else a cluster.
  private var rowsWithSection: [DataTree.Row] {
    guard let section else { return rows }
    let type = KeyTerms.words(of: section.value).firstResult { DomainType.stated(by: $0).first }
    let cell = (key: section.map { _ in type?.name ?? "cluster" }, value: section)
    return rows.map { ($0.span, ($0.cells + [cell]).uniqued(by: \.key.value.inLowercase)) }
  }

  // MARK: Headings

  /// Returns `nil` unless the line has the headings of a list of machines.
  private init?(headings line: Range<Int>, in input: FormatInput, needsRoles: Bool) {
    let file = input.file
    // A line of config, such as `machine: {type: worker}`, may consist of the same words.
    guard line.count < Self.maxHeadingBytes,
      input.isSpreadsheet || !file.bytes[line].contains(where: { $0.isOne(of: "{}=:") })
    else { return nil }
    if needsRoles, input.usesShortcuts, !input.isSpreadsheet,
      !ServerColumn.mayHaveRoles(inHeadings: file.text(line))
    {
      return nil
    }
    let separators: [UInt8?] =
      "|;,\t".utf8.filter { input.isSpreadsheet || file.bytes[line].contains($0) }
      + (needsRoles ? [nil] : [])
    let splits = separators.map { separator in
      // A spreadsheet's heading may have a line break.
      let limit =
        input.isSpreadsheet
        ? min(file.bytes.count, line.lowerBound + Self.maxHeadingBytes) : line.upperBound
      let (cells, end, _) = Self.record(at: line, upTo: limit, in: file, separator: separator)
      return (separator, cells, columns: cells.map { ServerColumn(heading: $0.value) }, end)
    }
    func knownColumns(_ columns: [ServerColumn?]) -> Int { columns.count { $0 != nil } }
    let best = splits.max { knownColumns($0.columns) < knownColumns($1.columns) }
    guard let best else { return nil }
    (separator, headings, columns, headingsEnd) = best
    let names = headings.map(\.value)
    guard names.count(where: { !$0.isEmpty }) > 1,
      !names.contains(where: { IPAddress.parse($0) != nil }),
      [.name, .address, .count].contains(where: columns.contains),
      !needsRoles || columns.contains(.role), !TextTable.isPrinted(names, in: input),
      // In a sentence, most words are not headings.
      separator != nil || knownCount * 2 >= names.count
    else { return nil }
  }

  private var knownCount: Int { columns.compactMap(\.self).uniqued.count }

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

  /// Returns whether a line is empty, a comment or a caption. A spreadsheet writes `#N/A` for a missing value.
  private static func isGap(_ cells: [Located<String>], hasSeparator: Bool) -> Bool {
    let texts = cells.map(\.value).filter { !$0.isEmpty }
    guard let first = texts.first else { return true }

    let isRowNumber = first.dropFirst().first?.isNumber == true
    let isComment = cells[0].value.hasPrefix("#") && !MachineRow.isUnknown(first) && !isRowNumber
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

  private mutating func add(_ cells: [Located<String>], at span: Span) {
    let filled = zip(headings, cells).enumerated().filter { _, cell in
      !cell.0.value.isEmpty && !cell.1.value.allSatisfy("-—:=".contains)
    }.map { (column: columns[$0], key: $1.0, value: $1.1) }
    let isHeading = filled.allSatisfy { $0.key.value.inLowercase == $0.value.value.inLowercase }
    guard !isHeading, !Self.isTotal(cells.map(\.value).filter { !$0.isEmpty }) else { return }
    guard separator == nil || hasValidWidth(cells) else {
      return problems.report(
        "this row has \(Words.counted(cells.count, "cell")), but the headings have \(headings.count); "
          + (cells.count > headings.count
            ? "quote any cell that contains the separator" : "add the missing ones"),
        Span(span.file, Int(span.start), Int(span.start)))
    }
    // One row may count the machines of a role, or list their names.
    let name = filled.first { $0.column == .name }?.value
    let counted = columns.contains(.role) ? filled.first { $0.column == .count }?.value : nil
    let names = Self.names(
      name: name, counted: counted, role: filled.first { $0.column == .role }?.value)
    let shared = filled.filter { names == nil || ![.name, .count, .address].contains($0.column) }
      .filter { counted == nil || $0.column != .count }.map { (key: $0.key, value: $0.value) }
      .uniqued(by: \.key.value)
    rows +=
      names?.map { (span, [(key: $0.map { _ in "name" }, value: $0)] + shared) } ?? [(span, shared)]
  }

  /// Returns whether a row sums up the others. A host may be called `sum1`.
  private static func isTotal(_ texts: [String]) -> Bool {
    let words = (texts.first ?? "").inLowercase.split(whereSeparator: " :".contains).map(
      String.init)
    return texts.allSatisfy { Double($0) != nil }
      || words.contains(where: totalWords.contains)
        && !texts.contains { IPAddress.parse($0) != nil }
  }

  /// Returns whether the cells are below their headings. A row may omit unused columns at its end.
  private mutating func hasValidWidth(_ cells: [Located<String>]) -> Bool {
    widths.insert(cells.count)
    if cells.count < headings.count {
      return columns[cells.count...].allSatisfy { $0 == nil } && cells.last?.value.isEmpty == false
    }
    return cells.count == headings.count
      || widths.count == 1 && cells[headings.count...].allSatisfy(\.value.isEmpty)
  }

  /// Returns the names of the machines that a row stands for, or `nil` if it is one machine with a name.
  private static func names(
    name: Located<String>?, counted: Located<String>?, role: Located<String>?
  )
    -> [Located<String>]?
  {
    guard let cell = name ?? counted, let role else { return nil }
    guard let count = counted.flatMap({ Int($0.value) }), count != 1 || name == nil else {
      let pieces = cell.pieces.map { $0.map { String($0[...].trimmed) } }
      return pieces.count > 1 || name == nil ? pieces : nil
    }
    let base = name?.value ?? KeyTerms.words(of: role.value).joined(separator: "-").inLowercase
    return (0..<min(max(0, count), NodeTableFormat.maxReplicas)).map { number in
      cell.map { _ in "\(base)-\(number + 1)" }
    }
  }
}

extension ServerTable {
  /// Splits a file into tables, line by line.
  private struct Scanner {
    private let input: FormatInput
    private let file: SourceFile
    private let needsRoles: Bool
    /// Whether the file has nothing but machines, so that only new headings end a table.
    private let isOneList: Bool

    private var tables: [ServerTable] = []
    private var nextLineStart: Int
    /// Whether the last table may have more rows.
    private var isInTable = false
    private var followsGap = false
    /// Whether an unclosed quote or too many rows have ended the scan.
    private var isAborted = false

    init(_ input: FormatInput, needsRoles: Bool, isOneList: Bool) {
      self.input = input
      file = input.file
      self.needsRoles = needsRoles
      self.isOneList = isOneList
      nextLineStart = file.byteOrderMarkLength
    }

    mutating func scan() -> [ServerTable] {
      var skippableLines = needsRoles || input.isPage ? maxLinesAbove : maxTitleLines
      var section: Located<String>?

      while !isAborted, skippableLines > 0, let line = nextLine() {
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

      let lineBreak = file.bytes[nextLineStart...].firstIndex(where: DelimitedRecord.isLineBreak)
      let line = nextLineStart..<(lineBreak ?? file.bytes.count)
      nextLineStart = startOfLine(after: line.upperBound)
      return line
    }

    private func startOfLine(after end: Int) -> Int {
      end + (file.bytes[end...].starts(with: "\r\n".utf8) ? 2 : 1)
    }

    private func markdownHeading(at line: Range<Int>) -> Located<String>? {
      guard !input.isSpreadsheet, file.bytes[line].first == UInt8(ascii: "#") else { return nil }
      return file.located(line).map { String($0.drop { $0 == "#" }.trimmed) }
    }

    /// A title such as `Address,1 Mill Lane` resembles headings with one known column.
    private var currentTableMayBeTitle: Bool {
      guard isInTable, let table = tables.last else { return false }
      return table.knownCount == 1 && table.rows.count < maxTitleLines
    }

    /// Returns an empty table if the line has headings. Within a table, a row could pass for headings,
    /// so they must follow a gap or a title, and have several known columns.
    private func newTable(at line: Range<Int>) -> ServerTable? {
      guard !line.isEmpty, !isInTable || followsGap || currentTableMayBeTitle,
        let table = ServerTable(headings: line, in: input, needsRoles: needsRoles)
      else { return nil }
      return !isInTable || table.knownCount > 1 ? table : nil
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
        isOneList || isGap || tables[current].continues(with: row.cells, afterGap: followsGap)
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
