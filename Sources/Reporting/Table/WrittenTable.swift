/// One cluster's table as found in a Markdown or HTML document.
struct WrittenTable {
  let layout: TableLayout
  let facts: TableFacts
  /// Whether the visible figures differ from those that haplan wrote.
  let isEdited: Bool
  let isHTML: Bool
  /// The text from the opening comment to the end of the facts comment.
  let place: Range<String.Index>

  /// Returns the tables in a document, in order.
  static func all(in text: String) -> [WrittenTable] {
    var tables: [WrittenTable] = []
    var layout = TableLayout.first
    var visible: [Substring] = []
    var facts: [String]?
    var checksum: Substring = ""
    var start = text.startIndex
    for line in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) {
      let trimmed = line.drop { $0 == " " || $0 == TableCheck.byteOrderMark }
      if let found = TableLayout(marker: trimmed) {
        (layout, visible, start) = (found, [], trimmed.startIndex)
      } else if trimmed.hasPrefix(TableFacts.opening) {
        facts = []
        checksum = trimmed.dropFirst(TableFacts.opening.count + 1)
      } else if let known = facts, trimmed.hasPrefix(TableFacts.closing) {
        let sum = Figures.sum(of: visible.joined(separator: "\n"), layout: layout)
        tables.append(
          WrittenTable(
            layout: layout, facts: TableFacts(lines: known), isEdited: checksum != sum,
            isHTML: visible.first?.hasPrefix("<h") == true, place: start..<line.endIndex))
        (facts, visible, start) = (nil, [], line.endIndex)
      } else if facts != nil {
        facts?.append(String(trimmed))
      } else {
        visible.append(line)
      }
    }
    return tables
  }
}
