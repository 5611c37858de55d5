internal import CheckPipeline
internal import FaultTolerance
package import OutputSupport
package import Reports
internal import Syntax

/// A user's document with a current table for each cluster of a run. Everything else stays as it is,
/// including the tables of other clusters.
package struct TableUpdate {
  /// A line for each table that was updated or added.
  package private(set) var changes: [String] = []

  private let original: String
  private let report: TableReport
  private let lineBreak: String
  private var edits: [(place: Range<String.Index>, text: String)] = []

  /// Throws if the file is not a page, or if it is unclear where a table starts or ends.
  package init(of text: String, at path: String, with report: TableReport) throws(Refusal) {
    original = text
    self.report = report
    lineBreak = text.contains("\r\n") ? "\r\n" : "\n"

    let tables = WrittenTable.all(in: text)
    if let damaged = tables.first(where: \.isDamaged) {
      throw Refusal(
        "\(path) was not changed, because a comment around the table of \(damaged.facts.title) is "
          + "incomplete (\(damaged.location)); restore the comment, or delete the table")
    }

    if tables.isEmpty { try addFirstTables(toPageAt: path) } else { update(tables) }
  }

  /// The updated document.
  package var text: String {
    var result = ""
    var next = original.startIndex
    for edit in edits {
      result += original[next..<edit.place.lowerBound] + edit.text
      next = edit.place.upperBound
    }
    return result + original[next...]
  }

  private mutating func update(_ tables: [WrittenTable]) {
    guard let first = tables.first, let last = tables.last else { return }
    let owners = TableOwners(of: tables.map(\.facts), among: report.clusters)

    if let overview = WrittenOverview(in: original, above: first) {
      let rows = overview.updated(with: report, owners: owners)
      replace(overview.place, with: rows, like: first, change: "updated the overview")
    }

    for table in tables {
      guard let cluster = owners[table.facts] else { continue }
      replace(
        table.place, with: block(of: cluster, like: table), like: table,
        change: "updated the table of \(TableFacts.title(cluster))")
    }

    let end = last.place.upperBound
    for cluster in owners.clustersWithoutTable {
      replace(
        end..<end, with: "\n\n" + block(of: cluster, like: last), like: last,
        change: "added a table for \(TableFacts.title(cluster)) after the last table")
    }
  }

  private func block(of cluster: Assessment, like table: WrittenTable) -> String {
    table.isHTML ? TableHTML.block(cluster, of: report) : TableMarkdown.block(cluster, of: report)
  }

  /// Records an edit with the indentation of `table`, unless it would change nothing.
  private mutating func replace(
    _ place: Range<String.Index>, with text: String, like table: WrittenTable, change: String
  ) {
    let lines = text.documentLines.enumerated().map { index, line in
      index == 0 || line.isEmpty ? String(line) : table.indentation + line
    }
    let replacement = lines.joined(separator: lineBreak)
    if replacement == original[place] { return }

    edits.append((place, replacement))
    changes.append(change)
  }

  /// Adds the tables at the end of a page, whose format only its name can show.
  private mutating func addFirstTables(toPageAt path: String) throws(Refusal) {
    let name = path.inLowercase
    var end = original.endIndex
    let tables: String

    if [".html", ".htm"].contains(where: name.hasSuffix) {
      end = original.ranges(of: "</body>").last?.lowerBound ?? end
      tables = report.clusters.map { "\n\(TableHTML.block($0, of: report))\n" }.joined()
    } else if [".md", ".markdown"].contains(where: name.hasSuffix) {
      tables = missingBlankLine + String(decoding: TableMarkdown.render(report), as: UTF8.self)
    } else {
      throw Refusal(
        "\(path) was not changed, because it is neither a Markdown or HTML page nor a report of "
          + "`haplan table`; pass the page first, as in `haplan table --update design.md cluster.yaml`"
      )
    }
    if report.clusters.isEmpty { return }

    edits = [(end..<end, tables.replacing("\n", with: lineBreak))]
    changes = report.clusters.map { "added a table for \(TableFacts.title($0)) at the end" }
  }

  /// The line breaks that make the document end with a blank line.
  private var missingBlankLine: String {
    if original.isEmpty { return "" }
    let present = original.reversed().prefix(while: \.isNewline).count
    return String(repeating: "\n", count: max(0, 2 - present))
  }
}
