internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// The Markdown table with one row per cluster, as found above a document's first table.
struct WrittenOverview {
  let place: Range<String.Index>
  private let rows: [(line: Int, text: String)]

  /// The header, and the line of dashes below it.
  private static let headerLineCount = 2

  var lineCount: Int { Self.headerLineCount + rows.count }

  /// Returns `nil` unless haplan wrote an overview above the table.
  init?(in text: String, above table: WrittenTable) {
    let above = zip(1..., text[..<table.place.lowerBound].documentLines).map { number, line in
      (line: number, text: line.withoutIndentation)
    }
    guard
      let start = above.lastIndex(where: { TableMarkdown.overviewHeaders.contains(String($0.text)) }
      )
    else { return nil }

    let grid = above[start...].prefix { $0.text.hasPrefix("|") }
    guard let header = grid.first, let last = grid.last else { return nil }

    place = header.text.startIndex..<last.text.endIndex
    rows = grid.dropFirst(Self.headerLineCount).map { ($0.line, String($0.text)) }
  }

  /// Returns the number of the line that has the row of a table's cluster.
  func line(ofTable title: String) -> Int? {
    rows.first { Self.title(ofRow: $0.text) == title }?.line
  }

  /// Returns the overview with a current row for each cluster in the report. Other rows stay.
  func updated(with report: TableReport, owners: TableOwners) -> String {
    let current = TableMarkdown.overview(report)
    let currentRows = Array(current.dropFirst(Self.headerLineCount))
    let rowsByCluster = Dictionary(zip(report.clusters.map(\.cluster.name), currentRows)) {
      first, _ in first
    }

    let existingRows = rows.map { row in
      guard let owner = owners[Self.title(ofRow: row.text)] else { return row.text }
      return rowsByCluster[owner.cluster.name] ?? row.text
    }
    let header = Array(current.prefix(Self.headerLineCount))
    return (header + (existingRows + currentRows).uniqued).joined(separator: "\n")
  }

  /// Returns the title of the table that a row summarizes, from the escaped name in its first cell.
  private static func title(ofRow row: String) -> String {
    var name = ""
    var rest = row.dropFirst()
    while let character = rest.popFirst(), character != "|" {
      name.append(character == "\\" ? rest.popFirst() ?? character : character)
    }
    return TableFacts.title(ofCluster: String(name[...].trimmed))
  }
}
